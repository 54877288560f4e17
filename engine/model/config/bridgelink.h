// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The names of the variables that describe a message's header. OIE sets `mirth_type` and
/// `mirth_source`, and its sibling BridgeLink calls them `message_type` and `message_source` since
/// version 4.5.4. Millrace stores only OIE's names. The functions are thread-safe.

#include "engine/model/config/property_tree.h"

#include <array>

namespace millrace {

/// One variable under both of its names.
struct HeaderVariable
{
    QStringView inOie;
    QStringView inBridgeLink;
};
inline constexpr std::array<HeaderVariable, 2> headerVariables{
    {{u"mirth_source", u"message_source"}, {u"mirth_type", u"message_type"}}};

/// Returns OIE's name if `name` is one of BridgeLink's, and otherwise `name`.
QString oieVariableName(const QString &name);

/// Returns whether a version, such as "26.3.1", is one of BridgeLink with its own names. Both
/// products have a version 4.6. For those, the mappings of the `<metaDataColumn>` children of
/// `columns` decide. `columns` may be null.
bool isBridgeLink(const QString &version, const PropertyTree *columns);
/// Returns whether BridgeLink has written this `<channel>`.
bool isBridgeLinkChannel(const PropertyTree &channel);

} // namespace millrace
