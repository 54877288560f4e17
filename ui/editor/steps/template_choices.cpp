// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/template_choices.h"

#include "engine/authoring/fhir_output.h"
#include "engine/authoring/mapping/fhir_rows.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/authoring/mapping/template_items.h"
#include "engine/base/literals.h"
#include "engine/datatype/fhir/definitions.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/hl7/hl7_codes.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/steps/example_template.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QInputDialog>
#include <QListView>
#include <QTreeWidget>

#include <algorithm>

namespace millrace::ui {

namespace {

struct TemplateChoices
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::TemplateChoices)
};

std::vector<mapping::Row> hl7HeaderRows()
{
    return rowsForExample(u"HL7V2"_s, {}, {});
}

// Replaces the template, and the rows that came with the earlier one by `first` and `last`. Rows
// cannot be written only if the user has edited their functions, and are left out then.
void replaceTemplate(PropertyTree &document, const StepList &list, const QString &dataType,
                     const QByteArray &content, const std::vector<mapping::Row> &first,
                     const std::vector<mapping::Row> &last)
{
    mapping::Table table = tableOf(document, list);
    const bool hasJsonTemplate = !table.isInPlace
        && table.outbound.kind == mapping::Format::Kind::Json;
    const auto cameWithTemplate = [&, header = hl7HeaderRows()](const mapping::Row &row) {
        const auto *set = std::get_if<mapping::Assignment>(&row.content);
        const bool emptiesExample = hasJsonTemplate && set
            && *set == mapping::Assignment{set->target, {mapping::Source()}};
        return std::holds_alternative<mapping::RemoveEmptyValues>(row.content) || emptiesExample
            || std::ranges::count(header, row) > 0 || std::ranges::count(first, row) > 0;
    };
    [[maybe_unused]] Result<void> written;
    std::erase_if(table.rows, cameWithTemplate);
    written = setTable(document, list, table);

    const PropertyTree before = document;
    const bool keepsType = stepHolder(before, list)->trimmed("outboundDataType") == dataType;
    setTransformerDataType(
        document, list, TemplateSide::Outbound,
        *std::ranges::find(authoring::dataTypes(), dataType, &DataTypeDescription::name));
    if (keepsType) {
        setOutboundTemplate(document, list, content, *stepHolder(before, list));
    } else {
        setMessageTemplate(document, list, TemplateSide::Outbound, content);
    }
    followFormatChanges(before, document);

    table = tableOf(document, list);
    table.rows.insert(table.rows.begin(), first.begin(), first.end());
    table.rows.insert(table.rows.end(), last.begin(), last.end());
    written = setTable(document, list, table);
}

// Returns "Register a patient" for "ADT^A04". The table has "ADT/ACK - Register a patient".
QString hl7EventMeaning(const QString &messageType)
{
    constexpr int eventTypeTable = 3;
    const QString meaning = hl7CodeMeaning(eventTypeTable, messageType.section(u'^', 1, 1));
    return meaning.contains(u" - ") ? meaning.section(u" - "_s, 1).trimmed() : meaning;
}

// Puts the `common` ones of `all` first.
QStringList commonFirst(QStringList common, const QStringList &all)
{
    common.removeIf([&all](const QString &name) { return !all.contains(name); });
    common += all;
    common.removeDuplicates();
    return common;
}

} // namespace

void setTemplateOfType(PropertyTree &document, const StepList &list, const QString &dataType,
                       const QByteArray &content, const std::vector<mapping::Row> &rows)
{
    std::vector<mapping::Row> last;
    if (!fhir::resourceTypeOf(content).isEmpty())
        last = {{mapping::RemoveEmptyValues()}};
    replaceTemplate(document, list, dataType, content, rows, last);
}

void setHl7Template(PropertyTree &document, const StepList &list, const QString &version,
                    const QString &type)
{
    replaceTemplate(document, list, u"HL7V2"_s, mapping::emptyHl7Message(version, type),
                    hl7HeaderRows(), {});
}

