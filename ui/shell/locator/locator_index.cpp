// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/locator/locator_index.h"

#include "engine/authoring/connector_forms.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/matching/search_text.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/step_text.h"
#include "ui/common/forms/property_text.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/page_area.h"
#include "ui/workspace/settings/settings_page.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int recentBonus = 20; // The score bonus for visited targets.
constexpr int currentChannelBonus = 25; // Its parts come before those that were visited.
constexpr int exactChannelBonus = 100;
constexpr int disabledPenalty = 50;
constexpr int textBonus = 40; // For a match without the detail.

// What OIE's Administrator calls a command, where that differs. These are not translated, because
// the Administrator is only in English.
constexpr std::pair<const char *, const char *> administratorCommands[] = {
    {"Server Log", "view.panel.log"},
    {"Validate Connector", "view.panel.problems"},
    {"Validate Script", "view.panel.problems"},
    {"Message Browser", "tools.messages"},
    {"Reprocess Results", "tools.messages"},
    {"Connection Log", "tools.connections"},
    {"Edit Code Templates", "tools.codeTemplates"},
    {"Edit Global Scripts", "tools.globalScripts"},
    {"Server Settings", "tools.settings"},
    {"Restore Config", "file.import"},
    {"Import Group", "file.import"},
    {"Reference List", "help.scriptReference"},
    {"View Messages", "channel.messages"},
    {"Edit Channel", "channel.edit"},
    {"Clone Channel", "channel.clone"},
    {"Deploy Channel", "channel.deploy"},
    {"Undeploy Channel", "channel.undeploy"},
    {"Enable Channel", "channel.enable"},
    {"Disable Channel", "channel.disable"},
    {"Export Channel", "channel.export"},
    {"Assign To Group", "channel.moveToGroup"},
    {"New Destination", "channel.addDestination"},
    {"Clone Destination", "page.duplicateDestination"},
    {"Destination Mappings", "page.fieldHelp"},
    {"Ports in Use", "tools.endpoints"},
    {"User API", "help.scriptReference"},
    {"Import Messages", "channel.messages"},
    {"Lifetime Statistics", "view.dashboard"},
    {"Save Changes", "file.save"}};

// Returns the items that only a search for the Administrator's name finds.
std::vector<LocatorItem> administratorItems(const QString &typed, const CommandRegistry &registry,
                                            const NavigationTarget &here)
{
    const auto isNamed = [&typed](const QString &name) {
        return typed.contains(u' ') ? matchPhrase(typed, name, PhraseLetters::Together).has_value()
                                    : typed.compare(name, Qt::CaseInsensitive) == 0;
    };
    const auto detailOf = [](const QString &name) {
        return LocatorIndex::tr("%1 in OIE's Administrator").arg(name);
    };

    std::vector<LocatorItem> items;
    for (const auto &[text, id] : administratorCommands) {
        const QString name = QLatin1String(text);
        QAction *action = isNamed(name) ? registry.find(QLatin1String(id)) : nullptr;
        if (action && action->isVisible())
            items.push_back({action->text().remove(u'&'), detailOf(name), {}, action, {}});
    }
    for (const QString &name : {u"Backup Config"_s, u"Export All Channels"_s}) {
        if (!isNamed(name))
            continue;
        items.push_back({LocatorIndex::tr("Export workspace…"),
                         detailOf(name),
                         u"settings"_s,
                         {},
                         {PageId::Settings, {}, ItemPlace{u"exportWorkspace"_s}}});
    }

    const auto *place = here.at<ConnectorPlace>();
    const MetaDataId connector = place ? place->connector.value_or(sourceMetaDataId)
                                       : sourceMetaDataId;
    for (const QString &name : {u"Message Templates"_s, u"Message Trees"_s, u"Iterator"_s}) {
        if (here.page != PageId::Channel || !isNamed(name))
            continue;
        items.push_back(
            {LocatorIndex::tr("Transformer"),
             detailOf(name),
             u"code"_s,
             {},
             {PageId::Steps, here.subject, StepPlace{connector, StepPart::Transformer}}});
    }
    return items;
}

bool mayNamePatient(const QString &typed)
{
    const auto isPlain = [](const SearchTerm &term) {
        return term.kind == SearchTerm::Kind::Text && !term.isNegated
            && term.problem.message.isEmpty();
    };
    return std::ranges::all_of(splitSearch(typed), isPlain) && !typed.contains(u'*')
        && !PatientSearch(typed).isEmpty();
}

