// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes what the test sender and listener transfer. The functions accept any bytes and are
/// thread-safe.

#include "engine/model/testing/test_peer.h"
#include "engine/net/http_client.h"

namespace millrace {

/// The size limit of a message or reply.
inline constexpr qint64 maxTestMessageBytes = 16 << 20;

/// Describes the content of an MLLP frame, which was transferred as `bytes`.
TestMessage mllpTestMessage(const QByteArray &content, const QByteArray &bytes);
/// Describes an HTTP request or response.
TestMessage httpTestMessage(const QString &summary, const QByteArray &startLine,
                            const HttpHeaders &headers, const QByteArray &body);
/// Returns whether `content` is an HL7 v2 acknowledgment whose code is neither AA nor CA.
bool isNegativeAcknowledgment(const QByteArray &content);

} // namespace millrace
