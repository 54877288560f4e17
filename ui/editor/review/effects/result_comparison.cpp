// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/review/effects/result_comparison.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/before_after_panes.h"
#include "ui/common/viewer/changes/message_changes.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/editor/review/effects/effect_text.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QSplitter>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

enum ComparisonRole { ComparedPartRole = Qt::UserRole, DifferenceRole, AuthorRole };

std::shared_ptr<const PatientMask> maskOfResults(const ReviewedMessage &reviewed)
{
    Message quoted;
    std::set<QByteArray> seen;
    for (const TestResults *results : {&reviewed.before, &reviewed.after}) {
        for (const QByteArray &content : *results) {
            if (seen.insert(content).second)
                quoted.connectorMessages.emplace_back().raw = Content{content, {}};
        }
    }
    return std::make_shared<const PatientMask>(quoted);
}

QString shownResultValue(const QString &part, const QString &field, const QString &value)
{
    constexpr qsizetype longestCell = 300;
    const QString start = value.left(longestCell).replace(u'\r', u'↵').replace(u'\n', u'↵');
    if (!isMaskOn() || (part.endsWith(u"/status") && statusFromName(value)))
        return start;
    return part.endsWith(u"/error") ? maskedError(start) : maskedField(field, start);
}

void setCell(QTreeWidgetItem *item, int column, const QString &text)
{
    constexpr qsizetype longestName = 32;
    const bool isName = column < 2 && text.size() > longestName; // Those columns fit their text.
    item->setText(column, isName ? QString(u'…' + text.right(longestName)) : text);
    item->setToolTip(column, text);
}

// A changed field is in each later stage too. Only the last one is what a receiver gets.
bool isRepeatedLater(const TestDifference &difference, const std::vector<TestDifference> &all)
{
    return difference.part.endsWith(u"/encoded")
        && std::ranges::any_of(all, [&difference](const TestDifference &other) {
               return other.part.endsWith(u"/sent") && other.field == difference.field
                   && other.expected == difference.expected && other.actual == difference.actual;
           });
}

// Says why `results` lack `part`, by the status and the error of its connector or of the source.
QString whyPartIsMissing(const TestResults &results, const QString &part, const PatientMask *mask)
{
    if (part == u"source/response")
        return ResultComparison::tr("The sender would get no reply.");

    const QString own = connectorPart(connectorOfPart(part));
    const QString owner = results.contains(own + u"/status"_s) ? own : u"source"_s;
    const QString error = QString::fromUtf8(results.value(owner + u"/error"_s));
    if (!error.isEmpty())
        return ResultComparison::tr("Would fail: %1").arg(mask ? maskedError(error) : error);
    if (results.value(owner + u"/status"_s) == statusName(MessageStatus::Filtered).toLatin1())
        return owner == u"source" ? ResultComparison::tr("Would be filtered at the source.")
                                  : ResultComparison::tr("Would be filtered at this destination.");
    if (owner != own)
        return ResultComparison::tr("The message would not reach this destination.");
    return ResultComparison::tr("There is no such result.");
}

std::optional<DataTypeConfig> dataTypeOfPart(const QString &part, const ChannelConfig &channel)
{
    const ConnectorConfig *connector = channel.connector(connectorOfPart(part));
    if (connector && (part.endsWith(u"/encoded") || part.endsWith(u"/sent")))
        return connector->transformer.outbound;
    if (part == ReviewedMessage::inputPart)
        return channel.source.transformer.inbound;
    return std::nullopt;
}

} // namespace

