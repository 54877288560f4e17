// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The broker's settings and names as text, for the database and the command line. The functions
/// are thread-safe, and fail with Invalid, naming the setting.

#include "engine/base/result.h"
#include "engine/model/messaging/broker.h"

#include <QMap>

namespace millrace::broker {

/// Values by the name of the setting, such as "maxNumMsgs".
using SettingValues = QMap<QString, QString>;

SettingValues toValues(const DestinationSettings &settings);
/// Returns `settings` with `values` applied. Numbers may end in k or m, for 1024 and its square.
Result<DestinationSettings> withValues(DestinationSettings settings, const SettingValues &values);
/// Leaves out the users.
SettingValues toValues(const Settings &settings);
Result<Settings> withValues(Settings settings, const SettingValues &values);

/// Parses "queue://name" or "topic://name". Returns nothing for any other text.
std::optional<DestinationName> parseAddress(const QString &address);
/// Returns whether a subscription to `pattern` gets the messages of `topic`. In a pattern, "*"
/// stands for one segment, "**" for one or more, and ">" for any number.
bool matchesPattern(const QString &pattern, const QString &topic);

/// The MessageTrace::deathReason of a message for a topic that no subscription wanted.
inline constexpr QLatin1String noSubscriber{"NO_SUBSCRIBER"};
/// The error of a connection to the embedded broker while the user has taken it offline.
inline constexpr QLatin1String offlineError{"the broker is offline"};

} // namespace millrace::broker
