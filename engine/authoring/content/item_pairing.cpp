// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/item_pairing.h"

#include <QHash>

#include <algorithm>
#include <array>
#include <span>

namespace millrace::authoring {

namespace {

class ItemMatcher
{
public:
    ItemMatcher(const ItemList &before, const ItemList &after, ReplacedItems replaced)
        : m_lists{&before, &after}, m_replaced(replaced)
    {
        for (const size_t side : {0u, 1u}) {
            m_items[side].reserve(m_lists[side]->parts.size());
            for (const int index : m_lists[side]->parts) {
                const ContentPart &part = m_lists[side]->content.part(index);
                m_all[side].push_back(
                    &m_items[side].emplace_back(Item{&part, int(m_all[side].size()), part.hash,
                                                     setIdOf(m_lists[side]->content, index)}));
            }
        }
    }

    ItemPairing match()
    {
        labelSoleItems();
        if (!settle()) {
            collectTraits();
            labelSimilarItems();
            settle();
        }

        const IndexPairs anchors = common(m_all[0], m_all[1], [](const Item *item) {
            return item->isSettled ? item->label : size_t(item);
        });
        pairAround(anchors, m_all[0], m_all[1], &ItemMatcher::pairGap);
        pairMovedItems([](const Item &item) { return qHashMulti(item.label, item.setId); });
        pairMovedItems([](const Item &item) { return item.label; });
        return result();
    }

private:
    static constexpr double likenessAnywhere = 0.5;
    static constexpr double likenessInPlace = 0.2;
    static constexpr size_t maxTableCells = 40'000;
    static constexpr int maxRareCount = 8;

    // A value in a certain field.
    struct Trait
    {
        std::array<int, 2> counts{}; // The items that have it, in each list.

        int count() const { return std::max(counts[0], counts[1]); }
        // A test's code says which result this is. A unit that many results have says little.
        double weight() const { return 1.0 / count() / count(); }
    };

    struct Item
    {
        const ContentPart *part;
        int index;
        size_t label; // Items with the same label may stand for each other.
        QString setId; // Tells apart items that are otherwise equal.
        // Whether both lists have its label equally often, and no set ID has to decide.
        bool isSettled = false;
        Item *partner = nullptr;
        std::vector<size_t> traits = {}; // Sorted indexes of m_traits.
        double weight = 0;
        QString text = {}; // Its last value.
        Item *likest = nullptr; // Null if several are equally like it.
        double bestLikeness = 0;

        void consider(Item *other, double likeness)
        {
            if (likeness >= bestLikeness)
                likest = likeness > bestLikeness ? other : nullptr;
            bestLikeness = std::max(bestLikeness, likeness);
        }
    };
    using Items = std::span<Item *const>;

    static QString setIdOf(const ContentStructure &content, int part)
    {
        while (!content.part(part).isValue())
            ++part;
        return content.part(part).role == ContentPart::Role::SetId ? content.valueOf(part)
                                                                   : QString();
    }

    static bool haveSameName(const Item *a, const Item *b)
    {
        return a->part->number == b->part->number && a->part->name == b->part->name;
    }

    static void join(Item *a, Item *b)
    {
        if (haveSameName(a, b)) {
            a->partner = b;
            b->partner = a;
        }
    }

    template<typename Key>
    QHash<size_t, std::array<int, 2>> countBy(Key key) const
    {
        QHash<size_t, std::array<int, 2>> counts;
        for (const size_t side : {0u, 1u}) {
            for (const Item &item : m_items[side])
                ++counts[key(item)][side];
        }
        return counts;
    }

    template<typename Key>
    IndexPairs common(Items before, Items after, Key key)
    {
        std::vector<size_t> was, is;
        std::ranges::transform(before, std::back_inserter(was), key);
        std::ranges::transform(after, std::back_inserter(is), key);
        std::optional<IndexPairs> pairs = commonSubsequence(was, is);
        m_isApproximate = m_isApproximate || !pairs;
        return std::move(pairs).value_or(IndexPairs());
    }

    // The only PID of one message is that of the other, whatever it contains.
    void labelSoleItems()
    {
        const auto counts = countBy([](const Item &item) { return item.part->kind; });
        for (std::vector<Item> &items : m_items) {
            for (Item &item : items) {
                if (counts[item.part->kind] == std::array{1, 1})
                    item.label = item.part->kind;
            }
        }
    }

    // Returns whether all items of one list are settled, so that none can be merely similar.
    bool settle()
    {
        const auto counts = countBy([](const Item &item) { return item.label; });
        for (std::vector<Item> &items : m_items) {
            for (Item &item : items) {
                const auto [before, after] = counts[item.label];
                item.isSettled = before == after && (before == 1 || item.setId.isEmpty());
            }
        }
        return std::ranges::all_of(m_items[0], &Item::isSettled)
            || std::ranges::all_of(m_items[1], &Item::isSettled);
    }

