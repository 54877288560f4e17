// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Carries bytes that contradict their encoding through the engine's UTF-8 text, without loss.
///
/// Such *kept bytes* make the text malformed, so they stay recognizable wherever it is stored or
/// copied. They have two forms. In text that was read as UTF-8 they are *plain*, exactly as they
/// arrived. Otherwise, and in scripts, each is *escaped* as the unpaired surrogate U+DC00 plus its
/// value. See docs/internals/text.md. The functions are thread-safe and cannot fail.

#include <QByteArray>

namespace millrace {

/// The form of the kept bytes of a text.
enum class KeptBytes {
    None,
    Plain, ///< What looks like an escape in such a text is data too.
    Escaped,
};

/// Returns whether `text` has kept bytes, and in which form. This is fast for well-formed text.
KeptBytes keptBytesIn(QByteArrayView text);
/// Returns whether `text` has kept bytes of either form.
inline bool hasKeptBytes(QByteArrayView text)
{
    return keptBytesIn(text) != KeptBytes::None;
}

/// Returns the escapes for all of `bytes`.
QByteArray escapedBytes(QByteArrayView bytes);
/// Returns `text` with its plain kept bytes escaped.
QByteArray withEscapedBytes(QByteArrayView text);
/// Returns `text` with its escapes replaced by their bytes. If a decoder has kept a whole message,
/// the result is that message as it arrived.
QByteArray withRestoredBytes(const QByteArray &text);

/// Returns `text` with each kept byte as the character that it is in ISO-8859-1. That is a guess,
/// for showing and searching.
QByteArray withKeptBytesShown(const QByteArray &text);

/// A part of a text that has either only kept bytes, or none.
struct TextRun
{
    QByteArray content; ///< UTF-8, or the restored bytes.
    bool isKept = false;
};

/// Splits `text` at its kept bytes.
QList<TextRun> textRunsOf(QByteArrayView text);

} // namespace millrace
