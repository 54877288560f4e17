// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/content_alignment.h"

#include "engine/base/literals.h"

#include <QHash>

#include <numeric>

namespace millrace::authoring {

// Hashes only guide the pairing. Each name and value is compared, so no difference can be missed.
class ContentAlignment::Builder
{
public:
    Builder(ContentAlignment &result, const ContentStructure &before, const ContentStructure &after,
            ReplacedItems replaced)
        : m_result(result), m_before(before), m_after(after), m_replaced(replaced)
    {}

    void compare(int was, int is)
    {
        m_result.m_later[size_t(was)] = is;
        m_result.m_earlier[size_t(is)] = was;
        if (m_before.part(was).isValue())
            return compareValues(was, is);

        if (!haveLevelChildren(was, is)) {
            compareNamed(was, is);
            return compareItems(was, is);
        }
        for (int a = was + 1, b = is + 1; a < m_before.part(was).next;
             a = m_before.part(a).next, b = m_after.part(b).next)
            compare(a, b);
    }

private:
    using Kind = PartChange::Kind;
    using Role = ContentPart::Role;

    static bool canCorrespond(const ContentPart &a, const ContentPart &b)
    {
        return a.number == b.number && a.isValue() == b.isValue() && a.isItem() == b.isItem()
            && a.name == b.name;
    }

    // The usual case needs no search: the children have the same names, and the items are equal
    // unless there is only one.
    bool haveLevelChildren(int was, int is) const
    {
        const int oldEnd = m_before.part(was).next;
        const int newEnd = m_after.part(is).next;
        int items = 0;
        bool hasChangedItem = false;
        for (++was, ++is; was < oldEnd && is < newEnd;) {
            const ContentPart &a = m_before.part(was);
            const ContentPart &b = m_after.part(is);
            if (!canCorrespond(a, b))
                return false;
            items += a.isItem();
            hasChangedItem = hasChangedItem || (a.isItem() && a.hash != b.hash);
            was = a.next;
            is = b.next;
        }
        return was >= oldEnd && is >= newEnd && (items == 1 || !hasChangedItem);
    }

    void compareValues(int was, int is)
    {
        if (m_before.valueOf(was) == m_after.valueOf(is))
            return;

        std::vector<PartChange> &changes = m_result.m_changes;
        const bool isSetId = was >= 0 && is >= 0 && m_before.part(was).role == Role::SetId
            && m_after.part(is).role == Role::SetId;
        if (isSetId) {
            const size_t kind = m_after.part(is).kind;
            if (m_renumberings.contains(kind)) {
                PartChange &first = changes[m_renumberings[kind]];
                if (std::exchange(first.kind, Kind::Renumbered) == Kind::Changed)
                    first.setIds = first.pairs();
                first.setIds.emplace_back(was, is);
                return;
            }
            m_renumberings.insert(kind, changes.size());
        }
        changes.push_back({Kind::Changed, was, is});
    }

    // Reports a part that only one content has. The other argument is -1.
    void addUnpaired(int was, int is)
    {
        const bool isNew = was < 0;
        const ContentPart &part = isNew ? m_after.part(is) : m_before.part(was);
        if (part.isItem() || part.role == Role::Member)
            return m_result.m_changes.push_back({isNew ? Kind::Added : Kind::Removed, was, is});

        for (int at = std::max(was, is); at < part.next; ++at)
            compareValues(isNew ? -1 : at, isNew ? at : -1);
    }

    void compareNamed(int was, int is)
    {
        QHash<size_t, int> unpaired;
        for (int at = was + 1; at < m_before.part(was).next; at = m_before.part(at).next) {
            if (!m_before.part(at).isItem())
                unpaired.insert(m_before.part(at).kind, at);
        }

        for (int at = is + 1; at < m_after.part(is).next; at = m_after.part(at).next) {
            if (m_after.part(at).isItem())
                continue;
            const int old = unpaired.take(m_after.part(at).kind);
            if (old > 0 && canCorrespond(m_before.part(old), m_after.part(at)))
                compare(old, at);
            else
                addUnpaired(-1, at);
        }

        for (int at = was + 1; at < m_before.part(was).next; at = m_before.part(at).next) {
            if (!m_before.part(at).isItem() && m_result.later(at) < 0)
                addUnpaired(at, -1);
        }
    }

