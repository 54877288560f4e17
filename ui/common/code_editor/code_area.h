// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/bracket_closer.h"
#include "ui/common/code_editor/qscintilla.h"
#include "ui/common/code_editor/script_styler.h"

#include <optional>

class QMenu;

namespace millrace::ui {

struct EditorSettings;

/// The text pane of ScriptEditor: QScintilla with the application's theme, key bindings and editing
/// commands. Completion, problems and search are handled by ScriptEditor.
///
/// Positions are zero-based UTF-8 byte offsets and lines are zero-based. They are passed to
/// Scintilla unchecked; no method reports errors. UI thread only.
class CodeArea : public QsciScintilla
{
    Q_OBJECT

public:
    /// Scintilla indicator numbers for highlighted ranges.
    enum Mark {
        ErrorMark = 8,
        WarningMark,
        FoundMark,
        OccurrenceMark,
        AutoBracketMark ///< A closing character that the editor added, until the caret passes it.
    };
    /// Scintilla marker numbers for the left margin.
    enum Symbol { ErrorSymbol = 1, WarningSymbol };
    /// Scintilla margin numbers.
    enum MarginColumn { SymbolColumn, NumberColumn, FoldColumn };

    explicit CodeArea(QWidget *parent = nullptr);

    void applySettings(const EditorSettings &settings);
    /// Returns the width in pixels of all margins to the left of the text.
    int marginsWidth() const;

    /// Sets the whole text, replacing only the part that differs so that the caret is preserved.
    void replaceText(const QString &text);
    /// Sends a Scintilla message with integer arguments.
    int send(unsigned message, long first = 0, long second = 0) const
    {
        return int(SendScintilla(message, (unsigned long)(first), second));
    }
    int caret() const { return send(SCI_GETCURRENTPOS); }
    int lineOf(int position) const { return send(SCI_LINEFROMPOSITION, position); }
    /// Returns the text from the start of the line up to `position`.
    QString lineBefore(int position) const;
    char byteAt(int position) const { return char(send(SCI_GETCHARAT, position)); }
    ScriptStyle styleAt(int position);
    bool isInStringOrComment(int position);
    /// Returns the start and end of the word at `position`.
    std::pair<int, int> wordAt(int position) const;
    /// Returns the top left corner of the character in widget coordinates.
    QPoint pointAt(int position) const;
    /// Selects the range and scrolls to it.
    void select(int start, int end);
    /// Unfolds and scrolls so that `position` and some surrounding lines are visible.
    void reveal(int position);
    /// Replaces the range as one undo step and moves the caret after the new text.
    void replaceRange(int start, int end, const QString &text);

    void mark(Mark mark, int start, int end);
    void clearMark(Mark mark, int start, int end);
    void clearMarks(Mark mark);

    /// A function call: the position of its `(` and the zero-based index of the current argument.
    struct Call
    {
        int open = 0;
        int argument = 0;
    };
    /// Returns the call whose argument list contains `position`, or nullopt.
    std::optional<Call> callAt(int position);

    void toggleComment();
    void duplicate();
    /// Selects the word at the caret, or adds the next occurrence of the selected text.
    void selectNextOccurrence();
    /// Corrects the indentation of the selected lines, or of all lines, as one undo step.
    void reindent();
    /// Returns the command with this ID of the page or the window around the area, or null.
    QAction *findCommand(const QString &id) const;
    /// Creates the context menu. The caller must delete it.
    QMenu *makeContextMenu();
    /// Moves the selected lines up (-1) or down (+1).
    void moveLines(int direction);
    enum class Fold { Close, Open };
    /// Folds or unfolds the innermost block around the caret.
    void foldHere(Fold fold);

Q_SIGNALS:
    void focusChanged();
    void renameRequested();
    /// Emitted when a key has moved past or deleted a character that the editor added.
    void typedOver(char character);
    /// Emitted at the end of a paint event, with a painter for the viewport.
    void painted(QPainter *painter);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void changeEvent(QEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    void replaceTarget(int start, int end, const QByteArray &bytes);
    void ensureStyled(int position); ///< Also computes fold levels.
    QMenu *makeMarginMenu();
    void setUp();
    void setUpMarks();
    void removeKeyBindings();
    void applyTheme();
    void applyMetrics();
    void paintSymbols(QPainter &painter);
    void changeZoom(int step); ///< A step of 0 resets the zoom.
    void characterAdded(int character);
    void indentNewLine();
    void alignClosingBrace();
    bool handlesKey(const QKeyEvent &event) const;

    ScriptStyler m_styler;
    BracketCloser m_brackets{*this};
    bool m_closesBrackets = true;
};

} // namespace millrace::ui
