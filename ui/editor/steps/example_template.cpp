// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/example_template.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/steps/mapping_table/row_text.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QLabel>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

struct ExampleTemplate
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ExampleTemplate)
};

mapping::Row envelopeRow(const QString &element, const mapping::Source &source,
                         const QString &dateFormat = {})
{
    mapping::Assignment row{{{element.section(u'.', 0, 0)}, {element}, {element + u".1"_s}},
                            {source}};
    if (!dateFormat.isEmpty())
        row.conversions = {{mapping::Conversion::Kind::Date, u"HL7"_s, dateFormat}};
    return {row};
}

} // namespace

std::vector<mapping::Row> rowsForExample(const QString &dataType, const QByteArray &example,
                                         const TemplateValues &values)
{
    const mapping::Source now = currentTimeSource();
    if (dataType == u"HL7V2") {
        return {{mapping::Assignment{{{u"MSH"_s}, {u"MSH.7"_s}}, {now}}},
                {mapping::Assignment{{{u"MSH"_s}, {u"MSH.10"_s}}, {messageIdSource()}}}};
    }

    std::vector<mapping::Row> rows;
    const QByteArray start = dataType == u"EDI/X12" ? example.trimmed().left(3) : QByteArray();
    if (start == "ISA") {
        rows = {envelopeRow(u"ISA.09"_s, now, u"yyMMdd"_s),
                envelopeRow(u"ISA.10"_s, now, u"HHmm"_s),
                envelopeRow(u"ISA.13"_s, messageIdSource())};
    }
    if (start == "ISA" || start.startsWith("GS")) {
        rows.insert(rows.end(),
                    {envelopeRow(u"GS.04"_s, now, u"yyyyMMdd"_s),
                     envelopeRow(u"GS.05"_s, now, u"HHmm"_s),
                     envelopeRow(u"GS.06"_s, messageIdSource())});
    }
    for (const authoring::TemplateValue &value : values) {
        if (!value.isKept && !value.typedField.empty())
            rows.push_back({mapping::Assignment{value.typedField, {mapping::Source()}}});
    }
    return rows;
}

void askForKeptValues(QWidget *parent, const TemplateValues &values,
                      const std::function<void(const TemplateValues &)> &accept)
{
    auto *dialog = new Dialog(parent);
    dialog->setObjectName(u"templateValuesDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(ExampleTemplate::tr("Values of the template"));
    auto *label = new QLabel(ExampleTemplate::tr("Check the values that every message should have. "
                                                 "The others are emptied."));
    label->setWordWrap(true);

    auto *list = new QTreeWidget(dialog);
    list->setObjectName(u"templateValues"_s);
    list->setAccessibleName(dialog->windowTitle());
    list->setHeaderLabels({ExampleTemplate::tr("Field"), ExampleTemplate::tr("Value")});
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    list->setItemDelegate(new SmallRowDelegate(list));
    for (const authoring::TemplateValue &value : values) {
        const bool isHidden = isMaskOn() && !value.isKept;
        auto *item = new QTreeWidgetItem(list, {value.name, isHidden ? u"•••"_s : value.text});
        item->setCheckState(0, value.isKept ? Qt::Checked : Qt::Unchecked);
    }
    list->resizeColumnToContents(0);
    list->setCurrentItem(list->topLevelItem(0));

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(dialog, &QDialog::accepted, parent, [list, values, accept] {
        TemplateValues chosen = values;
        for (int at = 0; at < std::ssize(chosen); ++at)
            chosen[size_t(at)].isKept = list->topLevelItem(at)->checkState(0) == Qt::Checked;
        accept(chosen);
    });

    auto *layout = new QVBoxLayout(dialog);
    layout->addWidget(label);
    layout->addWidget(list);
    layout->addWidget(buttons);
    dialog->resize(scaled(600, dialog), scaled(480, dialog));
    dialog->open();
}

} // namespace millrace::ui
