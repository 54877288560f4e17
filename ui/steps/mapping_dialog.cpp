// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/mapping_dialog.h"

#include "engine/base/literals.h"
#include "ui/document/step_text.h"
#include "ui/hl7/hl7_codes.h"
#include "ui/theme/fonts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QStyledItemDelegate>
#include <QTableWidget>

#include <algorithm>

namespace millrace::ui {

namespace {

enum CodeColumn { FromColumn, MeaningColumn, ToColumn };
constexpr size_t maxListedCodes = 60;

// Offers the codes that the outbound field allows.
class CodeDelegate : public QStyledItemDelegate
{
public:
    CodeDelegate(QStringList codes, QObject *parent)
        : QStyledItemDelegate(parent), m_codes(std::move(codes))
    {}

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &) const override
    {
        auto *editor = new QComboBox(parent);
        editor->setEditable(true);
        editor->addItems(m_codes);
        return editor;
    }

private:
    const QStringList m_codes;
};

} // namespace

MappingDialog::MappingDialog(const FieldMapping &mapping, QWidget *parent)
    : QDialog(parent), m_mapping(mapping), m_each(new QCheckBox(this)),
      m_conversion(new QComboBox(this)), m_codes(new QTableWidget(0, 3, this))
{
    using enum FieldMapping::Conversion;
    setObjectName(u"mappingDialog"_s);
    setWindowTitle(
        tr("Map %1 to %2").arg(fieldLabel(mapping.source.path), fieldLabel(mapping.target.path)));
    m_each->setObjectName(u"mappingEach"_s);
    m_each->setText(
        tr("Map each %1, not only the first").arg(fieldLabel(mapping.source.list.path)));
    m_each->setChecked(mapping.repetitions == FieldMapping::Repetitions::Each);
    m_conversion->setObjectName(u"mappingConversion"_s);
    for (const FieldMapping::Conversion conversion :
         {None, IsoDate, IsoDateTime, Hl7Time, Number, Boolean})
        m_conversion->addItem(conversionName(conversion));
    m_conversion->setCurrentIndex(int(mapping.conversion));

    m_codes->setObjectName(u"mappingCodes"_s);
    m_codes->setAccessibleName(tr("Table of codes"));
    m_codes->setHorizontalHeaderLabels({tr("Inbound"), tr("Meaning"), tr("Outbound")});
    m_codes->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_codes->verticalHeader()->hide();
    m_codes->setTabKeyNavigation(false);
    m_codes->setEditTriggers(m_codes->editTriggers() | QAbstractItemView::SelectedClicked);
    if (!mapping.target.codes.isEmpty())
        m_codes->setItemDelegateForColumn(ToColumn, new CodeDelegate(mapping.target.codes, this));
    QStringList others = mapping.source.codes;
    for (const Hl7Code &code : hl7Codes(mapping.source.table))
        others << code.code;
    for (const auto &[from, to] : mapping.codes) {
        addRow(from, to);
        others.removeAll(from);
    }
    if (size_t(others.size()) <= maxListedCodes) {
        for (const QString &code : std::as_const(others))
            addRow(code, {});
    }
    addRow({}, {});
    connect(m_codes, &QTableWidget::cellChanged, this, [this](int row) {
        if (row == m_codes->rowCount() - 1)
            addRow({}, {});
    });
    const auto enableCodes = [this] { m_codes->setEnabled(m_conversion->currentIndex() == 0); };
    connect(m_conversion, &QComboBox::currentIndexChanged, this, enableCodes);
    enableCodes();

    auto *note = new QLabel(tr("Values without an outbound code pass unchanged."), this);
    note->setForegroundRole(QPalette::PlaceholderText);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *layout = new QFormLayout(this);
    layout->addRow(m_each);
    m_each->setVisible(mapping.canMapEach());
    layout->addRow(tr("Conversion"), m_conversion);
    layout->addRow(m_codes);
    layout->addRow(note);
    layout->addRow(buttons);
    resize(scaled(520, this), scaled(440, this));
}

void MappingDialog::addRow(const QString &from, const QString &to)
{
    const QSignalBlocker quiet(m_codes);
    const int row = m_codes->rowCount();
    m_codes->insertRow(row);
    auto *meaning = new QTableWidgetItem(hl7CodeMeaning(m_mapping.source.table, from));
    meaning->setFlags(Qt::ItemIsEnabled | Qt::ItemIsSelectable);
    m_codes->setItem(row, FromColumn, new QTableWidgetItem(from));
    m_codes->setItem(row, MeaningColumn, meaning);
    m_codes->setItem(row, ToColumn, new QTableWidgetItem(to));
}

FieldMapping MappingDialog::mapping() const
{
    FieldMapping chosen{m_mapping.source, m_mapping.target,
                        m_each->isChecked() ? FieldMapping::Repetitions::Each
                                            : FieldMapping::Repetitions::One,
                        FieldMapping::Conversion(m_conversion->currentIndex())};
    for (int row = 0; row < m_codes->rowCount() && m_codes->isEnabled(); ++row) {
        if (const QString to = m_codes->item(row, ToColumn)->text(); !to.isEmpty())
            chosen.codes.emplace_back(m_codes->item(row, FromColumn)->text(), to);
    }
    return chosen;
}

QString MappingDialog::conversionName(FieldMapping::Conversion conversion)
{
    switch (conversion) {
    case FieldMapping::Conversion::None: return tr("None, or a table of codes");
    case FieldMapping::Conversion::IsoDate: return tr("HL7 time stamp to ISO date");
    case FieldMapping::Conversion::IsoDateTime: return tr("HL7 time stamp to ISO date and time");
    case FieldMapping::Conversion::Hl7Time: return tr("ISO date or time to HL7 time stamp");
    case FieldMapping::Conversion::Number: return tr("Text to number");
    case FieldMapping::Conversion::Boolean: return tr("Y and N to true and false");
    }
    return {};
}

QString MappingDialog::describe(const FieldMapping &mapping)
{
    QStringList parts;
    const QString list = fieldLabel(mapping.source.list.path);
    if (mapping.repetitions == FieldMapping::Repetitions::Each)
        parts << tr("Each %1 is mapped.").arg(list);
    else if (!list.isEmpty() && mapping.source.list.index == 0)
        parts << tr("Only the first %1 is mapped.").arg(list);
    // An index in the path after that of the list.
    if (mapping.source.path.indexOf(u"[0]", mapping.source.list.path.size() + 1) > 0)
        parts << tr("Further repetitions of the field are left out.");
    if (mapping.conversion != FieldMapping::Conversion::None)
        parts << conversionName(mapping.conversion) + u'.';
    if (!mapping.codes.empty())
        parts << tr("%n codes are translated.", nullptr, int(mapping.codes.size()));
    return parts.isEmpty() ? tr("The value is copied.") : parts.join(u' ');
}

} // namespace millrace::ui

#include "moc_mapping_dialog.cpp"
