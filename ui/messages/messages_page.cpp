// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/messages_page.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/core/script_target.h"
#include "ui/common/message_filter/search_chips.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/message_details.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/messages/compare_page.h"
#include "ui/messages/error_groups_view.h"
#include "ui/messages/message_actions.h"
#include "ui/messages/message_browser.h"
#include "ui/messages/search_scope_button.h"

#include <QAction>
#include <QMenu>
#include <QVBoxLayout>

namespace millrace::ui {

NavigationTarget targetForMessages(const ChannelId &channel)
{
    return {PageId::Messages, channel};
}

NavigationTarget targetForMessage(const ChannelId &channel, MessageId message)
{
    return {PageId::Messages, channel, MessagesPlace{.message = message}};
}

NavigationTarget targetForMessages(const ChannelId &channel, MessageStatus status,
                                   MetaDataId connector, const QString &connectorName)
{
    return {PageId::Messages, channel,
            MessagesPlace{messageFilterLine({status}, connector, connectorName)}};
}

NavigationTarget targetForSearch(const QString &filter, const std::vector<ChannelId> &channels)
{
    return {
        PageId::Messages,
        {},
        MessagesPlace{filter, channels.empty() ? QString() : SearchScopeButton::scopeOf(channels)}};
}

NavigationTarget withoutMessageFilter(NavigationTarget target)
{
    if (auto *place = std::get_if<MessagesPlace>(&target.place))
        place->filter.reset();
    return target;
}

MessagesPage::MessagesPage(ChannelService &channelService, DeploymentService &deploymentService,
                           MessageService &messageService,
                           ConfigurationService &configurationService, ChannelDocuments &documents,
                           const ChannelList &channels, const ChannelId &channel, QWidget *parent)
    : Page(parent), m_channels(channels),
      m_browser(
          new MessageBrowser(channelService, deploymentService, messageService, channel, this)),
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
        Q_EMIT navigationRequested({PageId::Channel, id, SummaryPlace()});
    });

    connectEditors(channelService, configurationService, documents);
    connect(m_browser->messageActions(), &MessageActions::traceRequested, this, [this] {
        Q_EMIT navigationRequested({PageId::Trace, m_browser->channelId(),
                                    MessagesPlace{.message = m_browser->shownMessage()}});
    });

    connect(m_browser, &MessageBrowser::comparisonRequested, this,
            [this](const QString &firstChannel, MessageId first, const QString &secondChannel,
                   MessageId second) {
                Q_EMIT navigationRequested(
                    targetForComparison({firstChannel, first}, {secondChannel, second}));
            });
    connect(m_browser, &MessageBrowser::widerSearchRequested, this,
            [this](const QString &filter) { Q_EMIT navigationRequested(targetForSearch(filter)); });
    connect(m_browser, &MessageBrowser::statusTextChanged, this, &Page::statusTextChanged);
    addActions(m_browser->actions());
    SearchScopeButton *scope = addScopeButton(channel);
    if (!channel.isEmpty()) {
        connect(&channels, &ChannelList::listChanged, this, &MessagesPage::listChanged);
        return;
    }

    m_scope = scope;
    m_browser->setChannels(m_scope->channelIds());
    connect(m_scope, &SearchScopeButton::channelsChanged, this,
            [this] { m_browser->followChannels(m_scope->channelIds()); });
}

SearchScopeButton *MessagesPage::addScopeButton(const ChannelId &channel)
{
    auto *button = new SearchScopeButton(m_channels, channel);
    m_browser->addScopeWidget(button);
    const auto showDestinations = [this, button] {
        button->setDestinations(m_browser->searchedDestinations());
    };
    showDestinations();
    connect(m_browser, &MessageBrowser::searchStarted, button, showDestinations);

    connect(button, &SearchScopeButton::connectorTermChosen, this, [this](const QString &chosen) {
        const SearchChips chips(m_browser->filterText(), m_browser->chips().channel());
        if (chosen.isEmpty() && std::ranges::none_of(chips.terms(), choosesConnector))
            return;

        const MessageBrowser::View view = m_browser->view();
        m_browser->setFilterText(chips.replaced(choosesConnector, chosen));
        m_browser->setView(view);
    });
    return button;
}

