// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The first example: a channel that queues admissions for a laboratory, archives them and lists
/// them for a ward, and a channel that stands in for that laboratory. Thread-safe; cannot fail.

#include "engine/base/literals.h"
#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"

namespace millrace::authoring::adt_example {

inline const ChannelId labId = u"5b1a7f0e-7b0c-4e0a-9d57-0a4a1c9f1d04"_s;
constexpr int firstLabPort = 6671;
/// How many sample messages a new example is sent.
constexpr int sampleCount = 5;

/// Returns the file of the laboratory, which listens on `port` and writes below `folder`.
QByteArray labFile(int port, const QString &folder);
/// Returns the file of the main channel. Unlike resources/examples/adt_example.xml, which needs no
/// other system, it writes below `folder`, and sends to `lab` if that exists and has a port.
QByteArray channelFile(int port, const QString &folder, const Result<ChannelConfig> &lab);
/// Makes the first destination of another example write to `folder`.
QByteArray withFileWriter(const QByteArray &example, const QString &folder);
/// Returns 20 updates with the control IDs 01 to 20: five for each of four patients in turn.
std::vector<QByteArray> numberedMessages();

} // namespace millrace::authoring::adt_example
