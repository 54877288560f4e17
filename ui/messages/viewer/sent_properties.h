// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
};

/// Parses a Sent content. Returns nullopt if it is not well-formed connector properties XML.
/// Thread-safe.
std::optional<SentProperties> readSentProperties(const QByteArray &xml);

} // namespace millrace::ui
