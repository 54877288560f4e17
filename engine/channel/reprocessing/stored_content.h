// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says whether the Sent content of a failure can be sent again, and what speaks against that. Only
/// recorded facts are used; no script is searched. Thread-safe.

#include "engine/channel/reprocessing/channel_inputs.h"
#include "engine/channel/settings/outgoing_properties.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/run_record.h"
#include "engine/model/queries/message_jobs.h"

namespace millrace {

struct CompiledChannel;

/// Returns whether a destination runs a script instead of sending content.
bool isScriptDestination(const ConnectorConfig &destination);
/// Returns the enabled destinations before `destination` in its chain.
std::vector<MetaDataId> precedingInChain(const ChannelConfig &channel, MetaDataId destination);
/// Returns what a destination had when its first send began.
StateBeforeSend stateBeforeSend(const ConnectorMessage &row);

/// Gives the Sent content of `row` the current address, and returns whether that has changed it.
/// Fails with Invalid if the content is unusable, or an edited address needs a global map.
Result<bool> updateAddress(ConnectorMessage &row, const OutgoingProperties &properties,
                           const ScriptMaps &sharedMaps);

/// What is known about sending the stored content of one failure.
struct StoredContentVerdict
{
    /// If it is set, the content cannot be sent, and the other members are empty.
    std::optional<StoredContentObstacle> obstacle = {};
    /// FollowerSkipped is left to the caller, because it depends on other messages.
    std::set<StoredContentConcern> concerns = {};
    QString server = {}; ///< See OutgoingProperties::serverOf().
    bool needsConfirmation = false; ///< See StoredContentPlan::serversToConfirm.
};

/// Judges stored content against one version of a channel, which it does not keep alive.
class StoredContentCheck
{
public:
    explicit StoredContentCheck(const CompiledChannel &deployed);
    /// What `services` refers to must outlive this object.
    StoredContentCheck(const ChannelConfig &saved, const ChannelServices &services);

    const ChannelConfig &channel() const { return m_channel; }
    const ChannelInputs &inputs() const { return m_inputs; }
    bool hasPostprocessor() const { return m_hasPostprocessor; } ///< Its own, or the global one.

    /// Judges the latest content of an enabled destination that lacks `message`.
    StoredContentVerdict judge(const Message &message, MetaDataId id) const;
    /// Returns the server that Sent content of a destination names, or an empty string.
    QString serverOf(MetaDataId id, const QByteArray &sent) const;

private:
    bool hasUsableContent(const Message &message, MetaDataId id) const;
    std::set<StoredContentConcern> concernsAt(const Message &message, MetaDataId id) const;
    bool exposesCredentials(const TemplateScope &scope) const;

    ChannelConfig m_channel;
    ChannelInputs m_inputs;
    bool m_hasPostprocessor;
    WarningPolicy m_warningPolicy;
    const ConfigurationValues *m_configuration;
    std::map<MetaDataId, OutgoingProperties> m_properties;
};

} // namespace millrace
