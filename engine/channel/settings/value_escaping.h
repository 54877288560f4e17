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

/// Returns whether a value is known to be meant as several HL7 fields with this separator.
using IsSeveralFields = std::function<bool(const QByteArray &value, char separator)>;

/// If `content` is HL7, escapes the field separators and line breaks of each value that would move
/// a later field of its segment. A value that has segments stays.
void escapeValuesInHl7(RenderedText &content, const IsSeveralFields &isSeveralFields);

/// Percent-encodes the values of an HTTP `url` that are in its path or are the value of a
/// parameter, if RenderedText::check() would refuse it. That still refuses what is ambiguous.
void escapeValuesInUrl(RenderedText &url);

} // namespace millrace
