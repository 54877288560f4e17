// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"

namespace millrace {

/// Replaces the values of HTTP headers that carry credentials, such as Authorization and Cookie, by
/// asterisks. It covers the source map, entries of the other maps whose key contains "header", and
/// copies of those values in the maps. Returns whether there were any. Thread-safe.
bool maskCredentials(ConnectorMessage &message);

} // namespace millrace
