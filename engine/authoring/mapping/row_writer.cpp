// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/row_writer.h"

#include "engine/authoring/mapping/condition_code.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/row_data.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/config/script_elements.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/analysis/script_tokens.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// In OIE, a Message Builder assigns Java strings, so a value need not be of type 'string'.
const char removeEmptyValuesScript[] =
    R"(// FHIR allows no empty strings, arrays or objects. Keep this step after those that set values.
(function isEmpty(value) {
    var isArray = Array.isArray(value);
    if (value === undefined || value === null)
        return true;
    if (!isArray && (typeof value != 'object' || Object.getPrototypeOf(value) !== Object.prototype))
        return String(value) === '';
    for (var keys = Object.keys(value), n = (isArray ? value : keys).length - 1; n >= 0; n--) {
        if (isArray && isEmpty(value[n]))
            value.splice(n, 1);
        else if (!isArray && isEmpty(value[keys[n]]))
            delete value[keys[n]];
    }
    return Object.keys(value).length == 0;
})(%1);)";

Error invalid(const QString &message)
{
    return {ErrorCode::Invalid, message};
}

PropertyTree newStep(const char *className, const QString &name)
{
    PropertyTree step{className, {{"version", writtenVersion}}, {}, {}};
    step.set("name", name.toUtf8());
    step.set("sequenceNumber", "0");
    step.set("enabled", "true");
    return step;
}

bool isHl7Path(const Path &path, PathUse use)
{
    static const QRegularExpression segment(uR"(\A[A-Z][A-Z0-9]{2}\z)"_s);
    static const QRegularExpression number(uR"(\A\.[1-9]\d{0,2}\z)"_s);
    qsizetype depth = 0;
    QString parent;
    for (const PathPart &part : path) {
        if (depth > 0 || !part.name.contains(segment)) {
            if (parent.isEmpty() || !part.name.startsWith(parent)
                || !part.name.mid(parent.size()).contains(number))
                return false;
            ++depth;
        }
        if (depth > 3 || (depth > 1 && part.index != PathPart::single))
            return false;
        parent = part.name;
    }
    return use != PathUse::Field || depth > 0;
}

bool isXmlPath(const Path &path, PathUse use)
{
    static const QRegularExpression name(
        uR"(\A(@([\p{L}_][\p{L}\p{N}_.-]*:)?)?[\p{L}_][\p{L}\p{N}_.-]*\z)"_s);
    return std::ranges::all_of(path, [&](const PathPart &part) {
        const bool mayBeAttribute = &part == &path.back() && use == PathUse::Field
            && part.index == PathPart::single;
        return part.name.contains(name) && (mayBeAttribute || !part.name.startsWith(u'@'));
    });
}

bool isJsonPath(const Path &path)
{
    for (size_t at = 0; at < path.size(); ++at) {
        if (path[at].name.isEmpty()
            && (path[at].index == PathPart::single
                || (at > 0 && path[at - 1].index == PathPart::single)))
            return false;
    }
    return true;
}

bool isCsvPath(const Path &path, PathUse use)
{
    return path.front().name == u"row"
        && (use == PathUse::List ? path.size() == 1
                                 : path.size() == 2 && !path.back().name.isEmpty()
                    && path.back().index == PathPart::single);
}

QString numbered(const char *name, size_t level)
{
    return QLatin1String(name) + QString::number(level + 1);
}

// Returns the two arguments that name `path` in a script: the innermost current item or else the
// message, and the rest of the path. An example is "inItem1, ['OBX.5', 0]".
Result<QString> reference(const Path &path, PathUse use, Side side, const Scope &scope)
{
    RETURN_IF_ERROR(checkPath(path, use, scope.format(side)));
    QString start = scope.root(side);
    QStringList keys;
    for (size_t at = 0; at < path.size(); ++at) {
        const PathPart &part = path[at];
        if (!part.name.isEmpty())
            keys << literal(part.name);
        if (part.index >= 0)
            keys << QString::number(part.index);
        if (part.index != PathPart::current || (use == PathUse::List && at + 1 == path.size()))
            continue;
        const Path item = firstParts(path, at + 1);
        const std::optional<size_t> level = scope.levelOf(item, side);
        if (!level) {
            return invalid(u"%1 is not inside a loop over %2"_s.arg(scope.text(path, side),
                                                                    scope.text(item, side)));
        }
        const auto &[loop, indexVariable] = scope.levels[*level];
        if (indexVariable.isEmpty()) {
            const bool isNewItem = side == Side::Target && loop.target == item;
            start = numbered(isNewItem ? "outItem" : "inItem", *level);
            keys.clear();
        } else {
            keys << indexVariable;
        }
    }

    const Path &list = scope.matchedList;
    const bool isInMatch = !list.empty() && startsWith(path, list)
        && boundLength(path) <= list.size() && !start.startsWith(u"outItem");
    if (isInMatch)
        return u"matchedItem, [%1]"_s.arg(pathKeys({path.begin() + std::ssize(list), path.end()}));
    if (scope.isForEverySegment && path.front().index == PathPart::single)
        start = u"matchedItem"_s;
    return u"%1, [%2]"_s.arg(start, keys.join(u", "_s));
}

