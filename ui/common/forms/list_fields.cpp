// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/list_fields.h"

#include "engine/base/literals.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QStyledItemDelegate>
#include <QTableWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <limits>

namespace millrace::ui {

namespace {

constexpr int minVisibleRows = 2;
constexpr int maxShownRows = 8;

using Rows = RowsField::Rows;

QString elementText(const PropertyTree &element)
{
    return QString::fromUtf8(element.text);
}

PropertyTree textElement(const QByteArray &name, const QString &text)
{
    return {name, {}, text.toUtf8(), {}};
}

// Reads <entry><string>name</string><list><string>value</string> …</list></entry>, one row per
// value.
Rows nameValues(const PropertyTree &list)
{
    Rows rows;
    for (const PropertyTree &entry : list.children) {
        const QString name = QString::fromUtf8(entry.value("string"));
        const PropertyTree *values = entry.child("list");
        for (const PropertyTree &value : values ? values->children : std::vector<PropertyTree>())
            rows.push_back({name, elementText(value)});
    }
    return rows;
}

void setNameValues(PropertyTree &list, const Rows &rows)
{
    list.children.clear();
    for (const QStringList &row : rows) {
        const auto sameName = std::find_if(
            list.children.begin(), list.children.end(),
            [&](const PropertyTree &entry) { return entry.value("string") == row[0].toUtf8(); });
        if (sameName != list.children.end()) {
            sameName->child("list")->children.push_back(textElement("string", row[1]));
            continue;
        }
        PropertyTree values{"list", {}, {}, {textElement("string", row[1])}};
        list.children.push_back(
            {"entry", {}, {}, {textElement("string", row[0]), std::move(values)}});
    }
}

Rows cronJobs(const PropertyTree &list)
{
    Rows rows;
    for (const PropertyTree &job : list.children)
        rows.push_back({job.string("expression"), job.string("description")});
    return rows;
}

void setCronJobs(PropertyTree &list, const Rows &rows)
{
    list.children.resize(rows.size());
    for (size_t at = 0; at < rows.size(); ++at) {
        PropertyTree &job = list.children[at];
        if (job.name.isEmpty())
            job.name = "com.mirth.connect.donkey.model.channel.CronProperty";
        job.set("description", rows[at][1].toUtf8());
        job.set("expression", rows[at][0].trimmed().toUtf8());
    }
}

Rows stringPairs(const PropertyTree &list)
{
    Rows rows;
    for (const PropertyTree &entry : list.children) {
        QStringList &row = rows.emplace_back();
        for (const PropertyTree &cell : entry.children)
            row += elementText(cell);
        row.resize(2);
    }
    return rows;
}

void setStringPairs(PropertyTree &list, const Rows &rows)
{
    list.children.clear();
    for (const QStringList &row : rows) {
        list.children.push_back(
            {"entry", {}, {}, {textElement("string", row[0]), textElement("string", row[1])}});
    }
}

Rows recordRows(const PropertySpec &spec, const PropertyTree &list)
{
    Rows rows;
    for (const PropertyTree &item : list.children) {
        QStringList &row = rows.emplace_back();
        for (const PropertyColumn &column : spec.columns)
            row += item.string(column.key);
    }
    return rows;
}

void setRecordRows(const PropertySpec &spec, PropertyTree &list, const Rows &rows)
{
    // Items may have children without a column, which must not pass to the next row on removal.
    if (const Rows before = recordRows(spec, list); before.size() > rows.size()) {
        const auto removed = std::mismatch(rows.begin(), rows.end(), before.begin()).first;
        list.children.erase(list.children.begin() + (removed - rows.begin()));
    }
    list.children.resize(rows.size(), textElement(spec.itemName, {}));
    for (size_t row = 0; row < rows.size(); ++row) {
        for (size_t column = 0; column < spec.columns.size(); ++column)
            list.children[row].set(spec.columns[column].key, rows[row][qsizetype(column)].toUtf8());
    }
}

// Each column of a plain list is a setting of its own.
std::vector<QByteArray> listKeys(const PropertySpec &spec)
{
    if (spec.kind != PropertyKind::TextList || spec.columns.empty())
        return {spec.key};
    std::vector<QByteArray> keys;
    for (const PropertyColumn &column : spec.columns)
        keys.push_back(spec.key.left(spec.key.lastIndexOf('/') + 1) + column.key);
    return keys;
}

Rows parallelLists(const std::vector<QByteArray> &keys, const PropertyTree &properties)
{
    Rows rows;
    for (size_t column = 0; column < keys.size(); ++column) {
        const PropertyTree *list = properties.find(keys[column]);
        for (size_t row = 0; list && row < list->children.size(); ++row) {
            if (row == rows.size())
                rows.emplace_back().resize(qsizetype(keys.size()));
            rows[row][qsizetype(column)] = elementText(list->children[row]);
        }
    }
    return rows;
}

void setParallelLists(const std::vector<QByteArray> &keys, PropertyTree &properties,
                      const Rows &rows, const QByteArray &itemName)
{
    for (size_t column = 0; column < keys.size(); ++column) {
        properties.set(keys[column], {});
        std::vector<PropertyTree> &items = properties.find(keys[column])->children;
        items.clear();
        for (const QStringList &row : rows)
            items.push_back(textElement(itemName, row[qsizetype(column)]));
    }
}

Rows readRows(const PropertySpec &spec, const PropertyTree &properties)
{
    const PropertyTree *list = properties.find(spec.key);
    if (!list)
        return {};
    switch (spec.kind) {
    case PropertyKind::NameValues: return nameValues(*list);
    case PropertyKind::StringMap: return stringPairs(*list);
    case PropertyKind::CronJobs: return cronJobs(*list);
    case PropertyKind::Records: return recordRows(spec, *list);
    default: return parallelLists(listKeys(spec), properties);
    }
}

// OIE's editor takes Column names in one line, and a name cannot contain a comma.
Rows splitAtCommas(const Rows &rows)
{
    Rows names;
    for (const QStringList &row : rows) {
        for (const QString &name : row.value(0).split(u','))
            names.push_back({name.trimmed()});
    }
    return names;
}

void writeRows(const PropertySpec &spec, PropertyTree &properties, const Rows &rows)
{
    properties.set(spec.key, {});
    PropertyTree &list = *properties.find(spec.key);
    switch (spec.kind) {
    case PropertyKind::NameValues: setNameValues(list, rows); break;
    case PropertyKind::StringMap: setStringPairs(list, rows); break;
    case PropertyKind::CronJobs: setCronJobs(list, rows); break;
    case PropertyKind::Records: setRecordRows(spec, list, rows); break;
    case PropertyKind::NumberList: setParallelLists(listKeys(spec), properties, rows, "int"); break;
    default:
        setParallelLists(listKeys(spec), properties,
                         spec.key.endsWith("/columnNames") ? splitAtCommas(rows) : rows, "string");
        break;
    }

    // OIE omits these lists if they are empty, and would read no column from an empty one.
    const bool isOfColumns = spec.key.endsWith("/columnNames")
        || spec.key.endsWith("/columnWidths");
    if (isOfColumns && properties.find(spec.key)->children.empty()) {
        const qsizetype slash = spec.key.lastIndexOf('/');
        std::erase_if(properties.find(spec.key.first(slash))->children,
                      [name = spec.key.sliced(slash + 1)](const PropertyTree &each) {
                          return each.name == name;
                      });
    }
}

QStringList blankRow(const PropertySpec &spec, int columnCount)
{
    QStringList row;
    for (const PropertyColumn &column : spec.columns)
        row += column.choices.empty() ? QString() : QString::fromUtf8(column.choices.front().value);
    row.resize(columnCount);
    return row;
}

// Masks passwords and offers choices.
class ColumnDelegate : public QStyledItemDelegate
{
public:
    ColumnDelegate(const PropertyColumn &column, std::function<void(QWidget *)> prepareLine,
                   QObject *parent)
        : QStyledItemDelegate(parent), m_prepareLine(std::move(prepareLine))
    {
        m_cell.kind = column.kind;
        m_cell.choices = column.choices;
    }

