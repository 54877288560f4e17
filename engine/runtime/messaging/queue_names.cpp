// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/messaging/queue_names.h"

#include "engine/authoring/broker_address.h"
#include "engine/channel/channel_builder.h"
#include "engine/model/settings/property_values.h"

#include <QSet>

namespace millrace {

namespace {

struct QueueUse
{
    const ConnectorConfig *connector = nullptr;
    QString queue;
};

std::vector<QueueUse> queueUsesOf(const ChannelConfig &config)
{
    std::vector<QueueUse> uses;
    const auto add = [&uses](const ConnectorConfig &connector) {
        const auto named = authoring::embeddedDestinationOf(connector);
        if (named && named->kind == broker::DestinationKind::Queue && !named->name.isEmpty()
            && !hasVariable(named->name.toUtf8()))
            uses.push_back({&connector, named->name});
    };
    add(config.source);
    for (const ConnectorConfig &destination : config.destinations) {
        if (destination.enabled)
            add(destination);
    }
    return uses;
}

// Returns the queue that `use` was probably meant to name, or an empty string.
QString queueMeantBy(const QueueUse &use, const std::vector<QueueUse> &all)
{
    QSet<QString> atThisEnd;
    QStringList atOtherEnd;
    for (const QueueUse &each : all) {
        if (each.connector->mode == use.connector->mode)
            atThisEnd << each.queue;
        else
            atOtherEnd << each.queue;
    }
    if (atOtherEnd.contains(use.queue))
        return {};
    atOtherEnd.removeIf([&](const QString &queue) { return atThisEnd.contains(queue); });
    return authoring::brokerNameMeantBy(use.queue, atOtherEnd);
}

} // namespace

std::vector<ChannelProblem> checkQueueNames(const ChannelConfig &config,
                                            const ValidationContext &context)
{
    const std::vector<QueueUse> own = queueUsesOf(config);
    if (own.empty())
        return {};

    // A channel that sends to its own source's queue would loop, so its uses suggest nothing.
    std::vector<QueueUse> others;
    for (const OtherChannel &other : context.otherChannels)
        std::ranges::copy(*other.analysis(queueUsesOf), std::back_inserter(others));

    std::vector<ChannelProblem> problems;
    for (const QueueUse &use : own) {
        const QString meant = queueMeantBy(use, others);
        if (meant.isEmpty() || std::ranges::count(own, meant, &QueueUse::queue) > 0)
            continue;
        const ConnectorConfig &connector = *use.connector;
        problems.push_back({connector.isSource()
                                ? diagnostic("misspelled-queue/listener"_code, {use.queue, meant})
                                : diagnostic("misspelled-queue/sender"_code, {use.queue, meant}),
                            {connector.metaDataId, ProblemPart::Properties,
                             QString::fromLatin1(authoring::destinationNameKey)},
                            describeConnector(connector)});
    }
    return problems;
}

} // namespace millrace
