// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/step_fields.h"

#include "engine/services/engine.h"
#include "engine/model/script_elements.h"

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
    return {{"field", Input::Expression, StepFieldsTr::tr("Field"), StepFieldsTr::tr("JavaScript that has the value to look at; drag it here from the sample."), {}, {}, {},
             StepFieldsTr::tr("The field is missing: write or drag in what is to be looked at.")},
            {"condition", Input::Choice, StepFieldsTr::tr("Condition"), StepFieldsTr::tr("Exists and Does not exist count characters, so they ask for a text: end the field with .toString()."),
             {{"EXISTS", StepFieldsTr::tr("Exists")}, {"NOT_EXIST", StepFieldsTr::tr("Does not exist")}, {"EQUALS", StepFieldsTr::tr("Equals")}, {"NOT_EQUAL", StepFieldsTr::tr("Does not equal")},
              {"CONTAINS", StepFieldsTr::tr("Contains")}, {"NOT_CONTAIN", StepFieldsTr::tr("Does not contain")}}},
            {"values", Input::Values, StepFieldsTr::tr("Values"), StepFieldsTr::tr("JavaScript each: a text stands in quotes, 'A01'. One of them is enough; for the negations none may fit."),
             {}, "condition", comparing}};
}

std::vector<StepField> mappingFields()
{
    return {{"mapping", Input::Expression, StepFieldsTr::tr("Mapping"), StepFieldsTr::tr("JavaScript that has the value; drag it here from the sample.")},
            {"defaultValue", Input::Expression, StepFieldsTr::tr("Default value"), StepFieldsTr::tr("JavaScript; taken where the mapping is empty. A text stands in quotes.")},
            {"replacements", Input::Replacements, StepFieldsTr::tr("Replacements"),
             StepFieldsTr::tr("Done one after the other on a text, with Java's regular expressions; both are JavaScript, a text stands in quotes.")}};
}

std::vector<StepField> mapperFields()
{
    std::vector<StepField> fields{
        {"variable", Input::Line, StepFieldsTr::tr("Variable"), StepFieldsTr::tr("The name it is read by: $('name') in scripts, ${name} in templates."), {}, {}, {},
         StepFieldsTr::tr("The variable is missing: give it a name.")},
        {"scope", Input::Choice, StepFieldsTr::tr("Add to"), StepFieldsTr::tr("How long the variable lives, and who can see it."),
         {{"CONNECTOR", StepFieldsTr::tr("Connector map")}, {"CHANNEL", StepFieldsTr::tr("Channel map")}, {"GLOBAL_CHANNEL", StepFieldsTr::tr("Global channel map")}, {"GLOBAL", StepFieldsTr::tr("Global map")},
          {"RESPONSE", StepFieldsTr::tr("Response map")}}}};
    for (StepField &field : mappingFields())
        fields.push_back(std::move(field));
    return fields;
}

std::vector<StepField> builderFields()
{
    std::vector<StepField> fields{{"messageSegment", Input::Expression, StepFieldsTr::tr("Message segment"), StepFieldsTr::tr("What is set: a field of tmp, or of msg where there is no outbound template."),
                                   {}, {}, {}, StepFieldsTr::tr("The message segment is missing: write or drag in what is to be set.")}};
    for (StepField &field : mappingFields())
        fields.push_back(std::move(field));
    return fields;
}

std::vector<StepField> destinationSetFields()
{
    std::vector<StepField> fields{
        {"behavior", Input::Choice, StepFieldsTr::tr("What to do"), StepFieldsTr::tr("With the destinations that the message would go to."),
         {{"REMOVE", StepFieldsTr::tr("Remove the following destinations")}, {"REMOVE_ALL_EXCEPT", StepFieldsTr::tr("Remove all destinations but the following")},
          {"REMOVE_ALL", StepFieldsTr::tr("Remove all destinations")}}},
        {"metaDataIds", Input::Destinations, StepFieldsTr::tr("Destinations"), {}, {}, "behavior", {"REMOVE", "REMOVE_ALL_EXCEPT"}}};
    for (StepField &field : conditionFields()) {
        if (field.path == "condition")
            field.help = StepFieldsTr::tr("Exists is also right for elements of the message.");
        fields.push_back(std::move(field));
    }
    return fields;
}