void setFhirResource(PropertyTree &document, const StepList &list, const QString &resource)
{
    const QByteArray type = resource == u"Bundle" ? ",\n  \"type\": \"collection\"" : "";
    replaceTemplate(document, list, u"JSON"_s,
                    "{\n  \"resourceType\": \"" + resource.toUtf8() + '"' + type + "\n}", {},
                    {{mapping::RemoveEmptyValues()}});
}

void addBundleResource(PropertyTree &document, const StepList &list, const QByteArray &bundle,
                       const QString &resource)
{
    const PropertyTree earlier = *stepHolder(document, list);
    setOutboundTemplate(document, list, authoring::withBundleEntry(bundle, resource), earlier);

    const mapping::Path entries{{u"entry"_s, mapping::PathPart::current}};
    const auto count = int(mapping::TemplateItems(*stepHolder(document, list)).of(entries).size());
    // An outdated table gets no row.
    if (const auto choices = planRow(tableOf(document, list), mapping::fullUrlRow(count - 1))) {
        [[maybe_unused]] const Result<void> written = setTable(document, list,
                                                               choices->front().table);
    }
}

void askForHl7Type(QWidget *parent,
                   const std::function<void(const QString &, const QString &)> &accept)
{
    auto *dialog = new Dialog(parent);
    dialog->setObjectName(u"hl7TypeDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(TemplateChoices::tr("HL7 v2 message"));
    auto *types = new QTreeWidget(dialog);
    types->setColumnCount(2);
    types->setHeaderHidden(true);
    types->setRootIsDecorated(false);
    types->setUniformRowHeights(true);
    types->setItemDelegate(new SmallRowDelegate(types));
    types->setObjectName(u"hl7Types"_s);

    // An item view does not take its name from its label.
    types->setAccessibleName(TemplateChoices::tr("Message type"));
    auto *version = new QComboBox(dialog);
    version->setObjectName(u"hl7Version"_s);
    version->addItems(mapping::hl7Versions());
    QObject::connect(version, &QComboBox::currentTextChanged, types, [types](const QString &text) {
        const QString chosen = types->currentItem() ? types->currentItem()->text(0) : QString();
        const QStringList names = commonFirst(
            u"ORU^R01 ADT^A01 ADT^A04 ADT^A08 ORM^O01 SIU^S12 MDM^T02 DFT^P03 VXU^V04"_s.split(
                u' '),
            mapping::hl7MessageTypes(text));
        types->clear();
        for (const QString &name : names)
            new QTreeWidgetItem(types, QStringList{name, hl7EventMeaning(name)});
        types->setCurrentItem(types->topLevelItem(std::max(0, int(names.indexOf(chosen)))));
    });

    version->setCurrentText(u"2.5.1"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(types, &QTreeWidget::doubleClicked, dialog, &QDialog::accept);
    QObject::connect(dialog, &QDialog::accepted, parent,
                     [=] { accept(version->currentText(), types->currentItem()->text(0)); });
    auto *layout = new QFormLayout(dialog);
    layout->addRow(types->accessibleName(), types);
    layout->addRow(TemplateChoices::tr("Version"), version);
    layout->addRow(buttons);
    dialog->resize(scaled(600, dialog), scaled(440, dialog));
    dialog->open();
}

void askForFhirResource(QWidget *parent, const QString &label,
                        const std::function<void(const QString &)> &accept)
{
    auto *dialog = new QInputDialog(parent);
    dialog->setObjectName(u"fhirResourceDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(TemplateChoices::tr("FHIR R4 resource"));
    dialog->setLabelText(label);
    dialog->setOption(QInputDialog::UseListViewForComboBoxItems);
    const QStringList names = commonFirst(
        u"Patient Encounter Observation DiagnosticReport Bundle"_s.split(u' '),
        fhir::resourceNames());
    dialog->setComboBoxItems(names);
    dialog->setTextValue(names.front());
    if (auto *list = dialog->findChild<QListView *>(QString(), Qt::FindDirectChildrenOnly))
        list->setAccessibleName(label);
    QObject::connect(dialog, &QInputDialog::textValueSelected, parent, accept);
    dialog->open();
}

} // namespace millrace::ui
