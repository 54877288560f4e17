// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/text_search.h"

#include <QFrame>

class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace millrace::ui {

class CodeArea;

/// An incremental find and replace bar for a CodeArea, which must outlive it. Enter or F3 selects
/// the next match, with Shift the previous one, wrapping around; Esc closes the bar.
///
/// An invalid regular expression marks the search field and shows the error instead of the match
/// count. UI thread only.
class FindBar : public QFrame
{
    Q_OBJECT

public:
    explicit FindBar(CodeArea &area, QWidget *parent = nullptr);

    enum class Mode { Find, Replace };
    /// Shows the bar. A selection within one line becomes the search term.
    void open(Mode mode);
    void close();
    /// Selects the next (+1) or previous (-1) match. Uses the last term if the bar is closed.
    void findNext(int direction);
    int matchCount() const { return int(m_matches.size()); }

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    QToolButton *makeToggle(const QString &name, const QString &text, const QString &label);
    QToolButton *makeButton(const QString &name, const QString &iconName, const QString &label);
    QWidget *buildFindRow();
    QWidget *buildReplaceRow();
    SearchOptions options() const;
    void search();
    void showMatches();
    void showCount();
    void goToFirst(); ///< Selects the first match at or after m_origin.
    int currentMatch() const; ///< Returns -1 if no match is selected.
    void replaceCurrent();
    void replaceAll();

    CodeArea &m_area;
    QLineEdit *m_term = nullptr;
    QLineEdit *m_replacement = nullptr;
    QToolButton *m_caseSensitive = nullptr;
    QToolButton *m_wholeWord = nullptr;
    QToolButton *m_regex = nullptr;
    QLabel *m_count = nullptr;
    QWidget *m_replaceRow = nullptr;
    QPushButton *m_replaceOne = nullptr;
    QPushButton *m_replaceAll = nullptr;
    std::vector<TextMatch> m_matches;
    QString m_error; ///< Why the regular expression is invalid.
    int m_origin = 0; ///< The position where the search started.
};

} // namespace millrace::ui