// Stands for a line break in the user's JavaScript, which must not be indented.
constexpr QChar ownLineBreak{0xfdef};

// Returns the user's JavaScript as an operand, in parentheses.
Result<QString> operandScript(const QString &text)
{
    const bool needsOwnLine = text.contains(u"//") || text.contains(u'\n');
    const QString code = needsOwnLine ? QString(u'\n' + text + u'\n') : text;
    const QByteArray source = text.toUtf8();
    const ScriptTokens tokens(source);
    bool returns = false;
    for (size_t at = 1; at < tokens.size(); ++at)
        returns |= tokens.is(at, "return") && !tokens.isMember(at);

    // A function has no closing parenthesis that could pair with one in the text.
    QString operand = u"(function () { %1 })()"_s.arg(code);
    const auto problem = millrace::checkScript(u"var value = %1;"_s.arg(operand));
    const QString expression = u"(%1)"_s.arg(code.endsWith(u';') ? code.chopped(1) : code);
    const bool isExpression = !millrace::checkScript(
        u"var value = %1, same = [%2];"_s.arg(expression, expression.mid(1).chopped(1)));
    if (isExpression)
        operand = expression;
    else if (problem)
        return invalid(u"the JavaScript has a syntax error: %1"_s.arg(problem->text));
    else if (!returns)
        return invalid(u"the JavaScript needs \"return\" before its result"_s);
    return operand.replace(u'\n', ownLineBreak);
}

enum class Reading { FirstText, All };

Result<QString> sourceScript(const Source &source, const Scope &scope, Reading reading)
{
    switch (source.kind) {
    case Source::Kind::Field: {
        ASSIGN_OR_RETURN(const QString field,
                         reference(source.field, PathUse::Field, Side::Source, scope));
        const bool readsAll = reading == Reading::All;
        return u"MappingTable.inbound.%1(%2)"_s.arg(readsAll ? u"read"_s : u"get"_s, field);
    }
    case Source::Kind::Variable: return u"MappingTable.text($(%1))"_s.arg(literal(source.text));
    case Source::Kind::Constant:
        if (!source.text.contains(componentMark))
            return literal(source.text);
        return u"[%1].join(%2)"_s.arg(literals(source.text.split(componentMark)),
                                      literal(componentMark));
    case Source::Kind::Removal:
    case Source::Kind::RemovalWithNotes: return invalid(u"Remove cannot be used as a value"_s);
    case Source::Kind::Counter: {
        if (scope.levels.empty() && scope.isForEverySegment)
            return u"String(itemNumber)"_s;
        if (scope.levels.empty())
            return invalid(u"a counter needs a loop"_s);
        const QString &index = scope.levels.back().indexVariable;
        return u"String(%1 + 1)"_s.arg(
            index.isEmpty() ? numbered("itemIndex", scope.levels.size() - 1) : index);
    }
    case Source::Kind::Expression: break;
    }

    ASSIGN_OR_RETURN(const QString operand, operandScript(source.text));
    return u"MappingTable.text(%1)"_s.arg(operand);
}

Result<TestCode> qualifierTest(const Qualifier &qualifier, const Path &field, const Scope &scope)
{
    RETURN_IF_ERROR(
        checkPath(qualifierField(field, qualifier), PathUse::Field, scope.table.inbound));
    if (qualifier.up + boundLength(field) > field.size() || boundLength(qualifier.key) > 0)
        return invalid(u"the field after \"where\" must be in the same item as the source"_s);

    TestCode test = constantTest(qualifier.quantifier, qualifier.test, qualifier.values,
                                 qualifier.letterCase);
    RETURN_IF_ERROR(checkTest(test));
    test.up = qualifier.up;
    test.key = qualifier.key;
    return test;
}

// Returns the rule for MappingTable.choose().
Result<QString> pickRule(const Source &source, const Assignment &assignment, const Scope &scope)
{
    static const QStringList types{u"text"_s, u"value"_s, u"OBX-2"_s, u"unknown"_s};
    static const QStringList picks{u"usual"_s, u"only"_s, u"first"_s, u"all"_s};
    QStringList members;
    if (source.pick != Source::Pick::Usual) {
        members << u"take: '%1'"_s.arg(picks.at(int(source.pick)));
    } else if (usualPickOf(source, assignment, scope.table) == UsualPick::FirstRepetition) {
        members << u"lead: %1"_s.arg(literal(leadingComponentOf(source.field)));
    }
    if (source.where) {
        ASSIGN_OR_RETURN(const TestCode test, qualifierTest(*source.where, source.field, scope));
        members << u"up: %1, key: [%2], test: %3"_s.arg(QString::number(test.up),
                                                        pathKeys(test.key), testCode(test));
        if (source.isMatchOptional)
            members << u"ifAny: true"_s;
    }

    Path target = assignment.target;
    if (!scope.matchedList.empty())
        target[scope.matchedList.size() - 1].index = PathPart::current;
    const bool repeats = keepsRepetitionsApart(target, scope.format(Side::Target).kind);
    ValueType type = valueTypeOf(source.field, scope.table.inbound.kind);
    // A whole copy cannot turn repetitions into lines.
    if (assignment.copy == Assignment::Copy::Whole && !repeats && type != ValueType::Value
        && source.pick != Source::Pick::First)
        type = ValueType::Unknown;
    members << u"name: %1, type: '%2'"_s.arg(literal(scope.text(source.field, Side::Source)),
                                             types[int(type)]);
    if (repeats)
        members << u"repeats: true"_s;
    if (const int levels = keptPartLevels(assignment, scope.table); levels > 0)
        members << u"levels: %1"_s.arg(levels);
    return u"{%1}"_s.arg(members.join(u", "_s));
}

