// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/row_reader.h"

#include "engine/authoring/mapping/condition_code.h"
#include "engine/authoring/mapping/matched_items.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/plain_steps.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/several_values.h"
#include "engine/base/literals.h"
#include "engine/model/config/script_elements.h"
#include "engine/script/member_path.h"

namespace millrace::authoring::mapping {

namespace {

// Appends keys such as 'OBX', 0 and i to `path`. Returns false if one is something else.
bool appendKeys(Path &path, TextCursor &keys, Side side, const Scope &scope)
{
    while (!keys.skip(u"]")) {
        if (const std::optional<QString> name = keys.string()) {
            path.push_back({*name});
        } else {
            const QString word = keys.word();
            bool isNumber = false;
            const int index = word.toInt(&isNumber);
            if (path.empty() || path.back().index != PathPart::single)
                path.emplace_back();
            path.back().index = isNumber ? index : PathPart::current;
            const auto level = isNumber ? std::nullopt : scope.levelOf(path, side);
            if (word.isEmpty()
                || (!isNumber && (!level || scope.levels[*level].indexVariable != word)))
                return false;
        }
        keys.skip(u", ");
    }
    return true;
}

Path asList(Path path)
{
    if (path.empty() || path.back().index != PathPart::single)
        path.emplace_back();
    path.back().index = PathPart::current;
    return path;
}

// The functions for generated steps only guess what a step was generated from. They need not
// detect anything else, because recognizeStep() generates the guess again and compares the two.

Path readReference(TextCursor &text, Side side, const Scope &scope)
{
    Path path = text.skip(u"matchedItem") ? scope.matchedList : Path();
    const bool isNewItem = text.skip(u"outItem");
    const bool isItem = isNewItem || text.skip(u"inItem");
    if (const size_t level = text.word().toUInt(); isItem && level - 1 < scope.levels.size()) {
        const Loop &loop = scope.levels[level - 1].loop;
        path = isNewItem ? loop.target : loop.source;
    }
    text.skip(u", [");
    appendKeys(path, text, side, scope);

    // A row for every segment reads the others from that one.
    const size_t own = scope.matchedList.size();
    if (scope.isForEverySegment && startsWith(path, scope.matchedList) && segmentCount(path) > own
        && path[own].index == PathPart::single)
        path.erase(path.begin(), path.begin() + qsizetype(own));
    return path;
}

// Reads a reference and its rule. Version 1.2 wrote none.
Source readPickedField(TextCursor &text, const Scope &scope)
{
    Source source{Source::Kind::Field, readReference(text, Side::Source, scope)};
    if (!text.skip(u", {"))
        source.pick = Source::Pick::Joined;
    for (const auto &[pick, word] : pickWords) {
        if (text.skip(u"take: '%1'"_s.arg(QLatin1String(word))))
            source.pick = pick;
    }
    if (text.skip(u", up: ")) {
        Qualifier &qualifier = source.qualifier;
        const size_t up = text.word().toUInt();
        text.skip(u", key: [");
        const Path key = readPathKeys(text);
        if (text.skip(u", is: "))
            qualifier = {.values = {text.string().value_or(QString())}, .meaning = Meaning::Former};
        else if (text.skip(u", test: "))
            qualifier = qualifierOf(readTestCode(text));
        qualifier.up = up;
        qualifier.key = key;
    }
    return source;
}

Source readSource(TextCursor text, const Scope &scope)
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
void readJoinedFields(TextCursor text, const Scope &scope, Assignment &assignment)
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
Condition readTestedValues(TextCursor reading, const QString &test, const Scope &scope)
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
    condition.meaning = Meaning::Former;
    condition.quantifier = words.value(0) == u"any" ? Quantifier::Any : Quantifier::Every;
    for (int known = 0; known < std::ssize(formerTestNames); ++known) {
        if (words.value(1) == QLatin1String(formerTestNames[known]))
            condition.test = ConditionTest(known);
    }
    condition.values = words.mid(2);
    return condition;
}

Assignment readRemoval(const QStringList &lines, Scope scope)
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

Conversion readConversion(TextCursor text)
{
    using Kind = Conversion::Kind;
    if (text.skip(u"Mapping.date(mappedValue")) {
        const QStringList formats = text.strings();
        return {Kind::Date, formats.value(0), formats.value(1)};
    }

    if (const bool keepsOthers = text.skip(u"Mapping.codeIfListed(mappedValue");
        keepsOthers || text.skip(u"Mapping.code(mappedValue")) {
        Conversion conversion{.kind = Kind::Codes, .keepsOtherCodes = keepsOthers};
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
    if (text.skip(u"Mapping.decimal") || text.skip(u"Mapping.number"))
        return {Kind::Number};
    return {text.skip(u"Mapping.flag") ? Kind::Boolean : Kind::Trim};
}

Assignment readAssignment(const QString &script, Scope scope)
{
    if (const QStringList lines = script.split(u'\n');
        lines.value(1).startsWith(u"var removedCount = "))
        return readRemoval(lines, scope);

    Assignment assignment;
    bool statesItem = false;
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
            assignment.joinsEmptyFields = assignment.isJoinOfFields();
        } else if (text.skip(u"mappedValue = ")) {
            assignment.conversions.push_back(readConversion(text));
        } else if (text.skip(u"Mapping.outbound.write(") || text.skip(u"Mapping.outbound.set(")
                   || text.skip(u"Mapping.writeLater(")) {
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
            source.pick = Source::Pick::Unchosen;
    }
    assignment.isForEverySegment &= !assignment.target.empty();
    assignment.hasUnconfirmedTarget = !statesItem && mayMeanMatchedItem(assignment, scope.table);
    return assignment;
}

Loop readLoop(const QString &items, const QString &fetch, const Scope &scope)
{
    TextCursor text(items.section(u"Mapping.inbound.all("_s, 1));
    Loop loop{asList(readReference(text, Side::Source, scope))};
    const bool hasCondition = text.skip(u").filter(function (") && !text.word().isEmpty();
    if (hasCondition && text.skip(u") { var testedValues = ")) {
        const QString reading = text.rest().section(u"; return Mapping."_s, 0, 0);
        loop.condition = readTestedValues(TextCursor(reading), text.rest().mid(reading.size()),
                                          scope.inside({loop.source}));
    } else if (hasCondition && text.skip(u") { return ")) {
        Condition &condition = loop.condition.emplace();
        condition.values = text.strings();
        text.skip(u".indexOf(");
        if (text.skipLast(u") < 0; })"))
            condition.test = Condition::Test::NoneOf;
        else
            text.skipLast(u") >= 0; })");
        condition.subject = readSource(text, scope.inside({loop.source}));
        condition.subject.pick = Source::Pick::Unchosen;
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

// Returns the script of a JavaScript step, or that of the first step of an Iterator.
QString leadingScript(const PropertyTree &step)
{
    const PropertyTree *children = step.find("properties/children");
    if (!children || children->children.empty())
        return step.string("script");
    const PropertyTree &first = children->children[scriptElementOrder(*children).front()];
    return first.flag("enabled", true) ? first.string("script") : QString();
}

std::optional<RecognizedStep> recognizeGenerated(const PropertyTree &step, const Scope &scope)
{
    const QString script = leadingScript(step);
    Row::Content guess = RemoveEmptyValues();
    if (step.name == iteratorStepClass)
        guess = readLoop(step.string("properties/target"), script, scope);
    else if (const std::optional<Assignment> plain = guessPlainAssignment(script))
        guess = *plain;
    else if (!script.startsWith(u"//"))
        guess = readAssignment(script, scope);
    std::optional<RecognizedStep> found;
    for (const Style style : {Style::Functions, Style::Plain, Style::Version1}) {
        const Result<PropertyTree> again = generateStep(guess, {scope.table, scope.levels, style});
        if (!again)
            break;
        const auto isSame = [&](const char *key) { return again->value(key) == step.value(key); };
        if (again->name != step.name || leadingScript(*again) != script
            || !isSame("properties/target") || !isSame("properties/indexVariable"))
            continue;
        if (!found)
            found = {guess, true, again->string("name"), {}, style};
        // The versions of a loop may differ only in its name.
        if (isSame("name")) {
            found->generatedName = step.string("name");
            break;
        }
    }

    // The script and the name contain the text of the row, whose XML indexes once counted from 0.
    const Table &table = scope.table;
    const bool hasXml = table.inbound.kind == Format::Kind::Xml
        || table.targetFormat().kind == Format::Kind::Xml;
    const bool isExact = found && found->generatedName == step.string("name");
    if (isExact || !hasXml || table.inbound.firstXmlIndex == 0)
        return found;
    const Table former = withFormerIndexes(table);
    const auto older = recognizeGenerated(step, {former, scope.levels, scope.style});
    return older ? older : found;
}

// Reads an expression such as msg['OBX'][i]['OBX.5']. Returns an empty path for anything else.
Path readMemberPath(const QString &expression, PathUse use, Side side, const Scope &scope)
{
    const std::optional<MemberPath> member = memberPath(expression.toUtf8());
    if (!member || member->root != scope.root(side).toLatin1())
        return {};
    Path path;
    for (const QByteArray &key : member->keys) {
        TextCursor text(QString::fromUtf8(key.trimmed() + ']'));
        if (key.contains(", ") || !appendKeys(path, text, side, scope) || !text.rest().isEmpty())
            return {};
    }
    // An expression counts the header among the rows, and a table does not.
    if (scope.format(side).hasHeader) {
        if (side == Side::Target || path.empty() || path.front().index < 1)
            return {};
        --path.front().index;
    }
    if (use == PathUse::List)
        path = asList(path);
    if (!checkPath(path, use, scope.format(side)) || path.back().name == u"length")
        return {};
    return path;
}

std::optional<QString> readConstant(const QString &expression)
{
    TextCursor text(expression);
    const std::optional<QString> value = expression.isEmpty() ? QString() : text.string();
    return text.rest().isEmpty() ? value : std::nullopt;
}

std::optional<Source> readMapping(const QString &expression, const Scope &scope)
{
    if (const std::optional<QString> constant = readConstant(expression))
        return Source{Source::Kind::Constant, {}, *constant};
    if (TextCursor text(expression); text.skip(u"$(") && text.skipLast(u")")) {
        if (const std::optional<QString> name = readConstant(text.rest()))
            return Source{Source::Kind::Variable, {}, *name};
    }
    if (TextCursor text(expression); text.skip(u"Mapping.inbound.get(")) {
        const Path field = readReference(text, Side::Source, scope);
        if (const Result<QString> again = fieldScript(field, scope); again && *again == expression)
            return Source{Source::Kind::Field, field};
    }
    TextCursor text(withoutGuards(expression));
    text.skipLast(u".toString()");
    const QString &member = text.rest();
    if (Path field = readMemberPath(member, PathUse::Field, Side::Source, scope); !field.empty())
        return Source{Source::Kind::Field, field};
    if (!checkExpression(expression))
        return std::nullopt;
    return Source{Source::Kind::Expression, {}, expression};
}

// Reads the settings that a Mapper and a Message Builder share.
Row::Content withValueOf(const PropertyTree &step, Assignment assignment, const Scope &scope)
{
    const std::optional<Source> source = readMapping(step.trimmed("mapping"), scope);
    const std::optional<QString> fallback = readConstant(step.trimmed("defaultValue"));
    const PropertyTree *replacements = step.child("replacements");
    if (!source || !fallback || (replacements && !replacements->children.empty()))
        return Script();
    assignment.sources = {*source};
    if (!fallback->isEmpty())
        assignment.conversions = {{.kind = Conversion::Kind::Default, .fallback = fallback}};
    return assignment;
}

Row::Content readMessageBuilder(const PropertyTree &step, const Scope &scope)
{
    const Path target = readMemberPath(step.trimmed("messageSegment"), PathUse::Field, Side::Target,
                                       scope);
    return target.empty() ? Script() : withValueOf(step, {target}, scope);
}

Row::Content readMapper(const PropertyTree &step, const Scope &scope)
{
    // With an apostrophe, the name is computed.
    const QString variable = step.string("variable");
    if (variable.isEmpty() || variable.contains(u'\'') || variable.contains(u'\\'))
        return Script();
    for (const auto &[name, map] : variableMaps) {
        if (step.value("scope", "CHANNEL").trimmed() == name)
            return withValueOf(step, {.variable = variable, .map = QLatin1String(map)}, scope);
    }
    return Script();
}

RecognizedStep readIterator(const PropertyTree &step, const Scope &scope)
{
    Loop loop{
        readMemberPath(step.trimmed("properties/target"), PathUse::List, Side::Source, scope)};
    const QString index = step.trimmed("properties/indexVariable");
    if (loop.source.empty() || index.isEmpty() || !step.find("properties/children"))
        return {};
    // OIE's editor lists the outbound list that gets the same index as a prefix substitution.
    if (const PropertyTree *prefixes = step.find("properties/prefixSubstitutions");
        prefixes && !scope.table.isInPlace) {
        for (const PropertyTree &prefix : prefixes->children) {
            if (loop.target.empty()) {
                loop.target = readMemberPath(QString::fromUtf8(prefix.text).trimmed(),
                                             PathUse::List, Side::Target, scope);
            }
        }
    }
    return {.content = loop, .indexVariable = index};
}

} // namespace

RecognizedStep recognizeStep(const PropertyTree &step, const Scope &scope)
{
    if (step.name == "com.mirth.connect.plugins.messagebuilder.MessageBuilderStep")
        return {readMessageBuilder(step, scope)};
    if (step.name == "com.mirth.connect.plugins.mapper.MapperStep")
        return {readMapper(step, scope)};
    if (const std::optional<RecognizedStep> generated = recognizeGenerated(step, scope))
        return *generated;
    return step.name == iteratorStepClass ? readIterator(step, scope) : RecognizedStep();
}

} // namespace millrace::authoring::mapping
