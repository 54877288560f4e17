// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_node.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/script/e4x/xml_list_cache.h"

#include <QScopeGuard>

#include <algorithm>
#include <cstring>
#include <limits>

namespace millrace::e4x {

namespace {

#ifdef __SANITIZE_ADDRESS__
// Slots are never reused, so that the sanitizer detects a use after free.
constexpr size_t nodesPerSlab = 1;
#else
constexpr size_t nodesPerSlab = 256;
#endif
constexpr size_t slabsKept = 8; // between runs
constexpr size_t symbolsKept = 4096; // between runs, used or not
constexpr unsigned nodesPerPoll = 4096; // Nodes created between checks for a stop request.

// Names are short, while std::hash is optimized for long strings.
size_t hashOf(std::string_view text)
{
    constexpr uint64_t factor = 0x9e3779b97f4a7c15;
    uint64_t hash = text.size() * factor;
    const auto mix = [&hash](uint64_t bytes) {
        hash = (hash ^ bytes) * factor;
        hash ^= hash >> 29;
    };

    uint64_t bytes = 0;
    size_t at = 0;
    for (; text.size() - at > sizeof bytes; at += sizeof bytes) {
        std::memcpy(&bytes, text.data() + at, sizeof bytes);
        mix(bytes);
    }

    if (text.size() >= sizeof bytes) { // Hash the last eight bytes, which may overlap.
        std::memcpy(&bytes, text.data() + text.size() - sizeof bytes, sizeof bytes);
    } else {
        bytes = 0;
        for (const char c : text)
            bytes = bytes << 8 | uint8_t(c);
    }

    mix(bytes);
    return hash ^ hash >> 32;
}

bool sortsBefore(const XmlName &a, const XmlName &b)
{
    if (a.prefix.isEmpty() && b.prefix.isEmpty())
        return a.local.text() < b.local.text();
    return a.qualified() < b.qualified();
}

} // namespace

std::string XmlName::qualified() const
{
    std::string result;
    if (!prefix.isEmpty())
        result.append(prefix.text()).push_back(':');
    return result.append(local.text());
}

// --- XmlNode ---

// Keeps a view alive for the elements that are deferred to it, without an atomic count for each.
struct XmlNode::Origin
{
    void release()
    {
        if (--uses == 0)
            delete this;
    }

    const std::shared_ptr<const XmlView> view;
    size_t uses = 0;
};

// Creates the children of a deferred element, which does not count as a change.
class XmlNode::Expander final : public XmlView::Visitor
{
public:
    Expander(XmlNode &parent, Origin *origin) : m_parent(parent), m_origin(origin) {}

