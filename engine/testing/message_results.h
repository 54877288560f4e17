// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns processed messages into TestResults, and compares those. The functions are thread-safe and
/// cannot fail.

#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"
#include "engine/model/testing/channel_test.h"
#include "engine/testing/ignore_rules.h"

namespace millrace {

/// Selects the optional parts of TestResults.
struct ResultScope
{
    QStringList maps; ///< Some of comparableMaps.
    /// Which settings of the Sent content count, besides the payload. Those of the queue are not
    /// among All.
    enum class Settings { Templates, All };
    Settings settings = Settings::Templates;
};

/// Returns the results of a message that `channel` processed. Attachment tokens lose their IDs.
TestResults resultsOf(const Message &message, const ChannelConfig &channel,
                      const ResultScope &scope);

/// Returns the syntax of the content in a part.
TextFormat partFormat(const QString &part, const QByteArray &content, const ChannelConfig &channel);

/// Returns all differences, those of the source first.
std::vector<TestDifference> compareResults(const TestResults &expected, const TestResults &actual,
                                           const ChannelConfig &channel, const IgnoreRules &rules);

/// Removes what merely follows from a changed status: all but the status and the error of that
/// connector, and for the source, the destinations too.
void removeConsequences(std::vector<TestDifference> &differences);

} // namespace millrace
