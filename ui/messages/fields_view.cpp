// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/fields_view.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_change_terms.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/isolation.h"
#include "ui/common/hl7/hl7_codes.h"
#include "ui/common/message_filter/search_chips.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/volume_chart.h"

#include <QComboBox>
#include <QDateTimeEdit>
#include <QHeaderView>
#include <QLabel>
#include <QRegularExpression>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

// The position of a row's field or change in the statistics, in the first column.
constexpr int statisticIndexRole = Qt::UserRole;
constexpr int statisticSortRole = Qt::UserRole + 1;

// Sorts by number where a column has one. The first column restores the original order.
class StatisticItem : public QTreeWidgetItem
{
public:
    StatisticItem(size_t index, const QStringList &texts, const std::map<int, double> &numbers)
        : QTreeWidgetItem(texts)
    {
        setData(0, statisticIndexRole, qulonglong(index));
        setData(0, statisticSortRole, double(index));
        for (const auto &[column, number] : numbers)
            setData(column, statisticSortRole, number);
    }

    bool operator<(const QTreeWidgetItem &other) const override
    {
        const int column = treeWidget()->sortColumn();
        const QVariant number = data(column, statisticSortRole);
        return number.isValid()
            ? number.toDouble() < other.data(column, statisticSortRole).toDouble()
            : QTreeWidgetItem::operator<(other);
    }
};

QTreeWidget *createStatisticsTable(const QString &name, const QString &title,
                                   const QStringList &columns, const std::vector<int> &numbers)
{
    auto *table = new QTreeWidget;
    table->setObjectName(name);
    table->setAccessibleName(title);
    table->setHeaderLabels(columns);
    table->setRootIsDecorated(false);
    table->setUniformRowHeights(true);
    table->setAllColumnsShowFocus(true);
    table->setFrameShape(QFrame::NoFrame);
    table->setItemDelegate(new TextDelegate(table));
    for (const int column : numbers) {
        table->setItemDelegateForColumn(column, new CountDelegate(table));
        table->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    }
    table->header()->resizeSections(QHeaderView::ResizeToContents);
    keepSelectionHighlighted(table);
    return table;
}

void fitStatisticsColumns(QTreeWidget *table)
{
    for (int column = 0; column + 1 < table->columnCount(); ++column) {
        if (table->header()->sectionResizeMode(column) == QHeaderView::Stretch)
            continue;
        table->resizeColumnToContents(column);
        table->setColumnWidth(column, std::min(table->columnWidth(column), scaled(200, table)));
    }
}

// Returns the standard's definition for a path such as PID-5 or PID-5.1.
Hl7Element definitionOf(const QString &path)
{
    const QStringList numbers = path.mid(4).split(u'.');
    if (path.indexOf(u'-') != 3 || path.startsWith(u'/') || path.startsWith(u'$'))
        return {};

    const int field = numbers.value(0).toInt();
    const int component = numbers.value(1).toInt();
    Hl7Element element = Hl7Names().element(path.left(3), field, component);
    element.name = Hl7Names().label(path.left(3), field, component);
    return element;
}

QString pathText(const QString &path)
{
    return isMaskOn() ? maskedPath(path, maskedField) : path;
}

QString valueText(const QString &path, const QString &value, bool isMessageType)
{
    return (isMaskOn() && !isMessageType ? maskedField(path, value) : value).simplified();
}

QString changeName(const FieldChange &change)
{
    using enum FieldChange::Part;
    const bool isNew = change.kind == FieldChange::Kind::New;
    if (change.kind == FieldChange::Kind::MoreFrequent)
        return FieldsView::tr("More frequent");
    if (change.kind == FieldChange::Kind::LessFrequent)
        return FieldsView::tr("Less frequent");
    switch (change.part) {
    case MessageType:
        return isNew ? FieldsView::tr("New message type") : FieldsView::tr("Missing message type");
    case Segment:
        if (change.path.startsWith(u'$'))
            return isNew ? FieldsView::tr("New object") : FieldsView::tr("Missing object");
        if (change.path.startsWith(u'/'))
            return isNew ? FieldsView::tr("New element") : FieldsView::tr("Missing element");
        return isNew ? FieldsView::tr("New segment") : FieldsView::tr("Missing segment");
    case Field: return isNew ? FieldsView::tr("New field") : FieldsView::tr("Missing field");
    case Value: break;
    }
    return isNew ? FieldsView::tr("New value") : FieldsView::tr("Missing value");
}

