// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"
#include "engine/model/monitoring/event.h"

#include <QStringList>

#include <map>
#include <set>
#include <vector>

namespace millrace {

/// Selects the connectors of one channel that an alert watches.
struct AlertConnectors
{
    std::set<MetaDataId> enabled;
    std::set<MetaDataId> disabled;
    bool newDestinations = false; ///< Whether destinations in neither set are selected.

    bool operator==(const AlertConnectors &) const = default;
};

/// Selects the channels and connectors that an alert watches.
struct AlertChannels
{
    bool newChannelSource = false; ///< Applies to channels that are not listed below.
    bool newChannelDestination = false;
    std::set<ChannelId> enabled;
    std::set<ChannelId> disabled;
    std::map<ChannelId, AlertConnectors> partial;

    /// Returns whether the connector is selected. An empty `metaDataId` means the channel's own
    /// scripts, which are selected if any of its connectors is.
    bool select(const ChannelId &channelId, std::optional<MetaDataId> metaDataId) const;
    bool operator==(const AlertChannels &) const = default;
};

/// The condition under which an alert fires.
struct AlertTrigger
{
    bool isSupported = true; ///< False for the trigger of an OIE plugin.
    std::set<ErrorEventType> types;
    QString regex; ///< A Java pattern to find in the error text. Empty matches any text.
    AlertChannels channels;

    /// Returns whether `event` fires the alert. An unsupported trigger or an invalid regular
    /// expression matches nothing.
    bool matches(const ErrorEvent &event) const;
};

/// The local times at which no message is expected, and no condition fires an alert.
struct QuietHours
{
    /// Minutes after midnight. `from` may be the later one. If they are equal, no hour is quiet.
    int from = 0;
    int until = 0;
    bool includesWeekends = false; ///< Saturday and Sunday are quiet all day.

    bool operator==(const QuietHours &) const = default;
};

/// The limits beyond which an alert fires without an error. Zero means no limit.
struct AlertConditions
{
    static constexpr int maxLimit = 100'000'000;

    int maxWaiting = 0; ///< Messages in one queue.
    int maxWaitingMinutes = 0; ///< The age of the oldest of them.
    int maxFailingMinutes = 0;
    int maxSilentMinutes = 0; ///< Quiet hours do not count.
    QuietHours quietHours = {};
    int maxAttentionMinutes = 0; ///< Any row of Needs attention that has no limit of its own here.

    bool hasLimit() const
    {
        return maxWaiting + maxWaitingMinutes + maxFailingMinutes + maxSilentMinutes
            + maxAttentionMinutes
            > 0;
    }
    bool operator==(const AlertConditions &) const = default;
};

/// One recipient of an alert.
struct AlertAction
{
    QString protocol; ///< "Channel", "Email" or "User".
    QString recipient;
};

/// Recipients that share a subject and a body. Both are Velocity templates.
struct AlertActionGroup
{
    std::vector<AlertAction> actions;
    QString subject;
    QString bodyTemplate;
};

/// An alert: the errors and conditions it reacts to, and the notifications it sends. A plain value.
///
/// Only `document` is stored and exported; the other members are parsed from it.
struct Alert
{
    QString id;
    QString name;
    bool enabled = false;
    AlertTrigger trigger;
    std::vector<AlertActionGroup> actionGroups;
    PropertyTree document; ///< The complete `<alertModel>` element.
    /// OIE has neither of these. They are kept among the alert's properties, which it ignores.
    AlertConditions conditions = {}; ///< They apply to the channels of `trigger`.
    bool notifiesDesktop = false;
};

/// Returns whether Millrace can perform `action`. It has no user accounts to send to.
bool isActionSupported(const AlertAction &action);
/// Returns one message for each problem of `alert`: an unsupported trigger, an invalid regular
/// expression or an unsupported action.
QStringList alertProblems(const Alert &alert);
/// Returns one message for each part of `alert` that has no effect in OIE.
QStringList alertPortabilityWarnings(const Alert &alert);

} // namespace millrace
