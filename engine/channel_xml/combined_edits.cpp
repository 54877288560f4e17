// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/combined_edits.h"

#include "engine/channel_xml/document_parts.h"

#include <algorithm>

namespace millrace {

namespace {

void clearScripts(PropertyTree &parent)
{
    for (PropertyTree &child : parent.children) {
        if (isScriptElement(parent, child))
            child.text.clear();
        clearScripts(child);
    }
}

bool differOnlyInScripts(PropertyTree first, PropertyTree second)
{
    clearScripts(first);
    clearScripts(second);
    return first == second;
}

// Returns what tells an element from its siblings in all versions, if anything does.
QByteArray siblingIdentity(const PropertyTree &element)
{
    for (const char *key : {"id", "metaDataId", "name"}) {
        if (element.child(key))
            return element.name + '/' + element.value(key);
    }
    return element.name;
}

// Returns the only child of `other` that is a version of `wanted`, a child of `parent`, or null.
PropertyTree *counterpart(const PropertyTree &parent, const PropertyTree &wanted,
                          PropertyTree &other)
{
    const QByteArray identity = siblingIdentity(wanted);
    // Among steps that share a name, only one whose scripts are unchanged can be recognized.
    const bool isUnique = std::ranges::count(parent.children, identity, siblingIdentity) == 1
        && std::ranges::count(other.children, identity, siblingIdentity) == 1;
    const auto matches = [&](const PropertyTree &child) {
        if (siblingIdentity(child) != identity)
            return false;
        PropertyTree renumbered = child;
        if (wanted.child("sequenceNumber"))
            renumbered.set("sequenceNumber", wanted.value("sequenceNumber"));
        return isUnique || renumbered == wanted;
    };
    if (std::ranges::count_if(other.children, matches) != 1
        || std::ranges::count_if(parent.children, matches) != 1)
        return nullptr;
    return &*std::ranges::find_if(other.children, matches);
}

// Makes the changes from `base` to `edited`, which differ only in scripts, in `target`.
bool applyScriptEdits(const PropertyTree &base, const PropertyTree &edited, PropertyTree &target)
{
    if (base.children.empty()) {
        if (!target.children.empty() || (target.text != base.text && target.text != edited.text))
            return false;
        target.text = edited.text;
        return true;
    }
    std::vector<std::pair<size_t, PropertyTree *>> changed;
    for (size_t at = 0; at < base.children.size(); ++at) {
        if (base.children[at] != edited.children[at])
            changed.emplace_back(at, counterpart(base, base.children[at], target));
    }
    return std::ranges::all_of(changed, [&](const auto &entry) {
        const auto &[at, found] = entry;
        return found && applyScriptEdits(base.children[at], edited.children[at], *found);
    });
}

} // namespace

std::optional<PropertyTree> combineEdits(const PropertyTree &base, const PropertyTree &ours,
                                         const PropertyTree &theirs)
{
    if (PropertyTree result = theirs;
        differOnlyInScripts(base, ours) && applyScriptEdits(base, ours, result))
        return result;
    if (PropertyTree result = ours;
        differOnlyInScripts(base, theirs) && applyScriptEdits(base, theirs, result))
        return result;
    return std::nullopt;
}

} // namespace millrace
