// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractButton>

namespace millrace::ui {

/// An error or warning at a position in a script.
struct CodeProblem
{
    enum class Severity { Error, Warning };
    int line = 1; ///< One-based.
    int column = 0; ///< One-based, in characters; 0 means the whole line.
    QString text; ///< Such as "expecting ')'". If empty, the line is only marked.
    Severity severity = Severity::Error;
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
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    CodeProblem::Severity m_severity = CodeProblem::Severity::Error;
    QString m_count;
    QString m_sentence;
};

} // namespace millrace::ui