bool hasOwnChoice(const Source &source)
{
    return source.pick != Source::Pick::Usual || source.where;
}

Result<QString> valueScript(const Source &source, const Assignment &assignment, const Scope &scope)
{
    if (!takesPick(source, assignment, scope.table))
        return sourceScript(source, scope, Reading::All);

    // A source with a choice of its own still chooses among all items.
    Scope reading = scope;
    if (const auto matched = matchedItems(assignment, scope.table)) {
        const bool sharesCondition = matched->hasConditionOf(source)
            && matched->list.size() + source.where->up <= source.field.size();
        if (hasOwnChoice(source) && !sharesCondition)
            reading.matchedList.clear();
    }
    ASSIGN_OR_RETURN(const QString field,
                     reference(source.field, PathUse::Field, Side::Source, reading));
    ASSIGN_OR_RETURN(const QString rule, pickRule(source, assignment, scope));
    return u"MappingTable.pick(%1, %2)"_s.arg(field, rule);
}

// Returns the last argument of a function that may be unable to convert a value.
QString otherwiseScript(const Conversion &conversion)
{
    if (conversion.fallback)
        return u", "_s + literal(*conversion.fallback);
    return conversion.keepsOthers ? u", MappingTable.keep"_s : QString();
}

Result<QString> codesScript(const Conversion &conversion)
{
    QSet<QString> known;
    QStringList rows;
    for (const auto &[from, to] : conversion.codes) {
        if (known.contains(from))
            return invalid(u"the code %1 is in the table twice"_s.arg(literal(from)));
        known << from;
        rows << u"\n    [%1, %2]"_s.arg(literal(from), literal(to));
    }
    return u"MappingTable.code(mappedValue, [%1\n]%2)"_s.arg(rows.join(u','),
                                                             otherwiseScript(conversion));
}

// A year of two digits is never in the future for a date of birth.
bool isAboutBirth(const Assignment &assignment)
{
    static const QRegularExpression birth(
        uR"(birth|\bdob\b|\b(PID\.7|NK1\.16|GT1\.8|IN1\.18|DMG\.02)\b)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString names = u"%1 %2 %3"_s.arg(pathText(assignment.target), assignment.variable,
                                            pathText(assignment.sources.front().field));
    return names.contains(birth);
}

Result<QString> dateScript(const Conversion &conversion, const Assignment &assignment)
{
    static const QRegularExpression shortYear(uR"((?<!y)yy(?!y))"_s);
    RETURN_IF_ERROR(checkDateFormat(conversion.from));
    RETURN_IF_ERROR(checkDateFormat(conversion.to));
    const bool isPast = conversion.from.contains(shortYear) && isAboutBirth(assignment);
    return u"MappingTable.%1(mappedValue, %2, %3%4)"_s.arg(
        isPast ? u"pastDate"_s : u"date"_s, literal(conversion.from), literal(conversion.to),
        otherwiseScript(conversion));
}

Result<QString> conversionScript(const Conversion &conversion, const Assignment &assignment)
{
    const QString otherwise = otherwiseScript(conversion);
    switch (conversion.kind) {
    case Conversion::Kind::Date: return dateScript(conversion, assignment);
    case Conversion::Kind::UpperCase: return u"mappedValue.toUpperCase()"_s;
    case Conversion::Kind::LowerCase: return u"mappedValue.toLowerCase()"_s;
    case Conversion::Kind::Trim: return u"MappingTable.trim(mappedValue)"_s;
    case Conversion::Kind::Default:
        return u"mappedValue || %1"_s.arg(literal(conversion.fallback.value_or(QString())));
    case Conversion::Kind::Codes: return codesScript(conversion);
    case Conversion::Kind::Number: return u"MappingTable.decimal(mappedValue%1)"_s.arg(otherwise);
    case Conversion::Kind::Boolean: return u"MappingTable.flag(mappedValue%1)"_s.arg(otherwise);
    case Conversion::Kind::Expression: break;
    }
    ASSIGN_OR_RETURN(const QString operand, operandScript(conversion.expression));
    return u"MappingTable.compute(mappedValue, function (value) { return %1; }%2)"_s.arg(operand,
                                                                                         otherwise);
}

