// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/e4x/xml_list_cache.h"

#include "engine/base/check.h"

namespace millrace::e4x {

// Returns the node that the search looks at before `node`, or null.
XmlNode *XmlListCache::Entry::preceding(const XmlNode &node) const
{
    XmlNode *found = node.previous();
    if (!found)
        return node.parent() == top.get() ? nullptr : node.parent();
    while (axis == XmlAxis::Descendants && found->lastChild())
        found = found->lastChild();
    return found;
}

XmlNode *XmlListCache::Entry::following(const XmlNode &node) const
{
    return axis == XmlAxis::Descendants && node.firstChild() ? node.firstChild() : behind(node);
}

// Like following(), but skips the descendants of `node`.
XmlNode *XmlListCache::Entry::behind(const XmlNode &node) const
{
    const XmlNode *at = &node;
    while (!at->next() && at->parent() != top.get())
        at = at->parent();
    return at->next();
}

qsizetype XmlListCache::Entry::indexOf(const XmlNode &item)
{
    for (qsizetype reach = 2;; reach *= 4) {
        const qsizetype from = std::max<qsizetype>(0, lastChange - reach);
        const qsizetype to = std::min(items->size(), lastChange + reach);
        for (qsizetype index = from; index < to; ++index, ++upkeep) {
            if (items->at(index) == &item)
                return lastChange = index;
        }
        MILLRACE_CHECK(to - from < items->size());
    }
}

// The nearest match on either side tells where the matches in `node` belong.
qsizetype XmlListCache::Entry::indexForNew(XmlNode &node)
{
    XmlNode *before = preceding(node);
    XmlNode *after = behind(node);
    for (; before && after && items->size() > 0; ++upkeep) {
        if (key.matches(*before))
            return indexOf(*before) + 1;
        if (key.matches(*after))
            return indexOf(*after);
        before = preceding(*before);
        after = following(*after);
    }
    return before ? items->size() : 0;
}

// Returns false if the entry must be given up, or has cost more than a new search would.
bool XmlListCache::Entry::update(XmlNode &node, XmlNode::Move move)
{
    constexpr qsizetype stepsPerChange = 16;
    std::optional<qsizetype> index;
    for (XmlNode *at = &node, *end = behind(node); at != end; at = following(*at)) {
        if (axis == XmlAxis::Descendants && at->deferredView())
            return false; // Its children will appear without notice.
        if (!key.matches(*at))
            continue;

        if (!index)
            index = move == XmlNode::Move::Arrived ? indexForNew(node) : indexOf(*at);
        if (move == XmlNode::Move::Arrived)
            items->insert((*index)++, at);
        else
            items->remove(*index);
        hasSpaces |= at->isFollowedBySpace();
        upkeep += stepsPerChange;
    }

    // The first change can be anywhere, and finding it must not use up the allowance.
    return upkeep <= searched + 4 * items->size();
}

XmlListCache::XmlListCache(XmlPool &pool) : m_pool(pool)
{
    pool.listCache = this;
}

XmlListCache::~XmlListCache()
{
    m_pool.listCache = nullptr;
}

XmlListCache::Entry *XmlListCache::use(const XmlNode &top, XmlAxis axis, const XmlKey &key)
{
    if (!top.m_isCached)
        return nullptr;
    const auto found = std::ranges::find_if(m_entries, [&](const Entry &entry) {
        return entry.items && entry.top.get() == &top && entry.axis == axis
            && entry.key.local == key.local && entry.key.uri == key.uri
            && entry.key.needsElement == key.needsElement;
    });
    if (found == m_entries.end())
        return nullptr;
    found->upkeep = 0;
    std::rotate(found, found + 1, m_entries.end());
    return &m_entries.back();
}

bool XmlListCache::find(const XmlNode &top, XmlAxis axis, const XmlKey &key, XmlList &out)
{
    const Entry *entry = use(top, axis, key);
    if (entry)
        out.m_sequence = entry->items;
    return entry;
}

void XmlListCache::add(XmlNode &top, XmlAxis axis, const XmlKey &key, XmlList &matches,
                       qsizetype searched)
{
    constexpr size_t maxEntries = 16;
    // An entry keeps its tree alive, which must not make a script run out of memory.
    const bool isMemoryLow = m_pool.limits().bytes > m_pool.limits().maxBytes / 4;
    std::erase_if(m_entries, [&](const Entry &entry) {
        return !entry.items || (isMemoryLow && entry.top->root() != top.root());
    });
    if (m_entries.size() == maxEntries)
        m_entries.erase(m_entries.begin());

    Entry entry{&top, axis, key, matches.sequence(), searched};
    for (qsizetype i = 0; i < matches.size(); ++i)
        entry.hasSpaces |= matches.at(i)->isFollowedBySpace();
    m_entries.push_back(std::move(entry));
    top.m_isCached = true;
}

// An entry that is given up keeps `top`, so that no tree is destroyed in the middle of a change.
void XmlListCache::update(const XmlNode &top, XmlNode &node, XmlNode::Move move)
{
    for (Entry &entry : m_entries) {
        const bool isInReach = entry.axis == XmlAxis::Descendants || node.parent() == &top;
        if (!entry.items || entry.top.get() != &top || !isInReach)
            continue;
        try {
            if (!entry.update(node, move))
                entry.items.reset();
        } catch (const std::bad_alloc &) {
            entry.items.reset();
        }
    }
}

XmlNode *XmlListCache::parentOf(const XmlList &list) const
{
    for (const Entry &entry : m_entries) {
        if (entry.axis == XmlAxis::Children && entry.items && list.m_sequence
            && entry.items->isCopyOf(*list.m_sequence))
            return entry.top.get();
    }
    return nullptr;
}

std::vector<XmlRef> XmlListCache::referencedTail(XmlNode &parent, const XmlKey &key)
{
    const Entry *entry = use(parent, XmlAxis::Children, key);
    if (!entry || entry->hasSpaces || entry->items->hasCopies() || entry->items->size() == 0)
        return {};
    const qsizetype count = entry->items->size();
    XmlNode *const first = entry->items->at(0);
    XmlNode *const last = entry->items->at(count - 1);

    // What is left after subtracting all other references in `parent` leads into the matches.
    qsizetype references = qsizetype(parent.m_treeHandles - parent.m_handles) - count;
    qsizetype firstIndex = 0;
    for (const XmlNode *other = first->previous(); other; other = other->previous(), ++firstIndex)
        references -= other->m_treeHandles;
    for (const XmlNode *start : {last->next(), parent.firstAttribute()}) {
        for (const XmlNode *other = start; other; other = other->next())
            references -= other->m_treeHandles;
    }
    if (last->indexInParent() - firstIndex + 1 != count)
        return {};

    std::vector<XmlRef> tail;
    for (XmlNode *item = last; tail.empty() || references > 0; item = item->previous()) {
        references -= item->m_treeHandles - 1;
        tail.emplace_back(item);
    }
    std::ranges::reverse(tail);
    return tail;
}

} // namespace millrace::e4x
