// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_list.h"

#include "engine/script/e4x/xml_list_cache.h"
#include "engine/script/e4x/xml_writer.h"
#include "engine/text/xml/part_name.h"
#include "engine/text/xml/xml_tokenizer.h"

#include <algorithm>
#include <variant>

namespace millrace::e4x {

namespace {

constexpr const char *tooDeep = "XML is nested too deep";
// In x.a.a.a..., a list this far from a node drops its target, which bounds recursion.
constexpr int maxChain = 500;

Error invalid(const char *message)
{
    return Error{ErrorCode::Invalid, QString::fromUtf8(message)};
}

XmlName nameFor(const XmlKey &key, XmlPool &pool)
{
    XmlName name{key.local, key.uri ? key.uri : pool.empty(), key.prefix};
    if (name.uri.isEmpty())
        name.prefix = pool.empty();
    return name;
}

// Refuses a name that would make the markup malformed. That of an attribute may include a prefix.
Result<void> checkName(const XmlKey &key)
{
    const std::string_view name = key.local.text();
    const size_t colon = key.isAttribute ? name.find(':') : name.npos;
    if (isXmlName(name.substr(0, colon))
        && (colon == name.npos || isXmlName(name.substr(colon + 1))))
        return {};
    return invalid(('"' + std::string(name) + "\" is not an XML name").c_str());
}

XmlNode *newElement(XmlPool &pool, const XmlKey &key, std::string_view text)
{
    XmlNode *element = pool.newNode(XmlKind::Element, nameFor(key, pool));
    // As in OIE, the text node is created even if it is empty.
    element->insert(pool.newNode(XmlKind::Text, {}, text), nullptr);
    return element;
}

// Returns the nodes to insert for `value`, without copying them. A string becomes a new text node.
QVarLengthArray<XmlRef, 4> nodesOf(XmlPool &pool, const XmlValue &value)
{
    QVarLengthArray<XmlRef, 4> nodes;
    const auto addNode = [&](XmlNode *node) {
        nodes.emplace_back(node->isAttribute() ? pool.newNode(XmlKind::Text, {}, node->text())
                                               : node);
    };
    if (const XmlRef *node = std::get_if<XmlRef>(&value)) {
        addNode(node->get());
    } else if (const XmlListRef *list = std::get_if<XmlListRef>(&value)) {
        for (qsizetype i = 0; i < (*list)->size(); ++i)
            addNode((*list)->at(i));
    } else {
        nodes.emplace_back(pool.newNode(XmlKind::Text, {}, std::get<std::string>(value)));
    }
    return nodes;
}

// Returns whether the node at `index` of nodesOf(value) stands for an attribute.
bool isAttributeAt(const XmlValue &value, qsizetype index)
{
    if (const XmlListRef *list = std::get_if<XmlListRef>(&value))
        return index < (*list)->size() && (*list)->at(index)->isAttribute();
    const XmlRef *node = std::get_if<XmlRef>(&value);
    return node && (*node)->isAttribute();
}

void noteAttributeAsChild(XmlPool &pool, const XmlValue &value)
{
    if (!pool.notesDifferences)
        return;
    const XmlListRef *list = std::get_if<XmlListRef>(&value);
    for (qsizetype i = 0; i < (list ? (*list)->size() : 1); ++i) {
        if (isAttributeAt(value, i))
            pool.noteDifference("oie-xml-attribute/child"_code);
    }
}

// `key` names an element that is created in `parent`.
void noteInventedPrefix(const XmlNode &parent, const XmlKey &key)
{
    if (!parent.pool().notesDifferences || key.uri.isEmpty() || key.prefix)
        return;
    for (const XmlNode *at = &parent; at; at = at->parent()) {
        if (at->name().uri == key.uri
            || std::ranges::count(at->declarations(), key.uri, &XmlNamespace::uri) > 0)
            return;
    }
    parent.pool().noteDifference("oie-xml-writing/prefix"_code);
}

Result<void> insertCopy(XmlNode &parent, const XmlNode &node, XmlNode *before)
{
    const int levels = node.isElement() ? node.height() + 1 : 0;
    if (parent.depth() + 1 + levels > parent.pool().limits().maxDepth)
        return invalid(tooDeep);
    parent.insert(parent.pool().copy(node), before);
    return {};
}

// Returns 7 for "PID.7" in "PID", and 2 for "PID.5.2" in "PID.5". Returns -1 unless `name` is that
// of a field or component of `parent` in HL7 v2 or X12.
int partNumber(std::string_view parent, std::string_view name)
{
    if (name.size() < parent.size() + 2 || name[parent.size()] != '.' || !name.starts_with(parent)
        || name.rfind('.') != parent.size())
        return -1;
    const std::string_view segment = name.substr(0, name.find('.'));
    const bool isSegmentId = segment.size() >= 2 && segment.size() <= 3
        && std::ranges::all_of(segment, [](char c) {
                                 return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
                             });
    return isSegmentId ? PartName(QByteArrayView(name)).number : -1;
}

// Returns whether `item` is a field or component, and `value` is one element of a lower level, such
// as a PID.5.1 for a PID.3.
bool isSmallerPart(const XmlValue &value, XmlNode &item)
{
    if (!item.isElement() || !item.parent() || std::holds_alternative<std::string>(value))
        return false;
    const std::string_view name = item.name().local.text();
    if (partNumber(item.parent()->name().local.text(), name) < 0)
        return false;
    const auto nodes = nodesOf(item.pool(), value);
    if (nodes.size() != 1 || !nodes.front()->isElement())
        return false;
    const std::string_view valueName = nodes.front()->name().local.text();
    const PartName part{QByteArrayView(valueName)};
    return part.number > 0 && part.dots > std::ranges::count(name, '.');
}

// Returns the child before which an assignment inserts a new element called `name`, or null for the
// end. OIE always appends, which puts a value with a lower number into the wrong field.
XmlNode *placeFor(XmlNode &parent, const XmlSymbolRef &name)
{
    const std::string_view parentName = parent.name().local.text();
    const int number = partNumber(parentName, name.text());
    if (number < 0)
        return nullptr;
    XmlNode *before = nullptr;
    for (XmlNode *child = parent.lastChild();
         child && partNumber(parentName, child->name().local.text()) > number;
         child = child->previous())
        before = child;
    if (before && parent.pool().notesDifferences) {
        parent.pool().noteDifference("oie-field-order"_code,
                                     {QString::fromStdString(std::string(name.text()))});
    }
    return before;
}

// Like placeFor(), for XML that is assigned to `key`. A copy of another field is appended as in
// OIE, since its number does not say where it belongs.
XmlNode *placeFor(XmlNode &parent, const XmlKey &key, const XmlNode &node)
{
    return node.isElement() && node.name().local == key.local ? placeFor(parent, key.local)
                                                              : nullptr;
}

// Returns the number of nodes that it has looked at.
qsizetype searchNodes(XmlNode &node, XmlAxis axis, const XmlKey &key, XmlList &out)
{
    for (XmlNode *at = key.isAttribute ? node.firstAttribute() : nullptr; at; at = at->next()) {
        if (key.matches(*at))
            out.append(at);
    }
    if (key.isAttribute && axis == XmlAxis::Children)
        return 0;

    qsizetype searched = 0;
    for (XmlNode *child = node.firstChild(); child; child = child->next(), ++searched) {
        if (key.matches(*child))
            out.append(child);
        if (axis == XmlAxis::Descendants)
            searched += searchNodes(*child, axis, key, out);
    }
    return searched;
}

void searchWithCache(XmlNode &node, XmlAxis axis, const XmlKey &key, XmlList &out)
{
    XmlListCache *cache = out.size() == 0 && !key.isAttribute ? node.pool().listCache : nullptr;
    if (cache && cache->find(node, axis, key, out))
        return;
    const qsizetype searched = searchNodes(node, axis, key, out);
    if (cache && searched >= XmlListCache::minSearched)
        cache->add(node, axis, key, out, searched);
}

} // namespace

void appendMatches(XmlNode &node, const XmlKey &key, XmlList &out)
{
    searchWithCache(node, XmlAxis::Children, key, out);
}

void appendDescendants(XmlNode &node, const XmlKey &key, XmlList &out)
{
    searchWithCache(node, XmlAxis::Descendants, key, out);
}

Result<void> insertXml(XmlNode &parent, XmlNode *before, const XmlValue &value)
{
    if (!parent.isElement())
        return {};
    noteAttributeAsChild(parent.pool(), value);
    const auto nodes = nodesOf(parent.pool(), value);
    const XmlRef anchor(before);
    for (const XmlRef &node : nodes)
        RETURN_IF_ERROR(insertCopy(parent, *node, before));
    return {};
}

Result<void> setXmlChildren(XmlNode &node, const XmlValue &value)
{
    if (!node.isElement())
        return {};
    noteAttributeAsChild(node.pool(), value);
    // Take references first, since the nodes may be among the children being removed.
    const auto nodes = nodesOf(node.pool(), value);
    node.removeChildren();
    for (const XmlRef &child : nodes)
        RETURN_IF_ERROR(insertCopy(node, *child, nullptr));
    return {};
}

Result<void> putXml(XmlNode &node, const XmlKey &key, const XmlValue &value)
{
    if (!node.isElement())
        return {};
    XmlPool &pool = node.pool();
    if (key.isAttribute) {
        if (!key.local)
            return invalid("@* can't be assigned to");
        RETURN_IF_ERROR(checkName(key));
        node.setAttribute(nameFor(key, pool), plainText(value));
        return {};
    }
    if (!key.local)
        return setXmlChildren(node, value);

    XmlListRef matches = XmlList::create(pool);
    appendMatches(node, key, *matches);
    for (qsizetype i = 1; i < matches->size(); ++i)
        matches->at(i)->remove();
    XmlNode *first = matches->size() ? matches->at(0) : nullptr;
    Result<void> done;
    if (!std::holds_alternative<std::string>(value)) {
        qsizetype index = 0;
        for (XmlRef added : nodesOf(pool, value)) {
            if (isAttributeAt(value, index++)) { // As in OIE, each becomes an element.
                if (!first)
                    RETURN_IF_ERROR(checkName(key));
                added = XmlRef(newElement(pool, key, added->text()));
            }
            if (done)
                done = insertCopy(node, *added, first ? first : placeFor(node, key, *added));
        }
    } else if (node.depth() + 2 > pool.limits().maxDepth) {
        return invalid(tooDeep);
    } else if (done = first ? Result<void>() : checkName(key); done) {
        XmlNode *before = first ? first : placeFor(node, key.local);
        noteInventedPrefix(node, key);
        node.insert(newElement(pool, key, plainText(value)), before);
    }
    if (first)
        first->remove();
    return done;
}

// As in OIE, putXml() replaces all earlier items with copies. A script can notice that only in
// those that it still refers to, so the others can stay.
Result<bool> extendXml(XmlNode &node, const XmlKey &key, const XmlValue &value)
{
    XmlListCache *cache = node.pool().listCache;
    if (!cache || key.isAttribute || !key.local || node.root()->link())
        return false;
    const auto added = nodesOf(node.pool(), value);
    for (const XmlRef &each : added) {
        const bool mayContainNode = each->root() == node.root() && each->depth() <= node.depth();
        if (!each->isElement() || mayContainNode)
            return false;
    }

    appendMatches(node, key, *XmlList::create(node.pool())); // Fills the cache.
    const std::vector<XmlRef> tail = cache->referencedTail(node, key);
    if (tail.empty())
        return false;

    XmlNode *const before = tail.back()->next();
    for (const XmlRef &item : tail) {
        RETURN_IF_ERROR(insertCopy(node, *item, item.get()));
        item->remove();
    }
    for (const XmlRef &each : added)
        RETURN_IF_ERROR(insertCopy(node, *each, before));
    return true;
}

void deleteXml(XmlNode &node, const XmlKey &key)
{
    XmlListRef matches = XmlList::create(node.pool());
    appendMatches(node, key, *matches);
    for (qsizetype i = 0; i < matches->size(); ++i)
        matches->at(i)->remove();
    if (!key.isAttribute && key.isAnything() && node.originalValue())
        node.removeChildren(); // Discards the original value of an element without text.
}

// --- XmlListRef, XmlList ---

XmlListRef::XmlListRef(XmlList *list) : m_list(list)
{
    if (m_list)
        ++m_list->m_uses;
}

XmlListRef::~XmlListRef()
{
    if (m_list && --m_list->m_uses == 0)
        delete m_list;
}

XmlListRef XmlList::findLazily(XmlPool &pool, XmlTarget target, XmlKey key)
{
    XmlListRef result = create(pool);
    const XmlListRef *outer = std::get_if<XmlListRef>(&target);
    result->m_chain = outer ? (*outer)->m_chain + 1 : 0;
    result->m_target = std::move(target);
    result->m_key = std::move(key);
    result->m_isPending = true;
    return result;
}

XmlListRef XmlList::find(XmlPool &pool, XmlTarget target, XmlKey key)
{
    XmlListRef result = findLazily(pool, std::move(target), std::move(key));
    result->resolve();
    return result;
}

void XmlList::resolve()
{
    m_isPending = false;
    if (const XmlRef *node = std::get_if<XmlRef>(&m_target)) {
        appendMatches(**node, m_key, *this);
    } else if (const XmlListRef *list = std::get_if<XmlListRef>(&m_target)) {
        for (qsizetype i = 0; i < (*list)->size(); ++i)
            appendMatches(*(*list)->at(i), m_key, *this);
    }
    if (m_chain > maxChain)
        m_target = {};
}

const XmlSequence &XmlList::sequence()
{
    if (!m_sequence) {
        XmlSequence all;
        for (const XmlRef &item : m_items)
            all.insert(all.size(), item.get());
        m_sequence = std::move(all);
        m_items.clear();
    }
    return *m_sequence;
}

void XmlList::insertAt(qsizetype index, XmlNode *node)
{
    if (m_sequence)
        m_sequence->insert(index, node);
    else if (index == m_items.size())
        m_items.emplace_back(node);
    else
        m_items.insert(index, XmlRef(node));
}

void XmlList::removeAt(qsizetype index)
{
    if (size() >= XmlListCache::minSearched)
        sequence();
    if (m_sequence)
        m_sequence->remove(index);
    else
        m_items.remove(index);
}

void XmlList::append(XmlList &other)
{
    if (size() == 0 && other.size() >= XmlListCache::minSearched) {
        m_sequence = other.sequence(); // `list += item` makes a new list in each pass.
        return;
    }
    for (qsizetype i = 0; i < other.size(); ++i)
        append(other.at(i));
}

// Appends an element with the empty list's name to its target, creating the target too if needed.
Result<XmlNode *> XmlList::makeItem()
{
    if (std::holds_alternative<std::monostate>(m_target) || m_key.isAttribute || !m_key.local)
        return invalid("An empty XMLList without a target can't be assigned to");
    RETURN_IF_ERROR(checkName(m_key));
    XmlNode *parent = nullptr;
    if (const XmlRef *node = std::get_if<XmlRef>(&m_target)) {
        parent = node->get();
    } else {
        XmlList &outer = *std::get<XmlListRef>(m_target);
        if (outer.size() > 1)
            return invalid("Assignment to lists with more than one item is not supported");
        if (outer.size() == 1) {
            parent = outer.at(0);
        } else {
            Result<XmlNode *> made = outer.makeItem();
            if (!made)
                return made;
            parent = *made;
        }
    }

    if (!parent->isElement())
        return invalid("Only elements can have children");
    if (parent->depth() + 2 > m_pool->limits().maxDepth)
        return invalid(tooDeep);

    XmlNode *before = placeFor(*parent, m_key.local);
    XmlNode *item = m_pool->newNode(XmlKind::Element, nameFor(m_key, *m_pool));
    parent->insert(item, before);
    append(item);
    return item;
}

Result<void> XmlList::put(const XmlKey &key, const XmlValue &value)
{
    if (size() > 1)
        return invalid("Assignment to lists with more than one item is not supported");
    if (size() == 1)
        return putXml(*at(0), key, value);
    ASSIGN_OR_RETURN(XmlNode *const item, makeItem());
    return putXml(*item, key, value);
}

// Returns the parent for list[length] = value: the common parent of the items or, for an empty
// list, its target, which is created if needed.
XmlNode *XmlList::parentForNewItem()
{
    if (size() > 0) {
        if (XmlNode *known = m_pool->listCache ? m_pool->listCache->parentOf(*this) : nullptr)
            return known;
        XmlNode *parent = at(0)->parent();
        for (qsizetype i = 1; i < size(); ++i) {
            if (at(i)->parent() != parent)
                return nullptr;
        }
        return parent;
    }

    if (const XmlRef *node = std::get_if<XmlRef>(&m_target))
        return node->get();
    const XmlListRef *list = std::get_if<XmlListRef>(&m_target);
    if (!list)
        return nullptr;
    if ((*list)->size() == 1)
        return (*list)->at(0);
    if ((*list)->size() > 1)
        return nullptr;

    const Result<XmlNode *> made = (*list)->makeItem();
    if (made)
        m_pool->noteDifference("oie-xml-assignment/missing-parent"_code);
    return made ? *made : nullptr;
}

// Notes where putAt() is about to differ from OIE.
void XmlList::noteDifferencesOfPutAt(qsizetype index, const XmlValue &value)
{
    const std::string *text = std::get_if<std::string>(&value);
    XmlNode *item = index < size() ? at(index) : nullptr;
    XmlNode *alike = item ? item : size() > 0 ? at(0) : nullptr;
    if (alike ? alike->isAttribute() : m_key.isAttribute) {
        if (!item || item->text() != plainText(value))
            m_pool->noteDifference("oie-xml-attribute/index"_code);
        return;
    }

    noteAttributeAsChild(*m_pool, value);
    if (alike && (item || m_key.local) && isSmallerPart(value, *alike)) {
        m_pool->noteDifference("oie-hl7-structure/component"_code);
    }

    if (!text)
        return;
    if (item && item->isElement() && !text->empty() && !keepsEmptiedItems()) {
        m_pool->noteDifference("oie-xml-assignment/element"_code);
    } else if (item && !item->isElement() && keepsEmptiedItems() && item->text() != *text) {
        m_pool->noteDifference("oie-xml-assignment/text"_code);
    } else if (!alike && keepsEmptiedItems() && !m_key.local) {
        m_pool->noteDifference("oie-xml-assignment/missing-child"_code);
    }
}

Result<void> XmlList::putAt(qsizetype index, const XmlValue &value)
{
    if (m_pool->notesDifferences)
        noteDifferencesOfPutAt(index, value);
    const std::string *text = std::get_if<std::string>(&value);
    if (index < size()) {
        const XmlRef item(at(index));
        // In a list such as msg.PID.children() or msg..a, OIE replaces the element with the text.
        // That is followed only for empty text, because other text would lose its place.
        const bool removes = text && text->empty() && item->isElement() && !keepsEmptiedItems();
        // OIE fails for an attribute as the value. Here it is assigned like its text.
        // It replaces a repetition with a component, which moves the values of the other ones.
        if ((text && !removes) || item->isAttribute() || isSmallerPart(value, *item)
            || (item->isElement() && isAttributeAt(value, 0))) {
            if (item->isElement())
                return setXmlChildren(*item, value);
            item->setText(plainText(value));
            return {};
        }
        XmlNode *parent = item->parent();
        XmlNode *before = parent ? item->next() : nullptr;
        const auto nodes = nodesOf(*m_pool, value);
        if (nodes.isEmpty()) // As in OIE, assigning an empty list changes nothing.
            return {};
        removeAt(index);
        if (parent)
            item->remove();
        for (const XmlRef &node : nodes) {
            XmlNode *inserted = node.get();
            if (parent) {
                const XmlRef anchor(before);
                RETURN_IF_ERROR(insertCopy(*parent, *node, before));
                inserted = before ? before->previous() : parent->lastChild();
            }
            insertAt(index++, inserted);
        }
        return {};
    }

    const bool wasEmpty = size() == 0;
    XmlNode *parent = parentForNewItem();
    XmlValue content = value;
    const bool isRepetition = !wasEmpty && m_key.local && isSmallerPart(value, *at(0));
    if (text || isRepetition) { // an item like the others
        if (!wasEmpty && at(0)->isElement()) { // As in OIE, it has the first item's attributes.
            const XmlRef item(m_pool->copy(*at(0)));
            RETURN_IF_ERROR(setXmlChildren(*item, value));
            content = item;
        } else if (m_key.local && !m_key.isAttribute
                   && !std::holds_alternative<std::monostate>(m_target)) {
            RETURN_IF_ERROR(checkName(m_key));
            content = XmlRef(newElement(*m_pool, m_key, *text));
        }
    }

    if (wasEmpty && m_key.isAttribute && parent) // Rhino ignores attribute('')[0] = value.
        return m_key.local && m_key.local.isEmpty() ? Result<void>()
                                                    : putXml(*parent, m_key, value);

    for (const XmlRef &node : nodesOf(*m_pool, content)) {
        XmlNode *inserted = node.get();
        if (parent) {
            // Text and createSegment() create a part. An element with content is appended as in
            // OIE.
            const bool isCreated = text || isRepetition || !node->firstChild();
            XmlNode *before = isCreated ? placeFor(*parent, m_key, *node) : nullptr;
            RETURN_IF_ERROR(insertCopy(*parent, *node, before));
            inserted = before ? before->previous() : parent->lastChild();
        }
        append(inserted);
    }
    return {};
}

// --- text ---

std::string plainText(const XmlValue &value)
{
    if (const std::string *text = std::get_if<std::string>(&value))
        return *text;
    if (const XmlListRef *list = std::get_if<XmlListRef>(&value))
        return listText(**list, {});
    std::string text;
    appendPlainText(*std::get<XmlRef>(value), text);
    return text;
}

bool listHasSimpleContent(XmlList &list)
{
    if (list.size() == 1)
        return hasSimpleContent(*list.at(0));
    for (qsizetype i = 0; i < list.size(); ++i) {
        if (list.at(i)->isElement())
            return false;
    }
    return true;
}

std::string listText(XmlList &list, const XmlSettings &settings)
{
    if (!listHasSimpleContent(list))
        return listMarkup(list, settings);
    std::string text;
    for (qsizetype i = 0; i < list.size(); ++i) {
        if (hasSimpleContent(*list.at(i))) // Skips comments and processing instructions.
            appendPlainText(*list.at(i), text);
    }
    return text;
}

std::string listMarkup(XmlList &list, const XmlSettings &settings)
{
    std::string text;
    for (qsizetype i = 0; i < list.size(); ++i) {
        if (settings.prettyPrinting && i > 0)
            text.push_back('\n');
        appendMarkup(*list.at(i), text, settings);
    }
    return text;
}

} // namespace millrace::e4x
