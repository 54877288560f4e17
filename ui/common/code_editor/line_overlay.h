// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QRect>

#include <map>
#include <set>

class QPainter;

namespace millrace::ui {

class CodeArea;

/// A text that is shown beside a line of a script.
struct LineNote
{
    enum class Kind { Value, Warning, Error };
    Kind kind = Kind::Value;
    QString text; ///< One line.
    QString details = {}; ///< The tooltip, if it differs from `text`.
};
/// Notes by line.
using LineNotes = std::map<int, LineNote>;

/// Whether results belong to the text that is shown, or to an earlier one.
enum class Freshness { Current, Outdated };

/// Paints notes, breakpoints and the debugger's position on a CodeArea. They are not part of its
/// layout, so they never move the text. Notes and breakpoints follow their lines through edits.
///
/// Lines count from 1, and those that do not exist are ignored. UI thread only.
class LineOverlay : public QObject
{
    Q_OBJECT

public:
    /// `area` owns the overlay.
    explicit LineOverlay(CodeArea &area);

    void setNotes(LineNotes notes);
    const LineNotes &notes();
    /// Outdated notes are dimmed.
    void setFreshness(Freshness freshness);
    /// Whether notes have a column at the right edge. Without it, those of long lines are hidden.
    enum class Column { None, Reserved };
    void setColumn(Column column);

    /// Those of the `lines` that are also in `conditional` get a ring instead of a dot.
    void setBreakpoints(std::set<int> lines, std::set<int> conditional = {});
    const std::set<int> &breakpoints();
    /// Highlights the line at which the debugger has paused. 0 removes the highlight.
    void setPausedLine(int line);
    int pausedLine() const { return m_pausedLine; }

Q_SIGNALS:
    /// The user clicked the breakpoint margin.
    void marginClicked(int line);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void followEdits();
    void reserveColumn();
    void describeCaretLine();
    bool isVisible(int line) const;
    /// Returns the first row of `line`, across the whole viewport.
    QRect rowOf(int line) const;
    QRect noteRect(int line, const LineNote &note) const;
    QFont noteFont() const;
    void paint(QPainter *painter);
    void paintNote(QPainter *painter, int line, const LineNote &note) const;
    void paintMargin(QPainter *painter, int line) const;

    CodeArea &m_area;
    QString m_text; ///< The text to which the lines refer.
    bool m_isEdited = true;
    LineNotes m_notes;
    std::set<int> m_breakpoints;
    std::set<int> m_conditional;
    int m_pausedLine = 0;
    Freshness m_freshness = Freshness::Current;
    Column m_column = Column::None;
};

} // namespace millrace::ui