    void collectTraits()
    {
        QHash<size_t, size_t> indexes;
        for (const size_t side : {0u, 1u}) {
            const ContentStructure &content = m_lists[side]->content;
            for (Item &item : m_items[side]) {
                for (int at = m_lists[side]->parts[size_t(item.index)]; at < item.part->next;
                     ++at) {
                    const ContentPart &part = content.part(at);
                    if (!part.isValue() || part.hash == 0)
                        continue;

                    item.text = content.fieldOf(at).value;
                    size_t &number =
                        indexes[qHashMulti(part.kind, item.text.trimmed().toCaseFolded())];
                    if (number == 0) {
                        m_traits.emplace_back();
                        number = m_traits.size();
                    }
                    item.traits.push_back(number - 1);
                }

                std::ranges::sort(item.traits);
                item.traits.erase(std::unique(item.traits.begin(), item.traits.end()),
                                  item.traits.end());
                for (const size_t trait : item.traits)
                    ++m_traits[trait].counts[side];
            }
        }

        for (std::vector<Item> &items : m_items) {
            for (Item &item : items) {
                for (const size_t trait : item.traits)
                    item.weight += m_traits[trait].weight();
            }
        }
    }

    struct Overlap
    {
        size_t count = 0;
        double ofBoth = 0; // The share of the weight, from 0 to 1.
        double ofSmaller = 0;
    };

    Overlap overlap(const Item &a, const Item &b) const
    {
        size_t count = 0;
        double weight = 0;
        auto other = b.traits.begin();
        for (const size_t trait : a.traits) {
            while (other != b.traits.end() && *other < trait)
                ++other;
            if (other != b.traits.end() && *other == trait) {
                ++count;
                weight += m_traits[trait].weight();
            }
        }
        if (count == 0)
            return {};
        return {count, 2 * weight / (a.weight + b.weight), weight / std::min(a.weight, b.weight)};
    }

    // Gives one label to two items that are more like each other than like any other. Only those
    // that share a rare value are compared, which keeps the time linear.
    void labelSimilarItems()
    {
        std::vector<std::vector<Item *>> owners(m_traits.size());
        for (Item &item : m_items[0]) {
            for (const size_t trait : item.traits) {
                if (!item.isSettled && m_traits[trait].count() <= maxRareCount)
                    owners[trait].push_back(&item);
            }
        }

        std::vector<const Item *> lastCompared(m_items[0].size());
        for (Item &item : m_items[1]) {
            if (item.isSettled)
                continue;
            for (const size_t trait : item.traits) {
                for (Item *other : owners[trait]) {
                    if (std::exchange(lastCompared[size_t(other->index)], &item) == &item)
                        continue;
                    const double likeness = overlap(*other, item).ofBoth;
                    item.consider(other, likeness);
                    other->consider(&item, likeness);
                }
            }
        }

        for (Item &item : m_items[1]) {
            if (item.likest && item.likest->likest == &item && item.bestLikeness > likenessAnywhere)
                item.label = item.likest->label = size_t(&item);
        }
    }

    // Joins `anchors`, and lets `pairRest` pair the unsettled items between each two of them.
    void pairAround(IndexPairs anchors, Items before, Items after,
                    void (ItemMatcher::*pairRest)(Items, Items))
    {
        const auto unsettled = [](Items items, int from, int to) {
            std::vector<Item *> found(items.begin() + from, items.begin() + to);
            std::erase_if(found, [](const Item *item) { return item->isSettled; });
            return found;
        };
        for (const auto &[left, right] : anchors)
            join(before[size_t(left)], after[size_t(right)]);

        anchors.emplace_back(int(before.size()), int(after.size()));
        std::pair from(0, 0);
        for (const auto &[left, right] : anchors) {
            if (left > from.first && right > from.second)
                (this->*pairRest)(unsettled(before, from.first, left),
                                  unsettled(after, from.second, right));
            from = {left + 1, right + 1};
        }
    }

    void pairGap(Items before, Items after)
    {
        if (before.size() * after.size() <= maxTableCells)
            return pairByTable(before, after);

        // A script has probably changed the same field in each item, so look only at the others.
        const auto keptValues = [this](const Item *item) {
            size_t hash = item->part->kind;
            for (const size_t trait : item->traits) {
                if (std::ranges::min(m_traits[trait].counts) > 0)
                    hash = qHashMulti(hash, trait);
            }
            return hash;
        };
        const IndexPairs anchors = common(before, after, keptValues);
        IndexPairs level;
        for (size_t at = 0; before.size() == after.size() && at < before.size(); ++at) {
            if (keptValues(before[at]) == keptValues(after[at]))
                level.emplace_back(int(at), int(at));
        }

        // If no kept value tells the items apart, nothing says which of them are missing.
        const auto isLikeFirst = [&](const Item *item) {
            return keptValues(item) == keptValues(before[0]);
        };
        const auto equalsFirst = [&](const Item *item) { return item->label == before[0]->label; };
        if (before.size() != after.size() && std::ranges::all_of(before, isLikeFirst)
            && !std::ranges::all_of(before, equalsFirst))
            m_isApproximate = true;
        pairAround(level.size() >= anchors.size() ? level : anchors, before, after,
                   &ItemMatcher::pairByTable);
    }

