// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says what a test is about to expect that a deployed channel may not do. The functions return one
/// English sentence for each fact, which may quote the message. They are thread-safe and cannot
/// fail.

#include "engine/model/testing/channel_test.h"

namespace millrace {

/// Returns the answers that a preview has made up, its warnings, and the errors of its scripts
/// that no message has.
QStringList assumptionsIn(const PreviewResult &trace, const ChannelConfig &channel);

/// Returns the errors among `results`, with their parts.
QStringList expectedErrors(const TestResults &results);

} // namespace millrace