Result<QString> targetReference(const Path &target, PathUse use, const Scope &scope)
{
    static const QRegularExpression delimiters(uR"(\A(MSH|FHS|BHS)(\.[12](\..*)?)?\z)"_s);
    if (scope.format(Side::Target).kind == Format::Kind::Hl7 && !target.empty()
        && target.back().name.contains(delimiters))
        return invalid(u"the delimiters can be changed only in the template"_s);
    return reference(target, use, Side::Target, scope);
}

Result<QString> wholeCopyScript(const Assignment &assignment, const Scope &scope)
{
    const Source &source = assignment.sources.front();
    if (assignment.sources.size() > 1 || source.kind != Source::Kind::Field
        || !assignment.conversions.empty() || !assignment.variable.isEmpty())
        return invalid(u"a whole field is copied from one field to another, unconverted"_s);

    ASSIGN_OR_RETURN(const QString to, targetReference(assignment.target, PathUse::Whole, scope));
    ASSIGN_OR_RETURN(const QString from,
                     reference(source.field, PathUse::Whole, Side::Source, scope));
    const Format::Kind kind = scope.table.inbound.kind;
    const PathPart &read = source.field.back();
    const PathPart &written = assignment.target.back();
    if (kind != scope.table.targetFormat().kind || kind == Format::Kind::Csv
        || (kind == Format::Kind::Hl7 && read.name.count(u'.') != written.name.count(u'.'))
        || (kind == Format::Kind::Xml
            && (read.name.startsWith(u'@') || written.name.startsWith(u'@'))))
        return invalid(u"%1 has other parts, and cannot be copied whole"_s.arg(
            scope.text(source.field, Side::Source)));
    if (kind == Format::Kind::Hl7 && read.name.contains(u'.') && read.index == PathPart::single
        && written.index != PathPart::single)
        return invalid(
            u"one repetition cannot take all of %1"_s.arg(scope.text(source.field, Side::Source)));
    if (takesPick(source, assignment, scope.table)) {
        ASSIGN_OR_RETURN(const QString rule, pickRule(source, assignment, scope));
        return u"MappingTable.outbound.paste(%1, MappingTable.inbound.copy(%2, %3));"_s.arg(
            to, from, rule);
    }
    return u"MappingTable.outbound.paste(%1, MappingTable.inbound.copy(%2));"_s.arg(to, from);
}

Result<QString> storeScript(const Assignment &assignment, const Scope &scope)
{
    if (assignment.variable.isEmpty()) {
        ASSIGN_OR_RETURN(const QString field,
                         targetReference(assignment.target, PathUse::Field, scope));
        if (!scope.matchedList.empty())
            return u"MappingTable.writeLater(%1, mappedValue);"_s.arg(field);
        return u"MappingTable.outbound.write(%1, mappedValue);"_s.arg(field);
    }
    // A Mapper in an Iterator collects a list, which an edit must not turn into the last value.
    if (!scope.levels.empty())
        return invalid(u"only a Mapper step can set a variable inside a loop"_s);
    if (std::ranges::none_of(variableMaps, [&](const auto &map) {
            return assignment.map == QLatin1String(map.second);
        }))
        return invalid(u"there is no map %1"_s.arg(literal(assignment.map)));
    return u"%1.put(%2, MappingTable.result(mappedValue));"_s.arg(assignment.map,
                                                                  literal(assignment.variable));
}

struct ConditionScript
{
    QString reading; // A statement, whose values a preview reports.
    QString test;

    QString functionBody(const QString &separator) const
    {
        return reading + separator + u"return %1;"_s.arg(test);
    }
};

// Returns the expression for the texts that a condition on a field tests.
Result<QString> testedFieldScript(const Condition &condition, const Scope &scope)
{
    const Path &path = condition.subject.field;
    const bool takesSegment = scope.table.inbound.kind == Format::Kind::Hl7;
    ASSIGN_OR_RETURN(
        const QString field,
        reference(path, takesSegment ? PathUse::Whole : PathUse::Field, Side::Source, scope));

    std::vector<TestCode> selections;
    for (const Qualifier &qualifier : condition.where) {
        ASSIGN_OR_RETURN(const TestCode test, qualifierTest(qualifier, path, scope));
        if (field.startsWith(u"matchedItem")
            && qualifier.up + scope.matchedList.size() > path.size())
            return invalid(u"the field after \"where\" must be in the item that is tested"_s);
        selections.push_back(test);
    }
    return u"MappingTable.conditions.valuesOf(%1%2)"_s.arg(field, selectionsCode(path, selections));
}

// Returns the expression for the texts that one part of a condition tests.
Result<QString> testedValuesScript(const Condition &part, const Scope &scope)
{
    if (part.subject.kind == Source::Kind::Field)
        return testedFieldScript(part, scope);
    if (part.isScript()) {
        ASSIGN_OR_RETURN(const QString operand, operandScript(part.subject.text));
        return u"[MappingTable.verdict(%1)]"_s.arg(operand);
    }
    ASSIGN_OR_RETURN(const QString value, sourceScript(part.subject, scope, Reading::All));
    return u"[%1]"_s.arg(value);
}

