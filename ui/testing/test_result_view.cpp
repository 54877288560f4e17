// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/testing/test_result_view.h"

#include "ui/review/diff_view.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/cell_delegates.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QSplitter>
#include <QTreeWidget>

namespace millrace::ui {

TestResultView::TestResultView(QWidget *parent)
    : QWidget(parent), m_bar(new MessageBar),
      m_table(makeResultTable(u"testDifferences"_s, tr("Differences by field"),
                              {tr("Field"), tr("Where"), tr("Expected"), tr("Actual")})),
      m_content(new DiffView)
{
    m_bar->setObjectName(u"testBar"_s);
    m_bar->setDismissable(false);
    m_bar->setRole(MessageBar::Role::Content);
    m_table->setRootIsDecorated(false);
    m_table->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_content->setFrameShape(QFrame::NoFrame);
    m_content->setWordWrapMode(QTextOption::WrapAnywhere);
    auto *rows = new QSplitter(Qt::Vertical);
    rows->setChildrenCollapsible(false);
    rows->addWidget(m_table);
    rows->addWidget(m_content);
    rows->setSizes({scaled(240, this), scaled(300, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(rows, 1);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &TestResultView::showContent);
    clear();
}

void TestResultView::clear()
{
    showTest({}, std::nullopt, {}, m_shown);
}

void TestResultView::showTest(const ChannelTest &test, const std::optional<TestOutcome> &outcome,
                              const ChannelConfig &channel, PatientText shown)
{
    constexpr size_t maxRows = 300;
    const QString selected = currentDifference() ? currentDifference()->path() : QString();
    m_channel = channel;
    m_expected = test.expected;
    m_outcome = outcome.value_or(TestOutcome());
    m_shown = shown;
    m_overview = test.expected.isEmpty()
        ? QString()
        : u"%1:\n  %2\n\n%3"_s.arg(tr("Input"),
                                   partText({}, test.input, shown).replace(u'\n', u"\n  "_s),
                                   resultsText(test.expected, channel, shown));
    std::erase_if(m_outcome.differences, std::mem_fn(&TestDifference::isIgnored));
    m_outcome.differences.resize(std::min(m_outcome.differences.size(), maxRows));
    {
        const QSignalBlocker blocker(m_table);
        m_table->clear();
        for (const TestDifference &difference : m_outcome.differences) {
            const QString where = partLabel(difference.part, channel);
            // A part without fields is named by its last word.
            const bool hasField = !difference.field.isEmpty();
            auto *item = new QTreeWidgetItem(
                m_table,
                {hasField ? difference.field : where.section(u" · "_s, -1),
                 hasField ? where : where.section(u" · "_s, 0, -2)});
            item->setToolTip(0, difference.path().toHtmlEscaped());
            item->setToolTip(1, where.toHtmlEscaped());
            item->setData(0, BoldRole, true);
            setValueColumns(item, 2, difference, shown);
            if (!m_table->currentItem() || difference.path() == selected)
                m_table->setCurrentItem(item);
        }
    }

    m_table->setVisible(!m_outcome.differences.empty());
    showContent();
}

const TestDifference *TestResultView::currentDifference() const
{
    const auto row = size_t(m_table->indexOfTopLevelItem(m_table->currentItem()));
    return row < m_outcome.differences.size() ? &m_outcome.differences[row] : nullptr;
}

void TestResultView::showContent()
{
    m_content->clear();
    if (const TestDifference *difference = currentDifference()) {
        const QString &part = difference->part;
        m_content->addDiff(tr("%1: expected (-) and actual (+)").arg(partLabel(part, m_channel)),
                           partText(part, m_expected.value(part), m_shown),
                           partText(part, m_outcome.actual.value(part), m_shown));
    } else {
        m_content->setCurrentCharFormat({});
        m_content->setPlainText(m_overview);
    }
    Q_EMIT currentDifferenceChanged();
}

} // namespace millrace::ui

#include "moc_test_result_view.cpp"
