// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/model/config/property_tree.h"

#include <algorithm>
#include <climits>

namespace millrace {

/// The settings of a destination queue that OIE lacks. They are written as those of plugins,
/// because OIE rejects unknown elements anywhere else. See docs/reference/queues.md. A plain value.
struct RetrySettings
{
    static constexpr char giveUpKey[] = "pluginProperties/millrace.GiveUp/refusals";
    /// The HTTP statuses that count as refusals, which the connector reads.
    static constexpr char statusesKey[] = "pluginProperties/millrace.Refusals/httpStatuses";
    static constexpr char longestIntervalKey[] =
        "pluginProperties/millrace.Backoff/longestIntervalMillis";
    static constexpr char failsOnNackKey[] = "pluginProperties/millrace.Nack/fails";

    int giveUpAfter = 0; ///< The number of refusals that fail a message. Zero means never.
    int longestIntervalMillis = 0; ///< If it is not zero, the retry interval doubles up to this.
    /// Whether a NACK for the message is a refusal, even if the response is not validated.
    bool failsOnNack = false;

    /// Reads the settings from a connector's `<properties>`.
    static RetrySettings from(const PropertyTree &properties)
    {
        const auto read = [&properties](const char *key) {
            return int(std::clamp<qint64>(properties.number(key, 0), 0, INT_MAX));
        };
        return {read(giveUpKey), read(longestIntervalKey), properties.flag(failsOnNackKey, false)};
    }
};

/// Begins the paragraph that follows the receiver's words in the error of a message that was given
/// up.
inline constexpr auto givenUpLeadIn = "\n\nThe queue gave up after "_L1;
/// The paragraph that follows them if a user has taken the message out of its queue.
inline constexpr auto takenOutNote = "\n\nThe message was taken out of the queue."_L1;

} // namespace millrace
