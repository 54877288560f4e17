// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/earlier_rows.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/date_formats.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/migration/earlier_conditions.h"
#include "engine/authoring/mapping/migration/earlier_functions.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// All that versions 1.2 to 1.6 generated. <name> refers to a rule, and _ is a line break with any
// indentation. The readers below rely on it, and check nothing themselves.
constexpr const char *earlierGrammar[][2] = {
    {"text", R"('(?:[^'\\\n]|\\.)*+')"},
    {"texts", R"(\[(?:<text>|, )*+\])"},
    {"keys", R"(\[(?:<text>|\w+|, )*+\])"},
    {"place", R"(\w+, <keys>)"},
    {"comparison", R"(quantifier: <text>, name: <text>(?:, values: <texts>)?)"},
    {"selection", R"(\{up: \d+, key: <keys>, <comparison>\})"},
    {"rule",
     R"(\{(?:take: <text>, )?(?:up: \d+, key: <keys>, (?:test: \{<comparison>\}|is: <text>), )?)"
     R"(name: <text>, type: <text>(?:, repeats: true)?(?:, levels: \d)?(?:, eachPatient: true)?\})"},
    {"value",
     R"(Mapping\.pick\(<place>, <rule>\)|Mapping\.inbound\.read\(<place>\)|<text>)"
     R"(|Mapping\.text\((?:\$\(<text>\)|\(.*\))\)|String\((?:itemNumber|\w+ \+ 1)\))"
     R"(|<texts>\.join\('\\ufdd1'\))"},
    {"conversion",
     R"(Mapping\.date\(mappedValue, <text>, <text>\)|mappedValue\.to(?:Upper|Lower)Case\(\))"
     R"(|Mapping\.(?:trim|decimal|flag)\(mappedValue\)|mappedValue \|\| <text>)"
     R"(|Mapping\.code(?:IfListed)?\(mappedValue, \[(?:_\[<text>, <text>\],?)*+_\](?:, <text>)?\))"
     R"(|Mapping\.compute\(mappedValue, function \(value\) \{ return \(.*\); \}\))"},
    {"sources",
     R"(var mappedValue = (?:Mapping\.joinFields\(<text>, \[(?:_(?:\{field: <value>\}|<value>),?)+_\]\);)"
     R"(|<value>;(?:_mappedValue = Mapping\.join\(mappedValue, <text>, <value>\);)*))"},
    {"setting",
     R"(<sources>(?:_mappedValue = <conversion>;)*_(?:Mapping\.(?:outbound\.write|writeLater))"
     R"(\(<place>, mappedValue\)|\w+\.put\(<text>, Mapping\.result\(mappedValue\)\));)"
     R"(|Mapping\.outbound\.paste\(<place>, Mapping\.inbound\.copy\(<place>(?:, <rule>)?\)\);)"},
    {"tested",
     R"(var testedValues = (?:\[<value>\]|Mapping\.(?:codes|texts)Of\(<place>\))"
     R"(|Mapping\.conditions\.valuesOf\(<place>(?:, \[(?:<selection>|, )+\])?\));)"},
    {"verdict",
     R"(Mapping\.conditions\.holds\(testedValues, \{<comparison>\}\))"
     R"(|Mapping\.holds\(testedValues, <text>, <text>, <texts>\))"},
    {"body",
     R"(<setting>|<tested>_if \(<verdict>\) \{_<setting>_\} else \{)"
     R"(_var keptValue = Mapping\.skip\((?:<place>)?\);_\})"},
    {"row",
     R"(Mapping\.row = <text>;_(?:<body>(?:_// The target is in the first item.*)?)"
     R"(|Mapping\.eachMatch\(<place>, <keys>, <rule>, function \(matchedItem\) \{_<body>_\}\);)"
     R"(|var segmentCount = Mapping\.eachSegment\(<place>, function \(matchedItem, itemNumber\))"
     R"( \{_<body>_\}\);|var removedCount = Mapping\.remove\(<place>, <keys>, \{(?:withNotes: true)?\})"
     R"((?:, function \(matchedItem\) \{_<tested>_return <verdict>;_\})?\);))"},
    {"filter",
     R"(<tested> return <verdict>;|return <texts>\.indexOf\((?:Mapping\.inbound\.get\(<place>\))"
     R"(|<value>)\) (?:>=|<) 0;)"},
    {"loop",
     R"(inItems\d+ = itemIndex\d+ > 0 \? inItems\d+ : Mapping\.inbound\.all\(<place>\))"
     R"((?:\.filter\(function \(inItem\d+\) \{ <filter> \}\))?;_itemIndex\d+;)"
     R"(_var inItems\d+, inItem\d+ = inItems\d+\[itemIndex\d+\];(?:_var outItem\d+ = )"
     R"(Mapping\.outbound\.add\(<place>(?:, Mapping\.templateItem\(<keys>\))?\);)?)"},
};

