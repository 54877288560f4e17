// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// Indents a UTF-8 document by four spaces per level, as OIE's XmlUtil.prettyPrint() does. The XML
/// declaration is dropped, CDATA becomes escaped text, and text in mixed content is trimmed.
///
/// Returns `xml` unchanged if it is malformed, has a DOCTYPE, or would grow beyond 512 MiB.
/// Thread-safe.
QByteArray prettyPrintXml(const QByteArray &xml);

} // namespace millrace
