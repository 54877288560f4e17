// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Creates and checks receipts and other signals (AS4, sections 3.4 and 5.1.8). Thread-safe.

#include "engine/as4/record.h"

#include <variant>

namespace millrace::as4 {

/// What identifies a source message in its receipt.
struct SourceDigests
{
    /// Hashes the MIME `body` of the message `id`. Without a `signature`, it also hashes `parts`
    /// for the references. Fails like sha256().
    static Result<SourceDigests> of(const QString &id, const Blob &body,
                                    const std::vector<std::pair<QString, Blob>> &parts,
                                    const std::vector<Reference> &signature,
                                    const std::stop_token &stop);

    QByteArray whole;
    std::vector<Reference> references;
};

/// Returns a receipt for `message`.
Signal receiptFor(const UserMessage &message, const std::vector<Reference> &references,
                  const Policy &policy, Timestamp now);
/// Returns the receipt of an inbound transfer, which is always the same.
Signal receiptFor(const Record &record, const Policy &policy);
/// Returns a signal that reports a fault of the message `refToMessageId`, which may be empty.
Signal errorSignal(const Fault &fault, const QString &refToMessageId, Timestamp now);
/// Returns the fault's code, name and message as one line.
QString faultText(const Fault &fault);
/// Returns the first error of `signal` that is not just a warning, or null.
const ErrorReport *failureIn(const Signal &signal);

/// Fails with InvalidReceipt unless `signal` acknowledges the message `id` in one of the forms in
/// which it was `sent`. It does not check the signature.
Result<std::monostate, Fault> checkReceipt(const Signal &signal, const QString &id,
                                           const std::vector<std::vector<Reference>> &sent,
                                           const Policy &policy);

/// Packs a signal with the protection that its kind calls for.
Result<Packed> packSignal(const Signal &signal, const Agreement &agreement,
                          const MshOptions &options);

/// What a partner has answered to a request.
struct Answer
{
    enum class Kind {
        Accepted,
        Unavailable, ///< Only this is retried.
        Refused,
    };

    /// Posts `package` to the partner. Fails only for a local problem or with Stopped.
    static Result<Answer> to(const Package &package, qint64 maxBytes, const Agreement &agreement,
                             const MshOptions &options, const std::stop_token &stop);

    Kind kind = Kind::Accepted;
    QString problem = {};
    std::shared_ptr<Incoming> message = {}; ///< Null if the body is not an ebMS message.
    Timestamp notBefore = 0; ///< Until when an unavailable partner has asked us to wait.
};

} // namespace millrace::as4