bool followsEarlierGrammar(const QString &code)
{
    static const QRegularExpression grammar = [] {
        QString rules;
        for (const auto &[name, rule] : earlierGrammar) {
            const QString pattern = QString::fromLatin1(rule)
                                        .replace(QRegularExpression(uR"(<(\w+)>)"_s),
                                                 uR"((?&\1))"_s)
                                        .replace(u'_', uR"(\n *+)"_s);
            rules += u"(?<%1>%2)"_s.arg(QLatin1String(name), pattern);
        }
        return QRegularExpression(uR"((?(DEFINE)%1)\A(?:(?&row)|(?&loop))\z)"_s.arg(rules));
    }();
    return code.contains(grammar);
}

// Reads one step that follows the grammar.
class EarlierRowReader
{
public:
    // Whether the rows that were read mean the same as their code.
    bool isExact() const { return m_isExact; }

    Assignment readAssignment(const QString &script, Scope scope);
    Loop readLoop(const QString &code, const Scope &scope);

private:
    Source readPickedField(TextCursor &text, const Scope &scope);
    Source readSource(TextCursor text, const Scope &scope);
    void readJoinedFields(TextCursor text, const Scope &scope, Assignment &assignment);
    Condition readTestedValues(TextCursor reading, const QString &test, const Scope &scope);
    Condition readFirstTextTest(TextCursor text, const Scope &scope);
    Assignment readRemoval(const QStringList &lines, Scope scope);
    Path testedPart(const Path &field, ConditionTest test, const QStringList &values,
                    const Table &table);

    bool m_isExact = true;
};

// Conditions up to version 1.5 compared a value only with the first text of a field. Unless the
// output was HL7, they also read HL7's null as empty.
Path EarlierRowReader::testedPart(const Path &field, ConditionTest test, const QStringList &values,
                                  const Table &table)
{
    const bool leavesHl7 = table.inbound.kind == Format::Kind::Hl7
        && table.targetFormat().kind != Format::Kind::Hl7;
    const bool dependsOnNull = values.contains(QString()) || values.contains(u"\"\""_s);
    m_isExact &= field.empty() || !leavesHl7 || !dependsOnNull;

    const bool comparesCodes = test <= ConditionTest::NoneOf && values != QStringList(QString());
    const bool dependsOnParts = std::ranges::any_of(values, [](const QString &value) {
        return value.isEmpty() || value.contains(u'^') || value.contains(u'&');
    });
    return comparesCodes && dependsOnParts ? firstTextOf(field, table.inbound.kind) : field;
}

