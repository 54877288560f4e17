// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_tab.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/text.h"

namespace millrace::ui {

BrokerTab::BrokerTab(const BrokerContext &context, QWidget *parent)
    : AdminTab(u"broker"_s, context.feed, context.bar, parent), m_context(context)
{}

ContentList::Notice BrokerTab::stoppedNotice()
{
    return {tr("It starts when a channel uses it or you put it online."),
            tr("The broker is stopped")};
}

void BrokerTab::explain(EmptyState &state, const QString &title, const QString &text) const
{
    const ContentList::Notice notice = isStopped() ? stoppedNotice()
                                                   : ContentList::Notice{text, title};
    state.setText(notice.title, notice.text);
}

void BrokerTab::confirmDisposal(const QString &question, const QString &text,
                                const std::function<void(broker::Disposal)> &proceed)
{
    ask(question, text,
        {{tr("Move messages to the dead message queue"),
          [proceed] { proceed(broker::Disposal::DeadMessageQueue); }},
         {tr("Discard messages"), [proceed] { proceed(broker::Disposal::Discard); }}});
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