    QString displayText(const QVariant &value, const QLocale &) const override
    {
        return value.toString().isEmpty() ? QString()
                                          : valueText(m_cell, value.toString().toUtf8());
    }

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &) const override
    {
        if (m_cell.kind == PropertyKind::Choice) {
            auto *box = new QComboBox(parent);
            for (const PropertyChoice &choice : m_cell.choices)
                box->addItem(specText(choice.label), QString::fromUtf8(choice.value));
            return box;
        }
        auto *line = new QLineEdit(parent);
        line->setMaxLength(std::numeric_limits<int>::max()); // A cell may hold a whole document.
        if (m_cell.kind == PropertyKind::Password)
            line->setEchoMode(QLineEdit::PasswordEchoOnEdit);
        m_prepareLine(line);
        return line;
    }

    void setEditorData(QWidget *editor, const QModelIndex &index) const override
    {
        if (auto *box = qobject_cast<QComboBox *>(editor))
            box->setCurrentIndex(box->findData(index.data()));
        else
            QStyledItemDelegate::setEditorData(editor, index);
    }

    void setModelData(QWidget *editor, QAbstractItemModel *model,
                      const QModelIndex &index) const override
    {
        const auto *box = qobject_cast<QComboBox *>(editor);
        if (!box)
            QStyledItemDelegate::setModelData(editor, model, index);
        else if (box->currentIndex() >= 0)
            model->setData(index, box->currentData());
    }

private:
    PropertySpec m_cell;
    std::function<void(QWidget *)> m_prepareLine;
};

// Offers the names of items in the workspace, and accepts any other text.
class ItemNameDelegate : public QStyledItemDelegate
{
public:
    ItemNameDelegate(const QStringList &names, QObject *parent)
        : QStyledItemDelegate(parent), m_names(names)
    {}

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &) const override
    {
        auto *box = new QComboBox(parent);
        box->setEditable(true);
        box->setCompleter(nullptr);
        box->addItems(m_names);
        return box;
    }

private:
    const QStringList &m_names;
};

} // namespace