Source EarlierRowReader::readPickedField(TextCursor &text, const Scope &scope)
{
    Source source{Source::Kind::Field, readReference(text, Side::Source, scope)};
    // Version 1.2 wrote no rule, and took all values.
    if (!text.skip(u", {") || text.skip(u"take: 'all'"))
        source.pick = Source::Pick::All;
    else if (text.skip(u"take: 'first'"))
        source.pick = Source::Pick::First;
    source.isMatchOptional = text.skip(u"take: 'match or none'");
    text.skip(u"take: 'match'");
    if (!text.skip(u", up: "))
        return source;

    const size_t up = text.word().toUInt();
    text.skip(u", key: [");
    const Path key = readPathKeys(text);
    if (text.skip(u", test: ")) {
        source.where = qualifierOf(readTestCode(text));
        source.where->up = up;
        source.where->key = key;
        return source;
    }

    text.skip(u", is: ");
    Qualifier &where = source.where.emplace(
        Qualifier{up, key, {text.string().value_or(QString())}});
    const Path whole = qualifierField(source);
    const Path part = where.values.contains(QString())
        ? firstTextOf(whole, scope.table.inbound.kind)
        : testedPart(whole, where.test, where.values, scope.table);
    where.key.insert(where.key.end(), part.begin() + std::ssize(whole), part.end());
    return source;
}

Source EarlierRowReader::readSource(TextCursor text, const Scope &scope)
{
    if (text.skip(u"Mapping.pick(") || text.skip(u"Mapping.inbound.read("))
        return readPickedField(text, scope);
    if (text.skip(u"Mapping.inbound.get("))
        return {Source::Kind::Field, readReference(text, Side::Source, scope)};
    if (text.skip(u"Mapping.text($("))
        return {Source::Kind::Variable, {}, text.string().value_or(QString())};
    if (text.skip(u"Mapping.text((") && text.skipLast(u"))"))
        return {Source::Kind::Expression, {}, text.rest()};
    if (text.skip(u"String("))
        return {Source::Kind::Counter};
    return {Source::Kind::Constant, {}, text.strings().join(componentMark)};
}

// Reads the arguments of Mapping.joinFields(), which has a line for each source.
void EarlierRowReader::readJoinedFields(TextCursor text, const Scope &scope, Assignment &assignment)
{
    assignment.separator = text.string().value_or(QString());
    const QStringList lines = text.rest().split(u'\n');
    for (qsizetype at = 1; at + 1 < lines.size(); ++at) {
        TextCursor source(lines[at].trimmed());
        source.skip(u"{field: ");
        assignment.sources.push_back(readSource(source, scope));
    }
}

// `reading` is what is assigned to testedValues, and `test` has the call that is given those.
Condition EarlierRowReader::readTestedValues(TextCursor reading, const QString &test,
                                             const Scope &scope)
{
    Condition condition;
    if (reading.skip(u"Mapping.conditions.valuesOf(") || reading.skip(u"Mapping.codesOf(")
        || reading.skip(u"Mapping.textsOf(")) {
        condition.subject = {Source::Kind::Field, readReference(reading, Side::Source, scope)};
        for (const TestCode &selection : readSelectionsCode(reading, condition.subject.field))
            condition.where.push_back(qualifierOf(selection));
    } else if (reading.skip(u"[") && reading.skipLast(u"]")) {
        condition.subject = readSource(reading, scope);
    }

    TextCursor arguments(test.section(u".holds(testedValues, "_s, 1));
    if (arguments.rest().startsWith(u'{')) {
        const Qualifier read = qualifierOf(readTestCode(arguments));
        return {condition.subject, read.test, read.values, read.quantifier, condition.where};
    }

    const QStringList words = arguments.strings();
    condition.quantifier = words.value(0) == u"any" ? Quantifier::Any : Quantifier::Every;
    static const QStringList tests{u"="_s, u"!="_s, u"contains"_s, u"does not contain"_s};
    m_isExact &= tests.contains(words.value(1));
    condition.test = ConditionTest(std::max<qsizetype>(tests.indexOf(words.value(1)), 0));
    condition.values = words.mid(2);
    Path &field = condition.subject.field;
    field = testedPart(field, condition.test, condition.values, scope.table);
    return condition;
}