Result<QString> verdictScript(const Condition &part, const QString &values)
{
    if (part.isScript())
        return u"%1[0] === 'true'"_s.arg(values);
    const TestCode test = constantTest(part.quantifier, part.test, part.values, part.letterCase);
    RETURN_IF_ERROR(checkTest(test));
    return u"MappingTable.conditions.holds(%1, %2)"_s.arg(values, testCode(test));
}

Result<ConditionScript> conditionScript(const Condition &condition, const Scope &scope)
{
    ASSIGN_OR_RETURN(const QString values, testedValuesScript(condition, scope));
    ASSIGN_OR_RETURN(QString test, verdictScript(condition, u"testedValues"_s));
    for (const Condition &other : condition.also) {
        ASSIGN_OR_RETURN(const QString otherValues, testedValuesScript(other, scope));
        ASSIGN_OR_RETURN(const QString verdict, verdictScript(other, otherValues));
        test += u" && "_s + verdict;
    }
    return ConditionScript{u"var testedValues = %1;"_s.arg(values), test};
}

// The later rows of a loop must still have their items.
Result<void> checkRemovalInLoop(const Path &target, const Scope &scope)
{
    if (scope.levels.empty())
        return {};
    const Loop &loop = scope.levels.back().loop;
    const Path &item = loop.target.empty() ? loop.source : loop.target;
    const QString &name = target.back().name;
    const bool isOtherSegment = scope.format(Side::Target).kind == Format::Kind::Hl7
        && !name.contains(u'.') && name != u"NTE";
    if (target.size() > item.size() && startsWith(target, item) && !isOtherSegment)
        return {};
    return invalid(u"in a loop, only a part of the current item can be removed. Put the row after "
                   "the loop, and select the items with Only if"_s);
}

Result<QString> removalScript(const Assignment &removal, const Scope &scope)
{
    const Path &target = removal.target;
    if (target.empty() || removal.sources.size() > 1 || !removal.conversions.empty())
        return invalid(u"Remove needs a field as its target, and takes no value or conversion"_s);
    RETURN_IF_ERROR(checkRemovalInLoop(target, scope));

    const auto useOf = [&scope](const Path &path) {
        if (scope.format(Side::Target).kind == Format::Kind::Csv && path.size() == 1)
            return PathUse::List;
        return path.back().name.startsWith(u'@') ? PathUse::Field : PathUse::Whole;
    };
    QString arguments = u"%1, [%2]"_s.arg(scope.root(Side::Target), literal(allZSegments));
    const Path zSegments{{allZSegments}};
    if (target != zSegments || scope.format(Side::Target).kind != Format::Kind::Hl7) {
        ASSIGN_OR_RETURN(arguments, targetReference(target, useOf(target), scope));
    }
    Scope tested = scope;
    tested.matchedList = testedList(removal, scope.table);
    if (const Path &list = tested.matchedList; list.empty()) {
        arguments.insert(arguments.indexOf(u'['), u"[], "_s);
    } else {
        ASSIGN_OR_RETURN(arguments, reference(list, useOf(list), Side::Target, scope));
        arguments += u", [%1]"_s.arg(pathKeys({target.begin() + std::ssize(list), target.end()}));
    }

    const bool takesNotes = removal.sources.front().kind == Source::Kind::RemovalWithNotes;
    arguments += takesNotes ? u", {withNotes: true}"_s : u", {}"_s;
    if (removal.condition) {
        ASSIGN_OR_RETURN(const ConditionScript condition,
                         conditionScript(*removal.condition, tested));
        arguments += u", function (matchedItem) {\n    %1\n}"_s.arg(
            condition.functionBody(u"\n    "_s));
    }
    return u"var removedCount = MappingTable.remove(%1);"_s.arg(arguments);
}

// Returns the statements that put the sources into mappedValue.
Result<QString> sourcesScript(const Assignment &assignment, const Scope &scope)
{
    QStringList values;
    for (const Source &source : assignment.sources) {
        ASSIGN_OR_RETURN(const QString value, valueScript(source, assignment, scope));
        values << value;
    }

    const QString separator = literal(assignment.separator);
    if (assignment.isJoinOfFields()) {
        for (size_t at = 0; at < assignment.sources.size(); ++at) {
            if (assignment.sources[at].kind == Source::Kind::Field)
                values[qsizetype(at)] = u"{field: %1}"_s.arg(values[qsizetype(at)]);
        }
        return u"var mappedValue = MappingTable.joinFields(%1, [\n    %2\n]);\n"_s.arg(
            separator, values.join(u",\n    "_s));
    }

    QString script = u"var mappedValue = %1;\n"_s.arg(values.takeFirst());
    for (const QString &value : std::as_const(values))
        script += u"mappedValue = MappingTable.join(mappedValue, %1, %2);\n"_s.arg(separator,
                                                                                   value);
    return script;
}

