// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/server.h"
#include "engine/store/config/configuration_store.h"

#include <mutex>

namespace millrace {

class CertificateStore;
class RestoreHold;
class SqlMessageStore;

/// The workspace's broker: its settings and users, and when it runs. It is loaded on first use.
///
/// Thread-safe. The methods block, and BrokerService documents them. In a read-only workspace,
/// those that need the broker fail with Io.
class EmbeddedBroker
{
public:
    /// Returns the names of the topics that must exist. It is called with this object locked.
    using RequiredTopics = std::function<QStringList()>;
    /// See BrokerOptions::onNoSubscriber. It is called on the broker's thread.
    using NoSubscriberSink = std::function<void(const QString &)>;

    /// The references must outlive this object.
    EmbeddedBroker(SqlMessageStore &store, const CertificateStore &certificates,
                   const RestoreHold &hold, LateFailureSink onFailure,
                   NoSubscriberSink onNoSubscriber, RequiredTopics requiredTopics)
        : m_store(store), m_certificates(certificates), m_hold(hold),
          m_onFailure(std::move(onFailure)), m_onNoSubscriber(std::move(onNoSubscriber)),
          m_requiredTopics(std::move(requiredTopics))
    {}

    /// Goes online if the broker was online when the engine last ran, and records its state from
    /// now on. Fails like goOnline(). An engine that runs only one command does not call this.
    Result<void> restore();
    /// Returns the changes to the stored settings after which restore() leaves the broker stopped.
    static StoredSettings resetChanges();

    /// Starts a stopped broker and returns a connection to it. Fails with Io while it is offline.
    /// A port that is in use only keeps other programs out.
    Result<Socket> connectLocally();
    /// Loads the broker, without going online. The server lives as long as this object.
    Result<broker::Server *> server();
    bool isLoaded() const;
    /// Creates the required topics that are missing, now or else when the broker is loaded.
    void createRequiredTopics();
    /// Adds the state, the URL and any problem with the port.
    void describe(broker::Status &status) const;

    Result<void> goOnline(std::optional<int> port);
    Result<void> goOffline();
    Result<broker::Settings> settings() const;
    Result<void> setSettings(const broker::Settings &settings);
    Result<void> setUser(const QString &name, const std::optional<QString> &password);

private:
    // These require that m_mutex is locked.
    Result<void> load();
    void setState(broker::State state);
    void postRequiredTopics();
    Result<void> startListening();
    void serveWithoutPort();
    Result<void> listen(const broker::Settings &settings);
    Result<broker::ListenOptions> listenOptions(const broker::Settings &settings) const;

    SqlMessageStore &m_store;
    const CertificateStore &m_certificates;
    const RestoreHold &m_hold;
    const LateFailureSink m_onFailure;
    const NoSubscriberSink m_onNoSubscriber;
    const RequiredTopics m_requiredTopics;
    mutable std::mutex m_mutex; ///< Guards the members below.
    broker::State m_state = broker::State::Stopped;
    bool m_recordsState = false;
    std::optional<int> m_port; ///< Overrides the setting.
    /// Whether clients may be counting on a port that the settings do not open: one was asked for,
    /// or was open in the last run. That is a problem until the user saves a user or the settings.
    bool m_expectsPort = false;
    QString m_url;
    QString m_problem;
    std::unique_ptr<broker::Server> m_server;
};

} // namespace millrace