Assignment EarlierRowReader::readRemoval(const QStringList &lines, Scope scope)
{
    TextCursor text(lines[1].section(u'(', 1));
    scope.matchedList = readReference(text, Side::Target, scope);
    Assignment removal{scope.matchedList};
    text.skip(u", [");
    appendKeys(removal.target, text, Side::Target, scope);
    removal.sources = {
        {text.skip(u", {withNotes") ? Source::Kind::RemovalWithNotes : Source::Kind::Removal}};
    if (TextCursor reading(lines.value(2).trimmed());
        reading.skip(u"var testedValues = ") && reading.skipLast(u";"))
        removal.condition = readTestedValues(reading, lines.value(3), scope);
    return removal;
}

// Loops up to version 1.4 tested the first item of a field, unless they asked whether it is empty.
Condition EarlierRowReader::readFirstTextTest(TextCursor text, const Scope &scope)
{
    Condition condition{.values = text.strings()};
    text.skip(u".indexOf(");
    if (text.skipLast(u") < 0; })"))
        condition.test = Condition::Test::NoneOf;
    text.skipLast(u") >= 0; })");
    condition.subject = readSource(text, scope);
    condition.subject.pick = Source::Pick::Usual;

    const Format::Kind kind = scope.table.inbound.kind;
    Path &field = condition.subject.field;
    const bool testsEmptiness = condition.values == QStringList(QString());
    condition.quantifier = usualQuantifier(condition.test, condition.values);
    for (size_t at = boundLength(field); at < field.size() && !testsEmptiness; ++at) {
        if (kind == Format::Kind::Hl7 && field[at].index < 0 && mayRepeatInHl7(field[at]))
            field[at].index = 0;
    }
    m_isExact &= field.empty() || testsEmptiness || kind == Format::Kind::Hl7
        || kind == Format::Kind::Csv;
    field = testedPart(field, condition.test, condition.values, scope.table);
    return condition;
}

Conversion readEarlierConversion(TextCursor text)
{
    using Kind = Conversion::Kind;
    if (text.skip(u"Mapping.date(mappedValue")) {
        const QStringList formats = text.strings();
        // ISO always had an offset.
        const QString to = formats.value(1);
        return {Kind::Date, formats.value(0), to == isoDateTimeFormat ? isoOffsetFormat : to};
    }

    if (const bool keepsOthers = text.skip(u"Mapping.codeIfListed(mappedValue");
        keepsOthers || text.skip(u"Mapping.code(mappedValue")) {
        Conversion conversion{.kind = Kind::Codes, .keepsOthers = keepsOthers};
        const QStringList codes = text.strings();
        for (qsizetype at = 0; at + 1 < codes.size(); at += 2)
            conversion.codes.emplace_back(codes[at], codes[at + 1]);
        if (codes.size() % 2 != 0)
            conversion.fallback = codes.last();
        return conversion;
    }

    if (text.skip(u"Mapping.compute(mappedValue, function (value) { return (")
        && text.skipLast(u"); })"))
        return {.kind = Kind::Expression, .expression = text.rest()};
    if (text.skip(u"mappedValue || "))
        return {.kind = Kind::Default, .fallback = text.string()};
    if (text.skip(u"mappedValue.toUpper"))
        return {Kind::UpperCase};
    if (text.skip(u"mappedValue.toLower"))
        return {Kind::LowerCase};
    if (text.skip(u"Mapping.decimal"))
        return {Kind::Number};
    return {text.skip(u"Mapping.flag") ? Kind::Boolean : Kind::Trim};
}

// Returns whether the target is in the first item of the list from which a source selects.
bool mayMeanMatchedItem(const Assignment &assignment, const Table &table)
{
    const std::optional<MatchedItems> matched = matchedItems(withMatchedTarget(assignment, table),
                                                             table);
    const auto isLaterItem = [&matched](const PathPart &part) {
        return part.index > 0 && std::ranges::count(matched->list, part) == 0;
    };
    return matched && std::ranges::none_of(assignment.target, isLaterItem);
}

