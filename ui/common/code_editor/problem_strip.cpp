// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/problem_strip.h"

#include "engine/base/literals.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"

#include <QHBoxLayout>
#include <QPainter>

#include <algorithm>

namespace millrace::ui {

ProblemStrip::ProblemStrip(QWidget *parent)
    : QAbstractButton(parent), m_correct(new LinkButton(tr("Correct it"), this))
{
    setObjectName(u"problemStrip"_s);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_correct->setObjectName(u"problemCorrect"_s);
    m_correct->setFocusPolicy(Qt::TabFocus);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, scaled(8, this), 0);
    layout->addWidget(m_correct, 0, Qt::AlignRight);
    setFixedHeight(sizeHint().height());
    connect(m_correct, &LinkButton::clicked, this, &ProblemStrip::correctionRequested);
    hide();
}

void ProblemStrip::setProblems(const std::vector<CodeProblem> &all)
{
    std::vector<CodeProblem> problems = all;
    std::erase_if(problems, [](const CodeProblem &problem) { return problem.text.isEmpty(); });
    setVisible(!problems.empty());
    m_shown.reset();
    if (problems.empty())
        return;

    const auto errors = int(
        std::count_if(problems.begin(), problems.end(), [](const CodeProblem &p) {
            return p.severity == CodeProblem::Severity::Error;
        }));
    const int warnings = int(problems.size()) - errors;
    m_severity = errors > 0 ? CodeProblem::Severity::Error : CodeProblem::Severity::Warning;
    QStringList counts;
    if (errors > 0)
        counts << (errors == 1 ? tr("1 error") : tr("%n errors", nullptr, errors));
    if (warnings > 0)
        counts << (warnings == 1 ? tr("1 warning") : tr("%n warnings", nullptr, warnings));
    m_count = counts.join(u", "_s);
    const auto first = std::find_if(problems.begin(), problems.end(), [this](const CodeProblem &p) {
        return p.severity == m_severity;
    });

    m_shown = *first;
    const QString &correction = first->excerpt.correction;
    m_correct->setVisible(!correction.isEmpty());
    const QString key = QKeySequence(Qt::CTRL | Qt::Key_Period).toString(QKeySequence::NativeText);
    m_correct->setToolTip(
        u"<p>%1</p>"_s.arg(withKey(tr("Write %1").arg(correction), key).toHtmlEscaped()));
    m_sentence = tr("Line %1: %2").arg(first->line).arg(first->text);
    setAccessibleName(m_count + u". "_s + m_sentence);
    setToolTip(m_sentence);
    update();
}

QSize ProblemStrip::sizeHint() const
{
    return {0, scaled(24, this)};
}

void ProblemStrip::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = Tokens::of(palette());
    const bool isError = m_severity == CodeProblem::Severity::Error;
    const QColor ink = tokens[isError ? Token::Error : Token::Warning];
    QPainter painter(this);
    painter.fillRect(rect(), tokens[Token::Window]);
    painter.setPen(tokens[Token::Line]);
    painter.drawLine(0, 0, width() - 1, 0);
    const int side = scaled(16, this);
    int x = scaled(12, this);
    paintIcon(&painter, QRect(x, (height() - side) / 2, side, side),
              isError ? u"error"_s : u"warning"_s, ink);
    x += side + scaled(8, this);
    const auto draw = [&](const QString &text, const QColor &color) {
        const int right = m_correct->isVisible() ? m_correct->x() : width();
        const int available = right - scaled(12, this) - x;
        painter.setPen(color);
        painter.drawText(QRect(x, 0, available, height()),
                         Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         fontMetrics().elidedText(text, Qt::ElideRight, available));
        x += fontMetrics().horizontalAdvance(text) + scaled(8, this);
    };

    draw(m_count, ink);
    draw(m_sentence, tokens[underMouse() ? Token::Accent : Token::Text]);
    if (showsFocus(this))
        paintFocusRing(&painter, rect(), tokens[Token::Accent], 0);
}

} // namespace millrace::ui

#include "moc_problem_strip.cpp"
