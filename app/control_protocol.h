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

namespace millrace {

/// Returns the socket path of a workspace, or an empty string if there is no private folder for it.
/// Socket paths must be short, so it is a hash of `dataDir` in the user's runtime or temporary
/// folder.
QString controlSocketPath(const QString &dataDir);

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