Result<QString> unconditionalScript(const Assignment &assignment, const Scope &scope)
{
    if (assignment.sources.empty())
        return invalid(u"there is no source"_s);

    for (const Source &source : assignment.sources) {
        if (hasOwnChoice(source) && !takesPick(source, assignment, scope.table))
            return invalid(u"only an index or a loop can choose among the values of this source"_s);
    }

    if (assignment.copy == Assignment::Copy::Whole)
        return wholeCopyScript(assignment, scope);

    ASSIGN_OR_RETURN(QString script, sourcesScript(assignment, scope));
    for (const Conversion &conversion : assignment.conversions) {
        const bool givesText = conversion.kind != Conversion::Kind::Number
            && conversion.kind != Conversion::Kind::Boolean;
        if (!givesText
            && (&conversion != &assignment.conversions.back()
                || scope.format(Side::Target).kind != Format::Kind::Json))
            return invalid(u"a number or Boolean must be the last conversion for JSON"_s);
        ASSIGN_OR_RETURN(const QString value, conversionScript(conversion, assignment));
        script += u"mappedValue = %1;\n"_s.arg(value);
        if (needsOffset(conversion))
            script += u"var usedZone = MappingTable.takeUsedZone();\n"_s;
    }

    ASSIGN_OR_RETURN(const QString store, storeScript(assignment, scope));
    return QString(script + store);
}

Result<QString> assignmentScript(const Assignment &assignment, const Scope &scope)
{
    ASSIGN_OR_RETURN(QString script, unconditionalScript(assignment, scope));
    if (!assignment.condition)
        return script;

    ASSIGN_OR_RETURN(const ConditionScript condition,
                     conditionScript(*assignment.condition, scope));
    QString target;
    if (!assignment.target.empty()) {
        const PathUse use = assignment.copy == Assignment::Copy::Whole ? PathUse::Whole
                                                                       : PathUse::Field;
        ASSIGN_OR_RETURN(target, reference(assignment.target, use, Side::Target, scope));
    }
    return u"%1\nif (%2) {\n    %3\n} else {\n    var keptValue = MappingTable.skip(%4);\n}"_s.arg(
        condition.reading, condition.test, script.replace(u'\n', u"\n    "_s), target);
}

// Returns whether a row changes a PID or PV1, and reads no other segment. It then cannot mix the
// patients of a message that has several.
bool staysInOnePatient(const Assignment &assignment)
{
    const PathPart &segment = assignment.target.front();
    const auto isOwn = [&segment](const Source &source) {
        return source.field.empty() ? source.kind != Source::Kind::Expression
                                    : source.field.front() == segment;
    };
    return (segment.name == u"PID" || segment.name == u"PV1")
        && std::ranges::all_of(assignment.sources, isOwn)
        && std::ranges::all_of(partsOf(assignment.condition), isOwn, &Condition::subject);
}

Result<QString> eachMatchScript(const Assignment &assignment, const MatchedItems &matched,
                                const Scope &scope)
{
    Scope inner = scope;
    inner.matchedList = matched.list;
    ASSIGN_OR_RETURN(QString body, assignmentScript(assignment, inner));
    ASSIGN_OR_RETURN(const QString list,
                     reference(matched.list, PathUse::Whole, Side::Source, scope));
    ASSIGN_OR_RETURN(QString rule, pickRule(matched.source, assignment, inner));
    if (staysInOnePatient(assignment))
        rule.insert(rule.size() - 1, u", eachPatient: true"_s);

    const Path &field = matched.source.field;
    return u"MappingTable.eachMatch(%1, [%2], %3, function (matchedItem) {\n    %4\n});"_s.arg(
        list, pathKeys({field.begin() + std::ssize(matched.list), field.end()}), rule,
        body.replace(u'\n', u"\n    "_s));
}

Result<QString> eachSegmentScript(const Assignment &assignment, const Scope &scope)
{
    if (!changesSegmentInPlace(assignment, scope.table))
        return invalid(u"\"every\" needs a field of HL7 v2 or X12, and no outbound template"_s);

    Scope inner = scope;
    inner.isForEverySegment = true;
    inner.matchedList = firstParts(assignment.target, segmentCount(assignment.target));
    if (!scope.levels.empty() && inner.matchedList.back().index != PathPart::current)
        return invalid(u"the row would run again in each pass of the loop"_s);
    ASSIGN_OR_RETURN(QString body, assignmentScript(assignment, inner));
    ASSIGN_OR_RETURN(const QString list,
                     reference(inner.matchedList, PathUse::Whole, Side::Source, scope));
    return u"var segmentCount = MappingTable.eachSegment(%1, function (matchedItem, itemNumber) {\n"
           "    %2\n});"_s.arg(list, body.replace(u'\n', u"\n    "_s));
}

