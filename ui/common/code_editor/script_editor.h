// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/variable_rename.h"
#include "ui/common/code_editor/problem_strip.h"
#include "ui/common/code_editor/script_completion.h"

#include <QFutureWatcher>
#include <QTimer>
#include <QWidget>

class QHelpEvent;

namespace millrace::ui {

class CallTip;
class CodeArea;
class CompletionPopup;
class FindBar;
class LineOverlay;
class RenameBar;

/// An editor for JavaScript with E4X, with highlighting, completion, call tips, folding, and find
/// and replace.
///
/// Syntax is checked on a worker thread while the user types. Problems are marked in the text and
/// summarized in a strip below it; they never block editing. Lines and columns are one-based. UI
/// thread only.
class ScriptEditor : public QWidget
{
    Q_OBJECT

public:
    explicit ScriptEditor(QWidget *parent = nullptr);
    ~ScriptEditor() override;

    QString text() const;
    /// Sets the text and clears the undo history, preserving the caret. Does not emit textEdited().
    void setText(const QString &text);
    void setReadOnly(bool readOnly);
    void setLabel(const QString &accessibleName);

    /// Limits completion to the API of `context`. CodeContext::None offers everything.
    void setContext(CodeContext context) { m_completion.setContext(context); }
    /// Sets the map keys offered by completion.
    void setVariables(const QStringList &variables) { m_completion.setVariables(variables); }
    /// Sets the code template functions offered by completion.
    void setFunctions(std::vector<ScriptFunction> functions)
    {
        m_completion.setFunctions(std::move(functions));
    }

    /// Sets the fields offered after `msg['` and `tmp['`.
    void setFields(MessageFields fields) { m_completion.setFields(std::move(fields)); }
    /// See ScriptCompletion::setJsonVariables().
    void setJsonVariables(QStringList names) { m_completion.setJsonVariables(std::move(names)); }
    /// See ScriptCompletion::setPreviewed().
    void setPreviewed(std::vector<PreviewedVariable> variables)
    {
        m_completion.setPreviewed(std::move(variables));
    }
    /// Offers the same completions as `other` does now.
    void completeLike(const ScriptEditor &other) { m_completion = other.m_completion; }
    /// Tells Rename who else sees the script's variables. By default nobody does.
    void setNeighbors(std::function<authoring::ScriptNeighbors()> neighbors)
    {
        m_neighbors = std::move(neighbors);
    }
    /// Returns the notes and breakpoints that are painted beside the lines.
    LineOverlay *overlay() const { return m_overlay; }

    /// Selects who handles undo. With Own, Ctrl+Z reaches the parent only when the editor's history
    /// is empty. With External it always does, and typingPaused() marks the end of an undo step.
    enum class Undo { Own, External };
    void setUndo(Undo undo);

    /// Use Off for fragments that are not complete scripts.
    enum class SyntaxCheck { On, Off };
    void setSyntaxCheck(SyntaxCheck check);
    /// Sets problems to show in addition to the syntax error, if any. They follow their lines
    /// through edits.
    void setProblems(std::vector<CodeProblem> problems);
    /// Returns all problems, the syntax error first.
    std::vector<CodeProblem> problems() const;

    /// Returns whether the caret is still on the line that the user has been typing. A syntax error
    /// is expected then, and only the strip mentions it.
    bool isLineUnfinished() const { return m_typedLine > 0; }

    /// Moves the caret and takes focus. Out-of-range positions are clamped.
    void goTo(int line, int column = 1);
    int line() const;
    int column() const;
    /// Replaces the selection as if the user had typed `text`.
    void insertAtCaret(const QString &text);
    /// Like insertAtCaret(), but gives `lines` their own lines, indented like that of the caret.
    void insertLines(const QString &lines);
    /// Changes the whole text as if the user had edited it.
    void editText(const QString &text);

Q_SIGNALS:
    /// Emitted when the user changes the text.
    void textEdited();
    /// Emitted after a pause in typing, a line break or a loss of focus.
    void typingPaused();
    /// Emitted when isLineUnfinished() becomes false.
    void lineFinished();
    void cursorMoved(int line, int column);
    void problemsChanged();
    /// The pointer rests on the name of a variable.
    void variablePointedAt(const QString &name, const QPoint &globalPosition);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void connectArea();
    void textChanged();
    void caretMoved();
    void finishLine();
    void check();
    void checked();
    void shiftProblems();
    void showProblems();
    void markProblem(const CodeProblem &problem);
    /// Returns the bytes of the problem's excerpt, unless that has been edited since.
    std::optional<std::pair<int, int>> excerptRange(const CodeProblem &problem) const;
    std::vector<CodeProblem> problemsForStrip() const;
    void goToFirstProblem();
    void applyCorrection();
    void rename();
    void pointAt(const QHelpEvent &event);
    void markOccurrences();

    bool takesKey(const QKeyEvent &event) const;
    bool keyPressed(QKeyEvent &event);
    enum class Trigger { ByTyping, ByKey };
    void complete(Trigger trigger);
    void refreshCompletion();
    void acceptCompletion();
    void characterAdded(int character);
    void showCallTip();
    QString textBefore(int position) const;
    QStringList ownWords(const QString &without) const;

    CodeArea *m_area;
    LineOverlay *m_overlay;
    ProblemStrip *m_strip;
    FindBar *m_findBar;
    RenameBar *m_renameBar;
    std::function<authoring::ScriptNeighbors()> m_neighbors;
    CompletionPopup *m_popup;
    CallTip *m_callTip;
    ScriptCompletion m_completion;
    CompletionQuery m_query;
    int m_completionStart = 0; ///< The position of the prefix of m_query.
    bool m_isLoading = false;
    int m_typedLine = 0;
    std::pair<int, int> m_caretPosition{1, 1}; ///< As last reported by cursorMoved().

    QTimer m_checkTimer{this};
    QTimer m_pauseTimer{this};
    QTimer m_occurrenceTimer{this};
    QFutureWatcher<std::optional<ScriptProblem>> m_check;
    SyntaxCheck m_syntaxCheck = SyntaxCheck::On;
    std::optional<CodeProblem> m_syntaxProblem;
    std::vector<CodeProblem> m_externalProblems;
    QString m_problemText; ///< The text to which m_externalProblems refer.
};

} // namespace millrace::ui
