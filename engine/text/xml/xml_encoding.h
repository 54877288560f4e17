// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace {

/// Returns the encoding that the declaration of `xml` names, in lower case. It is empty if there is
/// none. Thread-safe.
QByteArray declaredXmlEncoding(QByteArrayView xml);

/// Converts an XML document to UTF-8. Its encoding is given by a byte order mark, else by
/// `externalCharset`, else by its declaration (RFC 7303, section 3.2). Fails with Invalid for an
/// unknown encoding or malformed bytes; the message starts with `subject`. Thread-safe.
Result<QByteArray> xmlToUtf8(const QByteArray &xml, const QString &subject,
                             const QByteArray &externalCharset = {});

} // namespace millrace