// Never rounds to 0 or 100, since the exceptions are what the user is looking for.
QString fillRateText(qint64 filled, qint64 messages)
{
    const qint64 percent = filled == messages ? 100
                                              : std::clamp<qint64>(filled * 100 / messages, 1, 99);
    return FieldsView::tr("%1 %").arg(percent);
}

} // namespace

FieldsView::FieldsView(QWidget *parent)
    : QWidget(parent), m_chart(new VolumeChart), m_types(new QComboBox),
      m_comparison(new QComboBox), m_split(new QDateTimeEdit),
      m_search(new FilterEdit(u"search"_s, tr("Field, name or value"))), m_summary(new QLabel),
      m_tables(new QStackedWidget),
      m_changes(createStatisticsTable(u"changeTable"_s, tr("Differences"),
                                      {tr("Change"), tr("Field"), tr("Name"), tr("Value"),
                                       tr("Before"), tr("After"), tr("Message type")},
                                      {4, 5})),
      m_fields(createStatisticsTable(u"fieldTable"_s, tr("Fields"),
                                     {tr("Field"), tr("Name"), tr("Filled"), tr("Length"),
                                      tr("Repetitions"), tr("Values"), tr("Most frequent")},
                                     {2, 3, 4, 5})),
      m_values(createStatisticsTable(u"valueTable"_s, tr("Frequent values"),
                                     {tr("Messages"), tr("Frequent value"), tr("Meaning")}, {0}))
{
    // The texts share what the numbers leave, so that neither table scrolls sideways.
    for (QTreeWidget *table : {m_fields, m_values}) {
        table->header()->setSectionResizeMode(1, QHeaderView::Stretch);
        table->header()->setSectionResizeMode(table->columnCount() - 1, QHeaderView::Stretch);
    }
    auto *tables = new QSplitter;
    tables->addWidget(m_fields);
    tables->addWidget(m_values);
    tables->setSizes({2000, 1000});
    m_tables->addWidget(tables);
    m_tables->addWidget(m_changes);
    for (QTreeWidget *table : {m_fields, m_changes}) {
        table->sortByColumn(0, Qt::AscendingOrder);
        table->setSortingEnabled(true);
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_chart);
    layout->addWidget(makeHeading());
    layout->addWidget(m_tables, 1);

    connect(m_types, &QComboBox::currentIndexChanged, this, &FieldsView::showFields);
    connect(m_fields, &QTreeWidget::currentItemChanged, this, &FieldsView::showValues);
    for (const auto signal : {&QTreeWidget::itemClicked, &QTreeWidget::itemActivated}) {
        connect(m_values, signal, this,
                [this](QTreeWidgetItem *item) { openValue(m_values->indexOfTopLevelItem(item)); });
        connect(m_changes, signal, this, &FieldsView::openChange);
    }
    connect(m_chart, &VolumeChart::activated, this, [this](Timestamp start, Timestamp end) {
        if (comparison() == Comparison::Periods)
            return m_split->setDateTime(QDateTime::fromMSecsSinceEpoch(start));
        Q_EMIT filterRequested(timeTerm(u"after"_s, start) + u' ' + timeTerm(u"before"_s, end));
    });
    onMaskChanged(this, [this] {
        const int row = m_fields->indexOfTopLevelItem(m_fields->currentItem());
        showFields();
        m_fields->setCurrentItem(m_fields->topLevelItem(row));
        showChanges();
    });
}

// Beside a form, only the names and values have room.
void FieldsView::resizeEvent(QResizeEvent *)
{
    const bool isNarrow = width() < scaled(900, this);
    constexpr std::array detailColumns{3, 4, 5};
    for (const int column : detailColumns)
        m_fields->setColumnHidden(column, isNarrow);
    m_values->setColumnHidden(m_values->columnCount() - 1, isNarrow);
}

