// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/connector_types.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace millrace::ui {

/// One connector property of a sent message.
struct SentProperty
{
    QString name; ///< The element path below the root, separated by '/'.
    QString value;
};

/// A parsed Sent content: the destination's properties after template substitution.
struct SentProperties
{
    QString className; ///< The root's class or name, without the Java package.
    std::vector<SentProperty> addresses; ///< Where the message was sent.
    std::vector<SentProperty> all; ///< All non-blank properties but the payload, in order.
    QString payloadName; ///< The payload's element; empty if there is none.
    QByteArray payload;
    bool isPayloadSent = false; ///< See authoring::isPayloadSent().
    /// The values of an SQL statement, as comments such as `-- 1: 'Smith'`, each after a line feed.
    QByteArray sqlValues;
};

/// Parses Sent content, taking the payload and the address from the matching element of `types`. If
/// none matches, every property is in `all`. Returns nothing if `xml` is not well-formed connector
/// properties. Can be called from any thread.
std::optional<SentProperties> readSentProperties(
    const QByteArray &xml,
    const std::vector<ConnectorTypeInfo> &types = authoring::connectorTypes());

} // namespace millrace::ui
