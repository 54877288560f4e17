// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Indents UTF-8 XML and JSON for display, by two spaces per level.
///
/// Unlike the pretty printers that scripts use, these functions keep every token as written and
/// accept malformed or truncated input. They cannot fail and are thread-safe.

#include <QByteArray>

namespace millrace::authoring {

/// Returns `xml` with one element per line, or one field of HL7 v2 or X12. Only whitespace next to
/// tags changes.
QByteArray indentXml(QByteArrayView xml);

/// Returns `json` with one value per line. Only whitespace outside strings changes.
QByteArray indentJson(QByteArrayView json);

} // namespace millrace::authoring
