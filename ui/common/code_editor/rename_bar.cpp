// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/rename_bar.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>

namespace millrace::ui {

RenameBar::RenameBar(CodeArea &area, QWidget *parent)
    : QWidget(parent), m_area(area), m_prompt(new QWidget(this)), m_name(new QLineEdit(m_prompt)),
      m_problem(new ErrorLine(this))
{
    m_name->setObjectName(u"renameName"_s);
    m_name->setAccessibleName(tr("New name"));
    m_problem->setObjectName(u"renameProblem"_s);

    auto *prompt = new QHBoxLayout(m_prompt);
    prompt->setContentsMargins(0, 0, 0, 0);
    prompt->addWidget(new QLabel(m_name->accessibleName(), m_prompt));
    prompt->addWidget(m_name, 1);
    prompt->addStretch(1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    layout->addWidget(m_prompt);
    layout->addWidget(m_problem);

    m_name->installEventFilter(this);
    connect(m_name, &QLineEdit::textEdited, m_problem, &QWidget::hide);
    connect(&area, &QsciScintilla::textChanged, this, &QWidget::hide);
    connect(&area, &QsciScintilla::cursorPositionChanged, this, [this] {
        if (m_prompt->isHidden())
            hide();
    });
    hide();
}

void RenameBar::open(const authoring::ScriptNeighbors &neighbors)
{
    m_neighbors = neighbors;
    const Result<QString> name = authoring::renamableName(m_area.text().toUtf8(), m_area.caret(),
                                                          neighbors);
    m_prompt->setVisible(name.ok());
    m_problem->setVisible(!name);
    show();
    if (!name)
        return m_problem->setText(name.error().message);

    m_name->setText(*name);
    m_name->selectAll();
    m_name->setFocus();
}

void RenameBar::rename()
{
    const QByteArray script = m_area.text().toUtf8();
    qsizetype caret = m_area.caret();
    const auto replacements = authoring::renameVariable(script, caret, m_name->text().trimmed(),
                                                        m_neighbors);
    if (!replacements) {
        m_problem->setText(replacements.error().message);
        m_problem->show();
        return;
    }

    // Going backward keeps the earlier positions valid. Separate replacements keep the breakpoints
    // and folds between them.
    m_area.setFocus();
    m_area.beginUndoAction();
    for (auto next = replacements->rbegin(); next != replacements->rend(); ++next) {
        m_area.replaceRange(int(next->start), int(next->end), QString::fromUtf8(next->text));
        if (next->start <= caret)
            caret = std::max(caret, next->end) + next->text.size() - (next->end - next->start);
    }
    m_area.endUndoAction();
    m_area.select(int(caret), int(caret));
    Q_EMIT renamed();
}

bool RenameBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusOut && window()->focusWidget() != m_name)
        hide();
    if (event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);

    switch (static_cast<QKeyEvent *>(event)->key()) {
    case Qt::Key_Escape: m_area.setFocus(); return true;
    case Qt::Key_Enter:
    case Qt::Key_Return: rename(); return true;
    default: return false;
    }
}

} // namespace millrace::ui

#include "moc_rename_bar.cpp"