ResultComparison::ResultComparison(QWidget *parent)
    : QWidget(parent), m_panes(new BeforeAfterPanes), m_header(new PaneHeader(tr("Results"))),
      m_table(new QTreeWidget)
{
    setObjectName(u"resultComparison"_s);
    m_panes->pane(0)->setObjectName(u"comparedBefore"_s);
    m_panes->pane(1)->setObjectName(u"comparedAfter"_s);

    m_table->setObjectName(u"comparedFields"_s);
    m_table->setAccessibleName(tr("Differences by field"));
    m_table->setColumnCount(By + 1);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setItemDelegate(new TextDelegate(m_table));
    m_table->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->header()->setStretchLastSection(false);
    for (const Column name : {Field, Where, By})
        m_table->header()->setSectionResizeMode(name, QHeaderView::ResizeToContents);
    auto *below = new QWidget;
    auto *column = new QVBoxLayout(below);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_header);
    column->addWidget(m_table, 1);

    auto *rows = new QSplitter(Qt::Vertical);
    rows->setChildrenCollapsible(false);
    rows->addWidget(m_panes);
    rows->addWidget(below);
    rows->setSizes({scaled(700, this), scaled(300, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(rows);

    connect(m_table, &QTreeWidget::currentItemChanged, this, &ResultComparison::showCurrent);
    const auto openAuthor = [this](const QTreeWidgetItem *item) {
        if (const QVariant target = item->data(By, AuthorRole); target.isValid())
            Q_EMIT navigationRequested(target.value<NavigationTarget>());
    };
    connect(m_table, &QTreeWidget::itemActivated, this, openAuthor);
    connect(m_table, &QTreeWidget::itemClicked, this, [=](const QTreeWidgetItem *item, int at) {
        if (at == By)
            openAuthor(item);
    });
    onMaskChanged(this, [this] { refresh(); });
}

ResultComparison::~ResultComparison()
{
    m_replay.cancel();
    m_table->disconnect(this);
}

void ResultComparison::setMessage(const ReviewedMessage &message, const PreviewSetup &edited,
                                  const MessageEffect &effect)
{
    m_message = message;
    m_setup = edited;
    m_effect = effect;
    refresh();
}

const TestDifference *ResultComparison::currentDifference() const
{
    const QTreeWidgetItem *item = m_table->currentItem();
    const QVariant index = item ? item->data(Field, DifferenceRole) : QVariant();
    return index.isValid() ? &m_message.differences[index.toUInt()] : nullptr;
}

void ResultComparison::refresh()
{
    m_mask = isMaskOn() ? maskOfResults(m_message) : nullptr;
    const bool isTest = !m_message.test.isEmpty();
    const bool differs = !m_message.differences.empty();
    {
        const QSignalBlocker blocker(m_table);
        m_table->clear();
        m_table->setHeaderLabels({differs ? tr("Field") : tr("Result"), tr("Where"),
                                  isTest ? tr("Expected") : tr("Before"),
                                  isTest ? tr("Actual") : tr("After"), tr("Changed by")});
        m_table->setColumnHidden(Where, !differs);
        m_table->setColumnHidden(After, !differs);
        m_table->setColumnHidden(By, true);
        if (differs)
            listDifferences();
        else
            listResults();
    }

    m_header->title()->setText(differs ? tr("Changes %1").arg(m_table->topLevelItemCount())
                                       : tr("Results"));
    showCurrent();
    findAuthors();
}

void ResultComparison::listDifferences()
{
    const std::vector<TestDifference> &all = m_message.differences;
    for (size_t at = 0; at < all.size(); ++at) {
        const TestDifference &difference = all[at];
        if (isRepeatedLater(difference, all))
            continue;

        // A part without fields is named by the last word of its label.
        auto *item = new QTreeWidgetItem(m_table);
        const QString where = partLabel(difference.part, m_setup.channel);
        const bool hasField = !difference.field.isEmpty();
        setCell(item, Field,
                hasField ? fieldLabelIn(difference.part, difference.field, m_setup.channel)
                         : where.section(u" · "_s, -1));
        setCell(item, Where, hasField ? where : where.section(u" · "_s, 0, -2));
        for (const auto &[column, value] :
             {std::pair(Before, difference.expected), std::pair(After, difference.actual)}) {
            const QString text = shownResultValue(difference.part, difference.field,
                                                  value.value_or(QString()));
            setCell(item, column, text.isEmpty() ? tr("(none)") : text);
            if (text.isEmpty())
                item->setData(column, TextColorTokenRole, int(Token::Text2));
        }
        item->setData(Field, ComparedPartRole, difference.part);
        item->setData(Field, DifferenceRole, uint(at));

        const bool isOfPart = difference.part == m_effect.part || !m_message.test.isEmpty();
        if (!m_table->currentItem() && isOfPart && effectField(difference) == m_effect.field)
            m_table->setCurrentItem(item);
    }
}

void ResultComparison::listResults()
{
    QStringList parts = m_message.before.keys();
    parts.removeAll(ReviewedMessage::inputPart);
    std::ranges::stable_sort(parts, {}, [](const QString &part) {
        return std::pair(connectorOfPart(part), !part.endsWith(u"/status"));
    });

    for (const QString &part : std::as_const(parts)) {
        auto *item = new QTreeWidgetItem(m_table);
        setCell(item, Field, partLabel(part, m_setup.channel));
        setCell(item, Before,
                shownResultValue(part, {}, QString::fromUtf8(m_message.before[part].left(1000))));
        item->setData(Field, ComparedPartRole, part);
        const bool isOutput = part.endsWith(u"/encoded") || part.endsWith(u"/sent");
        if (isOutput && connectorOfPart(part) <= 1 && m_effect.part.isEmpty())
            m_table->setCurrentItem(item);
    }
}

void ResultComparison::showCurrent()
{
    const QTreeWidgetItem *item = m_table->currentItem();
    const QString part = item ? item->data(Field, ComparedPartRole).toString() : m_effect.part;
    const QString label = partLabel(part, m_setup.channel);
    const QString before = m_table->headerItem()->text(Before) + u" · "_s + label;
    const QString after = m_table->headerItem()->text(After) + u" · "_s + label;
    if (m_message.differences.empty() && (item || part.isEmpty())) {
        showPart(m_panes->pane(0), tr("Input"), m_message.before, ReviewedMessage::inputPart);
        showPart(m_panes->pane(1), label, m_message.before, part);
    } else {
        showPart(m_panes->pane(0), before, m_message.before, part);
        showPart(m_panes->pane(1), after, m_message.after, part);
    }
    m_panes->compare(m_message.differences.empty() ? BeforeAfterPanes::Marks::None
                                                   : BeforeAfterPanes::Marks::Differences);
    Q_EMIT currentDifferenceChanged();
}

void ResultComparison::showPart(ContentPane *pane, const QString &title, const TestResults &results,
                                const QString &part)
{
    pane->setStage({connectorOfPart(part), ContentType::Encoded});
    pane->setTitle(title);
    if (m_message.before.isEmpty() && m_message.after.isEmpty()) {
        const std::vector<TestDifference> &differences = m_message.differences;
        const bool hasReason = m_effect.kind == MessageEffect::Kind::Failing && !differences.empty()
            && !differences.front().part.endsWith(u"/status");
        if (!hasReason || pane == m_panes->pane(0))
            return pane->setNotice(tr("The content of this message is not available."));
        const QString reason = differences.front().actual.value_or(QString());
        return pane->setNotice(m_mask ? maskedError(reason) : reason);
    }
    if (!results.contains(part))
        return pane->setNotice(whyPartIsMissing(results, part, m_mask.get()));

    StageContent content;
    content.dataType = dataTypeOfPart(part, m_setup.channel);
    content.content = Content{results[part], content.dataType ? content.dataType->name : QString()};
    pane->setContent(content, m_mask);
}

// A check does not record which step sets a field, so the edited channel runs once more.
void ResultComparison::findAuthors()
{
    m_replay.cancel();
    const auto ticket = m_authorsRequest.start();
    RawMessage input;
    input.content = m_message.before.value(ReviewedMessage::inputPart);
    if (!m_previews || m_message.differences.empty() || input.content.isEmpty()
        || input.content.size() > maxInlineBytes)
        return;

    PreviewSetup setup = m_setup;
    setup.allowed = setup.recorded = {};
    m_replay = m_previews->preview({setup, {input}, PreviewRequest::Detail::Values});
    whenReady(this, m_replay, ticket.guard([this](const Result<PreviewResult> &replay) {
        if (replay && !replay->outputs.empty() && !replay->outputs.front().messages.empty())
            showAuthors(*replay);
    }));
}

// A step is named only if it has left the field with the value that the table shows.
void ResultComparison::showAuthors(const PreviewResult &result)
{
    const MessageReplay replay{m_setup.channel, result};
    std::map<MetaDataId, MessageChanges> changes;
    for (int row = 0; row < m_table->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_table->topLevelItem(row);
        const TestDifference &difference =
            m_message.differences[item->data(Field, DifferenceRole).toUInt()];
        const MetaDataId id = connectorOfPart(difference.part);
        if (difference.field.isEmpty() || !dataTypeOfPart(difference.part, m_setup.channel))
            continue;
        if (!changes.contains(id))
            changes[id] = messageChanges(result.outputs.front().messages.front(), m_setup.channel,
                                         id, nullptr, &replay);

        const auto isSame = [&difference](const ChangedField &field) {
            return QString(field.name + u' ').startsWith(difference.field + u' ')
                && field.after == difference.actual && !field.authors.empty();
        };
        const auto found = std::ranges::find_if(changes[id].fields, isSame);
        if (found == changes[id].fields.end())
            continue;
        setCell(item, By, found->authorsText());
        item->setData(By, TextColorTokenRole, int(Token::Accent));
        item->setData(By, AuthorRole, QVariant::fromValue(found->authors.back().target));
        m_table->setColumnHidden(By, false);
    }
}

} // namespace millrace::ui

#include "moc_result_comparison.cpp"
