// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/type_memory.h"

#include "ui/common/document/tree_change.h"

#include <algorithm>
#include <utility>

namespace millrace::ui {

namespace {

constexpr char memoryName[] = "*memory"; // Not a valid XML name, so it cannot clash.

} // namespace

void TypeMemory::attachTo(PropertyTree &document) const
{
    if (m_entries) {
        for (const Entry &entry : *m_entries)
            elementAt(document, entry.path).children.push_back(entry.memory);
    }
    if (!document.child(memoryName)) // It tells remember() that takeFrom() will follow.
        document.children.push_back({memoryName, {}, {}, {}});
}

TypeMemory TypeMemory::takeFrom(PropertyTree &document)
{
    std::vector<Entry> entries;
    std::vector<size_t> path;
    collect(document, path, entries);
    TypeMemory taken;
    taken.m_entries = std::make_shared<const std::vector<Entry>>(std::move(entries));
    return taken;
}

bool TypeMemory::isAttachedTo(const PropertyTree &document)
{
    return document.child(memoryName);
}

TypeMemory TypeMemory::lasting() const
{
    std::vector<Entry> entries = m_entries ? *m_entries : std::vector<Entry>();
    for (Entry &entry : entries) {
        std::erase_if(entry.memory.children, [](const PropertyTree &value) {
            return !value.name.startsWith(lastingPrefix);
        });
    }
    TypeMemory kept;
    kept.m_entries = std::make_shared<const std::vector<Entry>>(std::move(entries));
    return kept;
}

void TypeMemory::collect(PropertyTree &element, std::vector<size_t> &path,
                         std::vector<Entry> &entries)
{
    for (PropertyTree &memory : takeMemory(element))
        entries.push_back({path, std::move(memory)});
    for (size_t at = 0; at < element.children.size(); ++at) {
        path.push_back(at);
        collect(element.children[at], path, entries);
        path.pop_back();
    }
}

void remember(const PropertyTree &document, PropertyTree &owner, const QByteArray &key,
              PropertyTree value)
{
    if (!document.child(memoryName))
        return;
    if (!owner.child(memoryName))
        owner.children.push_back({memoryName, {}, {}, {}});
    std::vector<PropertyTree> &values = owner.child(memoryName)->children;
    std::erase_if(values, [&key](const PropertyTree &each) { return each.name == key; });
    values.push_back({key, {}, {}, {std::move(value)}});
}

std::optional<PropertyTree> recall(const PropertyTree &owner, const QByteArray &key)
{
    const PropertyTree *memory = owner.child(memoryName);
    const PropertyTree *value = memory ? memory->child(key) : nullptr;
    return value ? std::optional(value->children.front()) : std::nullopt;
}

std::vector<PropertyTree> takeMemory(PropertyTree &owner)
{
    std::vector<PropertyTree> taken;
    if (PropertyTree *memory = owner.child(memoryName)) {
        taken.push_back(std::move(*memory));
        owner.children.erase(owner.children.begin() + (memory - owner.children.data()));
    }
    return taken;
}

void copyChangedChildren(const PropertyTree &then, const PropertyTree &now, PropertyTree &target)
{
    for (const PropertyTree &child : now.children) {
        const PropertyTree *before = then.child(child.name);
        PropertyTree *shared = target.child(child.name);
        if (shared && (!before || *before != child))
            *shared = child;
    }
}

} // namespace millrace::ui
