// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/literals.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace millrace {

/// The workspace-wide settings of the Data Pruner, validated when they are saved. Retention periods
/// are set per channel in PruningSettings.
struct PrunerSettings
{
    bool enabled = false; ///< Enables scheduled runs. Manual runs are always allowed.
    QString schedule = u"0 0 * * * ?"_s; ///< A Quartz cron expression.
    int blockSize = 1000; ///< Messages per block, from 50 to 10000.
    bool archives = false; ///< Whether messages are archived before removal.
    QString archiveFolder;
    std::optional<int> eventDays = {}; ///< Retention of the event log. Unset means forever.

    bool operator==(const PrunerSettings &) const = default;
};

/// The result of pruning one channel.
struct PruneReport
{
    ChannelId channelId;
    QString channelName;
    std::optional<Timestamp> messagesBefore; ///< The cutoff for removing messages.
    std::optional<Timestamp> contentsBefore; ///< The cutoff for removing content.
    qint64 messages = 0; ///< The number of messages removed.
    qint64 contents = 0; ///< The number of messages whose content was removed.
    QStringList archives; ///< The archive files written.
    bool isHalted = false;
    QString problem; ///< The error message; empty on success.
    qint64 milliseconds = 0;
};

} // namespace millrace
