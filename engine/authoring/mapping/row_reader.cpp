// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/row_reader.h"

#include "engine/authoring/mapping/migration/earlier_rows.h"
#include "engine/authoring/mapping/own_segments.h"
#include "engine/authoring/mapping/row_data.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"
#include "engine/script/member_path.h"

namespace millrace::authoring::mapping {

namespace {

std::optional<RecognizedStep> recognizeGenerated(const PropertyTree &step, const Scope &scope)
{
    const QString code = generatedCodeOf(step);
    const std::optional<QJsonObject> data = uncheckedDataIn(code);
    if (!data)
        return std::nullopt;

    // A step that was moved out of its loop, or whose data type has changed, may be no row here.
    const Row::Content content = rowOfData(*data);
    const Result<PropertyTree> again = generateStep(content, scope);
    if (!again || again->name != step.name)
        return std::nullopt;

    const auto isPlainCode = [&] {
        const Result<PropertyTree> plain = generateStep(content,
                                                        {scope.table, scope.levels, Style::Plain});
        return plain && isSameCode(generatedCodeOf(*plain), code);
    };
    if (isSameCode(generatedCodeOf(*again), code) || storedDataIn(code) || isPlainCode())
        return RecognizedStep{content, true, again->string("name")};
    return std::nullopt;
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
    if (TextCursor text(expression); text.skip(u"MappingTable.inbound.get(")) {
        const Path field = readReference(text, Side::Source, scope);
        if (const Result<QString> again = fieldScript(field, scope); again && *again == expression)
            return Source{Source::Kind::Field, field};
    }
    TextCursor text(withoutGuards(expression));
    text.skipLast(u".toString()");
    const QString &member = text.rest();
    if (Path field = readMemberPath(member, PathUse::Field, Side::Source, scope); !field.empty())
        return Source{Source::Kind::Field, field};
    if (expression.contains(u'\n') || !checkExpression(expression))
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

RecognizedStep recognizeStep(const PropertyTree &step, const Scope &scope)
{
    if (step.name == "com.mirth.connect.plugins.messagebuilder.MessageBuilderStep")
        return {readMessageBuilder(step, scope)};
    if (step.name == "com.mirth.connect.plugins.mapper.MapperStep")
        return {readMapper(step, scope)};
    if (const std::optional<RecognizedStep> generated = recognizeGenerated(step, scope))
        return *generated;
    if (const std::optional<RecognizedStep> earlier = readEarlierStep(step, scope))
        return *earlier;
    return step.name == iteratorStepClass ? readIterator(step, scope) : RecognizedStep();
}

} // namespace millrace::authoring::mapping
