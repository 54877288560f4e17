// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/errors/channel_problem.h"

#include <QAbstractButton>

namespace millrace::ui {

class LinkButton;

/// An error or warning at a position in a script.
struct CodeProblem
{
    enum class Severity { Error, Warning };
    int line = 1; ///< One-based.
    int column = 0; ///< One-based, in characters; 0 means the whole line.
    QString text; ///< Such as "expecting ')'". If empty, the line is only marked.
    Severity severity = Severity::Error;
    CodeExcerpt excerpt = {}; ///< If it is set and still in the line, only this is marked.
    bool operator==(const CodeProblem &) const = default;
};

/// A strip below an editor that shows the number of problems and the first one. It is hidden while
/// there are none. The owner connects clicked() to go to the problem. It only displays what it is
/// given and cannot fail. UI thread only.
class ProblemStrip : public QAbstractButton
{
    Q_OBJECT

public:
    explicit ProblemStrip(QWidget *parent = nullptr);

    void setProblems(const std::vector<CodeProblem> &problems);
    /// Returns the problem whose text is shown, if there is one.
    const std::optional<CodeProblem> &shownProblem() const { return m_shown; }
    QSize sizeHint() const override;

Q_SIGNALS:
    /// The user wants the correction of shownProblem().
    void correctionRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    CodeProblem::Severity m_severity = CodeProblem::Severity::Error;
    LinkButton *m_correct;
    std::optional<CodeProblem> m_shown;
    QString m_count;
    QString m_sentence;
};

} // namespace millrace::ui