QWidget *FieldsView::makeHeading()
{
    m_types->setObjectName(u"messageTypes"_s);
    m_types->setAccessibleName(tr("Message type"));
    m_types->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_comparison->setObjectName(u"fieldComparison"_s);
    m_comparison->setAccessibleName(tr("Comparison"));
    m_comparison->addItems({tr("No comparison"), tr("Compare before and after"),
                            tr("Compare failed with delivered")}); // In the order of Comparison.
    m_split->setObjectName(u"fieldSplit"_s);
    m_split->setAccessibleName(tr("Start of the second period"));
    m_split->setToolTip(tr("You can also click a bar of the chart"));
    m_split->setDisplayFormat(u"yyyy-MM-dd HH:mm:ss"_s);
    m_split->setKeyboardTracking(false);
    m_split->setDateTime(
        QDateTime::fromSecsSinceEpoch(QDateTime::currentMSecsSinceEpoch() / 1000).addDays(-1));
    m_search->setObjectName(u"fieldSearch"_s);
    m_search->setMaximumWidth(scaled(240, this));
    hideWhileMasked(m_search, [] { return true; });
    m_summary->setObjectName(u"fieldSummary"_s);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    m_summary->setWordWrap(true);
    auto *heading = new QWidget;
    auto *layout = new QHBoxLayout(heading);
    layout->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_comparison);
    layout->addWidget(m_split);
    layout->addWidget(m_types);
    layout->addWidget(m_summary, 1);
    layout->addWidget(m_search, 1);
    m_split->hide();
    connect(m_comparison, &QComboBox::currentIndexChanged, this, &FieldsView::changeComparison);
    connect(m_split, &QDateTimeEdit::dateTimeChanged, this, [this] {
        m_hasChosenSplit = true;
        Q_EMIT requestChanged();
    });

    connect(m_search, &QLineEdit::textChanged, this, &FieldsView::applySearch);
    return heading;
}

FieldsView::Comparison FieldsView::comparison() const
{
    return Comparison(m_comparison->currentIndex());
}

void FieldsView::changeComparison()
{
    // A day ago is of no use if all messages are on one side of it.
    const std::vector<VolumeInterval> &volume = m_chart->volume();
    const Timestamp split = m_split->dateTime().toMSecsSinceEpoch();
    if (!m_hasChosenSplit && !volume.empty()
        && (split <= volume.front().end || split >= volume.back().start)) {
        const QSignalBlocker quiet(m_split);
        m_split->setDateTime(QDateTime::fromMSecsSinceEpoch(volume[volume.size() / 2].start));
    }
    const bool isByOutcome = comparison() == Comparison::Outcomes;
    m_changes->headerItem()->setText(4, isByOutcome ? tr("Delivered") : tr("Before"));
    m_changes->headerItem()->setText(5, isByOutcome ? tr("Failed") : tr("After"));
    m_split->setVisible(comparison() == Comparison::Periods);
    m_types->setVisible(comparison() == Comparison::None);
    m_tables->setCurrentIndex(comparison() == Comparison::None ? 0 : 1);
    Q_EMIT requestChanged();
}

FieldStatisticsRequest FieldsView::request(const std::vector<MessageQuery> &queries) const
{
    FieldStatisticsRequest request{queries};
    if (comparison() == Comparison::None)
        return request;

    const Timestamp split = m_split->dateTime().toMSecsSinceEpoch();
    for (MessageQuery &compared : request.queries) {
        MessageQuery &baseline = request.baseline.emplace_back(compared);
        if (comparison() == Comparison::Periods) {
            compared.receivedFrom = std::max(split, compared.receivedFrom.value_or(split));
            baseline.receivedBefore = std::min(split, baseline.receivedBefore.value_or(split));
            continue;
        }
        compared.outcomes = {MessageOutcome::Failed};
        // The search that led here often asks for errors, which no delivered message has.
        baseline.outcomes = {MessageOutcome::Delivered, MessageOutcome::Simulated};
        std::erase(baseline.statuses, MessageStatus::Error);
        baseline.hasError.reset();
        baseline.hasFailure.reset();
        baseline.hasWaiting.reset();
        baseline.causes.clear();
        if (baseline.asksForWarnings()) {
            baseline.hasWarning = false;
            baseline.hasResolvedWarning = false;
            baseline.warningCauses.clear();
        }
    }
    return request;
}

