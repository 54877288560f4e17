// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the members of a JSON object. Internal to this module. Reentrant.

#include "engine/text/json_tree.h"

#include <algorithm>

namespace millrace::fhir {

/// Returns the member called `name`, or null.
inline const JsonNode *memberOf(const JsonNode &object, const QString &name)
{
    const auto found = std::ranges::find(object.children, '"' + name.toUtf8() + '"',
                                         &JsonNode::name);
    return found == object.children.end() ? nullptr : &*found;
}

/// Returns the text of that member, or an empty string unless it is a string.
inline QString stringMember(const JsonNode &object, const QString &name)
{
    const JsonNode *member = memberOf(object, name);
    return member ? unquoteJson(member->scalar).value_or(QString()) : QString();
}

} // namespace millrace::fhir
