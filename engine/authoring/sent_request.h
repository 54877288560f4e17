// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/connector_types.h"
#include "engine/model/message/message.h"

namespace millrace::authoring {

/// Everything that a destination sends for one message, with credentials masked.
struct SentRequest
{
    /// What accompanies the content, such as a header, a recipient or a value of an SQL statement.
    struct Field
    {
        QString label; ///< The untranslated label of a setting, or empty.
        QString name; ///< The name of a header or table row, or the number of an SQL value.
        QString value;
    };

    QString addressLabel; ///< Untranslated. Empty if `address` starts with an HTTP method.
    QString address; ///< Such as "POST https://lab.test/in?id=1" or a file's path. May be empty.
    bool isAddressAChannel = false; ///< Whether `address` is a channel ID.
    std::vector<Field> fields;
    QByteArray content;
    bool runsScript = false; ///< Whether a script decides what is sent. There is no content then.
    QString error; ///< Why the connector would refuse to send this, or empty.
};

/// Describes the request from the Sent content and the maps of a destination's `message`. Content
/// that is not the properties of one of `types` is returned as it is. Thread-safe; cannot fail.
SentRequest sentRequest(const ConnectorMessage &message,
                        const std::vector<ConnectorTypeInfo> &types = connectorTypes());

/// Returns whether a destination has failed without sending, even if it has made its Sent content.
inline bool isWithheld(const ConnectorMessage &message)
{
    return message.status == MessageStatus::Error && message.sendAttempts == 0;
}

/// Returns the error of a withheld message, without the words that only say that it was not sent.
QString withheldReason(const ConnectorMessage &message);

} // namespace millrace::authoring
