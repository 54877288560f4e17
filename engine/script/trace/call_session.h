// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/response.h"
#include "engine/model/testing/call_recording.h"
#include "engine/model/testing/preview.h"
#include "engine/script/trace/call_credentials.h"
#include "engine/script/trace/configuration_references.h"

#include <functional>
#include <mutex>

namespace millrace {

/// The outside calls of one preview: which of them really happen, the recorded answers to the
/// others, and the new recording. It makes no call itself. See docs/reference/testing.md.
///
/// No operation can fail. Thread-safe.
class CallSession
{
public:
    /// Returns the status with which a channel, given by name or by ID, would answer a message that
    /// it has processed without an error. Returns nothing if it never answers.
    using RoutedStatus = std::function<std::optional<MessageStatus>(const QString &, bool isById)>;
    struct Options
    {
        SideEffects allowed = {}; ///< See PreviewSetup.
        SideEffects recorded = {};
        /// A call is answered by the first of these that has it.
        std::vector<CallRecording> recordings = {};
        ValueMap configuration = {}; ///< The configuration map that the scripts see.
        /// The channel and its code as they are in git. A value that occurs there is no secret.
        QByteArray published = {};
        QStringList secrets = {}; ///< Further values to mask.
        /// Whether a query without a recording goes to a database that is redirected.
        bool readsRedirected = false;
        RoutedStatus routedStatus = {}; ///< Without it, the status is SENT.
    };

    explicit CallSession(Options options);
    /// Starts over like a new session. No script may be running.
    void restart(Options options);

    bool skipsWrites(SideEffect effect) const { return !m_options.allowed.testFlag(effect); }
    /// Returns whether reads really happen, and must be passed to record().
    bool records(SideEffect effect) const { return m_options.recorded.testFlag(effect); }
    /// Returns whether reads are replayed or recorded, rather than made as in a deployed channel.
    bool intercepts(SideEffect effect) const { return skipsWrites(effect) || records(effect); }
    bool readsRedirected() const { return m_options.readsRedirected; }
    /// See RoutedStatus.
    std::optional<MessageStatus> routedStatus(const QString &target, bool isById) const
    {
        return m_options.routedStatus ? m_options.routedStatus(target, isById)
                                      : MessageStatus::Sent;
    }
    /// Returns whether any call can really happen.
    bool hasRealEffects() const { return m_options.allowed || m_options.recorded; }

    /// Starts the next message.
    void setInput(const QByteArray &input);
    /// Notes a text that will be different in the next run, such as a new UUID.
    void addChangingValue(const QByteArray &text);
    /// Notes the JDBC URL and the secrets with which a script has connected.
    void addLogin(const QString &url, const QStringList &secrets);

    /// Notes the credentials in the settings that a destination has rendered.
    void addSentSettings(const PropertyTree &settings);

    /// Returns whether replay() would answer `call`.
    bool has(const OutsideCall &call) const;
    /// Returns the next recorded answer to `call`. The last one is repeated.
    std::optional<CallAnswer> replay(const OutsideCall &call);
    /// Returns the recorded call that `call` most likely was before the script changed.
    std::optional<OutsideCall> nearest(const OutsideCall &call) const;
    /// Adds a call that has really happened.
    void record(OutsideCall call, CallAnswer answer);
    /// Returns `call` as it may be shown and kept: without credentials, and with only those headers
    /// that have data from the message. Call it for each call, before record().
    OutsideCall admit(OutsideCall call);
    QByteArray withoutCredentials(const QByteArray &text) const;
    /// Returns a function that makes a text fit for git: it masks the credentials, and writes the
    /// values of the configuration map as `${key}`, also within Base64. This must outlive it.
    std::function<QByteArray(const QByteArray &)> secretFilter() const;

    /// Returns the calls that were recorded or replayed, without credentials and without the values
    /// of the configuration map.
    CallRecording recording() const;

private:
    QByteArray withWildcards(QByteArray text) const;
    ConfigurationReferences references() const;
    QMap<QString, QString> usedConfiguration(const CallRecording &recording,
                                             const ConfigurationReferences &hiding,
                                             std::set<QString> hiddenKeys) const;

    Options m_options;

    mutable std::mutex m_mutex; ///< Guards the members below.
    CallCredentials m_credentials;
    QByteArray m_input;
    QByteArrayList m_changingValues;
    std::set<QString> m_databaseUrls;
    std::set<QString> m_targets; ///< Of all calls, including the skipped writes.
    std::set<const RecordedCall *> m_replayed;
    CallRecording m_recording;
};

} // namespace millrace