    // Returns the share of two texts that is their common start and end.
    static double textLikeness(const QString &a, const QString &b)
    {
        const auto start = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
        const auto end =
            std::mismatch(a.rbegin(), a.rend() - start, b.rbegin(), b.rend() - start).first
            - a.rbegin();
        return double(start + end) / double(std::max(a.size(), b.size()) + 1);
    }

    // Returns how much speaks for pairing two items between the same neighbors, or 0.
    double gainOf(const Item &a, const Item &b) const
    {
        if (a.part->kind != b.part->kind)
            return 0;
        if (a.label == b.label)
            return a.setId == b.setId ? 2 : 1.9;

        const Overlap shared = overlap(a, b);
        const size_t differing = std::max(a.traits.size(), b.traits.size()) - shared.count;
        const bool differsLittle = differing <= 1 || (differing == 2 && shared.count >= 2);
        const bool isEmpty = a.traits.empty() || b.traits.empty();
        if (!differsLittle && !isEmpty && shared.ofSmaller < likenessInPlace)
            return 0;
        return 1.0 / double(differing + 1) + 0.8 * shared.ofBoth
            + 0.1 * textLikeness(a.text, b.text);
    }

    // Finds the pairs with the highest total gain that keep their order.
    void pairByTable(Items before, Items after)
    {
        if (before.size() * after.size() > maxTableCells) {
            m_isApproximate = true;
            for (size_t at = 0; at < std::min(before.size(), after.size()); ++at)
                join(before[at], after[at]);
            return;
        }

        // A cell has the best total for the items from its row and its column on.
        std::vector<double> cells((before.size() + 1) * (after.size() + 1));
        const auto best = [&](size_t row, size_t column) -> double & {
            return cells[row * (after.size() + 1) + column];
        };
        for (size_t row = before.size(); row-- > 0;) {
            for (size_t column = after.size(); column-- > 0;) {
                best(row, column) = std::max(
                    {best(row + 1, column), best(row, column + 1),
                     best(row + 1, column + 1) + gainOf(*before[row], *after[column])});
            }
        }

        for (size_t row = 0, column = 0; row < before.size() && column < after.size();) {
            const double gain = gainOf(*before[row], *after[column]);
            if (gain > 0 && best(row + 1, column + 1) + gain >= best(row, column))
                join(before[row++], after[column++]);
            else if (best(row + 1, column) >= best(row, column + 1))
                ++row;
            else
                ++column;
        }
    }

    void pairMovedItems(size_t (*keyOf)(const Item &))
    {
        QHash<size_t, QList<Item *>> waiting;
        for (Item &item : m_items[0]) {
            if (!item.partner)
                waiting[keyOf(item)] += &item;
        }
        for (Item &item : m_items[1]) {
            if (!item.partner && !waiting[keyOf(item)].isEmpty())
                join(waiting[keyOf(item)].takeFirst(), &item);
        }
    }

    void pairReplacedItems(Items before, Items after)
    {
        const auto isReplaced = [](const Item *a, const Item *b) {
            return !a->partner && !b->partner && haveSameName(a, b);
        };
        if (!std::ranges::equal(before, after, isReplaced))
            return;
        for (size_t at = 0; at < before.size(); ++at)
            join(before[at], after[at]);
    }

    IndexPairs pairsInOrder()
    {
        return common(m_all[0], m_all[1], [](const Item *item) {
            return std::max(size_t(item), size_t(item->partner));
        });
    }

    ItemPairing result()
    {
        if (m_replaced == ReplacedItems::ByValue && !m_traits.empty())
            pairAround(pairsInOrder(), m_all[0], m_all[1], &ItemMatcher::pairReplacedItems);

        ItemPairing pairing{pairsInOrder(), {}, m_isApproximate};
        for (const Item &item : m_items[0]) {
            if (item.partner
                && !std::ranges::binary_search(pairing.inOrder,
                                               std::pair(item.index, item.partner->index)))
                pairing.moved.emplace_back(item.index, item.partner->index);
        }
        return pairing;
    }

    const std::array<const ItemList *, 2> m_lists;
    const ReplacedItems m_replaced;
    std::array<std::vector<Item>, 2> m_items; // An item's address serves as a label of its own.
    std::array<std::vector<Item *>, 2> m_all;
    std::vector<Trait> m_traits;
    bool m_isApproximate = false;
};

} // namespace

ItemPairing pairItems(const ItemList &before, const ItemList &after, ReplacedItems replaced)
{
    return ItemMatcher(before, after, replaced).match();
}

} // namespace millrace::authoring
