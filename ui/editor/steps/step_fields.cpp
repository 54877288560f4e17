// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_fields.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "ui/editor/steps/typed_values.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using Input = StepField::Input;

struct StepFieldsTr
{
    Q_DECLARE_TR_FUNCTIONS(StepFields)
};

const std::vector<QByteArray> comparing{"EQUALS", "NOT_EQUAL", "CONTAINS", "NOT_CONTAIN"};

std::vector<StepField> conditionFields()
{
    return {
        {"test", Input::Condition, StepFieldsTr::tr("If"),
         StepFieldsTr::tr("Choose or drag in a field, or type a whole condition such as PID-8 is "
                          "empty. Values are texts such as A01, A04, or a ${variable}.")},
        {"field",
         Input::Expression,
         StepFieldsTr::tr("Field"),
         StepFieldsTr::tr("A JavaScript expression, a field such as OBX-8, or a whole condition "
                          "such as PID-8 is empty. You can drag a field here from the sample."),
         {},
         {},
         {},
         StepFieldsTr::tr("The field is missing: enter an expression or drag in a field.")},
        {"sameItem",
         Input::Choice,
         StepFieldsTr::tr("Test the same item?"),
         StepFieldsTr::tr("An earlier rule, joined by \"and\", tests the same repeating item."),
         {{"true", StepFieldsTr::tr("Yes, the one that the earlier rule accepts")},
          {"false", StepFieldsTr::tr("No, any of them")}},
         "sameItem",
         {"true", "false"}},
        {"condition",
         Input::Choice,
         StepFieldsTr::tr("Condition"),
         StepFieldsTr::tr("Does not exist means that the field is empty. For JavaScript, it tests "
                          "the length of a string, so end the expression with .toString()."),
         {{"EXISTS", StepFieldsTr::tr("Exists")},
          {"NOT_EXIST", StepFieldsTr::tr("Does not exist")},
          {"EQUALS", StepFieldsTr::tr("Equals")},
          {"NOT_EQUAL", StepFieldsTr::tr("Does not equal")},
          {"CONTAINS", StepFieldsTr::tr("Contains")},
          {"NOT_CONTAIN", StepFieldsTr::tr("Does not contain")}}},
        {"values",
         Input::ComparedValues,
         StepFieldsTr::tr("Values"),
         StepFieldsTr::tr("Texts such as A01, A04, a ${variable}, or = and a JavaScript "
                          "expression. Any one must "
                          "match, or none for a negated condition."),
         {},
         "condition",
         comparing}};
}

std::vector<StepField> mappingFields()
{
    return {
        {"mapping", Input::Expression, StepFieldsTr::tr("Mapping"),
         StepFieldsTr::tr(
             "A JavaScript expression for the value. You can drag a field here from the sample.")},
        {"defaultValue", Input::Expression, StepFieldsTr::tr("Default value"),
         StepFieldsTr::tr(
             "A JavaScript expression used when the mapping is empty. Strings need quotes.")},
        {"replacements", Input::Replacements, StepFieldsTr::tr("Replacements"),
         StepFieldsTr::tr("Java regular expression replacements, applied in order. Both columns "
                          "are JavaScript, so strings need quotes.")}};
}

std::vector<StepField> mapperFields()
{
    std::vector<StepField> fields{
        {"variable",
         Input::Line,
         StepFieldsTr::tr("Variable"),
         StepFieldsTr::tr("Read the variable with $('name') in scripts or ${name} in templates."),
         {},
         {},
         {},
         StepFieldsTr::tr("The variable is missing: enter a name.")},
        {"scope",
         Input::Choice,
         StepFieldsTr::tr("Add to"),
         StepFieldsTr::tr("The map determines the scope and lifetime of the variable."),
         {{"CONNECTOR", StepFieldsTr::tr("Connector map")},
          {"CHANNEL", StepFieldsTr::tr("Channel map")},
          {"GLOBAL_CHANNEL", StepFieldsTr::tr("Global channel map")},
          {"GLOBAL", StepFieldsTr::tr("Global map")},
          {"RESPONSE", StepFieldsTr::tr("Response map")}}}};
    for (StepField &field : mappingFields())
        fields.push_back(std::move(field));
    return fields;
}

std::vector<StepField> builderFields()
{
    std::vector<StepField> fields{
        {"messageSegment",
         Input::Expression,
         StepFieldsTr::tr("Message segment"),
         StepFieldsTr::tr("The field to set: in tmp, or in msg if there is no outbound template."),
         {},
         {},
         {},
         StepFieldsTr::tr("The message segment is missing: enter or drag in the field to set.")}};
    for (StepField &field : mappingFields())
        fields.push_back(std::move(field));
    return fields;
}