Result<QString> scriptForItems(const Assignment &assignment, const Scope &scope)
{
    if (assignment.isForEverySegment)
        return eachSegmentScript(assignment, scope);
    if (assignment.isRemoval())
        return removalScript(assignment, scope);
    if (const std::optional<MatchedItems> matched = matchedItems(assignment, scope.table))
        return eachMatchScript(assignment, *matched, scope);
    return assignmentScript(assignment, scope);
}

Result<PropertyTree> assignmentStep(const Assignment &assignment, const Scope &scope)
{
    const QString target = targetText(assignment, scope.table);
    const Result<QString> script = scriptForItems(assignment, scope);
    const QString verb = assignment.isRemoval() ? u"Remove"_s : u"Set"_s;
    if (!script)
        return invalid(u"Cannot %1 %2: %3"_s.arg(verb.toLower(), target, script.error().message));
    if (const auto plain = scope.style == Style::Plain ? plainScript(assignment, scope)
                                                       : std::nullopt)
        return javaScriptStep(u"Set %1"_s.arg(target), *plain);
    return javaScriptStep(verb + u' ' + target,
                          u"MappingTable.row = %1;\n%2"_s.arg(literal(target), *script));
}

Result<QString> itemsScript(const Loop &loop, const Scope &scope)
{
    ASSIGN_OR_RETURN(const QString list,
                     reference(loop.source, PathUse::List, Side::Source, scope));
    const QString all = u"MappingTable.inbound.all(%1)"_s.arg(list);
    if (!loop.condition)
        return all;
    const auto usesCounter = [](const Condition *part) {
        return part->subject.kind == Source::Kind::Counter;
    };
    if (std::ranges::any_of(partsOf(loop.condition), usesCounter))
        return invalid(u"a condition cannot use the counter"_s);
    ASSIGN_OR_RETURN(const ConditionScript condition,
                     conditionScript(*loop.condition, scope.inside({loop.source})));
    return u"%1.filter(function (%2) { %3 })"_s.arg(all, numbered("inItem", scope.levels.size()),
                                                    condition.functionBody(u" "_s));
}

Result<QString> newItemScript(const Loop &loop, const Scope &scope)
{
    ASSIGN_OR_RETURN(const QString list,
                     reference(loop.target, PathUse::List, Side::Target, scope));
    if (!loop.templateItem)
        return u"MappingTable.outbound.add(%1)"_s.arg(list);
    if (scope.table.isInPlace)
        return invalid(u"there is no template to take an item from"_s);
    // The item is inside those that the enclosing loops take from the template.
    Path item = loop.target;
    item.back().index = *loop.templateItem;
    for (size_t at = 0; at < item.size(); ++at) {
        if (item[at].index == PathPart::current) {
            const auto level = scope.levelOf(firstParts(loop.target, at + 1), Side::Target);
            item[at].index = level ? scope.levels[*level].loop.templateItem.value_or(0) : 0;
        }
    }
    ASSIGN_OR_RETURN(const QString pattern, reference(item, PathUse::List, Side::Target, scope));
    return u"MappingTable.outbound.add(%1, MappingTable.templateItem(%2))"_s.arg(
        list, pattern.mid(pattern.indexOf(u'[')));
}

Result<PropertyTree> loopStep(const Loop &loop, const Scope &scope)
{
    for (const auto &[list, side] :
         {std::pair(&loop.source, Side::Source), std::pair(&loop.target, Side::Target)}) {
        if (!list->empty() && list->back().index != PathPart::current)
            return invalid(u"%1 is not a list"_s.arg(scope.text(*list, side)));
    }

    const size_t level = scope.levels.size();
    const QString items = numbered("inItems", level);
    const QString index = numbered("itemIndex", level);
    ASSIGN_OR_RETURN(const QString all, itemsScript(loop, scope));
    QString fetch = u"var %1, %2 = %1[%3];"_s.arg(items, numbered("inItem", level), index);
    if (!loop.target.empty()) {
        ASSIGN_OR_RETURN(const QString added, newItemScript(loop, scope));
        fetch += u"\nvar %1 = %2;"_s.arg(numbered("outItem", level), added);
    }

    PropertyTree step = newStep(iteratorStepClass, rowText(loop, scope.table).section(u'\n', 0, 0));

    // An Iterator evaluates its target before every pass, but the items are collected only once.
    step.set(
        "properties/target",
        u"%1 = %2 > 0 ? %1 : %3"_s.arg(items, index, all).replace(ownLineBreak, u'\n').toUtf8());
    step.set("properties/indexVariable", index.toUtf8());
    step.set("properties/prefixSubstitutions", {});
    step.set("properties/children", {});
    step.find("properties/children")->children = {javaScriptStep(u"Next item"_s, fetch)};
    return step;
}

