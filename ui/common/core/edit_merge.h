// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <functional>
#include <map>
#include <vector>

namespace millrace::ui {

/// What an editor does if its edits conflict with the stored version.
enum class OnConflict { Ask, Overwrite };

/// Merges an editor's unsaved edits (`ours`) with someone else's change (`theirs`). Both started
/// from `base`. Where both have changed the same thing differently, the result has ours, and the
/// thing's name is added to conflicts(). Reentrant; cannot fail.
class EditMerge
{
public:
    const QStringList &conflicts() const { return m_conflicts; }
    /// Returns whether the editor may take the result as its new content.
    bool succeeds(OnConflict choice) const
    {
        return m_conflicts.isEmpty() || choice == OnConflict::Overwrite;
    }

    /// Merges something that has no parts.
    template<typename T>
    T value(const QString &name, const T &base, const T &ours, const T &theirs)
    {
        if (ours == base)
            return theirs;
        if (theirs != base && theirs != ours)
            addConflict(name);
        return ours;
    }

    /// Describes the items of a list.
    template<typename Item>
    struct Items
    {
        std::function<QString(const Item &)> key; ///< Identifies an item in all three versions.
        std::function<QString(const Item &)> name;
        std::function<bool(const Item &, const Item &)> isSame;
        /// Merges the parts of an item that both sides have changed. The base of one that both have
        /// added is default-constructed. Without this function, such an item is a conflict.
        std::function<Item(const Item &base, const Item &ours, const Item &theirs)> mergeParts = {};
    };

    /// Merges a list item by item. Deleting an item that the other side has changed is a conflict.
    /// The result has their order, and each item that only we have follows its predecessor.
    template<typename Item>
    std::vector<Item> list(const Items<Item> &items, const std::vector<Item> &base,
                           const std::vector<Item> &ours, const std::vector<Item> &theirs)
    {
        struct Versions
        {
            const Item *base = nullptr;
            const Item *ours = nullptr;
            const Item *theirs = nullptr;
            std::vector<const Versions *> followers;
        };
        // While a list is being edited, a key can repeat. Its occurrences are then numbered.
        std::map<std::pair<QString, int>, Versions> all;
        const auto index = [&](const std::vector<Item> &side, const Item *Versions::*version) {
            std::vector<Versions *> order;
            std::map<QString, int> counts;
            for (const Item &item : side) {
                const QString key = items.key(item);
                order.push_back(&all[{key, counts[key]++}]);
                order.back()->*version = &item;
            }
            return order;
        };
        index(base, &Versions::base);
        const std::vector<Versions *> theirOrder = index(theirs, &Versions::theirs);

        Versions start;
        Versions *predecessor = &start;
        for (Versions *each : index(ours, &Versions::ours)) {
            if (each->theirs)
                predecessor = each;
            else
                predecessor->followers.push_back(each);
        }

        std::vector<Item> merged;
        const auto addFollowers = [&](const Versions &leader) {
            for (const Versions *each : leader.followers)
                addItem<Item>(items, each->base, each->ours, nullptr, merged);
        };
        addFollowers(start);
        for (const Versions *each : theirOrder) {
            addItem(items, each->base, each->ours, each->theirs, merged);
            addFollowers(*each);
        }
        return merged;
    }

private:
    // Null stands for a version that lacks the item.
    template<typename Item>
    void addItem(const Items<Item> &items, const Item *base, const Item *ours, const Item *theirs,
                 std::vector<Item> &merged)
    {
        const auto isSame = [&items](const Item *first, const Item *second) {
            return first && second ? items.isSame(*first, *second) : first == second;
        };
        const bool keepsTheirs = isSame(ours, base) || isSame(ours, theirs);
        if (!keepsTheirs && !isSame(theirs, base)) {
            if (ours && theirs && items.mergeParts)
                return merged.push_back(items.mergeParts(base ? *base : Item(), *ours, *theirs));
            addConflict(items.name(ours ? *ours : *theirs));
        }
        if (const Item *kept = keepsTheirs ? theirs : ours)
            merged.push_back(*kept);
    }

    void addConflict(const QString &name)
    {
        if (!m_conflicts.contains(name))
            m_conflicts << name;
    }

    QStringList m_conflicts;
};

} // namespace millrace::ui