QString FieldsView::summaryText() const
{
    const QString compared = grouped(m_statistics.messages);
    const QString baseline = grouped(m_statistics.baselineMessages);
    QStringList sentences;
    if (comparison() == Comparison::None) {
        if (m_statistics.messages == 0)
            return {};
        sentences << (m_statistics.hasMore ? tr("Raw content of the newest matches: %1.")
                                           : tr("Raw content of all matches: %1."))
                         .arg(compared);
    } else {
        sentences << (comparison() == Comparison::Periods ? tr("%1 before, %2 after.")
                                                          : tr("%1 delivered, %2 failed."))
                         .arg(baseline, compared);
        if (m_statistics.hasMore)
            sentences << tr("Only the newest of each were read.");
        if (std::min(m_statistics.messages, m_statistics.baselineMessages) == 0)
            sentences << tr("There is nothing to compare.");
        else if (m_statistics.changes.empty())
            sentences << tr("There are no significant differences.");
    }

    if (m_statistics.unreadable > 0)
        sentences << tr("Not stored, or not HL7 v2, XML or JSON: %1.")
                         .arg(grouped(m_statistics.unreadable));
    return sentences.join(u' ');
}

void FieldsView::clear()
{
    m_fields->clear();
    m_changes->clear();
    m_summary->clear();
}

void FieldsView::showChanges()
{
    m_changes->clear();
    const auto countText = [](qint64 count, qint64 messages) {
        return tr("%1 of %2").arg(grouped(count), grouped(messages));
    };

    QList<QTreeWidgetItem *> items;
    for (const FieldChange &change : m_statistics.changes) {
        const bool isType = change.part == FieldChange::Part::MessageType;
        items << new StatisticItem(
            size_t(items.size()),
            {changeName(change), pathText(change.path), definitionOf(change.path).name,
             valueText(change.path, change.value, isType),
             countText(change.inBaseline, change.baselineMessages),
             countText(change.inCompared, change.comparedMessages), change.type},
            {{4, double(change.inBaseline) / double(change.baselineMessages)},
             {5, double(change.inCompared) / double(change.comparedMessages)}});
        items.last()->setData(0, TextColorTokenRole, int(Token::Accent));
        items.last()->setToolTip(0, tr("Show these messages"));
        items.last()->setToolTip(1, items.last()->text(1));
    }

    m_changes->addTopLevelItems(items);
    fitStatisticsColumns(m_changes);
    applySearch();
}

void FieldsView::openChange(const QTreeWidgetItem *item)
{
    const FieldChange &change =
        m_statistics.changes[item->data(0, statisticIndexRole).toULongLong()];
    const bool isBaseline = isShownByBaseline(change);
    QString side = outcomeTerm(MessageOutcome::Failed, Wanted::Present);
    if (comparison() == Comparison::Periods) {
        side = timeTerm(isBaseline ? u"before"_s : u"after"_s,
                        m_split->dateTime().toMSecsSinceEpoch());
    } else if (isBaseline) {
        // The empty terms take out those that no delivered message matches, as request() does.
        side = u"has: cause: "_s + outcomeTerm(MessageOutcome::Delivered, Wanted::Present);
        if (isInIsolatedWindow(*this))
            side += u',' + outcomeName(MessageOutcome::Simulated);
    }
    Q_EMIT filterRequested((side + u' ' + fieldChangeTerms(change)).trimmed());
}

void FieldsView::applySearch()
{
    const QString text = m_search->text().trimmed();
    for (QTreeWidget *table : {m_fields, m_changes}) {
        for (int row = 0; row < table->topLevelItemCount(); ++row) {
            QTreeWidgetItem *item = table->topLevelItem(row);
            bool matches = text.isEmpty();
            for (int column = 0; column < table->columnCount() && !matches; ++column)
                matches = item->text(column).contains(text, Qt::CaseInsensitive);
            if (!matches && table == m_fields && !isMaskOn()) {
                const size_t index = item->data(0, statisticIndexRole).toULongLong();
                matches = std::ranges::any_of(
                    currentType()->fields[index].frequentValues, [&text](const ValueCount &each) {
                        return each.value.contains(text, Qt::CaseInsensitive);
                    });
            }
            item->setHidden(!matches);
        }
    }

    // The values must be those of a field that can be seen.
    QTreeWidgetItem *current = m_fields->currentItem();
    if (!current || current->isHidden())
        m_fields->setCurrentItem(
            *QTreeWidgetItemIterator(m_fields, QTreeWidgetItemIterator::NotHidden));
}

