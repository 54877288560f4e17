// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/outside_call.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/store/config/configuration_store.h"

#include <atomic>
#include <functional>
#include <mutex>

namespace millrace {

/// Stores whether a workspace is isolated, with its rules, consents, sample replies and
/// environment variables, and remembers which endpoints and variables have been used since it was
/// opened. No import or export touches these.
///
/// Reads are served from memory. Writes block, and fail with Io. Thread-safe.
class EndpointRepository final : public EndpointDirectory
{
public:
    /// What the other parts of the engine know. No lock is held while these are called.
    struct Sources
    {
        std::function<int()> configurationVersion; ///< Changes whenever `listeners` may.
        std::function<std::set<Endpoint>()> listeners; ///< Those of the saved channels.
        std::function<quint16()> brokerPort; ///< 0 unless the embedded broker listens.
        std::function<std::optional<CallAnswer>(const ChannelId &, const OutsideCall &)> replay;
    };
    enum class Access { ReadWrite, ReadOnly };

    /// The category of the setting that marks an isolated workspace by its mere existence.
    static constexpr QLatin1String markCategory{"isolation"};
    /// Marks a workspace that has just been created.
    static Result<void> markAsIsolated(ConfigurationStore &store);
    static Result<Isolation> readIsolation(ConfigurationStore &store);

    /// `store` must outlive this object.
    EndpointRepository(ConfigurationStore &store, Isolation isolation, const QString &dataDir,
                       Access access, Sources sources);
    Result<void> load();
    /// Version 1.4 kept a sample reply for a whole host. This gives it to each destination that
    /// `declared` has for that host. Call it after load(), before any endpoint is used.
    Result<void> adoptRepliesOfHosts(
        const std::function<std::multimap<Endpoint, EndpointUser>()> &declared);

    /// Returns the folder beside an isolated workspace, or an empty string.
    const QString &filesFolder() const { return m_filesFolder; }
    /// Returns a row, without its rule and handling, for each endpoint that has been used.
    std::map<Endpoint, EndpointRow> uses() const;
    /// Returns `rule` with the saved password, if it is to keep that.
    EndpointRule withPassword(EndpointRule rule) const;
    /// Also fails like EndpointTable::check().
    Result<void> saveRule(const EndpointRule &rule);
    Result<void> saveConsent(const UnisolatedCode &code);
    /// An empty content removes the reply.
    Result<void> saveSampleReply(const DestinationReply &reply);
    /// Removes the sample replies that `isObsolete` selects, which may be about real patients.
    Result<void> removeSampleReplies(
        const std::function<bool(const DestinationReply &)> &isObsolete);
    /// No value removes the variable.
    Result<void> saveVariable(const QString &name, const std::optional<QString> &value);
    /// Returns the scripts that have asked for each environment variable.
    std::map<QString, std::vector<EndpointUser>> variableUses() const;

    Isolation isolation() const override { return m_isolation; }
    void noteUse(const Endpoint &endpoint, const EndpointUser &user, Use use) override;
    QMap<QString, QString> variables() const override;
    void noteVariable(const QString &name, const EndpointUser &user) override;
    std::vector<DestinationReply> sampleReplies() const override;
    EndpointRoute route(const Endpoint &endpoint) override;
    int targetsVersion() const override { return m_targetsVersion; }
    Result<HostAndPort> localAddress(const Endpoint &listener) override;
    std::shared_ptr<void> holdPort(quint16 port) override;
    bool holdsPort(quint16 port) const override;
    std::shared_ptr<const EndpointTable> table() const override;
    PathMap pathMap() const override { return table()->pathMap(m_filesFolder); }
    bool hasConsent(const ChannelId &channel, const QStringList &directUses) const override;
    std::optional<CallAnswer> replay(const ChannelId &channel, const OutsideCall &call) override
    {
        return m_sources.replay(channel, call);
    }

private:
    Result<void> checkWritable() const;
    Result<void> storeReplies(std::vector<DestinationReply> next); ///< Requires m_saveMutex.
    Result<void> updateListeners();
    Result<void> storeTable(EndpointTable next); ///< Requires m_saveMutex.

    ConfigurationStore &m_store;
    const Isolation m_isolation;
    const QString m_filesFolder;
    const Access m_access;
    const Sources m_sources;
    std::atomic<int> m_targetsVersion = 0;
    std::atomic<int> m_listenersVersion = -1;

    /// Serializes changes, and guards the next two. Held while writing; locked before m_mutex.
    std::mutex m_saveMutex;
    std::set<Endpoint> m_savedListeners;
    std::set<Endpoint> m_startedListeners;

    mutable std::mutex m_mutex; ///< Guards the members below.
    std::shared_ptr<const EndpointTable> m_table = std::make_shared<EndpointTable>();
    std::map<QString, QString> m_consents; ///< As they are stored.
    std::vector<DestinationReply> m_replies;
    QMap<QString, QString> m_variables;
    std::map<QString, std::vector<EndpointUser>> m_variableUses;
    std::map<Endpoint, EndpointRow> m_uses;
    std::map<quint16, std::weak_ptr<void>> m_heldPorts;
};

} // namespace millrace
