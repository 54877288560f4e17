// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/script_scanner.h"

#include <map>

class QsciScintilla;

namespace millrace::ui {

/// Applies the styles and fold levels from scanScriptLine() to a Scintilla editor, which must
/// outlive it. Any text is accepted without errors. UI thread only.
class ScriptStyler
{
public:
    explicit ScriptStyler(QsciScintilla &editor);

    /// Styles from the first outdated line up to `position`. Call on SCN_STYLENEEDED.
    void styleTo(int position);
    /// Sets the styles' colors from the editor's palette, and their font.
    void applyTheme(const QFont &font);

    /// Converts a Scintilla style number. Each style has two numbers, which alternate between
    /// adjacent operator characters to prevent ligatures.
    static ScriptStyle styleOf(int number) { return ScriptStyle(number & ~twin); }

private:
    static constexpr int twin = 16;
    static void splitLigatures(QByteArrayView text, std::vector<ScriptStyle> &styles);
    int numberOf(const ScriptState &state);

    QsciScintilla &m_editor;
    /// Scintilla stores one integer per line, which is an index into this list.
    std::vector<ScriptState> m_states;
    std::map<ScriptState, int> m_numbers;
};

} // namespace millrace::ui
