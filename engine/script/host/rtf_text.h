// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace millrace {

/// Extracts the text of a Rich Text Format document, for `FileUtil.rtfToPlainText()`. Paragraphs
/// and lines end with a line feed; pictures, font tables and other metadata are omitted. Never
/// fails: malformed input yields whatever text is found. Thread-safe.
QString rtfToPlainText(const QByteArray &rtf);

} // namespace millrace
