// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QKeyEvent;

namespace millrace::ui {

class CodeArea;

/// Adds the closing bracket or quote when the user types an opening one. Typing the closing
/// character moves past the added one, so typing a script in full gives the same text either way.
/// No operation can fail. UI thread only.
class BracketCloser
{
public:
    /// `area` must outlive the closer.
    explicit BracketCloser(CodeArea &area) : m_area(area) {}

    /// Handles a key that moves past an added character or deletes an empty pair. Returns false for
    /// any other key.
    bool takeKey(const QKeyEvent &event);
    /// Adds the partner of `character`, which has just been typed, unless text follows.
    void close(char character);

private:
    bool isAdded(int position) const;
    bool typeOver(char character);
    bool deletePair();

    CodeArea &m_area;
};

} // namespace millrace::ui
