// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The protocol between commands and a running engine: one JSON object per line over a local socket
/// that only the same user can open.
///
/// A request is `{"command": ...}`. The response is `{"ok": true, "result": ...}` or `{"ok": false,
/// "code": "NotFound", "message": ...}`.

#include "engine/base/result.h"

#include <QJsonObject>
#include <QString>

#include <chrono>

namespace millrace {

/// How often an engine checks that its socket still exists.
inline constexpr std::chrono::milliseconds controlSocketCheckInterval{1000};

/// Returns a private runtime or temporary folder for sockets, or an empty string if there is none.
/// It depends on the environment, so an engine publishes its choice in the workspace's lock file.
QString controlSocketFolder();
/// Returns the path of a workspace's socket in `folder`. Socket paths must be short, so the name is
/// a hash of `dataDir`.
QString controlSocketPath(const QString &folder, const QString &dataDir);

/// Returns the name of `code` in the protocol.
QString errorCodeName(ErrorCode code);
/// The inverse of errorCodeName(). An unknown name gives Invalid.
ErrorCode errorCodeFromName(const QString &name);

QJsonObject successResponse(const QJsonValue &result);
QJsonObject errorResponse(const Error &error);

/// Sends a request to the engine running on `dataDir` and blocks until it responds. The outer
/// result fails with Stopped if no engine is running. The inner result is the response, or Io if
/// the engine exits first.
Result<Result<QJsonValue>> sendControlRequest(const QString &dataDir, const QJsonObject &request);

} // namespace millrace
