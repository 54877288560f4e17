// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <memory>
#include <optional>

namespace millrace::ui {

/// What the user had entered before changing a type, such as the settings of a connector's previous
/// type. It is not part of the channel, and is never saved.
///
/// A memory belongs to an element, and must stay with it if it moves: after the first step is
/// deleted, the memory of the second is that of the first. ChannelDocument::edit() therefore adds
/// each memory to its element as a child, lets the edit run, and takes them out again. The edit
/// reaches them through remember() and recall().
///
/// An immutable value that is cheap to copy. Reentrant.
class TypeMemory
{
public:
    /// Adds the memories to `document`, which must equal the tree that takeFrom() has left.
    void attachTo(PropertyTree &document) const;
    /// Removes all memories from `document` and returns them.
    static TypeMemory takeFrom(PropertyTree &document);
    /// Returns whether attachTo() was called for `document`.
    static bool isAttachedTo(const PropertyTree &document);
    /// Returns only the values whose keys start with `lastingPrefix`.
    TypeMemory lasting() const;

    /// Begins the keys of values that are still needed after the channel is saved.
    static constexpr char lastingPrefix[] = "lasting ";

private:
    struct Entry
    {
        std::vector<size_t> path; ///< The child indexes that lead to the owner.
        PropertyTree memory;
    };
    static void collect(PropertyTree &element, std::vector<size_t> &path,
                        std::vector<Entry> &entries);

    std::shared_ptr<const std::vector<Entry>> m_entries;
};

/// Stores `value` under `key` for `owner`, an element of `document`. This invalidates pointers to
/// the children of `owner`. Does nothing unless a TypeMemory is attached to `document`.
void remember(const PropertyTree &document, PropertyTree &owner, const QByteArray &key,
              PropertyTree value);
/// Returns what was stored under `key` for `owner`, if anything.
std::optional<PropertyTree> recall(const PropertyTree &owner, const QByteArray &key);
/// Removes the memory of `owner` and returns it, as a list of children for its new owner.
std::vector<PropertyTree> takeMemory(PropertyTree &owner);

/// Copies the children of `now` that differ from those of `then` to `target`, if it has them too.
/// This carries edits of shared settings over to a type that is recalled.
void copyChangedChildren(const PropertyTree &then, const PropertyTree &now, PropertyTree &target);

} // namespace millrace::ui