RowsField::RowsField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_table(new QTableWidget(this)),
      m_remove(new LinkButton(tr("Remove"), this))
{
    const PropertyKind kind = spec().kind;
    const auto prepareLine = [this](QWidget *line) { offerVariables(line); };
    m_table->setItemDelegate(new ColumnDelegate({}, prepareLine, m_table));
    if (spec().namedItem != WorkspaceItem::None)
        m_table->setItemDelegateForColumn(0, new ItemNameDelegate(m_itemNames, m_table));

    QStringList headers;
    for (const PropertyColumn &column : spec().columns) {
        m_table->setItemDelegateForColumn(int(headers.size()),
                                          new ColumnDelegate(column, prepareLine, m_table));
        headers += specText(column.label);
    }
    if (headers.isEmpty() && (kind == PropertyKind::NameValues || kind == PropertyKind::StringMap))
        headers = {tr("Name"), tr("Value")};
    else if (kind == PropertyKind::CronJobs)
        headers = {tr("Expression"), tr("Description")};
    m_table->setColumnCount(std::max(1, int(headers.size())));
    m_table->setHorizontalHeaderLabels(headers);
    for (int at = 0; at < headers.size(); ++at) // Narrow columns elide their titles.
        m_table->horizontalHeaderItem(at)->setToolTip(headers[at]);
    m_table->horizontalHeader()->setVisible(!headers.isEmpty());
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->horizontalHeader()->setHighlightSections(false);
    m_table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_table->verticalHeader()->hide();
    m_table->verticalHeader()->setMinimumSectionSize(scaled(20, this));
    m_table->verticalHeader()->setDefaultSectionSize(scaled(24, this));
    m_table->setShowGrid(false);
    m_table->setEditTriggers(QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed
                             | QAbstractItemView::AnyKeyPressed
                             | QAbstractItemView::SelectedClicked);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    adopt(m_table);

    auto *add = new LinkButton(tr("Add"), this);
    adopt(add, u"add"_s, tr("Add to %1").arg(specText(spec().label)));
    adopt(m_remove, u"remove"_s, tr("Remove from %1").arg(specText(spec().label)));
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(add);
    buttons->addWidget(m_remove);
    buttons->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(2, this));
    layout->addWidget(m_table);
    layout->addLayout(buttons);
    m_remove->setVisible(false);
    fitHeight();

    // Enter in the last entry of a plain list starts the next one.
    connect(m_table->itemDelegate(), &QAbstractItemDelegate::closeEditor, this,
            [this](QWidget *, QAbstractItemDelegate::EndEditHint hint) {
                const QTableWidgetItem *item = m_table->currentItem();
                const bool isLastFilled = item && !item->text().isEmpty()
                    && item->row() == m_table->rowCount() - 1;
                if (hint == QAbstractItemDelegate::SubmitModelCache && m_table->columnCount() == 1
                    && isLastFilled)
                    addRow();
            });
    connect(add, &QAbstractButton::clicked, this, &RowsField::addRow);
    connect(m_remove, &QAbstractButton::clicked, this, &RowsField::removeRow);
    connect(m_table, &QTableWidget::cellChanged, this, [this] {
        if (!m_isReading)
            Q_EMIT edited();
    });
}