std::vector<StepField> iteratorFields(StepPart part)
{
    std::vector<StepField> fields{
        {"properties/target", Input::Expression, StepFieldsTr::tr("Iterate on"), StepFieldsTr::tr("What has several of a kind, as msg['OBX']; drag it here from the sample."), {}, {}, {},
         StepFieldsTr::tr("Nothing to iterate on: write or drag in what there are several of.")},
        {"properties/indexVariable", Input::Line, StepFieldsTr::tr("Index variable"), StepFieldsTr::tr("Counts the rounds from 0."), {}, {}, {},
         StepFieldsTr::tr("The index variable is missing: it needs a name, as i.")},
        {"properties/prefixSubstitutions", Input::Values, StepFieldsTr::tr("Drag-and-drop substitutions"),
         StepFieldsTr::tr("What is dragged into this Iterator and begins like one of these gets the index variable behind it.")}};
    if (part == StepPart::Filter) {
        fields.push_back({"properties/intersectIterations", Input::Choice, StepFieldsTr::tr("Accept"), {},
                          {{"false", StepFieldsTr::tr("If one of the rounds accepts")}, {"true", StepFieldsTr::tr("Only if all rounds accept")}}});
        fields.push_back({"properties/breakEarly", Input::Flag, StepFieldsTr::tr("Stop as soon as the result is certain"), {}});
    }
    return fields;
}

std::vector<StepField> xsltFields()
{
    return {{"sourceXml", Input::Expression, StepFieldsTr::tr("Source"), StepFieldsTr::tr("JavaScript that has the XML as a text, as msg.toXMLString()."), {}, {}, {}, StepFieldsTr::tr("The source is missing.")},
            {"resultVariable", Input::Line, StepFieldsTr::tr("Result variable"), StepFieldsTr::tr("The channel map keeps the result by this name."), {}, {}, {}, StepFieldsTr::tr("The result variable is missing: give it a name.")},
            {"template", Input::LongExpression, StepFieldsTr::tr("Template"), StepFieldsTr::tr("JavaScript that has the stylesheet as a text."), {}, {}, {}, StepFieldsTr::tr("The template is missing.")},
            {"useCustomFactory", Input::Choice, StepFieldsTr::tr("Transformer factory"), StepFieldsTr::tr("Kept for the reference engine; here there is one XSLT processor."),
             {{"false", StepFieldsTr::tr("The engine's")}, {"true", StepFieldsTr::tr("Custom")}}},
            {"customFactory", Input::Line, StepFieldsTr::tr("Factory class"), {}, {}, "useCustomFactory", {"true"}}};
}

// What is wrong with JavaScript that must have a value.
std::optional<StepProblem> expressionProblem(const QByteArray &expression)
{
    if (expression.trimmed().isEmpty())
        return std::nullopt;
    const auto problem = Engine::checkScript(QLatin1Char('(') + QString::fromUtf8(expression) + QStringLiteral("\n)"));
    if (!problem)
        return std::nullopt;
    const QString where = expression.contains('\n') ? StepFieldsTr::tr("line %1: ").arg(problem->line) : QString();
    return StepProblem{StepFieldsTr::tr("This is no JavaScript value: %1%2.").arg(where, problem->text)};
}

std::optional<StepProblem> scriptProblem(const QByteArray &script)
{
    if (const auto problem = Engine::checkScript(QString::fromUtf8(script)))
        return StepProblem{StepFieldsTr::tr("Line %1: %2").arg(problem->line).arg(problem->text), problem->line};
    return std::nullopt;
}

std::optional<StepProblem> listProblem(const PropertyTree *list)
{
    if (!list)
        return std::nullopt;
    for (const PropertyTree &entry : list->children) {
        const auto own = entry.children.empty() ? expressionProblem(entry.text) : listProblem(&entry);
        if (own)
            return own;
    }
    return std::nullopt;
}

// Words without what only JavaScript has: ADT^A01, Main Street, O'Brien.
bool looksLikeText(const QByteArray &value)
{
    static const QRegularExpression text(QStringLiteral("^(?!')[^()\\[\\]{}$;=`\"]*\\p{L}[^()\\[\\]{}$;=`\"]*(?<!')$"), QRegularExpression::UseUnicodePropertiesOption);
    return text.match(QString::fromUtf8(value.trimmed())).hasMatch();
}

