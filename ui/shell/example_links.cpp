// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/example_links.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/broker_example.h"
#include "engine/authoring/connector_forms.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/messages/messages_page.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace millrace::ui {

ExampleLinks::ExampleLinks(const ChannelList &channels, ChannelMaker &maker, QWidget *parent)
    : QWidget(parent), m_channels(channels)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(12, this), 0, scaled(12, this), scaled(4, this));
    layout->setSpacing(scaled(8, this));
    layout->addWidget(new QLabel(tr("Try the example:"), this));

    const auto addLink = [this, layout](const QString &name, const QString &text,
                                        const std::function<void()> &action) {
        auto *link = new LinkButton(text, this);
        link->setObjectName(name);
        connect(link, &LinkButton::clicked, this, action);
        layout->addWidget(link);
        return link;
    };
    addLink(u"exampleStages"_s, tr("See the five stages"),
            [this] { Q_EMIT navigationRequested(targetForMessages(exampleChannelId())); });
    addLink(u"exampleEditor"_s, tr("Open the editor"),
            [this] { Q_EMIT navigationRequested({PageId::Channel, exampleChannelId()}); });
    addLink(u"exampleSend"_s, tr("Send 20 messages"), [this, &maker] { send(maker); });
    addLink(u"exampleThreads"_s, tr("Watch the threads"),
            [this] { Q_EMIT navigationRequested({PageId::Threads}); });
    addLink(u"exampleReceived"_s, tr("See what the lab received"),
            [this] { Q_EMIT navigationRequested(targetForMessages(exampleLabId())); });
    m_switch = addLink(u"exampleLab"_s, {}, [this, &maker] {
        maker.switchExampleLab(m_isLabRunning ? ChannelAction::Stop : ChannelAction::Start);
    });
    layout->addStretch();
    auto *remove = new QToolButton(this);
    remove->setObjectName(u"exampleRemove"_s);
    remove->setIcon(icon(u"trash"_s, Token::Text2));
    remove->setToolTip(tr("Remove the examples…"));
    remove->setAccessibleName(remove->toolTip());
    remove->setFocusPolicy(Qt::TabFocus);
    connect(remove, &QToolButton::clicked, this, &ExampleLinks::removalRequested);
    layout->addWidget(remove);

    connect(&maker, &ChannelMaker::failed, this, [this] { m_seriesEnd = 0; });
    connect(&channels, &ChannelList::listChanged, this, &ExampleLinks::refresh);
    connect(&channels, &ChannelList::channelsChanged, this, &ExampleLinks::refresh);
    refresh();
}

// Two series at once would look as if the engine had repeated and reordered messages.
void ExampleLinks::send(ChannelMaker &maker)
{
    const ChannelSnapshot *example = m_channels.find(exampleChannelId());
    if (!example || m_seriesEnd > 0)
        return;
    m_seriesEnd = example->statistics.lifetime.received
        + std::ssize(authoring::adt_example::numberedMessages());
    maker.sendNumberedMessages();
}

void ExampleLinks::refresh()
{
    const auto isDeployed = [](const ChannelSnapshot *channel) {
        return channel && channel->state != ChannelState::Undeployed
            && !channel->connectors.empty();
    };
    const ChannelSnapshot *lab = m_channels.find(exampleLabId());
    // The lab of version 1.3 has no listener, and nothing queues for it.
    const bool labListens = isDeployed(lab)
        && authoring::testProtocolFor(lab->connectors.front().transportName);
    const ChannelSnapshot *example = m_channels.find(exampleChannelId());
    setVisible(labListens && isDeployed(example));
    if (!example || example->statistics.lifetime.received >= m_seriesEnd)
        m_seriesEnd = 0;

    m_isLabRunning = lab && lab->state != ChannelState::Stopped;
    m_switch->setText(m_isLabRunning ? tr("Stop the lab") : tr("Start the lab"));
    m_switch->setAccessibleName(m_switch->text());
}

PublishLink::PublishLink(const ChannelList &channels, ChannelMaker &maker, QWidget *parent)
    : LinkButton(tr("Publish 20"), parent)
{
    namespace example = authoring::broker_example;
    setObjectName(u"examplePublish"_s);
    setToolTip(tr("Make the example publish 20 documents"));
    connect(this, &LinkButton::clicked, this, [this, &channels, &maker] {
        if (const ChannelSnapshot *channel = channels.find(example::publisherId))
            m_published = std::max(m_published, channel->statistics.lifetime.received);
        maker.publishDocuments(m_published + 1);
        m_published += example::documentCount;
    });

    const auto follow = [this, &channels] {
        const ChannelSnapshot *channel = channels.find(example::publisherId);
        setVisible(channel && channel->state == ChannelState::Started);
    };
    connect(&channels, &ChannelList::listChanged, this, follow);
    connect(&channels, &ChannelList::channelsChanged, this, follow);
    follow();
}

} // namespace millrace::ui

#include "moc_example_links.cpp"
