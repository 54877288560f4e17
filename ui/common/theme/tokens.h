// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message_status.h"

#include <QColor>
#include <QPalette>

#include <array>

namespace millrace::ui {

/// A color role.
enum class Token {
    // Backgrounds.
    Window,
    Base,
    Alternate,
    Header,
    Faint,
    Selection,
    QuietSelection,
    ErrorFill,
    WarningFill,
    GoodFill,
    CurrentLine,
    // Lines.
    Line, ///< Separators.
    Control, ///< Borders of interactive controls.
    // Foregrounds. Each has a contrast of at least 4.5:1 on every background above.
    Text,
    Text2,
    Accent,
    Error,
    Warning,
    Good,
    CodeKeyword,
    CodeString,
    CodeComment,
    CodeNumber,
    CodeTag,
    CodeAttribute,
    // Foregrounds for disabled controls and for the accent background.
    Disabled,
    OnAccent,
};
inline constexpr int tokenCount = int(Token::OnAccent) + 1;

/// The colors of a status chip. An outlined chip also uses the text color `ink` for its border.
struct ChipColors
{
    QColor ink;
    QColor fill;
};

/// The light or dark color table; all UI colors are defined here. Painting code calls of() with its
/// widget's palette and thereby follows theme changes. Immutable and thread-safe. Every role has a
/// color, so lookups cannot fail.
class Tokens
{
public:
    enum class Kind { Light, Dark };

    static const Tokens &light();
    static const Tokens &dark();
    /// Returns the table that matches the lightness of the palette's window color.
    static const Tokens &of(const QPalette &palette);

    Kind kind() const { return m_kind; }
    QColor color(Token token) const { return m_colors[size_t(token)]; }
    QColor operator[](Token token) const { return color(token); }
    ChipColors chip(MessageStatus status) const;
    /// Returns the application palette for this table.
    QPalette palette() const;

private:
    explicit Tokens(Kind kind);

    Kind m_kind;
    std::array<QColor, tokenCount> m_colors;
};

/// Returns the WCAG 2 contrast ratio of two opaque colors, from 1 to 21.
double contrast(const QColor &first, const QColor &second);

} // namespace millrace::ui
