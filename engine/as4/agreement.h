// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh_options.h"

namespace millrace::as4 {

/// A profile with its policy. A plain value.
struct Agreement
{
    /// The kinds of message that a policy protects differently.
    enum class Purpose { UserMessage, SourceMessage, Receipt, Error, PullRequest };
    struct Difference
    {
        QString name; ///< In the words of the profile's page, such as "service type".
        QString received;
        QString agreed;
    };

    /// Fails with Invalid if there is no such profile in that direction.
    static Result<Agreement> named(const MshOptions &options, const QString &name,
                                   Direction direction);
    static std::vector<Agreement> all(const MshOptions &options, Direction direction);

    bool isServedBy(const Consumer &consumer) const;
    /// Returns whether an inbound message belongs to this profile. A test needs only its parties.
    bool matches(const UserMessage &message) const;
    /// Returns whether an inbound message is from this partner and for us, in any roles.
    bool hasPartiesOf(const UserMessage &message) const;
    /// Where a party of an inbound message has several IDs, keeps only that of this profile. The
    /// others are mere claims, which the partner's credentials do not cover.
    void selectAgreedIds(UserMessage &message) const;
    /// Returns the settings that an inbound message does not agree with.
    std::vector<Difference> differences(const UserMessage &message) const;
    /// Returns the names of differences(), separated by commas. They disclose no value.
    QString namesOfDifferences(const UserMessage &message) const;
    /// Returns a sentence with both values for each of differences(). It is not for the partner.
    QString explainDifferences(const UserMessage &message) const;
    /// Returns a key by which the profile that `message` is probably meant for sorts first.
    std::pair<bool, size_t> distanceTo(const UserMessage &message) const;
    /// Fails with NotFound for a certificate that is not in the store.
    Result<Protection> protection(const MshOptions &options, Purpose purpose) const;
    PayloadCompression compression() const;
    /// Returns the size limit of an HTTP body with a user message.
    qint64 maxBodyBytes() const;
    /// Returns the milliseconds to wait after this many consecutive failures, from 1.
    qint64 retryDelay(qint64 failures) const;
    qint64 joinTimeout() const; ///< In milliseconds.
    bool wantsFragmentReceipts() const;
    /// Returns whether there is a receipt for a whole message, which may have been split.
    bool wantsReceipt(const QString &groupId) const;

    Profile profile;
    Policy policy;
};

/// The size limit of an HTTP body with a signal, and the allowance for MIME and SOAP in others.
inline constexpr qint64 maxSignalBytes = 2 << 20;

} // namespace millrace::as4
