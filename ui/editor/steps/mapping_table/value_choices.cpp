// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/value_choices.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/tab_order.h"

#include <QActionGroup>
#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

namespace millrace::ui {

namespace {

using ValuePick = mapping::Source::Pick;
using AcceptSource = std::function<void(const mapping::Source &)>;

struct ValueChoices
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ValueChoices)
};

// Returns the fields that may tell the items of `field` apart, the most likely one first.
QStringList likelyQualifiers(const mapping::Path &field, const FieldLookup &lookup)
{
    static const QHash<QString, int> typeComponents{
        {u"CX"_s, 5}, {u"XPN"_s, 7}, {u"XAD"_s, 7}, {u"XTN"_s, 2}, {u"XCN"_s, 13}};
    QStringList texts;
    if (lookup.format.kind == mapping::Format::Kind::Hl7) {
        const QStringList names = field.back().name.split(u'.');
        const QString type = Hl7Names().element(names[0], names.value(1).toInt()).dataType;
        if (typeComponents.contains(type))
            texts << u"%1-%2.%3"_s.arg(names[0], names[1]).arg(typeComponents[type]);
        else if (names[0] == u"OBX")
            texts << u"OBX-3.1"_s;
    }

    for (const mapping::Path &known : lookup.fields) {
        const mapping::Source sibling{
            .field = field,
            .qualifier = qualifierFor(field, mapping::withoutFirstIndexes(known), QString())};
        if (sibling.qualifier.up == 1 && sibling.qualifier.key.size() == 1)
            texts << shownField(qualifierField(sibling), lookup.format, mapping::FirstItem::Named);
    }

    texts.removeDuplicates();
    return texts;
}

void askForQualifier(const mapping::Source &source, FieldLookup lookup, QWidget *parent,
                     const AcceptSource &accept)
{
    lookup.untypedIndex = mapping::PathPart::single;
    auto *dialog = new Dialog(parent);
    dialog->setObjectName(u"qualifierDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(shownField(source.field, lookup.format, mapping::FirstItem::Named));

    auto *key = new QComboBox(dialog);
    key->setEditable(true);
    key->addItems(likelyQualifiers(source.field, lookup));
    auto *test = new QComboBox(dialog);
    using enum ConditionTest;
    for (const ConditionTest each : {OneOf, NoneOf, Contains, ContainsNone})
        test->addItem(conditionTestText(each));
    auto *value = new QLineEdit(dialog);
    WrittenComparison present;
    if (isQualified(source)) {
        present = writtenQualifier(source.qualifier, source.field, lookup.format);
        QStringList values;
        for (const ComparedValue &each : present.values)
            values << comparedValueLabel(each);
        key->setCurrentText(present.field);
        test->setCurrentIndex(int(present.test));
        value->setText(values.join(u", "_s));
    }
    value->setObjectName(u"qualifierValue"_s);
    auto *warns = new QCheckBox(ValueChoices::tr("Warn if the field has values, but none matches"),
                                dialog);
    warns->setChecked(source.pick != ValuePick::MatchOrNone);
    auto *error = new ErrorLine(dialog);
    error->setWordWrap(true);
    error->hide();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, dialog);
    buttons->button(QDialogButtonBox::Ok)->setObjectName(u"qualifierOk"_s);

    auto *form = new QFormLayout(dialog);
    form->addRow(ValueChoices::tr("Take the one where"), key);
    form->addRow(test, value);
    test->setAccessibleName(ValueChoices::tr("Condition"));
    value->setAccessibleName(ValueChoices::tr("Values"));
    form->addRow(QString(), warns);
    form->addRow(error);
    form->addRow(buttons);

    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, [=] {
        const bool keepsTest = test->currentIndex() == int(present.test);
        QString text = u"%1 %2 %3"_s.arg(key->currentText(), test->currentText(),
                                         value->text().isEmpty() ? u"empty"_s : value->text());
        if (present.quantifier && keepsTest)
            text.prepend(present.quantifier == Quantifier::Any ? u"any "_s : u"every "_s);
        const Result<mapping::Qualifier> qualifier = readQualifier(text, source.field, lookup);
        if (!qualifier) {
            error->setText(qualifier.error().message);
            error->show();
            return;
        }
        mapping::Source chosen = source;
        chosen.pick = warns->isChecked() ? ValuePick::Match : ValuePick::MatchOrNone;
        chosen.qualifier = *qualifier;
        dialog->accept();
        accept(chosen);
    });
    value->setFocus();
    dialog->open();
}

