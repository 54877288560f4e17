// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/chip_editor.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/message_filter/condition_form.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"

#include <QCheckBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

namespace millrace::ui {

ChipEditor::ChipEditor(const SearchTerm &term, const CompletionSource &source, QWidget *parent)
    : TabOrdered(parent, Qt::Popup), m_term(term), m_channel(source.channel),
      m_problem(new ErrorLine)
{
    setObjectName(u"chipEditor"_s);
    setAccessibleName(tr("Edit the condition"));
    setAttribute(Qt::WA_DeleteOnClose);
    setFrameShape(QFrame::StyledPanel);
    setCursor(Qt::ArrowCursor);
    auto *layout = new QVBoxLayout(this);
    const int margin = scaled(12, this);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->setSpacing(scaled(8, this));
    layout->setSizeConstraint(QLayout::SetFixedSize);

    if (term.isCondition()) {
        m_form = new ConditionForm(ConditionForm::Use::Search, source,
                                   {.values = ConditionSyntax::Values::AlwaysTexts});
        m_form->setCondition(term.condition);
        m_negation = new QCheckBox(tr("Find the messages that do not meet this"));
        m_negation->setChecked(term.isNegated);
        layout->addWidget(m_form);
        layout->addWidget(m_negation);
        m_negation->setVisible(term.isNegated); // Otherwise the operator says that.
        connect(m_form, &ConditionForm::edited, m_problem, &QWidget::hide);
    } else {
        m_text = new QLineEdit;
        m_text->setObjectName(u"chipText"_s);
        m_text->setAccessibleName(tr("Text of the condition"));
        m_text->setMaxLength(std::numeric_limits<int>::max());
        m_text->setText(searchLabel(term));
        m_text->setMinimumWidth(scaled(480, this));
        layout->addWidget(m_text);
        connect(m_text, &QLineEdit::textChanged, m_problem, &QWidget::hide);
    }

    m_problem->setObjectName(u"chipProblem"_s);
    layout->addWidget(m_problem);
    m_problem->hide();
    layout->addLayout(buildButtons());
    onMaskChanged(this, [this] { close(); });
}

QLayout *ChipEditor::buildButtons()
{
    auto *row = new QHBoxLayout;
    const auto add = [this, row](QAbstractButton *button, const QString &name, const auto &act) {
        button->setObjectName(name);
        connect(button, &QAbstractButton::clicked, this, act);
        row->addWidget(button);
    };
    auto *apply = new QPushButton(tr("Apply"));
    apply->setProperty("primary", true);
    add(apply, u"applyChip"_s, [this] { finish(editedTerms()); });
    add(new LinkButton(tr("Cancel")), u"cancelChip"_s, [this] { close(); });
    row->addStretch();
    if (const std::vector<SearchTerm> parts = separatedTerms(m_term); parts.size() > 1) {
        add(new LinkButton(tr("Split into separate conditions")), u"splitChip"_s,
            [this, parts] { finish(searchLabel(parts)); });
    }
    add(new LinkButton(tr("Remove")), u"removeChip"_s, [this] { finish(QString()); });
    return row;
}

void ChipEditor::showBelow(const QWidget *anchor)
{
    adjustSize();
    const QRect room = anchor->screen()->availableGeometry();
    const QPoint corner = anchor->mapToGlobal(QPoint(0, anchor->height() + scaled(6, this)));
    move(std::max(room.left(), std::min(corner.x(), room.right() - width())), corner.y());
    show();
    (m_form ? static_cast<QWidget *>(m_form) : m_text)->setFocus(Qt::TabFocusReason);
}

Result<QString> ChipEditor::editedTerms() const
{
    if (!m_form)
        return m_text->text().trimmed();

    SearchTerm term = m_term;
    ASSIGN_OR_RETURN(term.condition, m_form->condition());
    term.isNegated = m_negation->isChecked();
    if (term.condition.comparison.field == m_term.condition.comparison.field)
        return searchLabel(term);

    // Only the parser knows what another subject is.
    const QString text = (term.isNegated ? u"not "_s : QString()) + conditionLabel(term.condition);
    const std::vector<SearchTerm> read = splitSearch(text, m_channel);
    if (read.size() != 1 || !read.front().isCondition()) {
        return Error{ErrorCode::Invalid,
                     tr("“%1” is no field, column or keyword. Press Down to choose one.")
                         .arg(term.condition.comparison.field)};
    }
    return text;
}

void ChipEditor::finish(const Result<QString> &terms)
{
    const QString problem = terms ? parseMessageFilter(*terms, m_channel).problem()
                                  : terms.error().message;
    if (!problem.isEmpty()) {
        m_problem->setText(problem);
        m_problem->show();
        return;
    }
    close();
    Q_EMIT replaced(*terms);
}

void ChipEditor::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        finish(editedTerms());
    else
        QFrame::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_chip_editor.cpp"