std::vector<StepField> destinationSetFields()
{
    std::vector<StepField> fields{
        {"behavior",
         Input::Choice,
         StepFieldsTr::tr("Behavior"),
         StepFieldsTr::tr("Which destinations to remove from the destination set."),
         {{"REMOVE", StepFieldsTr::tr("Remove the following destinations")},
          {"REMOVE_ALL_EXCEPT", StepFieldsTr::tr("Remove all destinations but the following")},
          {"REMOVE_ALL", StepFieldsTr::tr("Remove all destinations")}}},
        {"metaDataIds",
         Input::Destinations,
         StepFieldsTr::tr("Destinations"),
         {},
         {},
         "behavior",
         {"REMOVE", "REMOVE_ALL_EXCEPT"}}};
    for (StepField &field : conditionFields()) {
        if (field.path == "condition")
            field.help = StepFieldsTr::tr("Exists also works on message elements.");
        fields.push_back(std::move(field));
    }
    return fields;
}

std::vector<StepField> iteratorFields(StepPart part)
{
    std::vector<StepField> fields{
        {"properties/target",
         Input::Expression,
         StepFieldsTr::tr("Iterate on"),
         StepFieldsTr::tr(
             "A repeating element, such as msg['OBX']. You can drag it here from the sample."),
         {},
         {},
         {},
         StepFieldsTr::tr("Nothing to iterate on: enter or drag in a repeating element.")},
        {"properties/indexVariable",
         Input::Line,
         StepFieldsTr::tr("Index variable"),
         StepFieldsTr::tr("Counts iterations from 0."),
         {},
         {},
         {},
         StepFieldsTr::tr("The index variable is missing: enter a name, such as i.")},
        {"properties/prefixSubstitutions", Input::Values,
         StepFieldsTr::tr("Drag-and-drop substitutions"),
         StepFieldsTr::tr("When a field dragged into this Iterator starts with one of these "
                          "prefixes, the index variable is inserted after it.")}};
    if (part == StepPart::Filter) {
        fields.push_back({"properties/intersectIterations",
                          Input::Choice,
                          StepFieldsTr::tr("Accept"),
                          {},
                          {{"false", StepFieldsTr::tr("If any iteration accepts")},
                           {"true", StepFieldsTr::tr("If all iterations accept")}}});
        fields.push_back(
            {"properties/breakEarly", Input::Flag, StepFieldsTr::tr("Break early"), {}});
    }
    return fields;
}

std::vector<StepField> xsltFields()
{
    return {
        {"sourceXml",
         Input::Expression,
         StepFieldsTr::tr("Source"),
         StepFieldsTr::tr("A JavaScript expression for the XML string, such as msg.toXMLString()."),
         {},
         {},
         {},
         StepFieldsTr::tr("The source is missing.")},
        {"resultVariable",
         Input::Line,
         StepFieldsTr::tr("Result variable"),
         StepFieldsTr::tr("The channel map key under which the result is stored."),
         {},
         {},
         {},
         StepFieldsTr::tr("The result variable is missing: enter a name.")},
        {"template",
         Input::LongExpression,
         StepFieldsTr::tr("Template"),
         StepFieldsTr::tr("A JavaScript expression for the stylesheet text."),
         {},
         {},
         {},
         StepFieldsTr::tr("The template is missing.")},
        {"useCustomFactory",
         Input::Choice,
         StepFieldsTr::tr("Transformer factory"),
         StepFieldsTr::tr("Preserved for OIE. Millrace always uses its built-in XSLT processor."),
         {{"false", StepFieldsTr::tr("Default")}, {"true", StepFieldsTr::tr("Custom")}}},
        {"customFactory",
         Input::Line,
         StepFieldsTr::tr("Factory class"),
         {},
         {},
         "useCustomFactory",
         {"true"}}};
}

// Checks the syntax of a JavaScript expression.
std::optional<StepProblem> expressionProblem(const QByteArray &expression)
{
    if (expression.trimmed().isEmpty())
        return std::nullopt;
    const auto problem = authoring::checkScript(QLatin1Char('(') + QString::fromUtf8(expression)
                                                + u"\n)"_s);
    if (!problem)
        return std::nullopt;
    const QString where = expression.contains('\n')
        ? StepFieldsTr::tr("line %1: ").arg(problem->line)
        : QString();
    return StepProblem{
        StepFieldsTr::tr("Invalid JavaScript expression: %1%2.").arg(where, problem->text)};
}

std::optional<StepProblem> scriptProblem(const QByteArray &script)
{
    if (const auto problem = authoring::checkScript(QString::fromUtf8(script)))
        return StepProblem{StepFieldsTr::tr("Line %1: %2").arg(problem->line).arg(problem->text),
                           problem->line};
    return std::nullopt;
}

