// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds JSON and XML that a value has broken. Outputs have no declared format, so the functions go
/// by the content, and let pass what a receiver may well expect. They cannot fail. Reentrant.

#include <QByteArray>

namespace millrace {

/// Returns whether `text` begins with an object or an array, and then a string.
bool beginsLikeJson(const QByteArray &text);
/// Returns whether `content` may stand between the quotes of a JSON string.
bool isJsonStringContent(QByteArrayView content);
/// Returns whether `text` beginsLikeJson(), but has a broken string, a missing value or a stray
/// word. Several documents with separators pass, and so do trailing commas, comments and names
/// without quotes.
bool isMalformedJson(const QByteArray &text);

/// Returns whether `text` has elements or entities that are typical of HTML.
bool looksLikeHtml(const QByteArray &text);
/// Returns whether `text` begins and ends like XML, but is neither a document nor a list of
/// elements. Text with a DOCTYPE passes.
bool isMalformedXml(const QByteArray &text);
/// Returns whether `text` is neither a document nor the content of an element, however it begins.
/// Text that declares entities passes.
bool isMalformedMarkup(const QByteArray &text);

} // namespace millrace
