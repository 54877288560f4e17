// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/broker/broker_tab.h"

#include "engine/base/literals.h"
#include "ui/settings/tool_command.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/compact_row.h"
#include "ui/widgets/text.h"

#include <QAction>
#include <QBoxLayout>
#include <QSplitter>

namespace millrace::ui {

BrokerTab::BrokerTab(const BrokerContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_tools(makeToolRow(this))
{}

QString BrokerTab::unlessStopped(const QString &text) const
{
    return status().state == broker::State::Stopped
        ? tr("The broker is stopped. It starts when a channel uses it or you put it online.")
        : text;
}

QAction *BrokerTab::addCommand(const QString &id, const QString &text, const QString &symbol,
                               const std::function<void()> &run)
{
    QAction *action = addToolCommand(m_tools, u"broker."_s + id, text, symbol);
    connect(action, &QAction::triggered, this, [action, run] {
        if (action->isEnabled()) // QAction::trigger() ignores that a hidden action is disabled.
            run();
    });
    return action;
}

QSplitter *BrokerTab::split(Qt::Orientation orientation,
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

void BrokerTab::setBody(QWidget *body)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(body);
}

void BrokerTab::confirm(const QString &question, const QString &text, const QString &answer,
                        const std::function<void()> &proceed)
{
    ask(question, text, {{answer, proceed}});
}

void BrokerTab::confirmDisposal(const QString &question, const QString &text,
                                const std::function<void(broker::Disposal)> &proceed)
{
    ask(question, text,
        {{tr("Move messages to the dead message queue"),
          [proceed] { proceed(broker::Disposal::DeadMessageQueue); }},
         {tr("Discard messages"), [proceed] { proceed(broker::Disposal::Discard); }}});
}

void BrokerTab::ask(const QString &question, const QString &text,
                    std::vector<MessageBar::Link> answers)
{
    for (MessageBar::Link &answer : answers) {
        answer.action = [this, proceed = answer.action] {
            m_context.bar.dismiss();
            proceed();
        };
    }
    m_context.bar.show(MessageBar::Kind::Warning, question, text, std::move(answers));
    m_context.bar.setFocus(Qt::OtherFocusReason);
}

void BrokerTab::awaitRemoval(const QFuture<Result<qint64>> &removal)
{
    await(removal, tr("The messages were not removed."));
    whenReady(this, removal, [this](const Result<qint64> &count) {
        if (count)
            m_context.bar.show(MessageBar::Kind::Info,
                               tr("Messages removed: %1").arg(grouped(*count)));
    });
}

} // namespace millrace::ui

#include "moc_broker_tab.cpp"
