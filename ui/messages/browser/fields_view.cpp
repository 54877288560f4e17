// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/fields_view.h"

#include "engine/base/literals.h"
#include "engine/search/field_search.h"
#include "engine/search/message_filter.h"
#include "ui/hl7/hl7_codes.h"
#include "ui/hl7/hl7_names.h"
#include "ui/messages/browser/volume_chart.h"
#include "ui/messages/viewer/patient_mask.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/cell_delegates.h"
#include "ui/widgets/mask_switch.h"
#include "ui/widgets/selection_highlight.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QRegularExpression>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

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
    keepSelectionHighlighted(table);
    return table;
}

void fitStatisticsColumns(QTreeWidget *table)
{
    for (int column = 0; column + 1 < table->columnCount(); ++column) {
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
    return Hl7Names().element(path.left(3), numbers.value(0).toInt(), numbers.value(1).toInt());
}

// A value from one of the standard's tables identifies nobody.
bool isStandardCode(const QString &path, const QString &value)
{
    const int table = definitionOf(path).table;
    return table > 0 && !hl7CodeMeaning(table, value).isEmpty()
        && !value.contains(QRegularExpression(u"[~^&]"_s));
}

// The names in XML and JSON can be data, such as a patient's ID.
QString pathText(const QString &path)
{
    return isMaskOn() && (path.startsWith(u'/') || path.startsWith(u'$')) ? masked(path) : path;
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
    : QWidget(parent), m_chart(new VolumeChart), m_types(new QComboBox), m_summary(new QLabel),
      m_fields(createStatisticsTable(u"fieldTable"_s, tr("Fields"),
                                     {tr("Field"), tr("Name"), tr("Filled"), tr("Length"),
                                      tr("Repetitions"), tr("Values"), tr("Most frequent")},
                                     {2, 3, 4, 5})),
      m_values(createStatisticsTable(u"valueTable"_s, tr("Frequent values"),
                                     {tr("Messages"), tr("Frequent value"), tr("Meaning")}, {0}))
{
    m_types->setObjectName(u"messageTypes"_s);
    m_types->setAccessibleName(tr("Message type"));
    m_types->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    m_summary->setWordWrap(true);
    auto *heading = new QHBoxLayout;
    heading->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    heading->setSpacing(scaled(12, this));
    heading->addWidget(m_types);
    heading->addWidget(m_summary, 1);
    auto *tables = new QSplitter;
    tables->addWidget(m_fields);
    tables->addWidget(m_values);
    tables->setSizes({2000, 1000});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_chart);
    layout->addLayout(heading);
    layout->addWidget(tables, 1);

    connect(m_types, &QComboBox::currentIndexChanged, this, &FieldsView::showFields);
    connect(m_fields, &QTreeWidget::currentItemChanged, this, &FieldsView::showValues);
    for (const auto signal : {&QTreeWidget::itemClicked, &QTreeWidget::itemActivated}) {
        connect(m_values, signal, this,
                [this](QTreeWidgetItem *item) { openValue(m_values->indexOfTopLevelItem(item)); });
    }
    connect(m_chart, &VolumeChart::activated, this, [this](Timestamp start, Timestamp end) {
        Q_EMIT filterRequested(timeTerm(u"after"_s, start) + u' ' + timeTerm(u"before"_s, end));
    });
    onMaskChanged(this, [this] {
        const int row = m_fields->indexOfTopLevelItem(m_fields->currentItem());
        showFields();
        m_fields->setCurrentItem(m_fields->topLevelItem(row));
    });
}

void FieldsView::setStatistics(FieldStatistics statistics)
{
    const QString typeBefore = currentType() ? currentType()->name : QString();
    const QSignalBlocker quiet(m_types);
    m_types->clear();
    m_fields->clear();
    m_statistics = std::move(statistics);
    for (const MessageTypeStatistics &type : m_statistics.types) {
        m_types->addItem(u"%1 (%2)"_s.arg(type.name.isEmpty() ? tr("No type") : type.name.left(40),
                                          grouped(type.messages)));
        if (!typeBefore.isEmpty() && type.name == typeBefore)
            m_types->setCurrentIndex(m_types->count() - 1);
    }
    m_types->setEnabled(m_types->count() > 0);
    QString summary = (m_statistics.hasMore ? tr("Raw content of the newest matches: %1.")
                                            : tr("Raw content of all matches: %1."))
                          .arg(grouped(m_statistics.messages));
    if (m_statistics.unreadable > 0)
        summary += u' '
            + tr("Not stored, or not HL7 v2, XML or JSON: %1.")
                  .arg(grouped(m_statistics.unreadable));
    m_summary->setText(m_statistics.messages > 0 ? summary : QString());
    m_chart->setVolume(m_statistics.volume);
    showFields();
}

const MessageTypeStatistics *FieldsView::currentType() const
{
    const int at = m_types->currentIndex();
    return at < 0 ? nullptr : &m_statistics.types[size_t(at)];
}

const FieldStatistic *FieldsView::currentField() const
{
    const int row = m_fields->indexOfTopLevelItem(m_fields->currentItem());
    return row < 0 || !currentType() ? nullptr : &currentType()->fields[size_t(row)];
}

QString FieldsView::valueText(const FieldStatistic &field, const QString &value) const
{
    const bool isHidden = isMaskOn() && field.path != currentType()->path
        && !isStandardCode(field.path, value);
    return isHidden ? masked(value) : value.simplified();
}

void FieldsView::showFields()
{
    constexpr int maxRows = 2000;
    m_fields->clear();
    const MessageTypeStatistics *type = currentType();
    if (!type)
        return;
    for (const FieldStatistic &field : type->fields) {
        if (m_fields->topLevelItemCount() == maxRows)
            break;
        auto *item = new QTreeWidgetItem(
            m_fields,
            {pathText(field.path), definitionOf(field.path).name,
             fillRateText(field.filled, type->messages),
             field.minLength == field.maxLength
                 ? grouped(field.maxLength)
                 : u"%1–%2"_s.arg(grouped(field.minLength), grouped(field.maxLength)),
             grouped(field.maxRepetitions),
             grouped(field.distinctValues) + (field.hasUncountedValues ? u"+"_s : QString()),
             field.frequentValues.empty() ? QString()
                                          : valueText(field, field.frequentValues.front().value)});
        item->setToolTip(0, item->text(0));
        item->setToolTip(2, tr("%1 of %2").arg(grouped(field.filled), grouped(type->messages)));
    }
    fitStatisticsColumns(m_fields);
    m_fields->setCurrentItem(m_fields->topLevelItem(0));
}

void FieldsView::showValues()
{
    m_values->clear();
    const FieldStatistic *field = currentField();
    if (!field)
        return;
    const int table = definitionOf(field->path).table;
    for (const auto &[value, messages] : field->frequentValues) {
        new QTreeWidgetItem(m_values,
                            {grouped(messages), valueText(*field, value),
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
        : field->path + u'=';
    Q_EMIT filterRequested(terms.join(u' '));
}

} // namespace millrace::ui

#include "moc_fields_view.cpp"
