// SPDX-License-Identifier: GPL-3.0-or-later
// Checks statements without an effect, loops, and what a script returns.
#include "engine/script/mistakes/checked_script.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::mistakes {

namespace {

// A dragged field is guarded for reading: XMLList() turns a missing item into an empty list, which
// belongs to no message. The list itself can be assigned to, unless the field repeats.
QByteArray writablePath(QByteArrayView source)
{
    static const QRegularExpression firstPart(
        QStringLiteral(R"(\AXMLList\((.*)\.children\(\)\[0\]\)\z)"));
    static const QRegularExpression firstRepetition(
        QStringLiteral(R"(\AXMLList\((.*\.\d+['"]\])\[0\]\))"));
    static const QRegularExpression item(QStringLiteral(R"(\bXMLList\(([^()]*\])\))"));
    QString path = QString::fromUtf8(source).replace(firstPart, QStringLiteral("\\1"));
    path.replace(firstRepetition, QStringLiteral("(\\1[0] || \\1)"));
    while (path.contains(item))
        path.replace(item, QStringLiteral("\\1"));
    return path.toUtf8();
}

bool onlyReturnsResult(const CheckedScript &script, const Node &call)
{
    const Value object = script.valueOf(call[0][0]);
    if (isOneOf(call.method(), "padEnd padStart substr substring toLowerCase toUpperCase trim"))
        return true;
    if (isOneOf(call.method(), "concat slice split"))
        return object.isText() || object.type == Type::Array;
    if (isOneOf(call.method(), "replace replaceAll")) // A function as the replacement has effects.
        return (object.isText() || call[1].is(Kind::RegExp)) && object.type != Type::Xml
            && script.valueOf(call[2]).isText();
    return call.method() == "convertDate" && script.isGlobal(call[0][0], "DateUtil");
}

void checkEffect(CheckedScript &script, const Node &statement)
{
    if (script.around.role == Role::Expression || script.around.role == Role::MappedValue) {
        if (!statement[0].is(Kind::Assignment))
            return;
    }

    const Node &node = statement[0];
    const bool mayTestForError = statement.parent().parent().is(Kind::Statement, "try");
    if (onlyReturnsResult(script, node) && !mayTestForError)
        script.report(node, "no-effect/result"_code, {node.method()});
    else if (node.is(Kind::Binary, "== ===") && script.around.role != Role::Rule)
        script.report(node, "no-effect/comparison"_code);
    else if (node.is(Kind::Unary, "delete") && node[0].is(Kind::Name)
             && script.typeOf(node[0]) == Type::Xml)
        script.report(node, "no-effect/delete"_code, {node[0].text});
    else if (node.is(Kind::Call) && node.children.size() == 2
             && script.isGlobal(node[0], "createSegment"))
        script.report(node, "no-effect/segment"_code, {node[1].source});
    else if (node.is(Kind::Assignment) && node[0].method() == "toString")
        script.report(node, "assignment-to-call/text"_code, {writablePath(node[0][0][0].source)});
    else if (node.is(Kind::Assignment) && script.typeOf(node[0]) == Type::MapValue
             && node[0].is(Kind::Call))
        script.report(node, "assignment-to-call/map"_code, {node[0][1].source});
}

// Returns `list` for list.length and list.length(), or else null.
const Node *measuredList(const Node &length)
{
    const Node &member = length.is(Kind::Call) ? length[0] : length;
    return member.is(Kind::Member, "length") ? &member[0] : nullptr;
}

// Reports a loop over segments whose body uses all of them at once instead of the current one.
void checkUnusedItem(CheckedScript &script, const Node &body, const Node &list,
                     const Node &variable, const QByteArray &item)
{
    const auto nodes = script.tree.nodesOf(body);
    const auto usesVariable = [&](const Node &node) { return node.is(Kind::Name, variable.text); };
    const bool isUsed = std::ranges::any_of(nodes, usesVariable);
    for (const Node &node : nodes) {
        const bool isField = node.key().contains('.') && script.valueOf(node).isHl7();
        // msg['OBX']['OBX.5'][i] works as long as the field does not repeat.
        const auto isIndexed = [&](const Node &path) {
            return usesVariable(path.parent()[1]) && path.parent().is(Kind::Index);
        };
        const bool isIndexedLater = isUsed && (isIndexed(node) || isIndexed(node.parent()));
        if (isField && !isIndexedLater && isSameExpression(node[0], list))
            script.report(node, "loop-variable/unused"_code, {list.source, item});
    }
}

