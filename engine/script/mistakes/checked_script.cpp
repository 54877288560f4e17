// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/mistakes/checked_script.h"

#include "engine/script/e4x/source_map.h"

#include <algorithm>

namespace millrace::mistakes {

namespace {

Value valueOfMessage(MessageForm form)
{
    switch (form) {
    case MessageForm::Text: return {Type::RawMessage};
    case MessageForm::Json: return {Type::Json, form, MessageLevel};
    case MessageForm::Hl7: return {Type::Xml, form, MessageLevel};
    case MessageForm::StrictHl7:
    case MessageForm::Xml: return {Type::Xml, form};
    default: return {};
    }
}

Value childOf(const Value &parent, QByteArrayView name)
{
    const bool hasLevel = parent.level != NoLevel && !name.startsWith('@');
    return {Type::Xml, parent.form, hasLevel ? parent.level + 1 : NoLevel,
            name == "*" ? QByteArrayView() : name};
}

bool isJoinedWithText(const Node &key)
{
    return key.is(Kind::Binary, "+") && key[0].is(Kind::String) && !key[0].text.isEmpty();
}

} // namespace

bool isSegmentName(QByteArrayView name)
{
    return isOneOf(name,
                   "AIG AIL AIP AIS AL1 DG1 ERR EVN FT1 GT1 IN1 IN2 MRG MSA MSH NK1 NTE OBR OBX "
                   "ORC PD1 PID PR1 PV1 PV2 ROL RXA RXE RXO RXR SCH SPM TQ1 TXA");
}

bool isCalled(const Node &node)
{
    return node.parent().is(Kind::Call) && node.isFirstChild();
}

bool isEquality(const Node &node)
{
    return node.is(Kind::Binary, "== != === !==");
}

bool isSameExpression(const Node &a, const Node &b)
{
    const Node *left = &a, *right = &b;
    for (; !left->children.empty(); left = &(*left)[0], right = &(*right)[0]) {
        const bool isSameKey = !left->key().isEmpty() && left->key() == right->key();
        // Other functions can have another result each time.
        const bool isRepeatable = left->is(Kind::Index) || left->is(Kind::XmlQuery)
            || (left->is(Kind::Call) && (*left)[0].is(Kind::Name, "$ $c String"))
            || isOneOf(left->method(), "children get name toLowerCase toString toUpperCase trim");
        const bool isSameStep = left->kind == right->kind && left->text == right->text
            && (*left)[1].source == (*right)[1].source && (*left)[1].children.empty();
        if (!isSameKey && !(isRepeatable && isSameStep))
            return false;
    }
    return !left->is(Kind::None) && left->kind == right->kind && left->text == right->text;
}

CheckedScript::CheckedScript(const QByteArray &source, const Surroundings &surroundings)
    : tree(source), around(surroundings), m_values(tree.nodes().size())
{
    Effects &effects = m_findings.effects;
    effects.variables = variables.written();
    for (const Node &node : tree.nodes()) {
        m_values[node.index] = infer(node);
        const bool isTested = node.parent().is(Kind::Unary, "typeof")
            || node.parent().is(Kind::Binary, "instanceof");
        if (node.is(Kind::Name) && isTested)
            m_testedNames.insert(node.text);
        if (node.is(Kind::Index) && valueOf(node).name.isEmpty()
            && valueOf(node).form == MessageForm::Hl7 && isWritten(node))
            effects.hasComputedFields = true;
        if (node.key().isEmpty())
            continue;

        m_usedMembers.insert(node.key());
        const bool isIndexed = node.parent().is(Kind::Index) && node.parent().key().isEmpty();
        if (isWritten(node) || (isIndexed && isWritten(node.parent())))
            effects.members.insert(node.key().toByteArray());
    }
    effects.usesPrototypes = usesMember("prototype");
}

Value CheckedScript::infer(const Node &node) const
{
    switch (node.kind) {
    case Kind::String: return {Type::Text};
    case Kind::Number: return {Type::Number};
    case Kind::Array: return {Type::Array};
    case Kind::Xml: return {Type::Xml};
    case Kind::Name: return inferName(node);
    case Kind::Member:
    case Kind::Index: return inferMember(node);
    case Kind::Call: return inferCall(node);
    case Kind::New:
        if (isGlobal(node[0], "Array"))
            return {Type::Array};
        return {isGlobal(node[0], "XML XMLList") ? Type::Xml : Type::Unknown};
    case Kind::XmlQuery:
        if (valueOf(node[0]).isHl7() && node.text.startsWith("..")
            && isSegmentName(node.text.sliced(2)))
            return {Type::Xml, valueOf(node[0]).form, SegmentLevel, node.text.sliced(2)};
        if (valueOf(node[0]).form == MessageForm::StrictHl7)
            return valueOf(node[0]);
        return {node.text.contains("function") ? Type::Unknown : Type::Xml};
    case Kind::Binary: {
        const bool hasText = typeOf(node[0]) == Type::Text || typeOf(node[1]) == Type::Text;
        return {node.text == "+" && hasText ? Type::Text : Type::Unknown};
    }
    default: return {};
    }
}

Value CheckedScript::inferName(const Node &name) const
{
    const Node *origin = variables.originOf(name);
    if (around.context == CodeContext::None && isOneOf(name.text, "msg tmp")) {
        if (isGlobal(name, "msg tmp") || (origin && origin->parent().is(Kind::Function)))
            return {Type::AnyMessage};
    }
    if (isGlobal(name, "msg tmp"))
        return valueOfMessage(name.text == "msg" ? around.msg : around.tmp);
    const bool isPreprocessor = around.context == CodeContext::Preprocessor
        || around.context == CodeContext::GlobalPreprocessor;
    if (isPreprocessor && isGlobal(name, "message"))
        return {Type::Text};
    if (!origin)
        return {};

    const Node &owner = origin->parent();
    const Node &head = owner.is(Kind::Variable) ? owner.parent() : owner;
    if (head.is(Kind::LoopHead, "each") && typeOf(head[1]) == Type::Xml)
        return valueOf(head[1]);
    return valueOf(resolved(name));
}

Value CheckedScript::inferMember(const Node &member) const
{
    Value object = valueOf(member[0]);
    const QByteArrayView key = member.key();
    if (object.type == Type::AnyMessage && isSegmentName(key))
        return {Type::Xml, MessageForm::Unknown, SegmentLevel, key};
    if (object.type == Type::Json)
        return {Type::Json};
    if (object.type != Type::Xml || isCalled(member) || key == "length")
        return {};

    const bool isName = !key.isEmpty() && !QChar::isDigit(uchar(key.front()));
    if (isName || isJoinedWithText(member[1]))
        return childOf(object, key);

    // A variable can hold an index or a name. In msg['OBX'][i], it is a loop's counter.
    bool isIndex = typeOf(member[1]) == Type::Number;
    for (const Node *loop = variables.loopOf(member); loop && !isIndex;
         loop = variables.loopOf(*loop)) {
        const Node &update = (*loop)[0][2][0];
        isIndex = update.is(Kind::Unary, "++ --") && isSameExpression(update[0], member[1]);
    }
    if (!isIndex)
        object = {Type::Xml, object.form};
    object.mayBeUndefined = true;
    return object;
}

Value CheckedScript::inferCall(const Node &call) const
{
    const Node &receiver = call[0][0];
    const QByteArrayView method = call.method();
    const bool isConversion = isGlobal(call[0], "String");
    const Value object = valueOf(isConversion ? call[1] : receiver);
    if (object.type == Type::Xml && (isConversion || method == "toString"))
        return {Type::Text, object.form, object.level, object.name};
    if (isConversion)
        return {Type::Text};
    if (isGlobal(call[0], "createSegment createSegmentAfter") && call[1].is(Kind::String)
        && call[1].text.size() == 3)
        return {Type::Xml, MessageForm::Unknown, SegmentLevel, call[1].text};

    const bool readsMap = isMapFunction(call[0]) || isGlobal(call[0], "$")
        || (method == "get" && isMap(receiver));
    if (readsMap && call.children.size() == 2)
        return {Type::MapValue};
    if (isOneOf(method,
                "getRawData getEncodedData getCurrentDate convertDate formatDate read getMessage")
        && isGlobal(receiver, "connectorMessage DateUtil FileUtil response"))
        return {Type::JavaText};
    if (method == "getString" && resolved(receiver).method() == "executeCachedQuery")
        return {Type::JavaText};

    if (object.type == Type::Xml && method == "children")
        return childOf(object, {});
    if (object.type == Type::Xml && method == "name")
        return {Type::XmlName};
    if (object.type == Type::Text && method == "split")
        return {Type::Array};
    if (object.type == Type::Text && isOneOf(method, "toString trim"))
        return object;
    if (object.type == Type::Text
        && isOneOf(method, "charAt replace slice substr substring toLowerCase toUpperCase"))
        return {Type::Text};
    return {};
}

const Node &CheckedScript::resolved(const Node &node) const
{
    const Node *origin = variables.originOf(node);
    const bool hasValue = origin
        && (origin->parent().is(Kind::Variable) || origin->parent().is(Kind::Assignment, "="));
    return hasValue ? origin->parent()[1] : node;
}

bool CheckedScript::isGlobal(const Node &node, QByteArrayView names) const
{
    return node.is(Kind::Name, names) && variables.isUntouched(node)
        && !around.earlier.variables.contains(node.text.toByteArray());
}

bool CheckedScript::isMap(const Node &node) const
{
    return isGlobal(node,
                    "channelMap configurationMap connectorMap globalChannelMap globalMap "
                    "responseMap sourceMap");
}

bool CheckedScript::isMapFunction(const Node &node) const
{
    return isGlobal(node, "$c $cfg $co $g $gc $r $s");
}

bool CheckedScript::isStored(const Node &node) const
{
    const Node &parent = node.parent();
    if (parent.is(Kind::Assignment))
        return &parent[1] == &node && !parent[0].is(Kind::Name) && typeOf(parent[0]) == Type::Xml;
    if (parent.is(Kind::Call) && &parent[2] == &node)
        return isMapFunction(parent[0]) || (parent.method() == "put" && isMap(parent[0][0]));
    return around.role == Role::MappedValue && parent.parent().is(Kind::Script);
}

bool CheckedScript::assignsMember(QByteArrayView name) const
{
    if (name.contains('.')
        && (m_findings.effects.hasComputedFields || around.earlier.hasComputedFields))
        return true;
    return m_findings.effects.members.contains(name.toByteArray())
        || around.earlier.members.contains(name.toByteArray());
}

bool CheckedScript::usesMember(QByteArrayView names) const
{
    return std::ranges::any_of(names.toByteArray().split(' '), [this](const QByteArray &name) {
        return m_usedMembers.contains(name);
    });
}

void CheckedScript::report(const Node &node, DiagnosticCode code,
                           const QList<QByteArrayView> &arguments)
{
    constexpr size_t maxMistakes = 100;
    constexpr int maxReports = 1000; // Even a repeated one costs the search for its line.
    constexpr qsizetype maxArgumentSize = 120;
    std::vector<Mistake> &mistakes = m_findings.mistakes;
    if (mistakes.size() == maxMistakes || ++m_reports > maxReports)
        return;

    Mistake mistake{e4x::lineOf(tree.source(), node.start), diagnostic(code)};
    mistake.excerpt = excerptOf(tree.source(), node, mistake.diagnostic, arguments);
    for (const QByteArrayView argument : arguments)
        mistake.diagnostic.arguments += argument.size() > maxArgumentSize
            ? u"…"_s
            : QString::fromUtf8(argument).simplified();

    // One change of a setting can correct all of these.
    const bool isSaidOnce = mistake.diagnostic.is("unavailable-variable"_code)
        || mistake.diagnostic.is("wrong-message-type"_code);
    const auto isSame = [&](const Mistake &other) {
        return (other.line == mistake.line && other.diagnostic.code == mistake.diagnostic.code)
            || (isSaidOnce && other.diagnostic == mistake.diagnostic);
    };
    if (std::ranges::none_of(mistakes, isSame))
        mistakes.push_back(std::move(mistake));
}

} // namespace millrace::mistakes