Result<PropertyTree> stepWithoutData(const Row::Content &content, const Scope &scope)
{
    if (const auto *assignment = std::get_if<Assignment>(&content))
        return assignmentStep(*assignment, scope);
    if (const auto *loop = std::get_if<Loop>(&content)) {
        Result<PropertyTree> step = loopStep(*loop, scope);
        if (!step) {
            return invalid(u"Cannot loop over %1: %2"_s.arg(scope.text(loop->source, Side::Source),
                                                            step.error().message));
        }
        return step;
    }
    if (std::holds_alternative<Script>(content))
        return invalid(u"A script row has no step"_s);
    if (scope.format(Side::Target).kind != Format::Kind::Json || !scope.levels.empty())
        return invalid(u"Empty values can be removed only from JSON, and outside loops"_s);
    return javaScriptStep(
        u"Remove empty values"_s,
        QString::fromLatin1(removeEmptyValuesScript).arg(scope.root(Side::Target)));
}

} // namespace

QString pathKeys(const Path &path)
{
    QStringList keys;
    for (const PathPart &part : path) {
        if (!part.name.isEmpty())
            keys << literal(part.name);
        if (part.index >= 0)
            keys << QString::number(part.index);
    }
    return keys.join(u", "_s);
}

PropertyTree javaScriptStep(const QString &name, const QString &script)
{
    PropertyTree step = newStep(javaScriptStepClass, name);
    step.set("script", script.toUtf8());
    return step;
}

Result<PropertyTree> generateStep(const Row::Content &content, const Scope &scope)
{
    ASSIGN_OR_RETURN(PropertyTree step, stepWithoutData(content, scope));
    PropertyTree *children = step.find("properties/children");
    PropertyTree &holder = children ? children->children.front() : step;
    holder.set("script", holder.string("script").replace(ownLineBreak, u'\n').toUtf8());

    const QString data = dataComment(rowData(content), generatedCodeOf(step));
    holder.set("script", QByteArray(holder.value("script") + '\n' + data.toUtf8()));
    return step;
}

QString generatedCodeOf(const PropertyTree &step)
{
    const PropertyTree *children = step.find("properties/children");
    if (!children || children->children.empty())
        return step.string("script");
    const PropertyTree &first = children->children[scriptElementOrder(*children).front()];
    return u"%1;\n%2;\n%3"_s.arg(step.string("properties/target"),
                                 step.trimmed("properties/indexVariable"),
                                 first.flag("enabled", true) ? first.string("script") : QString());
}

Result<QString> fieldScript(const Path &field, const Scope &scope)
{
    return sourceScript({Source::Kind::Field, field}, scope, Reading::FirstText);
}

Result<QString> elementScript(const Path &path, Side side, const Scope &scope)
{
    const Format::Kind kind = scope.format(side).kind;
    // Only the functions know the groups of HL7 and the titles of CSV.
    size_t found = kind == Format::Kind::Csv ? path.size() : boundLength(path);
    if (kind == Format::Kind::Hl7 || isX12(scope.format(side)))
        found = std::max(found, segmentCount(path));
    const PathUse use = path.size() == 1 && kind == Format::Kind::Csv ? PathUse::List
                                                                      : PathUse::Whole;
    Path start = firstParts(path, found);
    if (use == PathUse::List)
        start.push_back({u"column1"_s});
    ASSIGN_OR_RETURN(const QString item, reference(start, PathUse::Whole, side, scope));
    QString script = item.section(u',', 0, 0);
    if (kind == Format::Kind::Json) {
        script = u"%1.owner[%1.key]"_s.arg(script);
    } else if (use != PathUse::List && !item.endsWith(u"[]")) {
        script = side == Side::Source ? u"MappingTable.inbound.find(%1)"_s.arg(item)
                                      : u"MappingTable.outbound.find(%1, true)"_s.arg(item);
        script += kind == Format::Kind::Csv ? u".*"_s : QString();
    }

    for (size_t at = found; at < path.size(); ++at) {
        const PathPart &part = path[at];
        if (kind == Format::Kind::Xml && !part.name.startsWith(u'@'))
            script += u".*::"_s;
        if (!part.name.isEmpty())
            script += u"[%1]"_s.arg(literal(part.name));
        // E4X creates a missing target only without an index.
        if (part.index > 0
            || (part.index == 0 && (kind == Format::Kind::Json || side == Side::Source)))
            script += u"[%1]"_s.arg(part.index);
    }
    return script;
}

Result<void> checkPath(const Path &path, PathUse use, const Format &format)
{
    if (path.empty())
        return invalid(u"a field is missing"_s);
    bool isValid = false;
    switch (format.kind) {
    case Format::Kind::Hl7: isValid = isHl7Path(path, use); break;
    case Format::Kind::Csv: isValid = isCsvPath(path, use); break;
    case Format::Kind::Xml: isValid = isXmlPath(path, use); break;
    case Format::Kind::Json: isValid = isJsonPath(path); break;
    case Format::Kind::Other: break;
    }
    if (!isValid) {
        return invalid(u"%1 is not a %2 of this data type"_s.arg(
            fieldText(path, format, FirstItem::Named),
            use == PathUse::List ? u"list"_s : u"field"_s));
    }
    return {};
}

Result<void> checkExpression(const QString &text)
{
    RETURN_IF_ERROR(operandScript(text));
    return {};
}

} // namespace millrace::authoring::mapping
