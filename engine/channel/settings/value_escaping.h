// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps the values that a template inserts from acting as syntax; see docs/reference/templates.md.
/// A value is escaped only if it is invalid where it stands and has no other sensible reading, so
/// output that was right stays as it is. Reentrant.

#include "engine/channel/spi/rendered_text.h"
#include "engine/model/diagnostics/diagnostic.h"

#include <optional>

namespace millrace {

/// What the connector accepts as content.
enum class ContentSyntax { Any, Xml };

/// Escapes the values of `content` that are in a JSON string, or in the text or an attribute of
/// XML. Returns a warning about the setting `label` if one may also be meant as syntax.
std::optional<Diagnostic> escapeValuesInContent(RenderedText &content, ContentSyntax syntax,
                                                const QString &label);

/// Returns the HL7 fields that a value is meant as, or nothing if it must stay as it is.
using Hl7FieldsOfValue = std::function<QByteArrayList(const QByteArray &value, char separator)>;

/// If `content` is HL7, escapes the field separators and line breaks within the fields of each
/// value that would move a later field of its segment. A value that has segments stays.
void escapeValuesInHl7(RenderedText &content, const Hl7FieldsOfValue &fieldsOf);

/// Returns the decoded values of JSON, XML or HL7, including those of HL7 within the other two.
/// Returns nothing for other `content`.
std::optional<QByteArrayList> valuesOfDocument(const QByteArray &content);

/// Splits `value` at each `separator`, unless one of the `known` values has that between the same
/// words. It still splits next to a part that is known by itself, which a script may have joined.
QByteArrayList splitBetweenValues(const QByteArray &value, char separator,
                                  const QByteArrayList &known);

/// Percent-encodes the values of an HTTP `url` that are in its path or are the value of a
/// parameter, if RenderedText::check() would refuse it. That still refuses what is ambiguous.
void escapeValuesInUrl(RenderedText &url);

} // namespace millrace