    static ItemList itemsOf(const ContentStructure &content, int parent)
    {
        ItemList list{content, {}};
        for (int at = parent + 1; at < content.part(parent).next; at = content.part(at).next) {
            if (content.part(at).isItem())
                list.parts.push_back(at);
        }
        return list;
    }

    void compareItems(int was, int is)
    {
        const ItemList before = itemsOf(m_before, was);
        const ItemList after = itemsOf(m_after, is);
        ItemPairing pairing;
        if (!before.parts.empty() && !after.parts.empty())
            pairing = pairItems(before, after, m_replaced);
        m_result.m_isApproximate |= pairing.isApproximate;
        for (const auto &[from, to] : pairing.moved) {
            m_result.m_later[size_t(before.parts[size_t(from)])] = after.parts[size_t(to)];
            m_result.m_earlier[size_t(after.parts[size_t(to)])] = before.parts[size_t(from)];
        }

        pairing.inOrder.emplace_back(int(before.parts.size()), int(after.parts.size()));
        size_t left = 0;
        size_t right = 0;
        for (const auto &[nextLeft, nextRight] : pairing.inOrder) {
            for (; left < size_t(nextLeft); ++left) {
                if (m_result.later(before.parts[left]) < 0)
                    addUnpaired(before.parts[left], -1);
            }
            for (; right < size_t(nextRight); ++right)
                addArrival(after.parts[right]);
            if (left < before.parts.size())
                compare(before.parts[left++], after.parts[right++]);
        }
    }

    void addArrival(int is)
    {
        const int was = m_result.earlier(is);
        if (was < 0)
            return addUnpaired(-1, is);

        m_result.m_changes.push_back({Kind::Moved, was, is});
        compare(was, is);
    }

    ContentAlignment &m_result;
    const ContentStructure &m_before;
    const ContentStructure &m_after;
    const ReplacedItems m_replaced;
    QHash<size_t, size_t> m_renumberings; // The index of the change, by the kind of its set IDs.
};

ContentAlignment::ContentAlignment(const ContentStructure &before, const ContentStructure &after,
                                   ReplacedItems replaced)
    : m_later(before.parts.size(), -1), m_earlier(after.parts.size(), -1)
{
    if (&before == &after) {
        std::iota(m_later.begin(), m_later.end(), 0);
        m_earlier = m_later;
        return;
    }
    Builder(*this, before, after, replaced).compare(0, 0);
}

QString nameOfChange(const PartChange &change, const ContentStructure &before,
                     const ContentStructure &after)
{
    if (change.after < 0)
        return before.nameOf(change.before);

    FieldRange range = after.fieldOf(change.after).range;
    if (change.kind == PartChange::Kind::Renumbered) {
        const ContentPart &setId = after.part(change.after);
        return u"%1[*]-1"_s.arg(range.path.field > 0 ? range.path.segment
                                                     : after.part(setId.parent).name);
    }
    if (change.kind != PartChange::Kind::Changed || change.before < 0 || range.path.field == 0)
        return after.nameOf(change.after);

    // "PID-5.1" says more than "PID-5".
    range.hasComponents |= before.fieldOf(change.before).range.hasComponents;
    range.hasSubcomponents |= before.fieldOf(change.before).range.hasSubcomponents;
    return range.name();
}

std::array<QString, 2> setIdsOf(const PartChange &change, const ContentStructure &before,
                                const ContentStructure &after)
{
    QStringList earlier, later;
    for (const auto &[was, is] : change.setIds) {
        earlier += before.valueOf(was);
        later += after.valueOf(is);
    }
    return {earlier.join(u", "_s), later.join(u", "_s)};
}

} // namespace millrace::authoring