void MessagesPage::connectEditors(ChannelService &channelService,
                                  ConfigurationService &configurationService,
                                  ChannelDocuments &documents)
{
    const auto targetOf = [&channelService, &configurationService](const QString &id,
                                                                   MetaDataId connector,
                                                                   const SourceLocation &location) {
        const Result<ChannelConfig> channel = channelService.channelConfig(id);
        return channel ? scriptTarget(*channel, configurationService.codeTemplateLibraries(),
                                      connector, location)
                       : NavigationTarget();
    };

    const auto open = [this](const NavigationTarget &target) {
        if (const MessageId message = m_browser->shownMessage(); message > 0 && !target.isNull())
            Q_EMIT sampleChosen(m_browser->channelId(), message);
        Q_EMIT navigationRequested(target);
    };

    const auto showWarningMenu = [this, &configurationService,
                                  &documents](const QString &id, const Diagnostic &warning,
                                              const QPoint &position) {
        auto *menu = new QMenu(this);
        menu->setObjectName(u"warningMenu"_s);
        menu->setAttribute(Qt::WA_DeleteOnClose);

        // The command applies to the selected group, and not to another warning of its message.
        const ErrorGroup *group = m_browser->findChild<ErrorGroupsView *>()->currentGroup();
        if (group && group->warning == warning)
            menu->addAction(m_browser->messageActions()->action(MessageActions::Command::Resolve));
        addDiagnosticActions(
            menu, warning, id, configurationService, documents,
            [this](const NavigationTarget &target) { Q_EMIT navigationRequested(target); });
        menu->popup(position);
    };
    connect(m_browser, &MessageBrowser::warningMenuRequested, this, showWarningMenu);
    connect(m_browser->panes()->details(), &MessageDetails::endpointRequested, this,
            [this](const EndpointPlace &place) {
                Q_EMIT navigationRequested({PageId::Endpoints, {}, place});
            });

    connect(m_browser, &MessageBrowser::scriptRequested, this,
            [=](const QString &id, MetaDataId connector, const SourceLocation &location) {
                open(targetOf(id, connector, location));
            });
    connect(m_browser->panes()->details()->changes(), &ChangesPage::editorRequested, this, open);
    QAction *preview = m_browser->messageActions()->action(MessageActions::Command::Preview);
    connect(preview, &QAction::triggered, this, [=, this] {
        const ChannelId id = m_browser->channelId();
        NavigationTarget target;
        if (const auto &message = m_browser->panes()->message()) {
            for (const ConnectorMessage &connector : message->connectorMessages) {
                if (target.isNull() && !connector.errorLocations.isEmpty())
                    target = targetOf(id, connector.metaDataId, connector.errorLocations.first());
            }
        }
        open(target.isNull() ? NavigationTarget{PageId::Steps, id, StepPlace()} : target);
    });
}

NavigationTarget MessagesPage::location() const
{
    MessagesPlace place;
    if (const QString filter = m_browser->filterText(); !filter.isEmpty())
        place.filter = filter;
    if (m_scope)
        place.scope = m_scope->scope();
    else
        place.message = m_wanted > 0 ? m_wanted : m_browser->shownMessage();
    return {PageId::Messages, m_scope ? ChannelId() : m_browser->channelId(),
            place == MessagesPlace() ? Place() : place};
}

void MessagesPage::goTo(const NavigationTarget &location)
{
    m_wanted = 0;
    const auto *place = location.at<MessagesPlace>();
    if (!place)
        return;
    m_browser->catchUp();
    if (place->filter && *place->filter != m_browser->filterText())
        m_browser->setFilterText(*place->filter);
    if (place->opensReprocess)
        m_browser->reprocessMatches();
    if (place->resumedJob > 0)
        m_browser->messageActions()->resumeJob(place->resumedJob);
    if (place->scope && m_scope) {
        m_scope->setScope(*place->scope);
        m_browser->catchUp();
    }
    if (place->message > 0 && !m_scope && place->message != m_browser->shownMessage()) {
        m_wanted = place->message;
        m_browser->showMessage(m_wanted);
    }
}

QString MessagesPage::title() const
{
    return m_scope ? tr("Messages") : tr("%1 · Messages").arg(m_name);
}

QString MessagesPage::iconName() const
{
    return u"search"_s;
}

QString MessagesPage::statusText() const
{
    return m_browser->statusText();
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
