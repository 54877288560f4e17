// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The stored form of an as4::Transfer, with which its record begins. The functions are reentrant.

#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/as4.h"

class QDataStream;

namespace millrace::as4 {

/// Sets the version of `stream`, and writes `transfer`.
void writeSummary(QDataStream &stream, const Transfer &transfer);
/// Sets the version of `stream`, and reads `transfer`. Returns false if the data is damaged.
bool readSummary(QDataStream &stream, Transfer &transfer);

/// A transfer that version 1.1 has stored does not know its destination. Returns whether `chosen`
/// has all that can have made it, enabled or not: the AS4 Senders, or any if none is left.
bool coversUnknownTransfers(const ChannelConfig &channel, const std::vector<MetaDataId> &chosen);

} // namespace millrace::as4
