// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/admin_tab.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/tool_command.h"

#include <QAction>
#include <QBoxLayout>
#include <QFocusEvent>
#include <QSplitter>

namespace millrace::ui {

AdminTab::AdminTab(const QString &page, Feed &feed, MessageBar &bar, QWidget *parent)
    : QWidget(parent), m_page(page), m_feed(feed), m_bar(bar), m_tools(makeToolRow(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
}

void AdminTab::addItem(const TabPlace &)
{
    actions().front()->trigger();
}

void AdminTab::setCurrent(bool isCurrent)
{
    m_isCurrent = isCurrent;
    showParts();
}

FormDialog *AdminTab::form() const
{
    return m_form;
}

bool AdminTab::hasTools() const
{
    const auto all = m_tools->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    return !m_form && std::ranges::any_of(all, [this](const QWidget *tool) {
        return !m_isEmpty || !m_listTools.contains(tool);
    });
}

QAction *AdminTab::addCommand(const QString &id, const QString &text, const QString &symbol,
                              const std::function<void()> &run)
{
    QAction *action = addToolCommand(m_tools, m_page + u'.' + id, text, symbol);
    connect(action, &QAction::triggered, this, [action, run] {
        if (action->isEnabled()) // QAction::trigger() ignores that a hidden action is disabled.
            run();
    });
    return action;
}

QSplitter *AdminTab::split(Qt::Orientation orientation,
                           std::initializer_list<std::pair<QWidget *, int>> parts)
{
    auto *splitter = new QSplitter(orientation, this);
    splitter->setChildrenCollapsible(false);
    QList<int> sizes;
    for (const auto &[part, weight] : parts) {
        splitter->addWidget(part);
        sizes << scaled(1000 * weight, this);
    }
    splitter->setSizes(sizes);
    return splitter;
}

void AdminTab::setBody(QWidget *body)
{
    m_body = body;
    layout()->addWidget(body);
}

EmptyState *AdminTab::addEmptyState(const QString &iconName, const QString &title,
                                    const QString &text, QAction *create)
{
    m_emptyState = new EmptyState(iconName, title, text, this);
    layout()->addWidget(m_emptyState);
    if (create) {
        m_emptyState->setButton(create);
        hideWhileEmpty({create});
    }
    return m_emptyState;
}

void AdminTab::addExampleLink()
{
    m_emptyState->addLink(tr("Open the example"),
                          [this] { Q_EMIT commandRequested(u"help.%1Example"_s.arg(m_page)); });
}

void AdminTab::hideWhileEmpty(const QList<QAction *> &commands, const QList<QWidget *> &tools)
{
    for (const QAction *command : commands)
        m_listTools << m_tools->findChild<QWidget *>(u"tool."_s + command->objectName());
    m_listTools << tools;
}

void AdminTab::setEmpty(bool isEmpty)
{
    isEmpty = isEmpty && m_feed.hasState();
    if (std::exchange(m_isEmpty, isEmpty) != isEmpty)
        showParts();
}

void AdminTab::showForm(FormDialog *form)
{
    delete m_form;
    m_form = form;
    layout()->addWidget(form);
    connect(form, &FormDialog::edited, this, &AdminTab::partsChanged);
    connect(form, &QDialog::finished, this, [this] {
        m_form = nullptr;
        showParts();
        refresh();
        setFocus(Qt::OtherFocusReason);
    });
    form->show();
    showParts();
}

void AdminTab::showParts()
{
    const bool showsEmptyState = m_emptyState && m_isEmpty && !m_form;
    const bool hadFocus = isAncestorOf(window()->focusWidget());
    if (m_emptyState)
        m_emptyState->setEmpty(showsEmptyState);
    if (m_body)
        m_body->setVisible(!showsEmptyState && !m_form);
    for (QWidget *tool : std::as_const(m_listTools))
        tool->setVisible(!m_isEmpty);
    // Commands must not apply to a selection that the user cannot see.
    for (QAction *action : actions())
        action->setVisible(m_isCurrent && !m_form);

    QWidget *list = findChild<RowTable *>();
    QWidget *main = m_form ? m_form.data()
        : showsEmptyState  ? m_emptyState
        : m_isEmpty        ? nullptr
                           : list;
    if (std::exchange(m_main, main) != main && main && hadFocus)
        main->setFocus(Qt::OtherFocusReason);
    Q_EMIT partsChanged();
}

// A focus proxy would change the tab order.
void AdminTab::focusInEvent(QFocusEvent *event)
{
    if (m_main && m_main->isVisible())
        m_main->setFocus(event->reason());
}

void AdminTab::confirm(const QString &question, const QString &text, const QString &answer,
                       const std::function<void()> &proceed)
{
    ask(question, text, {{answer, proceed}});
}

void AdminTab::ask(const QString &question, const QString &text,
                   std::vector<MessageBar::Link> answers)
{
    for (MessageBar::Link &answer : answers) {
        answer.action = [this, proceed = answer.action] {
            m_bar.dismiss();
            proceed();
        };
    }
    m_bar.ask(question, text, std::move(answers));
    m_bar.setFocus(Qt::OtherFocusReason);
}

} // namespace millrace::ui

#include "moc_admin_tab.cpp"