Assignment EarlierRowReader::readAssignment(const QString &script, Scope scope)
{
    if (const QStringList lines = script.split(u'\n');
        lines.value(1).startsWith(u"var removedCount = "))
        return readRemoval(lines, scope);

    Assignment assignment;
    bool statesItem = false;
    bool joinsEmptyFields = false;
    QString tested;
    for (const QString &statement : script.split(u";\n"_s)) {
        TextCursor text(statement.trimmed());
        if (text.skip(u"Mapping.row = "))
            continue;
        if (text.skip(u"} else {"))
            continue;
        if (text.rest().startsWith(u'}') || text.rest().startsWith(u"//")) {
            statesItem = text.rest() != u"}";
            continue;
        }
        if (const bool isForEvery = text.skip(u"var segmentCount = Mapping.eachSegment(");
            isForEvery || text.skip(u"Mapping.eachMatch(")) {
            scope.matchedList = readReference(text, Side::Source, scope);
            assignment.isForEverySegment = scope.isForEverySegment = isForEvery;
            text = TextCursor(statement.section(u'\n', 1).trimmed());
        }
        if (text.skip(u"if (")) {
            assignment.condition = readTestedValues(TextCursor(tested), text.rest(), scope);
            text = TextCursor(statement.section(u'\n', 1).trimmed());
        }

        if (text.skip(u"var testedValues = ")) {
            tested = text.rest();
        } else if (text.skip(u"var mappedValue = Mapping.joinFields(")) {
            readJoinedFields(text, scope, assignment);
        } else if (text.skip(u"var mappedValue = ")) {
            assignment.sources = {readSource(text, scope)};
        } else if (text.skip(u"mappedValue = Mapping.join(mappedValue, ")) {
            assignment.separator = text.string().value_or(QString());
            text.skip(u", ");
            text.skipLast(u")");
            assignment.sources.push_back(readSource(text, scope));
            joinsEmptyFields = true;
        } else if (text.skip(u"mappedValue = ")) {
            assignment.conversions.push_back(readEarlierConversion(text));
        } else if (text.skip(u"Mapping.outbound.write(") || text.skip(u"Mapping.writeLater(")) {
            assignment.target = readReference(text, Side::Target, scope);
        } else if (text.skip(u"Mapping.outbound.paste(")) {
            assignment.copy = Assignment::Copy::Whole;
            assignment.target = readReference(text, Side::Target, scope);
            text.skip(u", Mapping.inbound.copy(");
            assignment.sources = {readPickedField(text, scope)};
        } else {
            assignment.map = text.word();
            text.skip(u".put(");
            assignment.variable = text.string().value_or(QString());
        }
    }

    for (Source &source : assignment.sources) {
        if (!takesPick(source, assignment, scope.table))
            source.pick = Source::Pick::Usual;
    }
    assignment.isForEverySegment &= !assignment.target.empty();

    // Up to version 1.5, a join wrote its constants even if its fields were empty.
    const bool hasConstants =
        std::ranges::count(assignment.sources, Source::Kind::Constant, &Source::kind) > 0;
    m_isExact &= !joinsEmptyFields || !assignment.isJoinOfFields() || !hasConstants;
    // Version 1.3 wrote to the first item without asking whether the matching one was meant.
    const bool runsForMatches = !scope.matchedList.empty() && !assignment.isForEverySegment;
    m_isExact &= runsForMatches == matchedItems(assignment, scope.table).has_value();
    m_isExact &= statesItem || runsForMatches || !mayMeanMatchedItem(assignment, scope.table);
    // The condition that selects the items is in the code twice, and an edit may have missed one.
    static const QRegularExpression selection(uR"(Mapping\.eachMatch\(.*?(\{take: .*), name: ')"_s);
    m_isExact &= !runsForMatches || script.count(selection.match(script).captured(1)) > 1;

    const bool rewritesOwnField = scope.table.isInPlace && assignment.sources.size() == 1
        && withoutFirstIndexes(assignment.sources.front().field)
            == withoutFirstIndexes(assignment.target);
    for (Conversion &conversion : assignment.conversions) {
        if (conversion.kind == Conversion::Kind::Codes && !conversion.fallback)
            conversion.keepsOthers |= rewritesOwnField && !assignment.target.empty();
    }
    return assignment;
}

