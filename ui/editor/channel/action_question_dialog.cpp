// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/action_question_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/filter_edit.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr size_t maxExpandedHeadings = 5;

// Keeps the matching items with their ancestors and descendants. Returns whether there are any.
bool filterOptions(QTreeWidgetItem &parent, const QString &text)
{
    bool hasMatch = false;
    for (int i = 0; i < parent.childCount(); ++i) {
        QTreeWidgetItem &item = *parent.child(i);
        const bool matches = item.text(0).contains(text, Qt::CaseInsensitive);
        const bool isKept = filterOptions(item, matches ? QString() : text) || matches;
        item.setHidden(!isKept);
        hasMatch = hasMatch || isKept;
    }
    return hasMatch;
}

} // namespace

ActionQuestionDialog::ActionQuestionDialog(const QString &title, const ActionQuestion &question,
                                           QWidget *parent)
    : Dialog(parent), m_kind(question.kind), m_tree(new QTreeWidget(this))
{
    setWindowTitle(title);
    setMinimumWidth(scaled(480, this));
    auto *label = new QLabel(this);
    label->setTextFormat(Qt::PlainText);
    label->setText(u"%1\n\n%2"_s.arg(specText(question.text), question.detail).trimmed());
    label->setWordWrap(true);
    label->setMinimumWidth(scaled(440, this)); // Otherwise it is that of the longest word.
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *filter = new FilterEdit(u"filter"_s, tr("Filter"), this);
    m_tree->setAccessibleName(specText(question.text));
    m_tree->setHeaderHidden(true);
    m_tree->setUniformRowHeights(true);
    addOptions(m_tree->invisibleRootItem(), question.options);
    if (question.options.size() <= maxExpandedHeadings)
        m_tree->expandAll();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(label);
    layout->addWidget(filter);
    layout->addWidget(m_tree, 1);
    layout->addWidget(buttons);

    QPushButton *ok = buttons->button(QDialogButtonBox::Ok);
    const auto updateOk = [this, ok] { ok->setEnabled(!answer().isEmpty()); };
    connect(m_tree, &QTreeWidget::itemChanged, this, updateOk);
    connect(m_tree, &QTreeWidget::itemSelectionChanged, this, updateOk);
    connect(filter, &QLineEdit::textChanged, this,
            [this](const QString &text) { filterOptions(*m_tree->invisibleRootItem(), text); });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    filter->setFocus();
    if (m_kind != ActionQuestion::Kind::PickMany)
        m_tree->setCurrentItem(
            *QTreeWidgetItemIterator(m_tree, QTreeWidgetItemIterator::NoChildren));
    if (m_kind == ActionQuestion::Kind::Confirm && !question.options.empty()) {
        filter->hide();
        m_tree->hide();
        ok->setText(specText(question.options.front().label));
        // The dialog opens after a delay, so a stray Enter must not confirm it.
        buttons->button(QDialogButtonBox::Cancel)->setDefault(true);
        buttons->button(QDialogButtonBox::Cancel)->setFocus();
    }
    updateOk();
}

void ActionQuestionDialog::addOptions(QTreeWidgetItem *parent,
                                      const std::vector<ActionOption> &options)
{
    for (const ActionOption &option : options) {
        auto *item = new QTreeWidgetItem(parent);
        const bool isFlat = !item->parent() && option.children.empty();
        const QString label = isFlat ? specText(option.label) : option.label;
        item->setText(0, option.label.isEmpty() ? option.value : label);
        item->setSizeHint(0, {0, scaled(24, this)});
        item->setData(0, Qt::UserRole, option.value);
        if (m_kind == ActionQuestion::Kind::PickMany)
            item->setCheckState(0, Qt::Unchecked);
        addOptions(item, option.children);
        if (m_kind == ActionQuestion::Kind::PickMany && !option.children.empty())
            item->setFlags(item->flags() | Qt::ItemIsAutoTristate);
    }
}

QStringList ActionQuestionDialog::answer() const
{
    using Iterator = QTreeWidgetItemIterator;
    const auto chosen = m_kind == ActionQuestion::Kind::PickMany ? Iterator::Checked
                                                                 : Iterator::Selected;
    QStringList values;
    for (Iterator item(m_tree, chosen | Iterator::NoChildren); *item; ++item)
        values += (*item)->data(0, Qt::UserRole).toString();
    return values;
}

} // namespace millrace::ui

#include "moc_action_question_dialog.cpp"