// One word in lower case is more likely to abbreviate a command.
bool looksLikeNameOrNumber(const QString &typed)
{
    return std::ranges::any_of(typed, [](QChar c) { return !c.isLower(); });
}

// The scattered letters of "Ann Lee" are in many items, but few have words that begin with it.
bool hasWordsOf(const QString &typed, const LocatorItem &item)
{
    const QString text = item.text + u' ' + item.detail;
    return std::ranges::all_of(typed.split(u' ', Qt::SkipEmptyParts), [&text](const QString &word) {
        return text.contains(QRegularExpression(u"(?<!\\p{L})"_s + QRegularExpression::escape(word),
                                                QRegularExpression::CaseInsensitiveOption));
    });
}

// Returns the settings of the current channel's source, and of the destination that is shown.
std::vector<LocatorItem> shownConnectorSettings(PageArea &pages)
{
    const NavigationTarget here = pages.current() ? pages.current()->location()
                                                  : NavigationTarget();
    const auto document = here.page == PageId::Channel
        ? pages.context().documents.open(here.subject)
        : nullptr;
    if (!document)
        return {};

    std::set<MetaDataId> ids{sourceMetaDataId};
    if (const auto *place = here.at<ConnectorPlace>(); place && place->connector)
        ids.insert(*place->connector);

    std::vector<LocatorItem> items;
    for (const MetaDataId id : ids) {
        const ConnectorConfig *connector = document->channel().connector(id);
        const ConnectorTypeInfo *type = connector
            ? findConnectorType(authoring::connectorTypes(), connector->transportName,
                                connector->mode)
            : nullptr;
        if (!type)
            continue;

        const QString owner = connectorLabel(id,
                                             connector->isSource() ? QString() : connector->name);
        for (const PropertySpec &spec : authoring::formSpecs(*type, connector->properties)) {
            if (spec.kind != PropertyKind::Hidden
                && authoring::settingApplies(*type, spec.key, connector->properties))
                items.push_back({specText(spec.label),
                                 owner,
                                 type->iconName,
                                 {},
                                 {PageId::Channel, here.subject, ConnectorPlace{id, spec.key}}});
        }
    }
    return items;
}

} // namespace

LocatorIndex::LocatorIndex(ChannelService &channelService, const ChannelList &channels,
                           const ChannelCommands &commands, const CommandRegistry &registry,
                           PageArea &pages, QObject *parent)
    : QObject(parent), m_channelService(channelService), m_channels(channels), m_commands(commands),
      m_registry(registry), m_pages(pages)
{
    connect(&pages, &PageArea::currentChanged, this, &LocatorIndex::noteTitle);
    noteTitle();
    connect(&m_indexTimer, &QTimer::timeout, this, &LocatorIndex::indexNextChannel);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        std::erase_if(m_parts, [this](const auto &entry) { return !m_channels.find(entry.first); });
        m_indexedCount = 0;
        m_indexTimer.start();
    });
    m_indexTimer.start();
}

void LocatorIndex::indexNextChannel()
{
    if (m_indexedCount < m_channels.all().size())
        itemsOf(m_channels.all()[m_indexedCount++]);
    else
        m_indexTimer.stop();
}

void LocatorIndex::noteTitle()
{
    if (const Page *page = m_pages.current()) {
        const NavigationTarget location = page->location().withoutPlace();
        m_titles[location.toString()] = {
            page->title(), tr("Recent"), page->iconName(), {}, location};
    }
}