std::vector<QByteArray> RowsField::keys() const
{
    return listKeys(spec());
}

void RowsField::read(const PropertyTree &properties)
{
    const Rows wanted = readRows(spec(), properties);
    if (wanted == rows())
        return; // Keep an empty row that the user is filling in.
    m_isReading = true;
    m_table->setRowCount(int(wanted.size()));
    for (int row = 0; row < m_table->rowCount(); ++row) {
        for (int column = 0; column < m_table->columnCount(); ++column)
            m_table->setItem(row, column, new QTableWidgetItem(wanted[size_t(row)].value(column)));
    }
    m_isReading = false;
    fitHeight();
}

void RowsField::write(PropertyTree &properties) const
{
    writeRows(spec(), properties, rows());
}

RowsField::Rows RowsField::rows() const
{
    Rows rows;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        QStringList texts;
        for (int column = 0; column < m_table->columnCount(); ++column) {
            const QTableWidgetItem *item = m_table->item(row, column);
            texts += item ? item->text() : QString();
        }
        if (texts != blankRow(spec(), m_table->columnCount()))
            rows.push_back(texts);
    }
    return rows;
}

void RowsField::addRow()
{
    scrollIntoView(this);
    m_isReading = true;
    const int row = m_table->rowCount();
    m_table->insertRow(row);
    const QStringList blank = blankRow(spec(), m_table->columnCount());
    for (int column = 0; column < m_table->columnCount(); ++column)
        m_table->setItem(row, column, new QTableWidgetItem(blank[column]));
    m_isReading = false;
    fitHeight();
    m_table->setCurrentCell(row, 0);
    m_table->setFocus();
    m_table->editItem(m_table->item(row, 0));
}

void RowsField::removeRow()
{
    const int row = m_table->currentRow() < 0 ? m_table->rowCount() - 1 : m_table->currentRow();
    if (row < 0)
        return;
    m_table->removeRow(row);
    fitHeight();
    Q_EMIT edited();
}

bool RowsField::insertVariable(const QString &text)
{
    QTableWidgetItem *item = m_table->currentItem();
    if (spec().use != PropertyUse::Template || !item)
        return false;
    item->setText(item->text() + text);
    return true;
}

bool RowsField::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_table && event->type() == QEvent::KeyPress
        && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Delete) {
        removeRow();
        return true;
    }
    return PropertyField::eventFilter(watched, event);
}

void RowsField::fitHeight()
{
    const int rows = std::clamp(m_table->rowCount(), minVisibleRows, maxShownRows);
    const int header = m_table->horizontalHeader()->isVisibleTo(m_table)
        ? m_table->horizontalHeader()->sizeHint().height()
        : 0;
    m_table->setFixedHeight(header + rows * m_table->verticalHeader()->defaultSectionSize()
                            + 2 * m_table->frameWidth());
    m_remove->setVisible(m_table->rowCount() > 0);
}

} // namespace millrace::ui

#include "moc_list_fields.cpp"
