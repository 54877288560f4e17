// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes backups and channel group exports in OIE's format, which readChannels() reads. The
/// functions return UTF-8, cannot fail and are thread-safe.

#include "engine/channel_xml/channel_reader.h"

namespace millrace {

/// Returns a `<serverConfiguration>` document. `date` is for display only. Users are
/// omitted because Millrace has none.
QByteArray writeServerConfiguration(const ImportFile &workspace, const QString &date);
/// Returns a `<channelGroup>` document that embeds the channel `documents`.
QByteArray writeGroupFile(const ChannelGroup &group, const std::vector<PropertyTree> &documents);

} // namespace millrace
