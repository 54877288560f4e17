// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/xml_list.h"

namespace millrace::e4x {

/// Where a search looks.
enum class XmlAxis { Children, Descendants };

/// Remembers the last searches in large elements, and updates their results when nodes come and go.
/// So a loop can use `msg.OBX[i]` or `msg..OBX[i]` without searching in each pass. Searches use it
/// while it exists. Use it only on the thread that owns the pool.
class XmlListCache
{
public:
    /// Searching fewer nodes is faster than caching the result.
    static constexpr qsizetype minSearched = 128;

    /// `pool` must outlive the cache.
    explicit XmlListCache(XmlPool &pool);
    ~XmlListCache();
    Q_DISABLE_COPY_MOVE(XmlListCache)

    /// Fills the empty list `out` and returns true, if the result is known.
    bool find(const XmlNode &top, XmlAxis axis, const XmlKey &key, XmlList &out);
    /// Remembers the result of a search that has looked at `searched` nodes.
    void add(XmlNode &top, XmlAxis axis, const XmlKey &key, XmlList &matches, qsizetype searched);
    /// Releases the trees that the cache keeps alive.
    void clear() { m_entries.clear(); }

    /// Updates the searches in `top`, which is an ancestor of `node`.
    void update(const XmlNode &top, XmlNode &node, XmlNode::Move move);

    /// Returns the parent of all items of `list` if that is known, and otherwise null.
    XmlNode *parentOf(const XmlList &list) const;
    /// Returns the last children that match `key`, from the first that anything but this cache
    /// refers to or into, and at least one. Returns none unless all matches are known to be
    /// adjacent.
    std::vector<XmlRef> referencedTail(XmlNode &parent, const XmlKey &key);

private:
    struct Entry
    {
        XmlRef top;
        XmlAxis axis;
        XmlKey key;
        std::optional<XmlSequence> items; ///< Unset once the entry has been given up.
        qsizetype searched = 0;
        qsizetype upkeep = 0; ///< The steps that updates have taken since the last use.
        qsizetype lastChange = 0; ///< An index. A loop makes its next change nearby.
        bool hasSpaces = false; ///< Whether an item may be followed by a space.

        bool update(XmlNode &node, XmlNode::Move move);
        qsizetype indexOf(const XmlNode &item);
        qsizetype indexForNew(XmlNode &node);
        XmlNode *preceding(const XmlNode &node) const;
        XmlNode *following(const XmlNode &node) const;
        XmlNode *behind(const XmlNode &node) const;
    };

    Entry *use(const XmlNode &top, XmlAxis axis, const XmlKey &key);

    XmlPool &m_pool;
    std::vector<Entry> m_entries; ///< The one used last is at the end.
};

} // namespace millrace::e4x
