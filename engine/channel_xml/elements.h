// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helpers for reading and building the elements of OIE's files. Internal to this module. None of
/// them can fail, and all are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

#include <algorithm>
#include <optional>

namespace millrace {

/// Returns an ErrorCode::Invalid error with the message `text`.
inline Error invalid(const QString &text)
{
    return Error{ErrorCode::Invalid, text};
}

/// Returns an element without attributes or children.
inline PropertyTree element(const QByteArray &name, const QByteArray &text = {})
{
    return {name, {}, text, {}};
}

/// Returns "true" or "false".
inline QByteArray flagText(bool flag)
{
    return flag ? "true" : "false";
}

/// Returns the text of `tree` without surrounding white space.
inline QString trimmedText(const PropertyTree &tree)
{
    return QString::fromUtf8(tree.text).trimmed();
}

/// Returns the children of the element at `path`, or an empty list if there is no such element.
inline const std::vector<PropertyTree> &childrenOf(const PropertyTree &tree, QByteArrayView path)
{
    static const std::vector<PropertyTree> none;
    const PropertyTree *found = tree.find(path);
    return found ? found->children : none;
}

/// Returns an `<entry>` of a map from strings to strings.
inline PropertyTree mapEntry(const QByteArray &key, const QByteArray &value)
{
    return {"entry", {}, {}, {element("string", key), element("string", value)}};
}

/// Returns the element at `path`. Missing elements are appended to their parents.
inline PropertyTree &ensureElement(PropertyTree &tree, QByteArrayView path)
{
    if (!tree.find(path))
        tree.set(path, {});
    return *tree.find(path);
}

/// Removes and returns the first child with this name, if there is one.
inline std::optional<PropertyTree> takeChild(PropertyTree &parent, const QByteArray &name)
{
    const auto found = std::ranges::find(parent.children, name, &PropertyTree::name);
    if (found == parent.children.end())
        return std::nullopt;
    PropertyTree child = std::move(*found);
    parent.children.erase(found);
    return child;
}

/// Replaces or adds an attribute.
inline void setAttribute(PropertyTree &tree, const QByteArray &name, const QByteArray &value)
{
    std::erase_if(tree.attributes, [&name](const auto &pair) { return pair.first == name; });
    tree.attributes.emplace_back(name, value);
}

} // namespace millrace
