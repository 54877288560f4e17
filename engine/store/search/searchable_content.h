// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what a search can see of a content, such as one in Base64. The functions are thread-safe
/// and cannot fail.

#include "engine/search/field_search.h"

#include <QByteArray>
#include <QString>

namespace millrace {

/// Returns what the search and its index read in place of a stored content. For a DICOM file, that
/// is the text of its elements, one per line. Any other content is returned unchanged.
QByteArray searchableContent(const QByteArray &content, const QString &dataType);

/// Parses `content` for a FieldSelector. Content in another syntax has no parts.
Outline outlineIn(FieldSelector::Syntax syntax, const QByteArray &content);

/// How much of a content is Base64, judging by its characters.
enum class Base64Part { None, Embedded, Whole };
Base64Part base64PartOf(QByteArrayView content);

} // namespace millrace
