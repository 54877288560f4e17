// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Separates the meaning of an imported message from the way in which OIE has stored it. See
/// docs/reference/testing.md. The functions are thread-safe and cannot fail.

#include "engine/channel_tests/changing_values.h"
#include "engine/model/channel_test.h"

namespace millrace {

/// Rewrites the errors and the Sent content of a connector message and of its replay, so that they
/// are equal if they mean the same.
void alignWithImported(ConnectorMessage &imported, ConnectorMessage &rerun);

/// Why a difference from an imported message is not a change.
struct Explanation
{
    enum class Kind {
        Deliberate, ///< docs/compatibility.md lists it.
        NotComparable, ///< OIE has not stored the value itself.
    };
    Kind kind = Kind::Deliberate;
    QString text;
};
/// Whether a channel is known to be the one that has processed its imported messages.
enum class ChannelVersion { MayBeEdited, Original };
/// Returns the explanations of some `differences` in one message, by their path.
QMap<QString, Explanation> explainDifferences(const std::vector<TestDifference> &differences,
                                              const ChannelConfig &channel, ChannelVersion version);

/// Like differsByRun(), for a first value from a server whose time zone is unknown.
bool differsByRunInAnyZone(const QString &first, const TimeSpan &firstSpan, const QString &second,
                           const TimeSpan &secondSpan);

} // namespace millrace
