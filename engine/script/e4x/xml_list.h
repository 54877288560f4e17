// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements XMLList and the [[Get]], [[Put]] and [[Delete]] operations of ECMA-357 9.1 and 9.2,
/// with OIE's deviations and independently of QuickJS. Use it only on the thread that owns the
/// pool.
///
/// Writes fail with Invalid if the target cannot be assigned to or the result would exceed
/// E4xLimits::maxDepth.

#include "engine/base/result.h"
#include "engine/script/e4x/xml_sequence.h"
#include "engine/script/e4x/xml_settings.h"

#include <QVarLengthArray>

#include <optional>
#include <string>
#include <variant>

namespace millrace::e4x {

/// A name test for child nodes or attributes.
struct XmlKey
{
    XmlSymbolRef local; ///< Null matches any name.
    XmlSymbolRef uri; ///< Null matches any namespace.
    bool isAttribute = false;
    XmlSymbolRef prefix = {}; ///< For a node that is created with this name. May be null.
    bool needsElement = false; ///< Keeps "*" from matching text and the like.

    bool matches(const XmlNode &node) const
    {
        if (isAttribute != node.isAttribute())
            return false;
        if (!isAttribute && !node.isElement())
            return isAnything() && !needsElement;
        return (!local || local == node.name().local) && (!uri || uri == node.name().uri);
    }
    /// Returns whether this is "*", which matches children of every kind.
    bool isAnything() const { return !local && !uri; }
};

struct SharedXmlItem;
using SharedXmlItems = std::vector<SharedXmlItem>;

/// A reference-counting pointer to an XmlList. May be null.
class XmlListRef
{
public:
    XmlListRef() = default;
    explicit XmlListRef(XmlList *list);
    XmlListRef(const XmlListRef &other) : XmlListRef(other.m_list) {}
    XmlListRef(XmlListRef &&other) noexcept : m_list(std::exchange(other.m_list, nullptr)) {}
    XmlListRef &operator=(XmlListRef other) noexcept
    {
        std::swap(m_list, other.m_list);
        return *this;
    }
    ~XmlListRef();

    XmlList *get() const { return m_list; }
    XmlList *operator->() const { return m_list; }
    XmlList &operator*() const { return *m_list; }
    explicit operator bool() const { return m_list; }

    /// Gives up the reference without decrementing the count. Pass the pointer to adopt() later.
    XmlList *release() { return std::exchange(m_list, nullptr); }
    static XmlListRef adopt(XmlList *list)
    {
        XmlListRef result;
        result.m_list = list;
        return result;
    }

private:
    XmlList *m_list = nullptr;
};

/// The object of an operation: nothing, a node or a list.
using XmlTarget = std::variant<std::monostate, XmlRef, XmlListRef>;

/// A value to assign: text, a node or the items of a list.
using XmlValue = std::variant<std::string, XmlRef, XmlListRef>;

/// An ordered list of nodes, which it keeps alive.
class XmlList
{
public:
    static XmlListRef create(XmlPool &pool) { return XmlListRef(new XmlList(pool)); }
    /// Returns the nodes in `target` that match `key`. The list remembers both, so that a write to
    /// an empty result can create the missing parents.
    static XmlListRef find(XmlPool &pool, XmlTarget target, XmlKey key);
    /// Like find(), but searches on first use. This suits method names, which are usually called
    /// and not read.
    static XmlListRef findLazily(XmlPool &pool, XmlTarget target, XmlKey key);

    qsizetype size()
    {
        resolveIfPending();
        return m_sequence ? m_sequence->size() : m_items.size();
    }
    /// Returns an item. `index` must be less than size().
    XmlNode *at(qsizetype index)
    {
        resolveIfPending();
        return m_sequence ? m_sequence->at(index) : m_items[index].get();
    }
    /// Returns the only item, or null if there is not exactly one.
    XmlNode *single() { return size() == 1 ? at(0) : nullptr; }
    void append(XmlNode *node) { insertAt(size(), node); }
    void append(XmlList &other);
    void removeAt(qsizetype index);

    XmlPool &pool() const { return *m_pool; }
    const XmlTarget &target() const { return m_target; }
    const XmlKey &key() const { return m_key; } ///< Meaningful only with a target.

    /// Marks the list as the children of one node, which matters to putAt().
    void setHoldsChildren() { m_holdsChildren = true; }
    /// Returns whether assigning empty text to an element empties it, rather than removing it.
    bool keepsEmptiedItems() const
    {
        return m_holdsChildren || !std::holds_alternative<std::monostate>(m_target);
    }
    /// Implements `list[index] = value`. An index past the end appends.
    Result<void> putAt(qsizetype index, const XmlValue &value);
    /// Implements `list.name = value` on the only item, which an empty list first creates in its
    /// target. Fails if there are several items.
    Result<void> put(const XmlKey &key, const XmlValue &value);

    /// The JavaScript object for this list, which preserves its identity. Not owned.
    void *wrapper = nullptr;
    std::shared_ptr<SharedXmlList> shared; ///< Null for most lists; see shared_xml.h.
    std::shared_ptr<const SharedXmlItems>
        sharedItems; ///< The state of `shared` that this reflects.

private:
    friend class XmlListCache;
    friend class XmlListRef;

    explicit XmlList(XmlPool &pool) : m_pool(pool) {}
    ~XmlList()
    {
        if (shared)
            m_pool->sharedLists.erase(shared.get());
    }
    void resolveIfPending()
    {
        if (m_isPending)
            resolve();
    }
    void insertAt(qsizetype index, XmlNode *node);
    const XmlSequence &sequence();
    void resolve();
    Result<XmlNode *> makeItem();
    XmlNode *parentForNewItem();
    void noteDifferencesOfPutAt(qsizetype index, const XmlValue &value);

    XmlPoolRef m_pool; ///< Must outlive the members below.
    QVarLengthArray<XmlRef, 1> m_items;
    std::optional<XmlSequence> m_sequence; ///< Replaces m_items once they are shared.
    XmlTarget m_target;
    XmlKey m_key;
    int m_chain = 0; ///< The number of lists between this one and a node, following m_target.
    unsigned m_uses = 0;
    bool m_isPending = false;
    bool m_holdsChildren = false;
};

/// Appends the children or attributes of `node` that match `key` to `out`.
void appendMatches(XmlNode &node, const XmlKey &key, XmlList &out);
/// Like appendMatches(), for all descendants.
void appendDescendants(XmlNode &node, const XmlKey &key, XmlList &out);

/// Implements `node.name = value` for an attribute, child elements or "*" (all children).
Result<void> putXml(XmlNode &node, const XmlKey &key, const XmlValue &value);
/// Implements `node.name += value` for many adjacent children. Returns false, and changes nothing,
/// if that takes putXml().
Result<bool> extendXml(XmlNode &node, const XmlKey &key, const XmlValue &value);
/// Implements `delete node.name`.
void deleteXml(XmlNode &node, const XmlKey &key);
/// Inserts copies of the nodes in `value` before `before`, or at the end if that is null.
Result<void> insertXml(XmlNode &parent, XmlNode *before, const XmlValue &value);
Result<void> setXmlChildren(XmlNode &node, const XmlValue &value);

std::string plainText(const XmlValue &value);
/// Implements XMLList.toString().
std::string listText(XmlList &list, const XmlSettings &settings);
/// Implements XMLList.toXMLString().
std::string listMarkup(XmlList &list, const XmlSettings &settings);
bool listHasSimpleContent(XmlList &list);

} // namespace millrace::e4x
