// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/channel_repository.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/revision.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/store/config/separate_settings.h"
#include "engine/workspace/sample_repository.h"
#include "engine/workspace/shared_code.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <QDateTime>
#include <QSet>

#include <algorithm>

namespace millrace {

namespace {

// One setting per channel that needs review. The value is the XML of its trusted version.
const QString unreviewedCategory = u"unreviewedChannels"_s;
const QString noTrustedVersion = u"none"_s;
// The time of each channel's last change. In the document, it would make equal channels differ.
const QString modifiedCategory = u"channelModified"_s;

std::optional<ChannelConfig> copyOfChannel(const ChannelRepository::ConfigPtr &channel)
{
    return channel ? std::optional(*channel) : std::nullopt;
}

} // namespace

Error noSuchChannel(const ChannelId &id)
{
    return {ErrorCode::NotFound, u"There is no channel with the id %1"_s.arg(id)};
}

Result<void> ChannelRepository::load()
{
    ASSIGN_OR_RETURN(const auto stored, m_store.channels());
    ASSIGN_OR_RETURN(const auto modified, separateSettings(m_store, modifiedCategory));
    for (const StoredChannel &row : stored) {
        auto file = readChannels(row.xml);
        if (!file || file->channels.size() != 1) {
            const QString reason = file ? u"It holds %1 channels"_s.arg(file->channels.size())
                                        : file.error().message;
            Log::error("engine",
                       u"A stored channel can't be read; it is preserved but not used. "_s + reason,
                       {{"channel", row.name}});
            continue;
        }
        ChannelConfig &config = file->channels.front();
        const auto date = modified.find(row.id);
        config.lastModified = date != modified.end() && date->second ? date->second->toLongLong()
                                                                     : 0;
        const std::lock_guard lock(m_mutex);
        m_channels[row.id] = std::make_shared<const ChannelConfig>(std::move(config));
    }
    return loadReviewMarks();
}

Result<void> ChannelRepository::loadReviewMarks()
{
    ASSIGN_OR_RETURN(const auto marks, separateSettings(m_store, unreviewedCategory));
    for (const auto &[id, xml] : marks) {
        ConfigPtr replaced;
        // A damaged mark still counts, and the whole channel is then reviewed.
        if (auto file = readChannels(xml ? xml->toUtf8() : QByteArray());
            file && file->channels.size() == 1)
            replaced = std::make_shared<const ChannelConfig>(std::move(file->channels.front()));
        const std::lock_guard lock(m_mutex);
        m_unreviewed[id] = replaced;
    }
    return {};
}

// Moves libraries and tags to the workspace. `config` changes only after they are stored there.
Result<QStringList> ChannelRepository::unbundle(ChannelConfig &config)
{
    ChannelConfig stripped = config;
    const BundledParts bundled = takeBundledParts(stripped);
    QStringList warnings = bundled.unread;
    if (!bundled.libraries.empty()) {
        const auto merged = m_workspace.importBundledLibraries(bundled.libraries);
        if (!merged)
            return merged;
        warnings += *merged;
    }
    if (!bundled.tags.empty())
        RETURN_IF_ERROR(m_workspace.importTags(bundled.tags));
    config = std::move(stripped);
    return warnings;
}

std::vector<ChannelRepository::ConfigPtr> ChannelRepository::all() const
{
    std::vector<ConfigPtr> channels;
    const std::lock_guard lock(m_mutex);
    for (const auto &[id, channel] : m_channels)
        channels.push_back(channel);
    return channels;
}

ChannelRepository::ConfigPtr ChannelRepository::find(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_channels.find(id);
    return found == m_channels.end() ? nullptr : found->second;
}

Result<ChannelConfig> ChannelRepository::config(const ChannelId &id) const
{
    if (const ConfigPtr channel = find(id))
        return *channel;
    return noSuchChannel(id);
}

ChannelId ChannelRepository::idByName(const QString &name) const
{
    const std::lock_guard lock(m_mutex);
    for (const auto &[id, channel] : m_channels) {
        if (channel->name == name)
            return id;
    }
    // An import that awaits review must not free the name of the version that it replaces.
    for (const auto &[id, channel] : m_unreviewed) {
        if (channel && channel->name == name)
            return id;
    }
    return {};
}

std::vector<ChannelId> ChannelRepository::ids() const
{
    std::vector<ChannelId> result;
    for (const ConfigPtr &channel : all())
        result.push_back(channel->id);
    return result;
}

std::vector<ChannelId> ChannelRepository::enabledIds() const
{
    std::vector<ChannelId> result;
    for (const ConfigPtr &channel : all()) {
        if (channel->enabled)
            result.push_back(channel->id);
    }
    return result;
}

ChannelDependencies ChannelRepository::dependencies() const
{
    ChannelDependencies graph;
    for (const ConfigPtr &channel : all())
        graph.add(*channel);
    return graph;
}

bool ChannelRepository::needsReview(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    return m_unreviewed.contains(id);
}

ChannelRepository::ConfigPtr ChannelRepository::trusted(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto &versions = m_unreviewed.contains(id) ? m_unreviewed : m_channels;
    const auto found = versions.find(id);
    return found == versions.end() ? nullptr : found->second;
}

Result<void> ChannelRepository::approve(const ChannelConfig &config)
{
    const std::lock_guard saving(m_saveMutex);
    const ConfigPtr saved = find(config.id);
    return saved && saved->document == config.document ? clearReviewMark(config.id)
                                                       : Result<void>();
}

Result<void> ChannelRepository::distrust(const ChannelId &id)
{
    const std::lock_guard saving(m_saveMutex);
    return markForReview(id, nullptr);
}

Result<void> ChannelRepository::withholdUnreviewedLibraries(const ChannelId &id)
{
    if (find(id))
        return {};
    ASSIGN_OR_RETURN(const QStringList stored, m_workspace.unreviewedCode());
    QSet<QString> unreviewed(stored.begin(), stored.end());

    // Only a user can have given code to a trusted channel.
    const std::vector<CodeTemplateLibrary> libraries = m_workspace.libraries();
    for (const ChannelId &other : ids()) {
        if (unreviewed.isEmpty() || !trusted(other))
            continue;
        for (const CodeTemplate &each : codeTemplatesOf(other, libraries))
            unreviewed.remove(codeDigest(each));
    }
    if (unreviewed.isEmpty())
        return {};

    const auto isUnreviewed = [&unreviewed](const CodeTemplate &each) {
        return unreviewed.contains(codeDigest(each));
    };
    for (CodeTemplateLibrary library : libraries) {
        const bool isImplied = library.isEnabledFor(id) && !library.enabledChannels.contains(id);
        if (!isImplied || std::ranges::none_of(library.templates, isUnreviewed))
            continue;
        library.disabledChannels.insert(id);
        RETURN_IF_ERROR(m_workspace.saveLibrary(library, {}));
    }
    return {};
}

// Requires m_saveMutex.
Result<void> ChannelRepository::markForReview(const ChannelId &id, const ConfigPtr &replaced)
{
    const QString xml = replaced ? QString::fromUtf8(writeChannel(*replaced)) : noTrustedVersion;
    RETURN_IF_ERROR(m_store.saveSetting(unreviewedCategory, id, xml));
    const std::lock_guard lock(m_mutex);
    m_unreviewed[id] = replaced;
    return {};
}

// Requires m_saveMutex.
Result<void> ChannelRepository::clearReviewMark(const ChannelId &id)
{
    if (!needsReview(id))
        return {};
    RETURN_IF_ERROR(m_store.removeSetting(unreviewedCategory, id));
    const std::lock_guard lock(m_mutex);
    m_unreviewed.erase(id);
    return {};
}

Result<QStringList> ChannelRepository::save(ChannelConfig config, Origin origin,
                                            const Original<ChannelConfig> &original)
{
    const std::lock_guard saving(m_saveMutex);
    RETURN_IF_ERROR(original.check(copyOfChannel(find(config.id))));
    return saveRevision(
        std::move(config), origin,
        {origin == Origin::User ? RevisionCause::Kind::Saved : RevisionCause::Kind::Imported});
}

Result<void> ChannelRepository::replace(const ConfigPtr &expected, ChannelConfig config,
                                        Origin origin, RevisionCause cause)
{
    const std::lock_guard saving(m_saveMutex);
    const Original<ChannelConfig> original = copyOfChannel(expected);
    RETURN_IF_ERROR(original.check(copyOfChannel(find(config.id))));
    const Result<QStringList> saved = saveRevision(std::move(config), origin, cause);
    return saved ? Result<void>() : saved.error();
}

RevisionLog::Version ChannelRepository::versionOf(const ChannelConfig &config) const
{
    return {{HistorySubject::Kind::Channel, config.id},
            config.name,
            config.document,
            needsReview(config.id)};
}

// Requires m_saveMutex.
Result<QStringList> ChannelRepository::saveRevision(ChannelConfig config, Origin origin,
                                                    RevisionCause cause)
{
    if (const ChannelId other = idByName(config.name); !other.isEmpty() && other != config.id)
        return Error{ErrorCode::Invalid,
                     u"There is already a channel named \"%1\" (id %2)"_s.arg(config.name, other)};
    if (const QString cycle = describeDependencyCycle(config, all()); !cycle.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"Channel \"%1\": the channels would depend on each other: %2"_s.arg(
                         config.name, cycle)};

    if (origin == Origin::User)
        RETURN_IF_ERROR(withholdUnreviewedLibraries(config.id));
    auto warnings = unbundle(config);
    if (!warnings)
        return warnings;

    std::optional<RevisionLog::Version> before;
    if (const ConfigPtr old = find(config.id)) {
        before = versionOf(*old);
        setNextMetaDataId(config, std::max(config.nextMetaDataId, old->nextMetaDataId));
        setRevision(config, old->revision);
        if (config.document == old->document)
            return warnings;
        setRevision(config, nextRevision(old->revision));
    } else if (const auto last = m_log.lastNumber({HistorySubject::Kind::Channel, config.id});
               last && *last >= config.revision) { // Continue the history of a deleted channel.
        setRevision(config, int(std::min<qint64>(*last + 1, std::numeric_limits<int>::max())));
    }

    // The mark comes first, so that a crash cannot leave an imported channel trusted.
    if (origin == Origin::UntrustedFile)
        RETURN_IF_ERROR(markForReview(config.id, trusted(config.id)));
    StoredSettings history;
    RETURN_IF_ERROR(m_log.add(before, versionOf(config), cause, history));
    RETURN_IF_ERROR(store(std::move(config), history));
    return warnings;
}

Result<void> ChannelRepository::setEnabled(const ChannelId &id, bool enabled)
{
    const std::lock_guard saving(m_saveMutex);
    ASSIGN_OR_RETURN(ChannelConfig channel, config(id));
    // The trusted version decides whether the channel is restored at startup.
    if (const ConfigPtr previous = trusted(id); previous && needsReview(id)) {
        const auto updated = std::make_shared<ChannelConfig>(*previous);
        millrace::setEnabled(*updated, enabled);
        RETURN_IF_ERROR(markForReview(id, updated));
    }
    if (channel.enabled == enabled)
        return {};
    millrace::setEnabled(channel, enabled);
    return store(std::move(channel));
}

// Requires m_saveMutex.
Result<void> ChannelRepository::store(ChannelConfig config, const StoredSettings &history)
{
    RETURN_IF_ERROR(m_store.saveChannel(
        {config.id, config.name, config.revision, writeChannel(config)}, history));
    config.lastModified = QDateTime::currentMSecsSinceEpoch();
    if (const auto saved = m_store.saveSetting(modifiedCategory, config.id,
                                               QString::number(config.lastModified));
        !saved)
        Log::warning("engine", u"The modification time was not saved"_s,
                     {{"channel", config.name}});
    const auto channel = std::make_shared<const ChannelConfig>(std::move(config));
    const std::lock_guard lock(m_mutex);
    m_channels[channel->id] = channel;
    ++m_version;
    return {};
}

Result<void> ChannelRepository::remove(const ChannelId &id)
{
    const std::lock_guard saving(m_saveMutex);
    if (const ConfigPtr channel = find(id)) {
        StoredSettings history;
        Result<void> kept = m_log.preserve(versionOf(*channel), history);
        if (kept)
            kept = m_store.saveSettings(history);
        if (!kept)
            return kept;
    }

    RETURN_IF_ERROR(TestRepository::removeChannel(m_store, id));
    RETURN_IF_ERROR(SampleRepository::removeChannel(m_store, id));
    RETURN_IF_ERROR(m_store.removeStoredChannel(id));
    RETURN_IF_ERROR(m_workspace.removeChannel(id));
    {
        const std::lock_guard lock(m_mutex);
        m_channels.erase(id);
        ++m_version;
    }

    RETURN_IF_ERROR(m_store.removeSetting(modifiedCategory, id));
    return clearReviewMark(id);
}

} // namespace millrace
