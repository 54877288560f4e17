// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lays out message content for display and maps between displayed and original text. The functions
/// accept any bytes, cannot fail and are thread-safe.

#include "engine/authoring/content/outline.h"
#include "ui/common/viewer/text/base64_fold.h"

namespace millrace::ui {

/// Whether XML and JSON are indented, and each segment of X12 and the like gets its own line.
enum class Indent { Off, On };

/// How a displayed line ends in the content.
enum class LineEnd : char {
    None, ///< The end of the text.
    Cr,
    Lf,
    CrLf,
    Broken, ///< The line continues; it was wrapped because it is too long to draw.
    Layout, ///< A line feed in indented text.
    Segment, ///< The next segment follows without a line ending.
    Filler, ///< The line is blank and not part of the content; see levelLines().
};

/// The placeholder of a folded Base64 run.
struct TextFold
{
    int start = 0; ///< In DisplayText::text.
    int end = 0;
    QByteArray hidden; ///< The text that the placeholder replaces.
};

/// Decoded content with uniform line breaks, and the information needed to restore the original.
struct DisplayText
{
    QString text; ///< Lines are separated by '\n'.
    std::vector<LineEnd> ends; ///< One per line.
    std::vector<TextFold> folds = {}; ///< In text order.
    /// The text before masking, or empty. It serves to find what corresponds, and is never shown.
    QString unmasked = {};
    bool isCut = false; ///< Whether the content continues beyond the text.

    /// Returns the text from `start` to the end of its line.
    QStringView lineFrom(qsizetype start) const;
    /// Returns whether masking has hidden anything in [start, end).
    bool isMasked(int start, int end) const;
    /// Returns whether a line is blank, and only keeps the others level with those of another text.
    bool isFiller(size_t line) const;
};

/// A DisplayText as input for the engine's outline functions: UTF-8 with the original line endings.
/// Masking, indentation and folding stay applied, so an outline reveals no more than the text.
class OutlineSource
{
public:
    OutlineSource(const DisplayText &text, TextKind kind);

    const QByteArray &bytes() const { return m_bytes; }
    /// Converts `offset`, which must be in [0, bytes().size()], to a position in the display text.
    int positionOf(int offset) const { return m_positions[size_t(offset)]; }

private:
    QByteArray m_bytes;
    std::vector<int> m_positions;
};

/// Returns whether `data` is valid UTF-8 without control characters other than whitespace and the
/// separators of MLLP and NCPDP.
bool isReadableText(QByteArrayView data);
/// Returns whether `data` is text apart from a few control characters or bytes of another charset.
bool isMostlyText(QByteArrayView data);
/// Returns what to draw for a character that is invisible or undecodable, or else a null character.
QChar visibleSymbolFor(QChar character);
/// Returns `text` with visibleSymbolFor() applied, which keeps all positions.
QString withVisibleSymbols(QString text);
/// Returns the longest prefix of at most `limit` bytes that does not split a character.
QByteArrayView startOfText(QByteArrayView data, qsizetype limit);

/// Lays out `utf8`. Invalid sequences become U+FFFD.
DisplayText displayText(QByteArrayView utf8, const TextFormat &format, Indent indent);
/// Lays out folded content and records the positions of its placeholders.
DisplayText displayText(const FoldedContent &content, const TextFormat &format, Indent indent);
/// Returns the characters that `end` represents.
QLatin1String originalLineEnd(LineEnd end);
/// Returns [start, end), which must be within the text, with the original line endings and with
/// folds expanded.
QString originalText(const DisplayText &content, qsizetype start, qsizetype end);

} // namespace millrace::ui
