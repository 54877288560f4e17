// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/admin_tab.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/tool_command.h"

#include <QAction>
#include <QBoxLayout>
#include <QSplitter>

namespace millrace::ui {

AdminTab::AdminTab(const QString &page, Feed &feed, MessageBar &bar, QWidget *parent)
    : QWidget(parent), m_page(page), m_feed(feed), m_bar(bar), m_tools(makeToolRow(this))
{}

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
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(body);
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
