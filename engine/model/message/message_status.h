// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <array>
#include <optional>

namespace millrace {

/// The status of a connector message; see docs/reference/message_processing.md. The letters are
/// written to the database and must not change.
enum class MessageStatus : char {
    Received = 'R',
    Filtered = 'F',
    Transformed = 'T',
    Sent = 'S',
    Queued = 'Q',
    Error = 'E',
    Pending = 'P',
};

inline constexpr std::array allMessageStatuses{
    MessageStatus::Received, MessageStatus::Filtered, MessageStatus::Transformed,
    MessageStatus::Sent,     MessageStatus::Queued,   MessageStatus::Error,
    MessageStatus::Pending,
};

/// Returns the name that OIE uses, such as "RECEIVED".
QString statusName(MessageStatus status);
/// The inverse of statusName(). Returns nothing for an unknown name.
std::optional<MessageStatus> statusFromName(QStringView name);
/// Returns the status stored as `letter`, or nothing for an unknown letter.
std::optional<MessageStatus> statusFromLetter(QChar letter);

/// Returns whether processing ended without an error.
inline bool isCompleted(MessageStatus status)
{
    return status == MessageStatus::Filtered || status == MessageStatus::Transformed
        || status == MessageStatus::Sent;
}

} // namespace millrace
