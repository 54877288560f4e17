// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace::ui {

/// The user's preferences for all script editors, kept in QSettings. UI thread only.
struct EditorSettings
{
    static constexpr int minZoom = -6;
    static constexpr int maxZoom = 24;
    static constexpr int maxTabWidth = 16;

    int zoom = 0; ///< Points that are added to the size of editorFont().
    int tabWidth = 4; ///< In characters. Also the width of an indent.
    bool wrapsLines = false;
    bool showsWhitespace = false;
    bool closesBrackets = true;

    /// Returns the stored settings. Numbers that are out of range are clamped.
    static EditorSettings load();
    /// Stores the settings and applies them to the editors that are open.
    void save() const;
};

} // namespace millrace::ui