std::optional<StepProblem> listProblem(const PropertyTree *list)
{
    if (!list)
        return std::nullopt;
    for (const PropertyTree &entry : list->children) {
        const auto own = entry.children.empty() ? expressionProblem(entry.text)
                                                : listProblem(&entry);
        if (own)
            return own;
    }
    return std::nullopt;
}

std::optional<StepProblem> comparedValuesProblem(const PropertyTree &step)
{
    for (const QString &value : authoring::mapping::comparedValuesOf(step)) {
        if (const std::optional<QString> reason = refusedRuleValue(value))
            return StepProblem{*reason};
        if (value == u"''" && step.value("condition").contains("CONTAIN")) {
            return StepProblem{StepFieldsTr::tr("Every field contains the empty text. To find an "
                                                "empty field, use Does not exist.")};
        }
    }
    return std::nullopt;
}

} // namespace

std::vector<StepField> stepFields(StepKind kind, StepPart part)
{
    switch (kind) {
    case StepKind::RuleBuilder: return conditionFields();
    case StepKind::Mapper: return mapperFields();
    case StepKind::MessageBuilder: return builderFields();
    case StepKind::JavaScript: return {{"script", Input::Script, StepFieldsTr::tr("Script"), {}}};
    case StepKind::Xslt: return xsltFields();
    case StepKind::ExternalScript:
        return {
            {"scriptPath",
             Input::File,
             StepFieldsTr::tr("Script file"),
             StepFieldsTr::tr(
                 "Read when the channel is deployed, from the machine that the engine runs on."),
             {},
             {},
             {},
             StepFieldsTr::tr("The script file is missing.")}};
    case StepKind::DestinationSetFilter: return destinationSetFields();
    case StepKind::Iterator: return iteratorFields(part);
    case StepKind::Unknown: break;
    }
    return {};
}

bool isShown(const StepField &field, const PropertyTree &step)
{
    const QByteArray value = step.value(field.shownWhenPath).trimmed();
    return field.shownWhenPath.isEmpty()
        || std::find(field.shownWhenValues.begin(), field.shownWhenValues.end(), value)
        != field.shownWhenValues.end();
}

std::optional<StepProblem> fieldProblem(const StepField &field, const PropertyTree &step)
{
    static const QRegularExpression name(u"^[\\p{L}_$][\\p{L}\\p{N}_$]*$"_s,
                                         QRegularExpression::UseUnicodePropertiesOption);
    if (!isShown(field, step))
        return std::nullopt;

    const QByteArray value = step.value(field.path);
    if (!field.whenBlank.isEmpty() && value.trimmed().isEmpty())
        return StepProblem{field.whenBlank};

    // The form shows the name of a field instead of its code.
    if ((field.path == "field" || field.path == "mapping") && step.child("fieldName"))
        return std::nullopt;
    if ((field.path == "field" || field.input == Input::Condition) && step.child("fieldProblem"))
        return StepProblem{step.string("fieldProblem")};
    if (field.input == Input::Condition && step.child("fieldName"))
        return listProblem(step.child("values"));
    if (field.input == Input::ComparedValues) {
        if (auto problem = comparedValuesProblem(step))
            return problem;
    }

    switch (field.input) {
    case Input::Expression:
    case Input::LongExpression: return expressionProblem(value);
    case Input::Script: return scriptProblem(value);
    case Input::Values:
    case Input::ComparedValues:
    case Input::Replacements: return listProblem(step.find(field.path));
    case Input::Line:
        if (field.path.endsWith("indexVariable")
            && !name.match(QString::fromUtf8(value.trimmed())).hasMatch())
            return StepProblem{StepFieldsTr::tr("Invalid variable name. Use letters, digits, _ and "
                                                "$, and do not start with a digit.")};
        break;
    default: break;
    }
    return std::nullopt;
}

std::optional<StepProblem> stepProblem(const PropertyTree &step, StepPart part)
{
    for (const StepField &field : stepFields(stepKind(step.name), part)) {
        if (auto problem = fieldProblem(field, step))
            return problem;
    }
    PropertyTree alone = step;
    if (PropertyTree *children = alone.find("properties/children");
        children && stepKind(step.name) == StepKind::Iterator)
        children->children.clear();
    const auto script = authoring::generatedScript(
        readScriptElements({{}, {}, {}, {alone}}).front());
    if (!script)
        return StepProblem{script.error().message};
    return stepKind(step.name) == StepKind::JavaScript ? std::nullopt : scriptProblem(*script);
}

} // namespace millrace::ui
