// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The parts of the AS4 example, in which a hospital sends files to an archive in the same
/// workspace. The functions are thread-safe.

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/as4.h"

namespace millrace::authoring::as4_example {

inline const ChannelId senderId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d07"_s;
inline const ChannelId receiptsId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d08"_s;
inline const ChannelId receiverId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d09"_s;
/// These two are party IDs, and the aliases of those parties' certificates.
inline const QString hospital = u"example-hospital"_s;
inline const QString archive = u"example-archive"_s;
/// Where the search for free ports begins.
inline constexpr int firstPort = 8440;

/// Returns the file of the channel "send", "receipts" or "receive".
QByteArray channelFile(const QString &name, int port, const QString &folder);
/// Returns the policies and profiles that `existing` lacks, for the ports of the two listeners.
as4::Configuration missingConfiguration(const as4::Configuration &existing,
                                        const Result<ChannelConfig> &receiver,
                                        const Result<ChannelConfig> &receipts);
/// Returns a file of 4 MB to send.
QByteArray measurements();

} // namespace millrace::authoring::as4_example
