// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A line-by-line lexer for highlighting JavaScript with E4X. State is carried between lines, so an
/// edit only rescans visible lines. The previous token decides whether `<` or `/` starts a literal.
/// Any input is accepted without errors. Thread-safe.

#include <QByteArray>

#include <vector>

namespace millrace::ui {

/// The highlighting class of a byte.
enum class ScriptStyle : char {
    Text,
    Keyword,
    String,
    Comment,
    Number,
    Tag, ///< E4X markup.
    Attribute, ///< An E4X attribute name, including `.@name`.
    Value, ///< An E4X attribute value.
    XmlText,
    Regex,
};
inline constexpr int scriptStyleCount = int(ScriptStyle::Regex) + 1;

/// The lexer state at the start of a line.
struct ScriptState
{
    enum class Mode : char {
        Code, ///< Level::depth counts open braces.
        BlockComment,
        Template, ///< A template literal.
        XmlTag,
        XmlSingleQuoted,
        XmlDoubleQuoted,
        XmlText, ///< Level::depth counts open elements.
        XmlComment,
        XmlCData,
    };
    struct Level
    {
        Mode mode = Mode::Code;
        int depth = 0;
        auto operator<=>(const Level &) const = default;
    };

    std::vector<Level> levels{Level{}}; ///< Innermost last.
    bool afterValue = false; ///< After a value, `/` and `<` are operators.
    int nesting = 0; ///< Open brackets, elements and comments, for folding.

    auto operator<=>(const ScriptState &) const = default;
};

/// The result of scanScriptLine().
struct ScannedLine
{
    ScriptState state; ///< The state for the next line.
    int lowest = 0; ///< The minimum nesting within the line.
};

/// Scans one UTF-8 line, with or without its line break, and appends one style per byte to
/// `styles`.
ScannedLine scanScriptLine(QByteArrayView line, ScriptState state,
                           std::vector<ScriptStyle> &styles);

bool isScriptKeyword(QByteArrayView word);

} // namespace millrace::ui
