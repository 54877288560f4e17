// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The JSON that `millrace messages` prints; see docs/reference/command_line.md. It is meant for
/// reading and cannot be imported. The functions are reentrant and cannot fail.

#include "engine/model/message/message.h"
#include "engine/model/queries/message_query.h"

#include <QJsonObject>

namespace millrace {

struct CommandLine;

/// Whether headers such as Authorization are printed; see maskCredentials().
enum class PrintedCredentials { Masked, Shown };

/// Returns what the option --include-credentials says.
PrintedCredentials printedCredentials(const CommandLine &line);
/// Returns the message with its connector messages, contents and maps.
QJsonObject messageToJson(Message message, PrintedCredentials credentials);
/// If `match` was found by a search for some destinations, makes the outcome in `json`, which is
/// from messageToJson(), theirs.
void applySearchedOutcome(const MessageSummary &match, QJsonObject &json);
/// Returns an object with "status", "message", "statusMessage" and "error".
QJsonObject responseToJson(const Response &response);
/// Returns an ISO 8601 time in UTC, such as "2026-01-02T03:04:05.678Z", or null for zero.
QJsonValue timestampToJson(Timestamp time);

} // namespace millrace
