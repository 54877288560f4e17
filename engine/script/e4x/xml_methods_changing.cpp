// SPDX-License-Identifier: GPL-3.0-or-later

// The methods that change children, names and text (ECMA-357 13.4.4). As in OIE, inserted nodes are
// always copied.

#include "engine/script/e4x/qname_object.h"
#include "engine/script/e4x/xml_method_call.h"
#include "engine/script/e4x/xml_object.h"
#include "engine/text/xml/xml_tokenizer.h"

namespace millrace::e4x {

namespace {

JSValue self(const XmlMethodCall &call)
{
    return wrapNode(call.ctx, call.node);
}

// Calls `change`, which returns a Result<void>, and returns the call's node.
template<typename Change>
JSValue changeNode(const XmlMethodCall &call, Change change)
{
    const Result<void> done = [&] {
        const XmlChange scope(call.node);
        return change();
    }();
    return done ? self(call) : throwError(call.ctx, done.error());
}

// Inserts `value` where `position` says. It returns the node to insert before, or nullopt to insert
// nothing. It is called last, because the value's toString() or another script may change the tree.
template<typename Position>
JSValue insertAt(const XmlMethodCall &call, JSValueConst value, Position position)
{
    const std::optional<XmlValue> content = toXmlValue(call.ctx, value);
    if (!content)
        return JS_EXCEPTION;
    return changeNode(call, [&] {
        const std::optional<XmlNode *> before = position();
        return before ? insertXml(*call.node, *before, *content) : Result<void>();
    });
}

JSValue appendChild(XmlMethodCall &call)
{
    return insertAt(call, call.arg(0), []() -> XmlNode * { return nullptr; });
}

JSValue prependChild(XmlMethodCall &call)
{
    return insertAt(call, call.arg(0), [&] { return call.node->firstChild(); });
}

enum class Side { Before, After };

// Does nothing unless the first argument is a child or null. A list does not count as a child.
template<Side side>
JSValue insertChild(XmlMethodCall &call)
{
    XmlNode *const reference = nodeOf(call.arg(0));
    if (!reference && !JS_IsNull(call.arg(0)))
        return JS_UNDEFINED;
    return insertAt(call, call.arg(1), [&]() -> std::optional<XmlNode *> {
        if (!reference)
            return side == Side::After ? call.node->firstChild() : nullptr;
        if (reference->isAttribute() || reference->parent() != call.node)
            return std::nullopt;
        return side == Side::After ? reference->next() : reference;
    });
}

JSValue setChildren(XmlMethodCall &call)
{
    const std::optional<XmlValue> content = toXmlValue(call.ctx, call.arg(0));
    return content ? changeNode(call, [&] { return setXmlChildren(*call.node, *content); })
                   : JS_EXCEPTION;
}

// replace(index, value), replace(name, value). As in OIE, the value is added if no child has the
// name, unless the call may be meant for the string method: the value or the element is text.
JSValue replace(XmlMethodCall &call)
{
    const std::optional<XmlValue> content = toXmlValue(call.ctx, call.arg(1));
    if (!content)
        return JS_EXCEPTION;

    const JSValueConst position = call.arg(0);
    if (JS_IsNumber(position)) {
        int32_t index = -1;
        JS_ToInt32(call.ctx, &index, position);
        return changeNode(call, [&] {
            const XmlRef old(call.node->childAt(index));
            if (!old)
                return Result<void>();
            Result<void> done = insertXml(*call.node, old.get(), *content);
            old->remove();
            return done;
        });
    }

    const std::optional<XmlKey> key = toKey(call.ctx, position);
    if (!key)
        return JS_EXCEPTION;

    return changeNode(call, [&] {
        const XmlListRef found = XmlList::find(call.state.pool(), XmlRef(call.node), *key);
        const bool isText = std::holds_alternative<std::string>(*content)
            || (hasSimpleContent(*call.node) && call.node->firstChild());
        if (isText && found->size() == 0 && !key->isAnything()) {
            call.state.pool().noteDifference("oie-xml-method/replace"_code);
            return Result<void>();
        }
        return putXml(*call.node, *key, *content);
    });
}

// Merges adjacent text nodes and removes empty ones.
void normalizeNode(XmlNode &node)
{
    for (XmlNode *child = node.firstChild(); child;) {
        XmlNode *next = child->next();
        if (child->isElement()) {
            normalizeNode(*child);
        } else if (child->kind() == XmlKind::Text) {
            if (next && next->kind() == XmlKind::Text) {
                next->setText(std::string(child->text()).append(next->text()));
                child->remove();
            } else if (child->text().empty()) {
                child->remove();
            }
        }
        child = next;
    }
}

JSValue normalize(XmlMethodCall &call)
{
    for (qsizetype i = 0; i < call.size(); ++i) {
        const XmlChange change(call.item(i));
        normalizeNode(*call.item(i));
    }
    return JS_UNDEFINED;
}

bool isNamedKind(const XmlNode &node)
{
    return node.isElement() || node.isAttribute() || node.kind() == XmlKind::Instruction;
}

JSValue rename(const XmlMethodCall &call, XmlName name)
{
    if (!isXmlName(name.local.text()))
        return throwType(call.ctx, "\"" + std::string(name.local.text()) + "\" is not an XML name");
    const XmlChange change(call.node);
    call.node->setName(std::move(name));
    return JS_UNDEFINED;
}

JSValue setLocalName(XmlMethodCall &call)
{
    if (!isNamedKind(*call.node))
        return JS_UNDEFINED;
    const XmlName *qname = qnameOf(call.arg(0));
    const std::optional<std::string> local = qname ? std::string(qname->local.text())
                                                   : toText(call.ctx, call.arg(0));
    if (!local)
        return JS_EXCEPTION;
    XmlName name = call.node->name();
    name.local = call.state.pool().intern(*local);
    return rename(call, std::move(name));
}

JSValue setName(XmlMethodCall &call)
{
    if (!isNamedKind(*call.node))
        return JS_UNDEFINED;
    if (call.node->kind() == XmlKind::Instruction)
        return setLocalName(call);
    std::optional<XmlName> name = toQName(call.ctx, call.arg(0));
    if (!name)
        return JS_EXCEPTION;
    const bool isText = !qnameOf(call.arg(0));
    if (!name->uri || (isText && call.node->isAttribute()))
        name->uri = call.state.pool().empty();
    if (name->uri.isEmpty())
        name->prefix = call.state.pool().empty();
    return rename(call, std::move(*name));
}

using enum XmlMethodNeeds;

constexpr XmlMethod changingMethods[] = {
    {"appendChild", 1, OneItem, appendChild},
    {"insertChildAfter", 2, OneItem, insertChild<Side::After>},
    {"insertChildBefore", 2, OneItem, insertChild<Side::Before>},
    {"normalize", 0, Items, normalize},
    {"prependChild", 1, OneItem, prependChild},
    {"replace", 2, OneItem, replace},
    {"setChildren", 1, OneItem, setChildren},
    {"setLocalName", 1, OneItem, setLocalName},
    {"setName", 1, OneItem, setName},
};

} // namespace

std::span<const XmlMethod> xmlChangingMethods()
{
    return changingMethods;
}

} // namespace millrace::e4x