Loop EarlierRowReader::readLoop(const QString &code, const Scope &scope)
{
    const QString items = code.section(u";\n"_s, 0, 0);
    const QString fetch = code.section(u";\n"_s, 2);
    TextCursor text(items.section(u"Mapping.inbound.all("_s, 1));
    Loop loop{asList(readReference(text, Side::Source, scope))};
    const bool hasCondition = text.skip(u").filter(function (") && !text.word().isEmpty();
    if (hasCondition && text.skip(u") { var testedValues = ")) {
        const QString reading = text.rest().section(u"; return Mapping."_s, 0, 0);
        loop.condition = readTestedValues(TextCursor(reading), text.rest().mid(reading.size()),
                                          scope.inside({loop.source}));
    } else if (hasCondition && text.skip(u") { return ")) {
        loop.condition = readFirstTextTest(text, scope.inside({loop.source}));
    }

    text = TextCursor(fetch.section(u"Mapping.outbound.add("_s, 1));
    if (!text.rest().isEmpty())
        loop.target = asList(readReference(text, Side::Target, scope));
    Path item;
    if (text.skip(u", Mapping.templateItem([") && appendKeys(item, text, Side::Target, scope)
        && !item.empty())
        loop.templateItem = item.back().index;
    return loop;
}

// These steps call no functions, and are still generated with the same code.
std::optional<RecognizedStep> readSelfContainedStep(const PropertyTree &step, const Scope &scope)
{
    const QString script = step.string("script");
    Row::Content guess = RemoveEmptyValues();
    if (const std::optional<Assignment> plain = guessPlainAssignment(script))
        guess = *plain;
    const Result<PropertyTree> again = generateStep(guess,
                                                    {scope.table, scope.levels, Style::Plain});
    if (!again || !isSameCode(again->string("script"), script))
        return std::nullopt;
    return RecognizedStep{guess, true, again->string("name")};
}

// Versions 1.1 to 1.3 derived other names from a row.
bool hasGeneratedName(const PropertyTree &step, const Row::Content &content)
{
    const auto *loop = std::get_if<Loop>(&content);
    if (!loop)
        return step.string("script").startsWith(
            u"Mapping.row = %1;"_s.arg(literal(step.string("name").section(u' ', 1))));
    const QString source = pathText(loop->source);
    return step.string("name")
        == (loop->target.empty() ? u"For each %1"_s.arg(source)
                                 : u"One %1 for each %2"_s.arg(pathText(loop->target), source));
}

} // namespace

std::optional<RecognizedStep> readEarlierStep(const PropertyTree &step, const Scope &scope)
{
    const QString code = generatedCodeOf(step);
    if (code.startsWith(u"// "))
        return readSelfContainedStep(step, scope);
    const bool isLoop = step.name == iteratorStepClass;
    if (!code.startsWith(isLoop ? u"inItems"_s : u"Mapping.row = "_s)
        || !followsEarlierGrammar(code))
        return std::nullopt;
    // The rows in a loop name its variables by their depth.
    if (isLoop && !code.startsWith(u"inItems%1 "_s.arg(scope.levels.size() + 1)))
        return std::nullopt;

    EarlierRowReader reader;
    const Row::Content content = isLoop ? Row::Content(reader.readLoop(code, scope))
                                        : Row::Content(reader.readAssignment(code, scope));
    const Result<PropertyTree> present = generateStep(content, scope);
    if (!reader.isExact() || !present || needsEarlierFunctions(*present))
        return std::nullopt;
    const PropertyTree &named = hasGeneratedName(step, content) ? step : *present;
    return RecognizedStep{content, true, named.string("name"), {}, true};
}

} // namespace millrace::authoring::mapping