void checkCountingLoop(CheckedScript &script, const Node &head, const Node &body)
{
    const Node &test = head[1][0];
    const Node &counter = test[0];
    const Node *list = measuredList(script.resolved(test[1]));
    const bool countsUp = head[2][0].is(Kind::Unary, "++")
        && isSameExpression(head[2][0][0], counter);
    if (!list || !countsUp || !test.is(Kind::Binary, "< <="))
        return;

    checkUnusedItem(script, body, *list, counter,
                    list->source.toByteArray() + '[' + counter.source.toByteArray() + ']');
    const auto nodes = script.tree.nodesOf(body);
    const auto changesCourse = [&](const Node &node) {
        return node.is(Kind::Statement, "break return")
            || (isWritten(node) && isSameExpression(node, counter));
    };
    const bool runsThrough = std::ranges::none_of(nodes, changesCourse);
    const auto testsForEnd = [&](const Node &node) {
        return node.is(Kind::Binary, "< == === != !== >=") && isSameExpression(node[0], counter)
            && node[1].source == test[1].source;
    };
    const bool passesEnd = test.text == "<=" && std::ranges::none_of(nodes, testsForEnd);

    for (const Node &node : nodes) {
        const bool isItem = node.is(Kind::Index) && isSameExpression(node[1], counter)
            && isSameExpression(node[0], *list);
        const bool isDeleted = isItem && node.parent().is(Kind::Unary, "delete")
            && script.typeOf(*list) == Type::Xml;
        const bool isSpliced = node.method() == "splice" && node.children.size() == 3
            && isSameExpression(node[1], counter) && isSameExpression(node[0][0], *list);
        if (isItem && passesEnd && !isWritten(node))
            script.report(test, "loop-past-end"_code, {counter.source, test[1].source});
        if ((isDeleted || isSpliced) && runsThrough)
            script.report(node, "loop-skips-items"_code, {counter.source, test[1].source});
    }
}

void checkLoop(CheckedScript &script, const Node &head, const Node &body)
{
    if (head.text == ";")
        return checkCountingLoop(script, head, body);

    const Node &variable = head[0].is(Kind::Variable) ? head[0][0] : head[0];
    if (head.text != "in")
        return checkUnusedItem(script, body, head[1], variable, variable.text.toByteArray());
    for (const Node &node : script.tree.nodesOf(body)) {
        const bool needsElement = node.key().contains('.')
            || isOneOf(node.key(), "children localName name");
        if (needsElement && script.variables.originOf(node[0]) == &variable)
            return script.report(head, "loop-variable/index"_code, {variable.text, head[1].source});
    }
}

void checkResult(CheckedScript &script, const Node &root)
{
    std::vector<const Node *> results;
    for (const Node &node : script.tree.nodes()) {
        if (node.is(Kind::Statement, "return") && !node.children.empty()
            && !script.variables.functionOf(node))
            results.push_back(&node[0]);
    }
    const Node &last = root.children.empty() ? root : *root.children.back();
    const auto isFalse = [](const Node *result) { return result->is(Kind::Name, "false"); };

    const Surroundings &around = script.around;
    for (const Node *result : results) {
        if (around.role == Role::Rule && result->is(Kind::String, "true"))
            script.report(*result, "missing-return/text"_code);
        if (around.role == Role::Step && around.context != CodeContext::ResponseTransformer
            && isFalse(result))
            script.report(*result, "no-effect/return"_code);
    }

    const bool isDeliberate = last.is(Kind::Statement, "return throw") && !last.children.empty();
    if (around.role == Role::Rule && !isDeliberate && std::ranges::all_of(results, isFalse))
        script.report(last, "missing-return/rule"_code);
    const bool isPreprocessor = around.context == CodeContext::Preprocessor
        || around.context == CodeContext::GlobalPreprocessor;
    if (isPreprocessor && results.empty()
        && script.findings().effects.variables.contains("message"))
        script.report(last, "missing-return/preprocessor"_code);
}

} // namespace

void checkStatements(CheckedScript &script, const Node &node)
{
    if (node.is(Kind::ExpressionStatement))
        checkEffect(script, node);
    else if (node.is(Kind::Statement, "for"))
        checkLoop(script, node[0], node[1]);
    else if (node.is(Kind::Script))
        checkResult(script, node);

    for (size_t i = 0; i < node.children.size(); ++i) {
        const bool needsBody = node[i].is(Kind::Statement, "if")
            || (node[i].is(Kind::Statement, "for while") && node[i + 1].is(Kind::Statement, "{"));
        if (needsBody && node[i].children.size() == 2 && node[i][1].is(Kind::Statement, ";"))
            script.report(node[i][1], "no-effect/semicolon"_code, {node[i].text});
    }
}

} // namespace millrace::mistakes
