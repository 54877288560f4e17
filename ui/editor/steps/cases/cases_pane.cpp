// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/cases/cases_pane.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/editor/steps/cases/case_set.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QStyledItemDelegate>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

enum CaseColumn { CaseName, CaseIn, CaseOut };
constexpr int caseRowRole = Qt::UserRole; // The index in CaseSet::rows(), or -1 for a heading.

// Lets the eight usual cases fit into a window of 720 pixels.
class CaseDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(), scaled(21, option.widget)};
    }
};

// A message's value must not be taken for markup.
QString plainCaseToolTip(const QString &text)
{
    return text.isEmpty() ? QString() : u"<p>%1</p>"_s.arg(text.toHtmlEscaped());
}

} // namespace

CasesPane::CasesPane(CaseSet &cases, QWidget *parent)
    : QWidget(parent), m_cases(cases), m_table(new QTreeWidget(this)), m_reason(new QLabel(this))
{
    setObjectName(u"casesPane"_s);
    setMinimumWidth(scaled(240, this));
    auto *header = new PaneHeader(tr("What it does"), this);
    m_summary = header->addText();
    m_summary->setObjectName(u"casesSummary"_s);
    m_table->setObjectName(u"caseTable"_s);
    m_table->setAccessibleName(tr("Cases"));
    m_table->setHeaderLabels({tr("Case"), tr("In"), tr("Out")});
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setItemDelegate(new CaseDelegate(m_table));
    m_table->setAllColumnsShowFocus(true);
    m_table->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_table->header()->setSectionsMovable(false);
    m_table->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->header()->setSectionResizeMode(CaseName, QHeaderView::ResizeToContents);
    m_table->installEventFilter(this);
    m_reason->setObjectName(u"caseReason"_s);
    m_reason->setTextFormat(Qt::PlainText);
    m_reason->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_reason->setWordWrap(true);
    m_reason->setAlignment(Qt::AlignTop);
    m_reason->setFont(secondaryFont(font()));
    m_reason->setMaximumHeight(scaled(90, this));
    m_reason->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this),
                                 scaled(4, this));

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_reason);

    connect(&cases, &CaseSet::changed, this, &CasesPane::refresh);
    connect(m_table, &QTreeWidget::itemClicked, this, &CasesPane::activate);
    connect(m_table, &QTreeWidget::currentItemChanged, this, &CasesPane::showReason);
    refresh();
}

// Lines are reused, so that new results disturb neither the selection nor the scroll position.
QTreeWidgetItem *CasesPane::itemAt(int line)
{
    return line < m_table->topLevelItemCount() ? m_table->topLevelItem(line)
                                               : new QTreeWidgetItem(m_table);
}

void CasesPane::refresh()
{
    const std::vector<CaseRow> &rows = m_cases.rows();
    const Tokens &tokens = Tokens::of(palette());
    const auto colorOf = [&](Token token) {
        return tokens[m_cases.isCurrent() ? token : Token::Text2];
    };
    const bool hasSeveralFields = std::ranges::any_of(rows, [&rows](const CaseRow &row) {
        return !row.field.isEmpty() && row.field != rows[1].field;
    });

    int line = 0;
    const auto fill = [&](int index, const CaseRow &row, const QFont &nameFont) {
        QTreeWidgetItem *item = itemAt(line++);
        item->setData(CaseName, caseRowRole, index);
        item->setFirstColumnSpanned(index < 0);
        item->setFont(CaseName, nameFont);
        for (const auto &[column, text] :
             {std::pair(CaseName, row.label), {CaseIn, row.in}, {CaseOut, row.out}}) {
            item->setText(column, text);
            item->setToolTip(
                column,
                plainCaseToolTip(column == CaseOut && !row.reason.isEmpty() ? row.reason : text));
            item->setForeground(column, colorOf(column == CaseOut ? row.color : Token::Text));
        }
        item->setData(CaseOut, Qt::AccessibleDescriptionRole, row.reason);
    };
    for (size_t at = 0; at < rows.size(); ++at) {
        const QString &field = rows[at].field;
        if (hasSeveralFields && !field.isEmpty() && field != rows[at - 1].field)
            fill(-1, {{}, field, {}, {}}, semibold(font()));
        fill(int(at), rows[at], font());
    }
    while (m_table->topLevelItemCount() > line)
        delete m_table->takeTopLevelItem(line);

    // The line of the stored messages may be out of sight.
    const bool hasStored = !rows.empty() && rows.back().stored > 0;
    const int failing = int(std::ranges::count_if(rows, &CaseRow::fails));
    m_summary->setText(hasStored     ? tr("stored messages would fail")
                           : failing ? tr("%n case(s) would fail", nullptr, failing)
                                     : tr("with other values"));
    showReason();
}

void CasesPane::showReason()
{
    const QTreeWidgetItem *item = m_table->currentItem();
    m_reason->setText(item ? item->data(CaseOut, Qt::AccessibleDescriptionRole).toString()
                           : QString());
    if (m_cases.rows().empty() && m_cases.isCurrent())
        m_reason->setText(tr("Cases need a sample, and a step that reads one of its fields."));
    m_reason->setVisible(!m_reason->text().isEmpty());
}

void CasesPane::activate(const QTreeWidgetItem *item)
{
    const int index = item ? item->data(CaseName, caseRowRole).toInt() : -1;
    if (index >= 0 && size_t(index) < m_cases.rows().size())
        m_cases.show(CaseRow(m_cases.rows()[size_t(index)])); // A copy, because the rows change.
}

void CasesPane::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        refresh();
}

bool CasesPane::eventFilter(QObject *watched, QEvent *event)
{
    const auto *key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event) : nullptr;
    const bool isEnter = key && (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter);
    if (!isEnter)
        return QWidget::eventFilter(watched, event);
    activate(m_table->currentItem());
    return true;
}

} // namespace millrace::ui

#include "moc_cases_pane.cpp"
