// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/event_bus/event_bus.h"
#include "engine/model/monitoring/alert.h"
#include "engine/model/workspace/original.h"
#include "engine/runtime/monitoring/alert_queue.h"
#include "engine/script/script_context.h"
#include "engine/store/config/configuration_store.h"

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

namespace millrace {

class MessageRouter;
class RestoreHold;
class WorkspaceMailer;
struct ConditionNotice;

/// Stores the workspace's alerts and sends them when an error event matches, or a condition
/// begins or ends.
///
/// One thread matches errors and another sends, so that a slow recipient loses no alert.
/// A failed notification is logged and recorded in the
/// event log, and is not retried. Methods that access the store can fail with Io. Thread-safe.
class AlertManager
{
public:
    /// Returns the shared maps that templates see for an error of a channel.
    using MapsOf = std::function<ScriptMaps(const ChannelId &)>;

    /// The arguments must outlive this object.
    AlertManager(ConfigurationStore &store, MessageRouter &router, const WorkspaceMailer &mailer,
                 EventBus &events, MapsOf mapsOf);
    /// Handles the errors that are still queued.
    ~AlertManager();

    /// Loads the stored alerts. Unreadable ones are logged, skipped and left in the store.
    Result<void> load();
    /// Starts listening for errors.
    /// Errors fire no alert while `hold` lasts. It must outlive this object.
    void start(const RestoreHold &hold);
    /// Queues the notifications for a condition. Requires start().
    void fire(const ConditionNotice &notice);
    /// Blocks until the alerts that have fired are sent.
    void flush();
    /// Like flush(), but gives up after `timeout`.
    void flush(std::chrono::seconds timeout);

    /// Returns all alerts, sorted by name.
    std::vector<Alert> alerts() const;
    /// Returns a counter that increases with each change.
    int version() const { return m_version; }
    /// Adds or replaces an alert. Fails with Invalid if another alert has the same name.
    Result<void> save(Alert alert, const Original<Alert> &original = {});
    /// Like save(), for the document of an edited alert. Also fails with Invalid if it has no name,
    /// an invalid regular expression or an action without a recipient.
    Result<void> saveEdited(const PropertyTree &document, const Original<Alert> &original = {});
    /// Returns, by ID, how often each alert has fired since the engine started.
    std::map<QString, qint64> counts() const;
    /// Adds a condition to counts() that fired the alert before the start and has not ended.
    void countLastingCondition(const QString &alertId);
    /// Enables or disables an alert. Fails with NotFound.
    Result<void> setEnabled(const QString &id, bool enabled);
    /// Deletes an alert. Fails with NotFound.
    Result<void> remove(const QString &id, const Original<Alert> &original = {});

private:
    using Alerts = std::vector<Alert>;
    std::shared_ptr<const Alerts> current() const;
    Result<void> store(Alert alert); ///< Requires m_saveMutex.
    void fireMatching(const ErrorEvent &error);
    void enqueue(FiredAlert fired);
    void dispatch(const FiredAlert &fired);
    Result<void> send(const FiredAlert &fired, const AlertAction &action, const QString &subject,
                      const QByteArray &text);

    ConfigurationStore &m_store;
    MessageRouter &m_router;
    const WorkspaceMailer &m_mailer;
    EventBus &m_events;
    const MapsOf m_mapsOf;
    QString m_serverId; ///< Constant after load().
    /// Serializes changes. Held while writing to the store; locked before m_mutex.
    std::mutex m_saveMutex;
    mutable std::mutex m_mutex;
    /// Sorted by name and copied on write. Guarded by m_mutex.
    std::shared_ptr<const Alerts> m_alerts = std::make_shared<const Alerts>();
    std::atomic<int> m_version = 0;
    std::map<QString, qint64> m_counts; ///< Guarded by m_mutex.
    std::optional<AlertQueue> m_queue; ///< Set by start().
    std::unique_ptr<EventListener> m_listener;
};

} // namespace millrace
