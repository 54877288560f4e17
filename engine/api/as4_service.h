// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/as4.h"
#include "engine/model/workspace/original.h"

#include <QFuture>

namespace millrace {

/// Administers AS4 policies, profiles and transfers. Changes and views of content are recorded in
/// the event log.
///
/// Methods fail with NotFound for an unknown name or ID. They are thread-safe and do not block; see
/// EngineServices. There are no signals, so clients poll.
class As4Service
{
public:
    virtual ~As4Service() = default;

    /// Returns the policies and profiles, sorted by name, and the settings.
    virtual QFuture<Result<as4::Configuration>> configuration() = 0;
    /// Adds or replaces policies and profiles, all or none. Fails with Invalid, naming the setting.
    /// Only the items with these names are compared with `original`.
    virtual QFuture<Result<void>> save(const std::vector<as4::Policy> &policies,
                                       const std::vector<as4::Profile> &profiles,
                                       const Original<as4::Configuration> &original) = 0;
    virtual QFuture<Result<void>> saveSettings(const as4::Settings &settings,
                                               const Original<as4::Settings> &original) = 0;
    /// Fails with Busy while a profile uses the policy.
    virtual QFuture<Result<void>> removePolicy(const QString &name,
                                               const Original<as4::Configuration> &original) = 0;
    /// Fails with Busy while the profile has unfinished or undelivered transfers.
    virtual QFuture<Result<void>> removeProfile(const QString &name,
                                                const Original<as4::Configuration> &original) = 0;

    /// Returns the newest first.
    virtual QFuture<Result<std::vector<as4::Transfer>>> transfers(
        const as4::TransferQuery &query) = 0;
    virtual QFuture<Result<as4::TransferDetail>> transfer(as4::TransferId id) = 0;
    /// Returns the SOAP envelope of an event, exactly as it was sent or received.
    virtual QFuture<Result<QByteArray>> envelope(as4::TransferId id, qint64 eventId) = 0;
    /// Writes the stored source message, with a Content-Type header, to a new local file.
    virtual QFuture<Result<void>> exportSourceMessage(as4::TransferId id, const QString &path) = 0;

    /// Submits the standard's test message, which the partner acknowledges but does not deliver.
    /// Fails with Invalid unless `profile` is an outbound one.
    virtual QFuture<Result<as4::TransferId>> sendTest(const QString &profile) = 0;
    /// Starts a failed transfer again. An inbound one goes to its channel, whatever `how` is. Fails
    /// with Invalid for any other transfer.
    virtual QFuture<Result<void>> resubmit(as4::TransferId id, as4::Resubmission how) = 0;
    /// Starts the failed transfers of `profile`, or of all profiles if it is empty, again in their
    /// original order and with their message IDs. Returns their number. If one cannot be started,
    /// the later ones of its profile stay failed too, and the call fails with its error.
    virtual QFuture<Result<qint64>> resubmitFailed(const QString &profile) = 0;
    /// Makes an unfinished outbound transfer fail. Fails with Invalid for any other.
    virtual QFuture<Result<void>> cancel(as4::TransferId id) = 0;
    /// Deletes a failed transfer with its payload. Fails with Invalid for any other.
    virtual QFuture<Result<void>> remove(as4::TransferId id) = 0;
    /// Makes all retries and pull requests due now, and sends the receipts again that were given
    /// up. Returns how many of these there are.
    virtual QFuture<Result<qint64>> retryNow() = 0;
};

/// The methods of As4Service that work over a socket; see EngineServices.
#define MILLRACE_AS4_SERVICE_METHODS(X)                                                            \
    X(configuration, 0, Nothing)                                                                   \
    X(save, 3, Nothing)                                                                            \
    X(saveSettings, 2, Nothing)                                                                    \
    X(removePolicy, 2, Nothing)                                                                    \
    X(removeProfile, 2, Nothing)                                                                   \
    X(transfers, 1, Nothing)                                                                       \
    X(transfer, 1, Nothing)                                                                        \
    X(envelope, 2, Nothing)                                                                        \
    X(exportSourceMessage, 2, Nothing)                                                             \
    X(sendTest, 1, Nothing)                                                                        \
    X(resubmit, 2, Nothing)                                                                        \
    X(resubmitFailed, 1, Nothing)                                                                  \
    X(cancel, 1, Nothing)                                                                          \
    X(remove, 1, Nothing)                                                                          \
    X(retryNow, 0, Nothing)

} // namespace millrace