    void element(QByteArrayView name, XmlPart content) override
    {
        XmlPool &pool = m_parent.m_pool;
        XmlNode *child = pool.newNode(
            XmlKind::Element,
            {pool.intern({name.data(), size_t(name.size())}), pool.empty(), pool.empty()});
        child->defer(m_origin, content);
        m_parent.linkChild(child, nullptr);
    }
    void text(QByteArrayView text) override
    {
        m_parent.linkChild(
            m_parent.m_pool.newNode(XmlKind::Text, {}, {text.data(), size_t(text.size())}),
            nullptr);
    }

private:
    XmlNode &m_parent;
    Origin *const m_origin;
};

const std::shared_ptr<const XmlView> *XmlNode::deferredView() const
{
    return m_storage == Storage::Deferred ? &m_deferred.origin->view : nullptr;
}

void XmlNode::defer(Origin *origin, XmlPart content)
{
    if (content.source.isEmpty())
        return;
    ++origin->uses;
    m_deferred = {content.source.data(), origin, uint32_t(content.source.size()), content.kind};
    m_storage = Storage::Deferred;
}

// A tree can outlive the run that reached a limit, so an element never gets only some children.
void XmlNode::expand()
{
    if (m_storage != Storage::Deferred)
        return;
    XmlNode created(m_pool, XmlKind::Element, {});
    const auto discard = qScopeGuard([&] {
        while (XmlNode *child = created.m_parts.firstChild) {
            created.m_parts.firstChild = child->m_next;
            m_pool.free(child);
        }
    });
    Expander expander(created, m_deferred.origin);
    m_deferred.origin->view->read(m_name.local.text(), deferredPart(), expander);
    clearStorage();
    std::swap(m_parts, created.m_parts);
    for (XmlNode *child = m_parts.firstChild; child; child = child->m_next)
        child->m_parent = this;
}

void XmlNode::expandWithinLimit()
{
    if (m_pool.limits().bytes > m_pool.limits().maxBytes) {
        Budget::charge(std::numeric_limits<qint64>::max()); // Makes the error name the limit.
        throw std::bad_alloc();
    }
    expand();
}

void XmlNode::clearStorage()
{
    if (m_storage == Storage::Deferred) {
        m_deferred.origin->release();
    } else if (m_storage == Storage::LongText) {
        m_pool.uncount(m_longText.size);
        delete[] m_longText.data;
    }
    m_storage = Storage::Parts;
    m_parts = {};
}

// `text` may be a part of the present text.
void XmlNode::storeText(std::string_view text)
{
    if (text.size() <= sizeof m_shortText) {
        char copy[sizeof m_shortText] = {};
        std::ranges::copy(text, copy);
        clearStorage();
        std::memcpy(m_shortText, copy, sizeof copy);
        m_shortSize = uint8_t(text.size());
        m_storage = Storage::ShortText;
        return;
    }
    char *copy = new char[text.size()];
    std::ranges::copy(text, copy);
    clearStorage();
    m_longText = {copy, text.size()};
    m_storage = Storage::LongText;
    m_pool.count(text.size());
}

void XmlNode::setName(XmlName name)
{
    parts(); // The names of deferred children derive from the present one.
    noteChange();
    if (!isAttribute() || !m_parent) {
        announce(Move::Leaving);
        m_name = std::move(name);
        announce(Move::Arrived);
        return;
    }
    XmlNode *element = m_parent; // attributes are kept in order
    unlink();
    m_name = std::move(name);
    element->insertAttribute(this);
}

void XmlNode::setText(std::string_view text)
{
    noteChange();
    if (!isElement())
        storeText(text);
    if (m_parent && !isAttribute())
        m_parent->setOriginalValue({});
}

XmlNode *XmlNode::root()
{
    XmlNode *node = this;
    while (node->m_parent)
        node = node->m_parent;
    return node;
}

// Up to this many steps through the children cost less than a bookmark.
constexpr int shortWalk = 32;

void XmlNode::setBookmark(XmlNode *child, int index)
{
    const int count = childCount();
    extras().childCount = count;
    m_extras->bookmark = child;
    m_extras->bookmarkIndex = index;
}

XmlNode *XmlNode::childAt(int index) const
{
    XmlNode *child = index < 0 ? nullptr : firstChild();
    int at = 0;
    if (index > shortWalk && m_extras && m_extras->bookmark) {
        const int last = m_extras->childCount - 1;
        if (index >= last)
            return index == last ? lastChild() : nullptr;
        if (std::abs(index - m_extras->bookmarkIndex) < index) {
            child = m_extras->bookmark;
            at = m_extras->bookmarkIndex;
        }
    }
    for (; child && at != index; at += at < index ? 1 : -1)
        child = at < index ? child->m_next : child->m_previous;
    if (child && index > shortWalk)
        const_cast<XmlNode *>(this)->setBookmark(child, index);
    return child;
}

int XmlNode::childCount() const
{
    if (m_extras && m_extras->bookmark)
        return m_extras->childCount;
    int count = 0;
    for (const XmlNode *child = firstChild(); child; child = child->m_next)
        ++count;
    return count;
}

int XmlNode::indexInParent() const
{
    if (!m_parent || isAttribute())
        return -1;
    const Extras *known = m_parent->m_extras.get();
    const XmlNode *bookmark = known ? known->bookmark : nullptr;
    int index = 0;
    for (const XmlNode *before = this, *after = this; before->m_previous; ++index) {
        if (bookmark && (before == bookmark || after == bookmark)) {
            index = known->bookmarkIndex + (before == bookmark ? index : -index);
            break;
        }
        before = before->m_previous;
        after = after ? after->m_next : nullptr;
    }
    if (index > shortWalk)
        m_parent->setBookmark(const_cast<XmlNode *>(this), index);
    return index;
}

int XmlNode::depth() const
{
    int depth = 0;
    for (const XmlNode *node = m_parent; node; node = node->m_parent)
        ++depth;
    return depth;
}

int XmlNode::height() const
{
    int height = 0;
    for (const XmlNode *child = firstChild(); child; child = child->m_next) {
        if (child->isElement())
            height = std::max(height, child->height() + 1);
    }
    return height;
}

void XmlNode::linkChild(XmlNode *child, XmlNode *before)
{
    child->m_parent = this;
    child->m_next = before;
    child->m_previous = before ? before->m_previous : m_parts.lastChild;
    (child->m_previous ? child->m_previous->m_next : m_parts.firstChild) = child;
    (before ? before->m_previous : m_parts.lastChild) = child;
}

// Keeps the bookmark right when `child` has come (1) or is about to go (-1), unless it is far away.
void XmlNode::shiftBookmark(const XmlNode &child, int change)
{
    if (!m_extras || !m_extras->bookmark)
        return;
    XmlNode *&bookmark = m_extras->bookmark;
    m_extras->childCount += change;
    if (bookmark == &child) {
        bookmark = child.m_previous;
        --m_extras->bookmarkIndex;
        return;
    }

    const XmlNode *before = child.m_previous;
    const XmlNode *after = child.m_next;
    for (int steps = 0; steps < 4 * shortWalk; ++steps) {
        if (!after || before == bookmark)
            return;
        if (!before || after == bookmark) {
            m_extras->bookmarkIndex += change;
            return;
        }
        before = before->m_previous;
        after = after->m_next;
    }
    bookmark = nullptr;
}

void XmlNode::announce(Move move)
{
    for (const XmlNode *top = m_parent; top; top = top->m_parent) {
        if (top->m_isCached && m_pool.listCache)
            m_pool.listCache->update(*top, *this, move);
    }
}

// Counts XmlRefs in this node and its ancestors, and returns the root.
XmlNode *XmlNode::addHandles(int64_t count)
{
    for (XmlNode *node = this;; node = node->m_parent) {
        node->m_treeHandles += uint32_t(count);
        if (!node->m_parent)
            return node;
    }
}

void XmlNode::insert(XmlNode *child, XmlNode *before)
{
    MILLRACE_CHECK(isElement() && !child->m_parent && (!before || before->m_parent == this));
    if (m_storage == Storage::Deferred) {
        auto discard = qScopeGuard([child] { const XmlRef unlessHeld(child); });
        expandWithinLimit();
        discard.dismiss();
    }
    noteChange();
    setOriginalValue({});
    linkChild(child, before);
    addHandles(child->m_treeHandles);
    shiftBookmark(*child, 1);
    child->announce(Move::Arrived);
}

void XmlNode::unlink()
{
    m_parent->noteChange();
    if (isAttribute()) {
        (m_previous ? m_previous->m_next : m_parent->m_parts.firstAttribute) = m_next;
        if (m_next)
            m_next->m_previous = m_previous;
    } else {
        announce(Move::Leaving);
        m_parent->shiftBookmark(*this, -1);
        (m_previous ? m_previous->m_next : m_parent->m_parts.firstChild) = m_next;
        (m_next ? m_next->m_previous : m_parent->m_parts.lastChild) = m_previous;
        m_parent->setOriginalValue({});
    }
    m_parent->addHandles(-int64_t(m_treeHandles));
    m_parent = m_previous = m_next = nullptr;
}

void XmlNode::remove()
{
    if (!m_parent)
        return;
    unlink();
    if (!m_treeHandles)
        m_pool.destroy(this);
}

void XmlNode::removeChildren()
{
    noteChange();
    setOriginalValue({});
    if (m_storage == Storage::Deferred)
        clearStorage();
    while (XmlNode *child = firstChild())
        child->remove();
}

XmlNode *XmlNode::attribute(const XmlName &name) const
{
    for (XmlNode *attribute = firstAttribute(); attribute; attribute = attribute->m_next) {
        if (attribute->m_name.sameAs(name))
            return attribute;
    }
    return nullptr;
}

void XmlNode::setAttribute(const XmlName &name, std::string_view value)
{
    if (XmlNode *existing = attribute(name))
        existing->setText(value);
    else
        insertAttribute(m_pool.newNode(XmlKind::Attribute, XmlName(name), value));
}

void XmlNode::insertAttribute(XmlNode *attribute)
{
    MILLRACE_CHECK(isElement() && attribute->isAttribute() && !attribute->m_parent);
    expand();
    XmlNode *previous = nullptr;
    XmlNode *next = m_parts.firstAttribute;
    while (next && sortsBefore(next->m_name, attribute->m_name)) {
        previous = next;
        next = next->m_next;
    }
    noteChange();
    attribute->m_parent = this;
    attribute->m_previous = previous;
    attribute->m_next = next;
    (previous ? previous->m_next : m_parts.firstAttribute) = attribute;
    if (next)
        next->m_previous = attribute;
    addHandles(attribute->m_treeHandles);
}

const std::vector<XmlNamespace> &XmlNode::declarations() const
{
    static const std::vector<XmlNamespace> none;
    return m_extras ? m_extras->declarations : none;
}

void XmlNode::declare(const XmlNamespace &ns)
{
    noteChange();
    std::vector<XmlNamespace> &all = extras().declarations;
    const auto place = std::lower_bound(all.begin(), all.end(), ns,
                                        [](const XmlNamespace &a, const XmlNamespace &b) {
                                            return a.prefix.text() < b.prefix.text();
                                        });
    if (place != all.end() && place->prefix == ns.prefix)
        *place = ns;
    else
        all.insert(place, ns);
}

void XmlNode::undeclare(const XmlSymbolRef &prefix)
{
    noteChange();
    if (m_extras)
        std::erase_if(m_extras->declarations,
                      [&](const XmlNamespace &ns) { return ns.prefix == prefix; });
}

XmlSymbolRef XmlNode::uriOfPrefix(const XmlSymbolRef &prefix) const
{
    for (const XmlNode *node = this; node; node = node->m_parent) {
        for (const XmlNamespace &ns : node->declarations()) {
            if (ns.prefix == prefix)
                return ns.uri;
        }
    }
    return {};
}

// --- XmlRef ---

XmlRef::XmlRef(XmlNode *node) : m_node(node)
{
    if (m_node) {
        ++m_node->m_handles;
        m_node->addHandles(1);
    }
}

XmlRef::~XmlRef()
{
    if (!m_node)
        return;
    --m_node->m_handles;
    XmlNode *root = m_node->addHandles(-1);
    if (root->m_treeHandles == 0)
        m_node->m_pool.destroy(root);
}

// --- XmlPool ---

union XmlPool::Slot {
    Slot *nextFree;
    alignas(XmlNode) std::byte node[sizeof(XmlNode)];
};

XmlPool::XmlPool(E4xLimits &limits) : m_limits(limits)
{
    rehash(256);
    m_empty = intern("");
    m_xmlUri = intern("http://www.w3.org/XML/1998/namespace");
}

XmlPool::~XmlPool()
{
    m_empty = {};
    m_xmlUri = {};
    for (XmlSymbol *symbol : m_symbols)
        delete symbol;
}

void XmlPool::release()
{
    if (--m_users == 0)
        delete this;
}

void XmlPool::count(size_t bytes)
{
    m_limits.bytes += bytes;
    if (m_limits.bytes > m_limits.maxBytes && m_state == State::Ok)
        m_state = State::OutOfMemory;
}

void XmlPool::grow()
{
    m_slabs.push_back(std::make_unique<Slot[]>(nodesPerSlab));
    Slot *slab = m_slabs.back().get();
    for (size_t i = nodesPerSlab; i-- > 0;) {
        slab[i].nextFree = m_free;
        m_free = &slab[i];
    }
}

XmlNode *XmlPool::newNode(XmlKind kind, XmlName &&name, std::string_view text)
{
    if (++m_sincePoll >= nodesPerPoll) {
        m_sincePoll = 0;
        if (m_limits.shouldStop && m_limits.shouldStop())
            m_state = State::Stopped;
    }
    if (!m_free)
        grow();
    Slot *slot = m_free;
    m_free = slot->nextFree;
    XmlNode *node = new (slot->node) XmlNode(*this, kind, std::move(name));
    ++m_nodes;
    ++m_users;
    count(sizeof(XmlNode));
    if (kind != XmlKind::Element) {
        auto discard = qScopeGuard([&] { free(node); });
        node->storeText(text);
        discard.dismiss();
    }
    return node;
}

XmlNode *XmlPool::newDocument(std::shared_ptr<const XmlView> view)
{
    const QByteArrayView name = view->rootName();
    const XmlPart content = view->root();
    auto origin = std::make_unique<XmlNode::Origin>(std::move(view));
    XmlNode *root = newNode(XmlKind::Element,
                            {intern({name.data(), size_t(name.size())}), m_empty, m_empty});
    if (!content.source.isEmpty())
        root->defer(origin.release(), content);
    return root;
}

XmlNode *XmlPool::copy(const XmlNode &node)
{
    XmlNode *result = newNode(node.m_kind, XmlName(node.m_name), node.text());
    if (!node.declarations().empty())
        result->extras().declarations = node.declarations();
    if (node.deferredView()) {
        result->defer(node.m_deferred.origin, node.deferredPart());
        return result;
    }

    XmlNode *previous = nullptr;
    for (const XmlNode *attribute = node.firstAttribute(); attribute;
         attribute = attribute->m_next) {
        XmlNode *twin = newNode(XmlKind::Attribute, XmlName(attribute->m_name), attribute->text());
        twin->m_parent = result;
        twin->m_previous = previous;
        (previous ? previous->m_next : result->m_parts.firstAttribute) = twin;
        previous = twin;
    }

    for (const XmlNode *child = node.firstChild(); child && m_state == State::Ok;
         child = child->m_next) {
        result->insert(copy(*child), nullptr);
        result->lastChild()->m_isFollowedBySpace = child->m_isFollowedBySpace;
    }

    result->setOriginalValue(node.originalValue());
    return result;
}

// The tree is unreachable, so its links need not stay consistent.
void XmlPool::destroy(XmlNode *top)
{
    XmlNode *node = top;
    for (;;) {
        // Clearing the link avoids descending again on the way back up.
        while (node->m_storage == XmlNode::Storage::Parts && node->m_parts.firstChild)
            node = std::exchange(node->m_parts.firstChild, nullptr);
        XmlNode *const next = node == top ? nullptr : node->m_next ? node->m_next : node->m_parent;
        while (XmlNode *attribute = node->firstAttribute()) {
            node->m_parts.firstAttribute = attribute->m_next;
            free(attribute);
        }
        const bool isLast = node == top;
        free(node);
        if (isLast)
            return; // Freeing the last node may have destroyed the pool.
        node = next;
    }
}

void XmlPool::free(XmlNode *node)
{
    uncount(sizeof(XmlNode));
    if (node->link())
        sharedNodes.erase(node->link()->node.get());
    node->~XmlNode();
    if constexpr (nodesPerSlab > 1) {
        Slot *slot = reinterpret_cast<Slot *>(node);
        slot->nextFree = m_free;
        m_free = slot;
    } else {
        std::memset(static_cast<void *>(node), 0xdd, sizeof(XmlNode));
    }
    --m_nodes;
    release();
}

XmlSymbolRef XmlPool::intern(std::string_view text)
{
    const size_t hash = hashOf(text);
    const size_t mask = m_symbols.size() - 1;
    size_t at = hash & mask;
    for (; m_symbols[at]; at = (at + 1) & mask) {
        if (m_symbols[at]->hash == hash && m_symbols[at]->text == text)
            return XmlSymbolRef(m_symbols[at]);
    }
    // Symbols stay until the run ends, which it does at its next check if this one does not fit.
    if (Budget *budget = Budget::current())
        budget->tryRetain(qint64(sizeof(XmlSymbol) + text.size()));
    XmlSymbolRef result(m_symbols[at] = new XmlSymbol{std::string(text), hash, 0});
    if (++m_symbolCount * 2 > m_symbols.size())
        rehash(m_symbols.size() * 2);
    return result;
}

void XmlPool::rehash(size_t size)
{
    std::vector<XmlSymbol *> old = std::exchange(m_symbols,
                                                 std::vector<XmlSymbol *>(size, nullptr));
    for (XmlSymbol *symbol : old) {
        if (!symbol)
            continue;
        size_t at = symbol->hash & (size - 1);
        while (m_symbols[at])
            at = (at + 1) & (size - 1);
        m_symbols[at] = symbol;
    }
}

void XmlPool::trim()
{
    if (m_nodes == 0 && m_slabs.size() > slabsKept) {
        m_slabs.clear();
        m_free = nullptr;
    }
}

void XmlPool::reset()
{
    m_state = m_limits.bytes > m_limits.maxBytes ? State::OutOfMemory : State::Ok;
    m_sincePoll = 0;
    differences.clear();
    trim();
    if (m_symbolCount <= symbolsKept)
        return;
    for (XmlSymbol *&symbol : m_symbols) {
        if (symbol && symbol->uses == 0) {
            delete symbol;
            symbol = nullptr;
            --m_symbolCount;
        }
    }
    rehash(m_symbols.size()); // An empty slot would end a probe sequence too early.
}

} // namespace millrace::e4x
