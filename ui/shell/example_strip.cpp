// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/example_strip.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/as4_example.h"
#include "engine/authoring/broker_example.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/messages/messages_page.h"
#include "ui/messaging/as4/as4_example.h"

#include <QHBoxLayout>
#include <QSettings>
#include <QToolButton>

namespace millrace::ui {

ExampleStrip::ExampleStrip(const ChannelList &channels, ChannelMaker &maker, As4Example &as4,
                           const QString &settingsKey, QWidget *parent)
    : QWidget(parent), m_channels(channels), m_settingsKey(settingsKey),
      m_chosen(QSettings().value(settingsKey, exampleChannelId()).toString()),
      m_row(new QHBoxLayout(this)), m_title(new ElidedLabel(this))
{
    setObjectName(u"exampleStrip"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    setBackgroundRole(QPalette::Highlight);
    setAutoFillBackground(true);
    m_row->setContentsMargins(scaled(12, this), 0, scaled(4, this), 0);
    m_row->setSpacing(0);
    m_title->setFont(semibold(font()));
    m_title->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_title->setMinimumWidth(1); // It gives way before the links do.
    m_row->addWidget(m_title);

    addAdmissions(maker);
    addConversion(exampleChannelId(Example::Fhir));
    addConversion(exampleChannelId(Example::Database));
    addBroker(maker);
    addAs4(as4);
    addButtons();

    connect(&maker, &ChannelMaker::made, this, [this](const ChannelId &id) {
        if (std::ranges::count(m_examples, id, &std::pair<ChannelId, QWidget *>::first) > 0)
            choose(id);
    });
    connect(&as4, &As4Example::opened, this, [this] { choose(authoring::as4_example::senderId); });
    connect(&maker, &ChannelMaker::failed, this, [this] { m_seriesEnd = 0; });
    connect(&channels, &ChannelList::listChanged, this, &ExampleStrip::refresh);
    connect(&channels, &ChannelList::channelsChanged, this, &ExampleStrip::refresh);
    refresh();
}

void ExampleStrip::addAdmissions(ChannelMaker &maker)
{
    const ChannelId id = exampleChannelId();
    addExample(id);
    addLink(u"exampleStages"_s, tr("See the five stages"), targetForMessages(id));
    addLink(u"exampleEditor"_s, tr("Open the editor"), {PageId::Channel, id});
    addLink(u"exampleSend"_s, tr("Send 20 messages"), [this, &maker] { sendSeries(maker); });
    addLink(u"exampleThreads"_s, tr("Watch the threads"), {PageId::Threads});
    addLink(u"exampleReceived"_s, tr("See what the lab received"),
            targetForMessages(exampleLabId()));
    m_labSwitch = addLink(u"exampleLab"_s, tr("Stop the lab"), [this, &maker] {
        maker.switchExampleLab(isStopped(exampleLabId()) ? ChannelAction::Start
                                                         : ChannelAction::Stop);
    });
}

void ExampleStrip::addConversion(const ChannelId &id)
{
    addExample(id);
    addLink(u"exampleStages"_s, tr("See the five stages"), targetForMessages(id));
    addLink(u"exampleEditor"_s, tr("Open the editor"), {PageId::Channel, id});
}

void ExampleStrip::addBroker(ChannelMaker &maker)
{
    namespace example = authoring::broker_example;
    addExample(example::publisherId);
    addLink(u"examplePublish"_s, tr("Publish 20 documents"), [this, &maker] {
        if (const ChannelSnapshot *channel = m_channels.find(example::publisherId))
            m_published = std::max(m_published, channel->statistics.lifetime.received);
        maker.publishDocuments(m_published + 1);
        m_published += example::documentCount;
    });
    addLink(u"exampleStore"_s, tr("Watch the outbound store"),
            {PageId::Broker, {}, TabPlace{AdminTabId::OutboundStore}});
    addLink(u"exampleReceived"_s, tr("See what the subscriber received"),
            targetForMessages(exampleSubscriberId()));
}

void ExampleStrip::addAs4(As4Example &as4)
{
    namespace example = authoring::as4_example;
    addExample(example::senderId);
    addLink(u"exampleSendFile"_s, tr("Send a file"), [&as4] { as4.sendFile(); });
    addLink(u"exampleTransfers"_s, tr("Watch the transfers"),
            {PageId::As4, {}, TabPlace{AdminTabId::Transfers}});
    m_archiveSwitch = addLink(u"exampleArchive"_s, tr("Stop the archive"), [this, &as4] {
        as4.switchReceiver(isStopped(example::receiverId) ? ChannelAction::Start
                                                          : ChannelAction::Stop);
    });
}

void ExampleStrip::addExample(const ChannelId &id)
{
    auto *links = new QWidget(this);
    auto *layout = new QHBoxLayout(links);
    layout->setContentsMargins(scaled(16, this), 0, 0, 0);
    layout->setSpacing(scaled(12, this));
    m_row->addWidget(links);
    m_examples.append({id, links});
}

LinkButton *ExampleStrip::addLink(const QString &name, const QString &text,
                                  const std::function<void()> &run)
{
    QWidget *links = m_examples.last().second;
    auto *link = new LinkButton(text, links);
    link->setObjectName(name);
    connect(link, &LinkButton::clicked, this, run);
    links->layout()->addWidget(link);
    return link;
}

void ExampleStrip::addLink(const QString &name, const QString &text, const NavigationTarget &target)
{
    addLink(name, text, [this, target] { Q_EMIT navigationRequested(target); });
}

void ExampleStrip::addButtons()
{
    const auto add = [this](const QString &name, const QString &text, const QString &symbol) {
        auto *button = new QToolButton(this);
        button->setObjectName(name);
        button->setIcon(icon(symbol, Token::Text2));
        button->setToolTip(text);
        button->setAccessibleName(text);
        button->setFocusPolicy(Qt::TabFocus);
        m_row->addWidget(button);
        return button;
    };
    m_row->addStretch();
    connect(add(u"exampleRemove"_s, tr("Remove the examples…"), u"trash"_s), &QToolButton::clicked,
            this, &ExampleStrip::removalRequested);
    connect(add(u"exampleClose"_s, tr("Hide these links. The example keeps running."), u"close"_s),
            &QToolButton::clicked, this, [this] { choose({}); });
}

void ExampleStrip::choose(const ChannelId &id)
{
    m_chosen = id;
    QSettings().setValue(m_settingsKey, id);
    refresh();
}

// Two series at once would look as if the engine had repeated and reordered messages.
void ExampleStrip::sendSeries(ChannelMaker &maker)
{
    const ChannelSnapshot *example = m_channels.find(exampleChannelId());
    if (!example || m_seriesEnd > 0)
        return;
    m_seriesEnd = example->statistics.lifetime.received
        + std::ssize(authoring::adt_example::numberedMessages());
    maker.sendNumberedMessages();
}

bool ExampleStrip::isStopped(const ChannelId &id) const
{
    const ChannelSnapshot *channel = m_channels.find(id);
    return !channel || channel->state == ChannelState::Stopped;
}

// Returns whether the channels that the links of an example need are deployed.
bool ExampleStrip::isReady(const ChannelId &id) const
{
    const auto deployed = [this](const ChannelId &each) {
        const ChannelSnapshot *channel = m_channels.find(each);
        const bool isDeployed = channel && channel->state != ChannelState::Undeployed
            && !channel->connectors.empty();
        return isDeployed ? channel : nullptr;
    };
    if (!deployed(id))
        return false;
    if (id == authoring::as4_example::senderId)
        return deployed(authoring::as4_example::receiverId);
    return id != exampleChannelId() || deployed(exampleLabId());
}

void ExampleStrip::refresh()
{
    const ChannelSnapshot *admissions = m_channels.find(exampleChannelId());
    if (!admissions || admissions->statistics.lifetime.received >= m_seriesEnd)
        m_seriesEnd = 0;

    setVisible(isReady(m_chosen));
    if (isHidden())
        return;

    m_title->setText(m_channels.find(m_chosen)->name);
    for (const auto &[id, links] : std::as_const(m_examples))
        links->setVisible(id == m_chosen);
    m_labSwitch->setText(isStopped(exampleLabId()) ? tr("Start the lab") : tr("Stop the lab"));
    m_archiveSwitch->setText(isStopped(authoring::as4_example::receiverId)
                                 ? tr("Start the archive")
                                 : tr("Stop the archive"));
    for (LinkButton *link : {m_labSwitch, m_archiveSwitch})
        link->setAccessibleName(link->text());
}

} // namespace millrace::ui

#include "moc_example_strip.cpp"