bool quote(QByteArray &value)
{
    if (!looksLikeText(value))
        return false;
    QByteArray text = value.trimmed();
    text.replace('\\', "\\\\").replace('\'', "\\'").replace('\n', "\\n");
    value = '\'' + text + '\'';
    return true;
}

bool isList(const StepField &field)
{
    return field.input == Input::Values || field.input == Input::Replacements;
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
        return {{"scriptPath", Input::File, StepFieldsTr::tr("Script file"), StepFieldsTr::tr("Read when the channel is deployed, from the machine that the engine runs on."), {}, {}, {}, StepFieldsTr::tr("The script file is missing.")}};
    case StepKind::DestinationSetFilter: return destinationSetFields();
    case StepKind::Iterator: return iteratorFields(part);
    case StepKind::Unknown: break;
    }
    return {};
}

bool isShown(const StepField &field, const PropertyTree &step)
{
    const QByteArray value = step.value(field.shownWhenPath).trimmed();
    return field.shownWhenPath.isEmpty() || std::find(field.shownWhenValues.begin(), field.shownWhenValues.end(), value) != field.shownWhenValues.end();
}

std::optional<StepProblem> fieldProblem(const StepField &field, const PropertyTree &step)
{
    static const QRegularExpression name(QStringLiteral("^[\\p{L}_$][\\p{L}\\p{N}_$]*$"), QRegularExpression::UseUnicodePropertiesOption);
    if (!isShown(field, step))
        return std::nullopt;
    const QByteArray value = step.value(field.path);
    if (!field.whenBlank.isEmpty() && value.trimmed().isEmpty())
        return StepProblem{field.whenBlank};
    switch (field.input) {
    case Input::Expression:
    case Input::LongExpression: return expressionProblem(value);
    case Input::Script: return scriptProblem(value);
    case Input::Values:
    case Input::Replacements: return listProblem(step.find(field.path));
    case Input::Line:
        if (field.path.endsWith("indexVariable") && !name.match(QString::fromUtf8(value.trimmed())).hasMatch())
            return StepProblem{StepFieldsTr::tr("This is no name of a variable: letters, digits, _ and $ are allowed, no digit in front.")};
        break;
    default: break;
    }
    return std::nullopt;
}

bool putInQuotes(const StepField &field, PropertyTree &step, const std::set<int> &entries)
{
    PropertyTree *const value = step.find(field.path);
    if (!value)
        return false;
    bool isChanged = entries.contains(0) && !isList(field) && quote(value->text);
    for (size_t row = 0; isList(field) && row < value->children.size(); ++row) {
        PropertyTree &entry = value->children[row];
        if (!entries.contains(int(row) + 1))
            continue;
        isChanged |= entry.children.empty() && quote(entry.text);
        for (PropertyTree &side : entry.children)
            isChanged |= quote(side.text);
    }
    return isChanged;
}

std::set<int> faultyEntries(const StepField &field, const PropertyTree &step)
{
    std::set<int> faulty;
    const PropertyTree *const value = step.find(field.path);
    if (value && !isList(field) && expressionProblem(value->text))
        faulty.insert(0);
    for (size_t row = 0; value && isList(field) && row < value->children.size(); ++row) {
        const PropertyTree &entry = value->children[row];
        if (entry.children.empty() ? expressionProblem(entry.text) : listProblem(&entry))
            faulty.insert(int(row) + 1);
    }
    return faulty;
}

std::optional<StepProblem> stepProblem(const PropertyTree &step, StepPart part)
{
    for (const StepField &field : stepFields(stepKind(step.name), part)) {
        if (auto problem = fieldProblem(field, step))
            return problem;
    }
    PropertyTree alone = step;
    if (PropertyTree *children = alone.find("properties/children"); children && stepKind(step.name) == StepKind::Iterator)
        children->children.clear();
    const auto script = Engine::generatedScript(readScriptElements({{}, {}, {}, {alone}}).front());
    if (!script)
        return StepProblem{script.error().message};
    return stepKind(step.name) == StepKind::JavaScript ? std::nullopt : scriptProblem(*script);
}

} // namespace millrace::ui
