// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/monitoring/alert.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/text/java/java_regex.h"

namespace millrace {

bool AlertChannels::select(const ChannelId &channelId, std::optional<MetaDataId> metaDataId) const
{
    if (enabled.count(channelId))
        return true;
    if (disabled.count(channelId))
        return false;
    const auto found = partial.find(channelId);
    if (found == partial.end()) {
        if (!metaDataId)
            return newChannelSource || newChannelDestination;
        return *metaDataId == sourceMetaDataId ? newChannelSource : newChannelDestination;
    }
    const AlertConnectors &connectors = found->second;
    if (!metaDataId)
        return !connectors.enabled.empty() || connectors.newDestinations;
    if (connectors.enabled.count(*metaDataId))
        return true;
    return connectors.newDestinations && *metaDataId != sourceMetaDataId
        && !connectors.disabled.count(*metaDataId);
}

bool AlertTrigger::matches(const ErrorEvent &event) const
{
    if (!isSupported)
        return false;

    const bool isError = event.type != ErrorEventType::Warning;
    if (!(isError && types.count(ErrorEventType::Any)) && !types.count(event.type))
        return false;

    // The broker does not know who has sent a message, so its failures may concern any channel.
    const bool isOfBroker = event.channelId.isEmpty()
        && event.type == ErrorEventType::DestinationConnector;
    if (!isOfBroker && !channels.select(event.channelId, event.metaDataId))
        return false;

    const Result<JavaRegex> pattern = JavaRegex::compile(regex);
    if (!pattern)
        return false;

    // If matching fails, a needless alert is better than a missed one.
    bool isMatch = true;
    (void)withinBudget({.processorTime = std::chrono::seconds(1)}, event.error.size(), {}, [&] {
        const Result<JavaRegexMatch> match = pattern->match(event.error);
        isMatch = !match || match->hasMatch();
    });
    return isMatch;
}

bool isActionSupported(const AlertAction &action)
{
    return action.protocol == "Channel"_L1 || action.protocol == "Email"_L1;
}

QStringList alertProblems(const Alert &alert)
{
    QStringList problems;
    const auto add = [&](const QString &problem) {
        problems << u"Alert \"%1\": %2"_s.arg(alert.name, problem);
    };
    if (!alert.trigger.isSupported)
        add(u"its trigger requires an unavailable plugin; it never fires"_s);
    if (const Result<JavaRegex> pattern = JavaRegex::compile(alert.trigger.regex); !pattern)
        add(u"its regular expression is wrong (%1); it never fires"_s.arg(pattern.error().message));
    for (const AlertActionGroup &group : alert.actionGroups) {
        for (const AlertAction &action : group.actions) {
            if (!isActionSupported(action)) {
                add(u"the action %1 to \"%2\" is preserved but not run: only Email and "
                    "Channel are supported"_s.arg(action.protocol, action.recipient));
            }
        }
    }
    return problems;
}

QStringList alertPortabilityWarnings(const Alert &alert)
{
    Diagnostics warnings;
    if (alert.conditions.hasLimit()) {
        warnings << diagnostic("oie-alert/conditions"_code, {alert.name});
    }
    if (alert.trigger.types.contains(ErrorEventType::Warning))
        warnings << diagnostic("oie-alert/warnings"_code, {alert.name});
    if (alert.notifiesDesktop)
        warnings << diagnostic("oie-alert/desktop"_code, {alert.name});
    return textsOf(warnings);
}

} // namespace millrace