void addPickEntries(QMenu *menu, const mapping::Source &source, const FieldLookup &lookup,
                    const AcceptSource &accept)
{
    QWidget *owner = menu->parentWidget();
    const auto mark = [group = new QActionGroup(menu)](QAction *action, bool isChosen) {
        group->addAction(action);
        action->setCheckable(true);
        action->setChecked(isChosen);
    };
    const QString name = shownField(source.field, lookup.format, mapping::FirstItem::Named);
    menu->addSeparator();
    menu->addAction(ValueChoices::tr("If %1 has several values:").arg(name))->setEnabled(false);
    for (const auto &[pick, text] :
         {std::pair(ValuePick::Unchosen,
                    ValueChoices::tr("Warn unless the target can hold them all")),
          std::pair(ValuePick::First, ValueChoices::tr("Take the first")),
          std::pair(ValuePick::All, ValueChoices::tr("Take all"))}) {
        const mapping::Source chosen{source.kind, source.field, {}, pick};
        mark(menu->addAction(text, owner, [=] { accept(chosen); }), source.pick == pick);
    }
    mark(menu->addAction(ValueChoices::tr("Take the one where…"), owner,
                         [=] { askForQualifier(source, lookup, owner, accept); }),
         isQualified(source));
}

// A sender may repeat a field against the standard, so the sample counts too.
bool hasChoiceOfValues(const mapping::Source &source, const FieldLookup &lookup)
{
    const auto isRepetition = [&source](const mapping::Path &known) {
        return known.back().index > 0 && known.back().name.contains(u'.')
            && std::ranges::count(source.field, known.back().name, &mapping::PathPart::name) > 0;
    };
    return source.pick != ValuePick::Unchosen || !isSingleValue(source.field, lookup.format.kind)
        || std::ranges::any_of(lookup.fields, isRepetition);
}

// Returns the first row of a CSV column, or the first part of an HL7 field whose parts would become
// one value. Otherwise returns an empty path.
mapping::Path narrowerField(mapping::Path field, const mapping::Assignment &assignment,
                            const mapping::Table &table)
{
    if (table.inbound.kind == mapping::Format::Kind::Csv && table.arrival == mapping::Arrival::Whole
        && field.front().index == mapping::PathPart::single) {
        field.front().index = 0;
        return field;
    }
    if (table.inbound.kind != mapping::Format::Kind::Hl7
        || assignment.copy == mapping::Assignment::Copy::Whole
        || field.back().name.count(u'.') + keptPartLevels(assignment, table) >= 3)
        return {};
    field.push_back({field.back().name + u".1"_s});
    return field;
}

} // namespace

void addValueChoices(QMenu *menu, const mapping::Assignment &assignment,
                     const mapping::Table &table, const FieldLookup &lookup,
                     const std::function<void(const mapping::Assignment &)> &accept)
{
    for (size_t at = 0; at < assignment.sources.size(); ++at) {
        const mapping::Source &source = assignment.sources[at];
        if (source.field.empty())
            continue;
        const AcceptSource change = [=](const mapping::Source &chosen) {
            mapping::Assignment changed = assignment;
            changed.sources[at] = chosen;
            accept(changed);
        };
        if (takesPick(source, assignment, table) && hasChoiceOfValues(source, lookup))
            addPickEntries(menu, source, lookup, change);
        else
            menu->addSeparator();

        mapping::Source narrower = source;
        narrower.field = narrowerField(source.field, assignment, table);
        if (narrower.field.empty())
            continue;
        narrower.qualifier.up += isQualified(source) ? 1 : 0;
        menu->addAction(
            ValueChoices::tr("Read only %1")
                .arg(shownField(narrower.field, table.inbound, mapping::FirstItem::Named)),
            menu->parentWidget(), [=] { change(narrower); });
    }
}

} // namespace millrace::ui
