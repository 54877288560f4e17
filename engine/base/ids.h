// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Aliases for the identifiers and timestamps used throughout the engine.

#include <QString>

namespace millrace {

using ChannelId = QString; ///< Opaque; usually a UUID.
using MessageId = qint64; ///< Unique within a channel, starting at 1.
using MetaDataId = int; ///< A channel's connector: 0 is the source, 1 and up are destinations.
using LocalChannelId = qint64; ///< The number in the names of a channel's database tables.
using Timestamp = qint64; ///< Milliseconds since 1970-01-01 UTC; 0 means not set.

inline constexpr MetaDataId sourceMetaDataId = 0;

} // namespace millrace
