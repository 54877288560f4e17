// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/variable_rename.h"

#include <QWidget>

class QLineEdit;

namespace millrace::ui {

class CodeArea;
class ErrorLine;

/// The line below a script that takes a new name for the variable at the caret, or says why it
/// cannot have one. Enter renames; Escape or leaving the line cancels. UI thread only.
class RenameBar : public QWidget
{
    Q_OBJECT

public:
    /// `area` must be a child of `parent` too.
    RenameBar(CodeArea &area, QWidget *parent);

    void open(const authoring::ScriptNeighbors &neighbors);

Q_SIGNALS:
    void renamed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void rename();

    CodeArea &m_area;
    authoring::ScriptNeighbors m_neighbors;
    QWidget *m_prompt;
    QLineEdit *m_name;
    ErrorLine *m_problem;
};

} // namespace millrace::ui
