// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/deployment_record.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/store/message_store.h"
#include "engine/workspace/channel_repository.h"

#include <QDateTime>

namespace millrace {

namespace {

// Each channel has one setting, such as "PAUSED" or "STARTED FAILED".
const QString deploymentsCategory = u"deployments"_s;
// A channel's setting lists the numbers of the destinations, such as "1 3".
const QString stoppedDestinationsCategory = u"stoppedDestinations"_s;
// This setting tells an empty record from a missing one.
const QString recordMarkerCategory = u"workspace"_s;
const QString recordMarkerName = u"recordsDeployments"_s;

// In the order of InitialState.
QStringList recordedStateNames()
{
    return {u"STARTED"_s, u"PAUSED"_s, u"STOPPED"_s};
}

// These follow the state's name. In the order of DeploymentRecord::Starts.
QStringList recordedStartSuffixes()
{
    return {QString(), u" FAILED"_s, u" NEW"_s};
}

} // namespace

Result<void> DeploymentRecord::load(ChannelRepository &channels, MessageStore &messages)
{
    ASSIGN_OR_RETURN(const auto marker, m_store.setting(recordMarkerCategory, recordMarkerName));
    if (!marker.has_value())
        return create(channels, messages);
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(deploymentsCategory));
    ASSIGN_OR_RETURN(const auto stopped, m_store.settings(stoppedDestinationsCategory));
    const std::lock_guard lock(m_mutex);
    for (const auto &[id, text] : stopped) {
        for (const QString &number : text.split(u' '))
            m_stoppedDestinations[id].insert(number.toInt());
    }
    for (const auto &[id, text] : stored) {
        const QString name = text.section(u' ', 0, 0);
        const qsizetype state = recordedStateNames().indexOf(name);
        const qsizetype starts = recordedStartSuffixes().indexOf(text.sliced(name.size()));
        m_entries[id] = {state < 0 ? InitialState::Stopped : InitialState(state),
                         starts < 0 ? Starts::NeverSucceeded : Starts(starts)};
    }
    return {};
}

Result<StoredSettings> DeploymentRecord::resetChanges(ConfigurationStore &store)
{
    StoredSettings changes{{recordMarkerCategory, recordMarkerName, u"true"_s}};
    ASSIGN_OR_RETURN(const QStringList ids, store.settingNames(deploymentsCategory));
    for (const QString &id : ids)
        changes.push_back({deploymentsCategory, id, std::nullopt});
    return changes;
}

Result<void> DeploymentRecord::create(ChannelRepository &channels, MessageStore &messages)
{
    const std::unique_ptr<MessageReader> reader = messages.openReader();
    for (const ChannelRepository::ConfigPtr &config : channels.all()) {
        // A channel gets its message tables when it is first deployed.
        const Result<MessageId> highest = reader->highestId(config->id);
        Result<void> saved;
        if (!highest && highest.error().code == ErrorCode::NotFound)
            saved = channels.distrust(config->id);
        else if (config->enabled)
            saved = write(config->id, Entry{config->initialState, Starts::Succeeded});
        if (!saved)
            return saved;
    }
    return m_store.saveSetting(recordMarkerCategory, recordMarkerName, u"true"_s);
}

std::optional<DeploymentRecord::Entry> DeploymentRecord::entry(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_entries.find(id);
    return found == m_entries.end() ? std::nullopt : std::optional(found->second);
}

std::optional<InitialState> DeploymentRecord::state(const ChannelId &id) const
{
    const std::optional<Entry> recorded = entry(id);
    return recorded ? std::optional(recorded->state) : std::nullopt;
}

PortClaim DeploymentRecord::portClaim(const ChannelId &id) const
{
    const std::optional<Entry> recorded = entry(id);
    if (!recorded || recorded->starts == Starts::NeverSucceeded)
        return PortClaim::None;
    if (recorded->starts == Starts::FailedLast || recorded->state != InitialState::Started)
        return PortClaim::Former;
    return PortClaim::Current;
}

