// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The values that a new channel or connector starts with, in the window, the templates and the
/// commands. They are those of OIE, unless that would lose, repeat, reorder or expose messages; see
/// docs/reference/connectors.md. The functions are thread-safe and cannot fail.

#include "engine/model/config/connector_type_info.h"

namespace millrace::authoring {

/// The OIE version that newly created elements declare.
inline constexpr char fileVersion[] = "4.5.2";

/// Returns the `<properties>` element of a new connector, before its rules are applied.
PropertyTree startingProperties(const ConnectorTypeInfo &type);
/// Returns the rules for those starting values of `type` that depend on the data type or source.
std::vector<SettingRule> startingRules(const ConnectorTypeInfo &type);
/// Returns the `<properties>` element of a new channel.
PropertyTree startingChannelProperties();

/// Returns whether a new destination of this type has a queue, if the storage mode has queues and
/// the sender does not wait for it.
bool startsWithQueue(const ConnectorTypeInfo &type);
/// Returns whether the source's response is made from that of `destination`, an element of
/// `document`. With a queue, the sender would not learn what became of its message.
bool isAwaitedBySender(const PropertyTree &document, const PropertyTree &destination);
/// Turns off the queue of a new `destination` for which isAwaitedBySender() holds.
void removeQueueIfAwaited(const PropertyTree &document, PropertyTree &destination);

} // namespace millrace::authoring