std::vector<LocatorItem> LocatorIndex::find(const QString &typed)
{
    QString pattern = typed.trimmed();
    const Items lines = m_textSearch && !pattern.startsWith(u'>') ? m_textSearch(pattern) : Items();
    if (pattern.isEmpty())
        return recent();
    if (pattern.startsWith(QLatin1Char('#')))
        return message(pattern.mid(1));

    const bool isCommandSearch = pattern.startsWith(QLatin1Char('>'));
    if (isCommandSearch)
        pattern.remove(0, 1);

    // The detail is searched too, so "lab transformer" finds the transformer of Lab.
    const auto matchOf = [&pattern](const LocatorItem &item) {
        std::optional<PhraseMatch> match = matchPhrase(pattern, item.text);
        if (match)
            match->score += textBonus;
        return match
            ? match
            : matchPhrase(pattern, item.text + u' ' + item.detail, PhraseLetters::Together);
    };

    // A large workspace has thousands of items, so only the best are copied.
    std::multimap<int, const LocatorItem *, std::greater<>> found;
    const auto search = [&](const Items &items, int bonus) {
        for (const LocatorItem &item : items) {
            if (const auto match = matchOf(item))
                found.emplace(match->score + bonus - (item.isEnabled() ? 0 : disabledPenalty),
                              &item);
        }
    };

    const Items commandItems = commands();
    const Items recentItems = recent();
    const Items fieldItems = shownConnectorSettings(m_pages);
    const Items renamedItems = administratorItems(pattern.trimmed(), m_registry,
                                                  m_pages.current() ? m_pages.current()->location()
                                                                    : NavigationTarget());
    search(commandItems, 0);
    search(renamedItems, 2 * textBonus);
    if (!isCommandSearch) {
        const ChannelId current = m_pages.current() ? m_pages.current()->location().subject
                                                    : ChannelId();
        for (const ChannelSnapshot &channel : m_channels.all()) {
            const Items &items = itemsOf(channel);
            search(items, channel.id == current ? currentChannelBonus : 0);
            if (const auto match = channel.name.compare(pattern, Qt::CaseInsensitive) == 0
                    ? matchOf(items.front())
                    : std::nullopt)
                found.emplace(match->score + exactChannelBonus, &items.front());
        }
        search(fieldItems, 0);
        search(settings(), 0);
        search(recentItems, recentBonus);
    }

    Items best;
    for (auto next = found.begin(); next != found.end() && best.size() + lines.size() < limit;
         ++next) {
        LocatorItem item = *next->second;
        if (!item.location.isNull()
            && std::ranges::count(best, item.location, &LocatorItem::location) > 0)
            continue;
        if (item.action && std::ranges::count(best, item.action, &LocatorItem::action) > 0)
            continue;
        item.positions = matchOf(item)->positions;
        item.positions.removeIf([&item](int position) { return position >= item.text.size(); });
        best.push_back(std::move(item));
    }

    best.insert(best.end(), lines.begin(), lines.end());
    if (isCommandSearch || m_channels.all().empty())
        return best;

    if (mayNamePatient(pattern)) {
        const LocatorItem patient{tr("Find this patient in all channels"),
                                  {},
                                  u"search"_s,
                                  {},
                                  targetForSearch(patientTerm(pattern))};
        const bool comesFirst = looksLikeNameOrNumber(pattern) && lines.empty()
            && std::ranges::none_of(best, std::bind_front(hasWordsOf, pattern));
        best.insert(comesFirst ? best.begin() : best.end(), patient);
    }
    best.push_back(
        {tr("Search the messages of all channels"), {}, u"search"_s, {}, targetForSearch(pattern)});
    return best;
}

LocatorIndex::Items LocatorIndex::recent() const
{
    Items items;
    const Page *current = m_pages.current();
    for (const NavigationTarget &visited : m_pages.history().recent()) {
        const NavigationTarget location = visited.withoutPlace();
        const auto title = m_titles.find(location.toString());
        const bool isKnown = std::any_of(
            items.begin(), items.end(),
            [&location](const LocatorItem &item) { return item.location == location; });
        if (title != m_titles.end() && !isKnown
            && !(current && current->location().isSamePage(location)))
            items.push_back(title->second);
    }
    return items;
}

LocatorIndex::Items LocatorIndex::commands() const
{
    Items items;
    for (QAction *action : m_registry.all()) {
        // A channel's page has its own command for this.
        const bool isTwice = action->objectName() == u"channel.addDestination"
            && m_registry.find(u"page.addDestination"_s);
        if (action->isVisible() && !isTwice)
            items.push_back({action->text().remove(QLatin1Char('&')),
                             action->isEnabled()
                                 ? m_registry.descriptionOf(action)
                                 : tr("Not available for the current page or selection"),
                             {},
                             action,
                             {}});
    }
    return items;
}

const LocatorIndex::Items &LocatorIndex::settings()
{
    if (!m_settings.empty())
        return m_settings;
    const NavigationTarget target{PageId::Settings};
    const std::unique_ptr<Page> made = m_pages.makeUnopened(target);
    if (const auto *page = qobject_cast<const SettingsPage *>(made.get())) {
        for (const SettingsPage::Field &field : page->fields())
            m_settings.push_back({field.label,
                                  tr("%1 · %2").arg(page->title(), field.section),
                                  page->iconName(),
                                  {},
                                  {target.page, {}, ItemPlace{field.name}}});
    }
    return m_settings;
}

