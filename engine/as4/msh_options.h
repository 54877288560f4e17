// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the message service handler exchanges with its surroundings.

#include "engine/as4/ebms/package.h"
#include "engine/model/message/late_failure.h"

#include <QDateTime>

namespace millrace {
class ContentCodec;
class WriterPool;
} // namespace millrace

namespace millrace::as4 {

/// An HTTP response. The body may be empty.
struct Reply
{
    int status = 202;
    Package package = {};
    QByteArray retryAfter = {}; ///< The Retry-After header of a received response.
};

/// The functions must be thread-safe, and the references must outlive the Msh.
struct MshOptions
{
    WriterPool &writers;
    const ContentCodec &codec;
    Spool &spool;
    /// Returns the current configuration, with passwords. It is called often.
    std::function<std::shared_ptr<const Configuration>()> configuration;
    std::function<Result<CertificateBundle>(const QString &alias)> findCertificate;
    /// Sends a POST request to the profile's URL, and returns a response of any status whose body
    /// has at most `maxBytes`. Fails with Io or Timeout if the partner is unavailable (no address,
    /// connection or TLS session, or no complete response), and with another code otherwise.
    std::function<Result<Reply>(const Profile &, const Package &, qint64 maxBytes,
                                const std::stop_token &)>
        post;
    /// Durably hands a JSON notification to Profile::notificationTarget. A failure is retried.
    std::function<Result<void>(const QString &target, const QByteArray &json,
                               const std::stop_token &)>
        notify;
    std::function<Timestamp()> now = QDateTime::currentMSecsSinceEpoch;
    LateFailureSink onFailure = {}; ///< Learns of transfers that are given up. Optional.
};

/// A message that a channel wants to send.
struct Submission
{
    QString profile;
    /// Must be the same if the channel repeats the submission after a crash, which is then ignored.
    QString messageId;
    QString conversationId = {}; ///< If empty, the message ID is used.
    QString refToMessageId = {};
    std::vector<Property> properties = {};
    std::vector<Payload> payloads = {}; ///< An empty content ID is filled in.
    ChannelId channelId = {};
    MessageId channelMessageId = 0;
    bool isTest = false; ///< Replaces the profile's service and action; see UserMessage::isTest().
    std::optional<MetaDataId> connector = {}; ///< The destination that submits it, if any.
};

/// A verified message for a channel.
struct Delivery
{
    /// Is the same if a crash makes the Msh repeat the delivery. At most 64 characters.
    QString id;
    TransferId transfer = 0;
    QString profile;
    UserMessage message; ///< Its blobs are valid only during the delivery.
};

/// An AS4 Listener. Its functions are called on the Msh's threads.
struct Consumer
{
    ChannelId channelId;
    QString channelName;
    /// Stores the message in the channel, unless it has one with this Delivery::id, and returns
    /// the ID that it has there. A failure is retried, and holds up the profile's later messages.
    std::function<Result<MessageId>(const Delivery &)> deliver;
    /// Called once a delivery can no longer be repeated.
    std::function<void(const QString &deliveryId)> forget;
    /// Returns false if `deliver` would refuse the message until the channel is changed. It can be
    /// called after the consumer has been detached.
    std::function<bool(const UserMessage &)> canStore = [](const UserMessage &) { return true; };
};

/// An HTTP POST request to a Consumer.
struct Request
{
    ChannelId channelId;
    QByteArray contentType;
    ByteSource &body;
    /// Writes the whole response. It is called exactly once.
    std::function<Result<void>(const Reply &)> respond;
    std::stop_token stop = {};
};

} // namespace millrace::as4
