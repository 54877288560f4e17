// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns processed messages into TestResults, and compares those. The functions are thread-safe and
/// cannot fail.

#include "engine/authoring/content/outline.h"
#include "engine/base/literals.h"
#include "engine/model/testing/channel_test.h"
#include "engine/testing/ignore_rules.h"

#include <functional>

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

/// Returns a text that is the same only for differences that the caller would treat alike.
using DifferenceClass = std::function<QString(const TestDifference &)>;

/// Returns all differences, those of the source first.
///
/// With `classOf`, only the first 500 of a part are sure to be described. Each further one is
/// added to the count of an earlier one, if there is one with the same field of a list, the same
/// verdict of `rules`, the same missing value and the same class.
std::vector<TestDifference> compareResults(const TestResults &expected, const TestResults &actual,
                                           const ChannelConfig &channel, const IgnoreRules &rules,
                                           const DifferenceClass &classOf = {});

/// Removes what merely follows from a changed status: all but the status and the error of that
/// connector, and for the source, the destinations too.
void removeConsequences(std::vector<TestDifference> &differences);

} // namespace millrace