void DeploymentRecord::add(const DeployedVersion &version)
{
    const ChannelId &id = version.channel.id;
    {
        const std::lock_guard lock(m_mutex);
        m_deployments.emplace_back(id, QDateTime::currentMSecsSinceEpoch());
    }
    if (const Result<void> saved = m_versions.save(version); !saved) {
        Log::error("engine",
                   u"The deployed version was not recorded, so a restart will undo it. "_s
                       + saved.error().message,
                   {{"channelId", id}});
        return;
    }

    const std::optional<Entry> before = entry(id);
    const Starts starts = before ? before->starts : Starts::NeverSucceeded;
    writeOrLog(id, Entry{version.channel.initialState, starts});
}

std::vector<std::pair<ChannelId, Timestamp>> DeploymentRecord::takeDeployments()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_deployments, {});
}

void DeploymentRecord::setGlobalDeployCode(const WorkspaceCode &code)
{
    if (const Result<void> saved = m_versions.saveGlobalDeployCode(code); !saved) {
        Log::error("engine",
                   u"The global deploy script was not recorded, so a restart will run the previous "
                   "one. "_s
                       + saved.error().message);
    }
}

void DeploymentRecord::update(const ChannelId &id, InitialState state)
{
    if (const std::optional<Entry> before = entry(id); before && !m_isFrozen)
        writeOrLog(id, Entry{state, before->starts});
}

void DeploymentRecord::noteStart(const ChannelId &id)
{
    if (const std::optional<Entry> before = entry(id))
        writeOrLog(id, Entry{before->state, Starts::Succeeded});
}

void DeploymentRecord::noteFailedStart(const ChannelId &id)
{
    if (const std::optional<Entry> before = entry(id);
        before && before->starts == Starts::Succeeded)
        writeOrLog(id, Entry{before->state, Starts::FailedLast});
}

void DeploymentRecord::remove(const ChannelId &id)
{
    const bool wasRecorded = state(id).has_value();
    writeOrLog(id, std::nullopt);
    if (wasRecorded && !state(id))
        (void)m_versions.remove(id); // Without a state, a version that stays is not restored.
}

std::set<MetaDataId> DeploymentRecord::stoppedDestinations(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_stoppedDestinations.find(id);
    return found == m_stoppedDestinations.end() ? std::set<MetaDataId>() : found->second;
}

void DeploymentRecord::setStoppedDestinations(const ChannelId &id,
                                              const std::set<MetaDataId> &stopped)
{
    const std::lock_guard writing(m_writeMutex);
    if (const std::lock_guard lock(m_mutex);
        std::exchange(m_stoppedDestinations[id], stopped) == stopped)
        return;

    QStringList numbers;
    for (const MetaDataId destination : stopped)
        numbers << QString::number(destination);
    const Result<void> saved = stopped.empty()
        ? m_store.removeSetting(stoppedDestinationsCategory, id)
        : m_store.saveSetting(stoppedDestinationsCategory, id, numbers.join(u' '));
    if (!saved) {
        Log::error("engine",
                   u"The destination's new state was not saved, so a restart will undo it. "_s
                       + saved.error().message,
                   {{"channelId", id}});
    }
}

Result<void> DeploymentRecord::write(const ChannelId &id, std::optional<Entry> wanted)
{
    if (entry(id) == wanted)
        return {};

    const auto textOf = [](const Entry &each) -> QString {
        return recordedStateNames().at(int(each.state))
            + recordedStartSuffixes().at(int(each.starts));
    };
    const std::lock_guard writing(m_writeMutex);
    Result<void> saved = wanted ? m_store.saveSetting(deploymentsCategory, id, textOf(*wanted))
                                : m_store.removeSetting(deploymentsCategory, id);
    const std::lock_guard lock(m_mutex);
    if (saved && wanted)
        m_entries[id] = *wanted;
    else if (saved)
        m_entries.erase(id);
    return saved;
}

void DeploymentRecord::writeOrLog(const ChannelId &id, std::optional<Entry> wanted)
{
    if (const Result<void> saved = write(id, wanted); !saved) {
        Log::error("engine",
                   u"The channel's new state was not saved, so a restart will undo it. "_s
                       + saved.error().message,
                   {{"channelId", id}});
    }
}

} // namespace millrace
