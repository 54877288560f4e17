// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helpers for reading and building the elements of OIE's files. Internal to this module. None of
/// them can fail, and all are reentrant.

#include "engine/base/result.h"
#include "engine/model/property_tree.h"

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

} // namespace millrace