const LocatorIndex::Items &LocatorIndex::itemsOf(const ChannelSnapshot &channel)
{
    Parts &parts = m_parts[channel.id];
    const auto documents = m_pages.context().documents.all();
    const auto edited = std::ranges::find_if(documents, [&channel](const auto &document) {
        return document->id() == channel.id && document->isModified();
    });
    if (edited != documents.end())
        parts = {-1, partsOf(channel, (*edited)->channel())};
    else if (parts.items.empty() || parts.revision != channel.revision)
        parts = {channel.revision, partsOf(channel, m_channelService.channelConfig(channel.id))};
    else
        return parts.items;

    const Items own{
        {channel.name, tr("Channel"), u"channel"_s, {}, {PageId::Channel, channel.id}},
        {tr("%1 · Messages").arg(channel.name),
         tr("Messages"),
         u"search"_s,
         {},
         {PageId::Messages, channel.id}},
        {tr("Revisions"), channel.name, u"channel"_s, {}, {PageId::History, channel.id}}};
    parts.items.insert(parts.items.begin(), own.begin(), own.end());
    return parts.items;
}

// Returns the channel's connectors, steps and scripts.
LocatorIndex::Items LocatorIndex::partsOf(const ChannelSnapshot &channel,
                                          const Result<ChannelConfig> &config) const
{
    Items items;
    if (!config)
        return items;

    const auto addSteps = [&](const std::vector<ScriptElement> &elements, MetaDataId connector,
                              StepPart part, const QString &where) {
        for (const ScriptElement &element : elements) {
            if (authoring::mapping::isHelperStep(element.properties))
                continue;
            items.push_back(
                {element.properties.value("name").isEmpty() ? stepTitle(element.properties, *config)
                                                            : element.name,
                 where,
                 u"script"_s,
                 {},
                 {PageId::Steps, channel.id, StepPlace{connector, part, element.sequenceNumber}}});
        }
    };

    const auto addConnector = [&](const ConnectorConfig &connector) {
        const MetaDataId id = connector.metaDataId;
        const QString name = connector.isSource() ? tr("Source") : connector.name;
        items.push_back({name,
                         tr("%1 · %2").arg(channel.name, connector.transportName),
                         u"plug"_s,
                         {},
                         {PageId::Channel, channel.id, ConnectorPlace{id}}});
        const QString where = tr("%1 · %2").arg(channel.name, name);
        for (const auto &[part, text] : {std::pair(StepPart::Filter, tr("Filter")),
                                         std::pair(StepPart::Transformer, tr("Transformer"))})
            items.push_back({tr("%1 of %2").arg(text, name),
                             channel.name,
                             part == StepPart::Filter ? u"filter"_s : u"code"_s,
                             {},
                             {PageId::Steps, channel.id, StepPlace{id, part}}});
        addSteps(connector.filter.rules, id, StepPart::Filter, tr("%1 · Filter").arg(where));
        addSteps(connector.transformer.steps, id, StepPart::Transformer,
                 tr("%1 · Transformer").arg(where));
        if (connector.responseTransformer)
            addSteps(connector.responseTransformer->steps, id, StepPart::ResponseTransformer,
                     tr("%1 · Response").arg(where));
    };

    addConnector(config->source);
    for (const ConnectorConfig &destination : config->destinations)
        addConnector(destination);
    const ChannelScripts &scripts = config->scripts;
    const std::tuple<QString, QString, QString> named[] = {
        {tr("Preprocessor"), u"preprocessor"_s, scripts.preprocessing},
        {tr("Postprocessor"), u"postprocessor"_s, scripts.postprocessing},
        {tr("Deploy script"), u"deploy"_s, scripts.deploy},
        {tr("Undeploy script"), u"undeploy"_s, scripts.undeploy}};
    for (const auto &[text, name, script] : named) {
        if (!script.trimmed().isEmpty())
            items.push_back({text,
                             channel.name,
                             u"script"_s,
                             {},
                             {PageId::Channel, channel.id, ScriptPlace{name}}});
    }
    return items;
}

LocatorIndex::Items LocatorIndex::message(const QString &number) const
{
    bool isNumber = false;
    const qint64 id = number.trimmed().toLongLong(&isNumber);
    const auto &selection = m_commands.selection();
    const ChannelSnapshot *channel = selection.empty() ? nullptr
                                                       : m_channels.find(selection.front());
    if (!isNumber || id <= 0 || !channel)
        return {};
    return {{tr("Message %1").arg(id),
             channel->name,
             u"search"_s,
             {},
             {PageId::Messages, channel->id, MessagesPlace{.message = id}}}};
}

} // namespace millrace::ui

#include "moc_locator_index.cpp"