void FieldsView::setStatistics(FieldStatistics statistics)
{
    // The only type of an earlier search was not the user's choice.
    const QString typeBefore = m_types->currentIndex() > 0 ? currentType()->name : QString();
    const QSignalBlocker quiet(m_types);
    m_types->clear();
    m_fields->clear();
    m_statistics = std::move(statistics);
    if (m_statistics.allTypes)
        m_types->addItem(tr("All types (%1)").arg(grouped(m_statistics.allTypes->messages)));
    for (const MessageTypeStatistics &type : m_statistics.types) {
        m_types->addItem(u"%1 (%2)"_s.arg(type.name.isEmpty() ? tr("No type") : type.name.left(40),
                                          grouped(type.messages)));
        if (!typeBefore.isEmpty() && type.name == typeBefore)
            m_types->setCurrentIndex(m_types->count() - 1);
    }
    m_types->setEnabled(m_types->count() > 0);
    m_summary->setText(summaryText());
    m_chart->setVolume(m_statistics.volume);
    showFields();
    showChanges();
}

const MessageTypeStatistics *FieldsView::currentType() const
{
    const int at = m_types->currentIndex();
    if (at < 0)
        return nullptr;
    if (!m_statistics.allTypes)
        return &m_statistics.types[size_t(at)];
    return at == 0 ? &*m_statistics.allTypes : &m_statistics.types[size_t(at - 1)];
}

const FieldStatistic *FieldsView::currentField() const
{
    const QTreeWidgetItem *item = m_fields->currentItem();
    return item && currentType()
        ? &currentType()->fields[item->data(0, statisticIndexRole).toULongLong()]
        : nullptr;
}

void FieldsView::showFields()
{
    constexpr int maxRows = 2000;
    m_fields->clear();
    const MessageTypeStatistics *type = currentType();
    if (!type)
        return;

    QList<QTreeWidgetItem *> items;
    for (const FieldStatistic &field : type->fields) {
        if (items.size() == maxRows)
            break;
        auto *item = new StatisticItem(
            size_t(items.size()),
            {pathText(field.path), definitionOf(field.path).name,
             fillRateText(field.filled, type->messages),
             field.minLength == field.maxLength
                 ? grouped(field.maxLength)
                 : u"%1–%2"_s.arg(grouped(field.minLength), grouped(field.maxLength)),
             grouped(field.maxRepetitions),
             grouped(field.distinctValues) + (field.hasUncountedValues ? u"+"_s : QString()),
             field.frequentValues.empty()
                 ? QString()
                 : valueText(field.path, field.frequentValues.front().value,
                             field.path == type->path)},
            {{2, double(field.filled)},
             {3, field.maxLength},
             {4, field.maxRepetitions},
             {5, double(field.distinctValues)}});
        items << item;
        item->setToolTip(0, item->text(0));
        item->setToolTip(2, tr("%1 of %2").arg(grouped(field.filled), grouped(type->messages)));
    }

    m_fields->addTopLevelItems(items);
    fitStatisticsColumns(m_fields);
    applySearch();
}

void FieldsView::showValues()
{
    m_values->clear();
    const FieldStatistic *field = currentField();
    m_values->headerItem()->setText(
        1, field ? tr("Values of %1").arg(pathText(field->path)) : tr("Frequent value"));
    if (!field)
        return;
    const int table = definitionOf(field->path).table;
    for (const auto &[value, messages] : field->frequentValues) {
        new QTreeWidgetItem(m_values,
                            {grouped(messages),
                             valueText(field->path, value, field->path == currentType()->path),
                             table > 0 ? hl7CodeMeaning(table, value) : QString()});
    }
    if (const qint64 empty = currentType()->messages - field->filled; empty > 0)
        new QTreeWidgetItem(m_values, {grouped(empty), tr("(no value)")});
    // A search cannot name every path, such as a JSON member with a space.
    m_values->setEnabled(FieldSelector::parse(field->path).ok());
    for (int row = 0; row < m_values->topLevelItemCount(); ++row)
        m_values->topLevelItem(row)->setData(1, TextColorTokenRole, int(Token::Accent));
    fitStatisticsColumns(m_values);
}

void FieldsView::openValue(int row)
{
    const FieldStatistic *field = currentField();
    if (!field || row < 0)
        return;
    const MessageTypeStatistics &type = *currentType();
    QStringList terms;
    if (m_statistics.types.size() > 1 && !type.name.isEmpty() && !type.path.isEmpty()
        && type.path != field->path)
        terms += fieldTerm(type.path, type.name);
    terms += row < std::ssize(field->frequentValues)
        ? fieldTerm(field->path, field->frequentValues[size_t(row)].value)
        : field->path + u" is empty"_s;
    Q_EMIT filterRequested(terms.join(u' '));
}

} // namespace millrace::ui

#include "moc_fields_view.cpp"
