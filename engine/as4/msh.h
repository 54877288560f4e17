// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh_options.h"

namespace millrace::as4 {

/// The message service handler of a workspace: it sends, receives, splits and joins AS4 messages.
/// Each change of state is one transaction, so it continues after a crash. See
/// docs/reference/as4.md.
///
/// Thread-safe. Methods block, and can fail with the errors of the database and the spool.
class Msh
{
public:
    explicit Msh(MshOptions options);
    /// Calls stop().
    ~Msh();

    /// Reads the unfinished transfers. Call it first. It writes nothing.
    Result<void> load();
    /// Does the due work on threads of its own from now on.
    void start();
    /// Interrupts that work and waits for it. Submissions are still stored afterwards.
    void stop();
    /// Does all work that is due on the calling thread. For use instead of start().
    void runDueWork();

    /// Stores a message for sending. Fails with Invalid for an unknown or inbound profile or a bad
    /// value, and with Exhausted if the spool has no space.
    Result<TransferId> submit(const Submission &submission);
    /// Like submit(), for the standard's test message.
    Result<TransferId> submitTest(const QString &profile);

    /// Begins to serve the profiles that name the consumer's channel.
    void attach(Consumer consumer);
    /// Waits for the channel's deliveries in progress. Must not be called from one.
    void detach(const ChannelId &channelId);
    /// Processes a request and responds to it.
    void handle(const Request &request);

    /// These implement the methods of As4Service with the same names.
    Result<std::vector<Transfer>> transfers(const TransferQuery &query) const;
    Result<TransferDetail> transfer(TransferId id) const;
    Result<QByteArray> envelope(TransferId id, qint64 eventId) const;
    Result<void> resubmit(TransferId id, Resubmission how);
    Result<qint64> resubmitFailed(const QString &profile);
    Result<void> cancel(TransferId id);
    Result<void> remove(TransferId id);
    Result<qint64> retryNow();
    /// Sends the receipts of `profile` again that were given up. Fails with Io or Busy.
    Result<void> resendFailedReceipts(const QString &profile);
    /// Fails with NotFound unless Settings::writesSourceMessage was on when the message was split.
    Result<Package> sourceMessage(TransferId id) const;
    /// Fails with Busy, saying what to do, while the profile has unfinished transfers, failed
    /// inbound ones, or receipts to send.
    Result<void> checkIdle(const QString &profile) const;

private:
    struct Components;
    const std::unique_ptr<Components> d;
};

} // namespace millrace::as4
