// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/messages_page.h"

#include "engine/base/literals.h"
#include "engine/model/code_template.h"
#include "engine/model/script_text.h"
#include "engine/services/engine.h"
#include "ui/core/channel_list.h"
#include "ui/messages/browser/message_actions.h"
#include "ui/messages/browser/message_browser.h"
#include "ui/messages/filter/message_filter.h"
#include "ui/messages/viewer/message_panes.h"

#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString pageName = u"messages"_s;
const QString filterSpot = u"filter"_s;
const QString messageSpot = u"message"_s;

// Errors identify a step by its index, but the editor uses its sequence number.
NavigationTarget stepPlace(const ChannelConfig &channel, const ErrorPlace &place)
{
    const ConnectorConfig *connector = channel.connector(place.connector);
    if (!connector)
        return {};
    const bool isFilter = place.script == ErrorPlace::Script::Filter;
    const bool isResponse = place.script == ErrorPlace::Script::ResponseTransformer;
    if (isResponse && !connector->responseTransformer)
        return {};
    const std::vector<ScriptElement> &elements = isFilter ? connector->filter.rules
        : isResponse                                      ? connector->responseTransformer->steps
                                                          : connector->transformer.steps;
    if (place.element < 0 || size_t(place.element) >= elements.size())
        return {};
    return {u"steps"_s,
            channel.id,
            {QString::number(place.connector),
             isFilter         ? u"filter"_s
                 : isResponse ? u"response"_s
                              : u"transformer"_s,
             elements[size_t(place.element)].sequenceNumber, QString::number(place.line)}};
}

// Errors in global scripts look like those in channel scripts. Assume the global script if the
// channel has none.
NavigationTarget channelScriptPlace(const ChannelConfig &channel, const QString &name,
                                    const QString &script, int line)
{
    if (isEmptyScript(script))
        return {u"globalScripts"_s, {}, {name, QString::number(line)}};
    return {u"channel"_s, channel.id, {u"scripts"_s, name, QString::number(line)}};
}

// Returns the editor target for an error, or a null target if the script no longer exists.
NavigationTarget scriptPlace(const Engine &engine, const ChannelId &id, const ErrorPlace &place)
{
    const Result<ChannelConfig> channel = engine.channelConfig(id);
    if (!channel)
        return {};
    switch (place.script) {
    case ErrorPlace::Script::Preprocessor:
        return channelScriptPlace(*channel, u"preprocessor"_s, channel->scripts.preprocessing,
                                  place.line);
    case ErrorPlace::Script::Postprocessor:
        return channelScriptPlace(*channel, u"postprocessor"_s, channel->scripts.postprocessing,
                                  place.line);
    case ErrorPlace::Script::CodeTemplate:
        for (const CodeTemplate &one : codeTemplatesOf(engine.codeTemplateLibraries())) {
            if (one.name == place.codeTemplate)
                return {u"codeTemplates"_s, {}, {one.id, QString::number(place.line)}};
        }
        return {};
    default: return stepPlace(*channel, place);
    }
}

} // namespace

NavigationTarget messagesPlace(const ChannelId &channel)
{
    return {pageName, channel, {}};
}

NavigationTarget messagePlace(const ChannelId &channel, MessageId message)
{
    return {pageName, channel, {messageSpot, QString::number(message)}};
}

NavigationTarget messagesPlace(const Engine &engine, const ChannelId &channel,
                               const std::vector<MessageStatus> &statuses,
                               std::optional<MetaDataId> connector)
{
    const Result<ChannelConfig> config = engine.channelConfig(channel);
    return {
        pageName,
        channel,
        {filterSpot, messageFilterLine(statuses, connector, config ? *config : ChannelConfig())}};
}

NavigationTarget messagesPlace(const ChannelId &channel, MessageStatus status, MetaDataId connector,
                               const QString &connectorName)
{
    return {pageName, channel, {filterSpot, messageFilterLine({status}, connector, connectorName)}};
}

MessagesPage::MessagesPage(Engine &engine, const ChannelList &channels, const ChannelId &channel,
                           QWidget *parent)
    : Page(parent), m_channels(channels), m_browser(new MessageBrowser(engine, channel, this)),
      m_name(channels.name(channel))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_browser);
    setFocusProxy(m_browser);
    connect(m_browser, &MessageBrowser::shownChanged, this, [this] {
        m_wanted = 0;
        Q_EMIT moved();
    });
    connect(m_browser, &MessageBrowser::storageRequested, this, [this](const QString &id) {
        Q_EMIT navigationRequested({u"channel"_s, id, {u"summary"_s}});
    });
    connect(m_browser, &MessageBrowser::scriptPlaceRequested, this,
            [this, &engine](const QString &id, const ErrorPlace &place) {
                Q_EMIT navigationRequested(scriptPlace(engine, id, place));
            });
    for (QAction *action :
         m_browser->messageActions()->actions() + m_browser->panes()->tools()->hitActions())
        addAction(action);
    connect(&channels, &ChannelList::listChanged, this, &MessagesPage::listChanged);
}

NavigationTarget MessagesPage::place() const
{
    NavigationTarget place = messagesPlace(m_browser->channelId());
    if (const QString filter = m_browser->filterText(); !filter.isEmpty())
        place.subpath << filterSpot << filter;
    if (const MessageId message = m_wanted > 0 ? m_wanted : m_browser->shownMessage(); message > 0)
        place.subpath << messageSpot << QString::number(message);
    return place;
}

void MessagesPage::goTo(const NavigationTarget &place)
{
    m_wanted = 0;
    for (qsizetype at = 0; at + 1 < place.subpath.size(); at += 2) {
        const QString &value = place.subpath[at + 1];
        if (place.subpath[at] == filterSpot && value != m_browser->filterText()) {
            m_browser->setFilterText(value);
        } else if (place.subpath[at] == messageSpot
                   && value.toLongLong() != m_browser->shownMessage()) {
            m_wanted = value.toLongLong();
            m_browser->showMessage(m_wanted);
        }
    }
}

QString MessagesPage::title() const
{
    return tr("%1 · Messages").arg(m_name);
}

QString MessagesPage::iconName() const
{
    return u"search"_s;
}

void MessagesPage::listChanged()
{
    const QString name = m_channels.name(m_browser->channelId());
    if (name.isEmpty()) {
        Q_EMIT subjectRemoved();
    } else if (name != m_name) {
        m_name = name;
        Q_EMIT titleChanged();
    }
}

} // namespace millrace::ui

#include "moc_messages_page.cpp"
