// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/text_encoding.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/message/message.h"
#include "engine/script/script_context.h"

#include <chrono>
#include <functional>
#include <vector>

namespace millrace {

/// What a receiver has said about repeating a failed send. See RetrySettings.
struct RetryAdvice
{
    bool refusesMessage = false; ///< The receiver works, but objects to this very message.
    std::chrono::milliseconds retryAfter{0}; ///< The pause that it asks for.
};

/// The argument of DestinationConnector::send(). It owns nothing and is valid only during that
/// call, on the calling thread.
struct OutgoingMessage
{
    /// The connector's properties, with templates rendered and attachments reinserted.
    const PropertyTree *properties = nullptr;
    /// The message being sent. The connector may write to its maps.
    ConnectorMessage *message = nullptr;
    /// Pass this on when routing, so that halts and deadlocks are noticed.
    std::shared_ptr<const MessageTrail> trail = {};
    /// Builds the variables that a script sees for this message. Used by ConnectorContext.
    std::function<ScriptContext()> scriptScope;
    /// If Durable, local effects such as files must be synced before SENT is returned.
    Durability durability = Durability::Durable;
    /// Expands the attachment tokens in content that is not part of `properties`. If this fails,
    /// send nothing; the channel then supplies the response.
    std::function<Result<QByteArray>(const QByteArray &)> reattach = &unchanged;
    /// Splits the value of ConnectorType::streamedKey at the tokens of streamed attachments. The
    /// text around them is returned as attachments without an ID. If this fails, send nothing; the
    /// channel then supplies the response.
    std::function<Result<std::vector<Attachment>>(const QByteArray &)> splitAtAttachments =
        &unsplit;
    /// Stores a warning about what is going to be sent. This fails if its level is Fail: send
    /// nothing, and the channel supplies the response. For a warning about the peer's response, use
    /// ConnectorMessage::addWarning().
    std::function<Result<void>(const Diagnostic &)> warn = &ignore;

    /// Whether the channel stores this message. One that was stored before the storage mode became
    /// Disabled still is.
    bool isStored = true;
    /// Passes advice to the destination's queue, if there is one.
    std::function<void(const RetryAdvice &)> advise = [](const RetryAdvice &) {};
    /// Says where a simulated response comes from. The user sees that, but scripts do not.
    std::function<void(const QString &)> noteOrigin = [](const QString &) {};

    /// The default of warn.
    static Result<void> ignore(const Diagnostic &) { return {}; }
    /// The default of reattach.
    static Result<QByteArray> unchanged(const QByteArray &content) { return content; }
    /// The default of splitAtAttachments.
    static Result<std::vector<Attachment>> unsplit(const QByteArray &content)
    {
        return std::vector<Attachment>{{{}, {}, content}};
    }

    /// Encodes `text`. Calls warn as EncodedText says, and fails if that does.
    Result<QByteArray> encode(const QByteArray &text, const TextEncoding &encoding) const;

    /// Returns the rendered property at `path`, or `defaultValue` if it is missing.
    QByteArray value(QByteArrayView path, const QByteArray &defaultValue = {}) const
    {
        return properties->value(path, defaultValue);
    }
};

} // namespace millrace
