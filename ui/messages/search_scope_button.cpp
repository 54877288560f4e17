// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/search_scope_button.h"

#include "engine/model/matching/message_filter.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/widgets/exclusive_choice.h"

#include <QMenu>

namespace millrace::ui {

SearchScopeButton::SearchScopeButton(const ChannelList &channels, const ChannelId &fixedChannel,
                                     QWidget *parent)
    : MenuButton(parent), m_channels(channels), m_fixedChannel(fixedChannel),
      m_scope(fixedChannel.isEmpty() ? QString() : scopeOf({fixedChannel}))
{
    setObjectName(u"searchScope"_s);
    setAccessibleName(fixedChannel.isEmpty() ? tr("Channels to search")
                                             : tr("Destination to search"));
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &SearchScopeButton::fillMenu);
    connect(&channels, &ChannelList::listChanged, this, &SearchScopeButton::resolveScope);
    connect(&channels, &ChannelList::groupsOrTagsChanged, this, &SearchScopeButton::resolveScope);
    resolveScope();
}

QString SearchScopeButton::scopeOf(const std::vector<ChannelId> &ids)
{
    return u"channels:"_s + QStringList(ids.begin(), ids.end()).join(u',');
}

void SearchScopeButton::setScope(const QString &scope)
{
    m_scope = scope;
    resolveScope();
}

void SearchScopeButton::resolveScope()
{
    const QString kind = m_scope.section(u':', 0, 0);
    const QString value = m_scope.section(u':', 1);
    QStringList members = kind == "channels"_L1 ? value.split(u',') : QStringList();
    m_scopeName = m_scope.isEmpty() ? tr("All channels") : tr("Selected channels");
    if (members.size() == 1 && m_channels.find(value))
        m_scopeName = m_channels.name(value);
    const auto takeFrom = [&](const auto &collections) {
        for (const auto &each : collections) {
            if (each.id == value) {
                members = QStringList(each.channels.begin(), each.channels.end());
                m_scopeName = each.name;
            }
        }
    };

    if (kind == "group"_L1)
        takeFrom(m_channels.groups());
    else if (kind == "tag"_L1)
        takeFrom(m_channels.tags());
    updateText();
    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (m_scope.isEmpty() || members.contains(channel.id))
            ids.push_back(channel.id);
    }

    if (std::exchange(m_ids, ids) != ids)
        Q_EMIT channelsChanged();
}

void SearchScopeButton::setDestinations(const QStringList &names)
{
    m_destinations = names;
    updateText();
}

void SearchScopeButton::updateText()
{
    const auto elided = [this](const QString &name, int width) {
        return fontMetrics().elidedText(name, Qt::ElideRight, scaled(width, this));
    };
    QString text = m_fixedChannel.isEmpty() ? elided(m_scopeName, 140) : tr("All destinations");
    if (!m_destinations.isEmpty())
        text = elided(m_scopeName, 100) + u" › "_s + elided(m_destinations.join(u", "_s), 100);
    setText(text.replace(u'&', "&&"_L1));

    // The source is one of the connectors.
    if (const ChannelSnapshot *channel = m_channels.find(m_fixedChannel); channel && parentWidget())
        setVisible(channel->connectors.size() > 2 || !m_destinations.isEmpty());
}

QAction *SearchScopeButton::addChoice(QMenu *menu, QString label, const QString &scope,
                                      const QString &term)
{
    QAction *action = menu->addAction(label.replace(u'&', "&&"_L1), this, [this, scope, term] {
        setScope(scope);
        Q_EMIT connectorTermChosen(term);
    });
    showAsExclusiveChoice(action);
    action->setChecked(scope == m_scope && m_destinations.isEmpty());
    return action;
}

void SearchScopeButton::addDestinations(QMenu *menu, const ChannelSnapshot &channel)
{
    const QString scope = scopeOf({channel.id});
    addChoice(menu, tr("All destinations"), scope);
    menu->addSeparator();
    for (const ConnectorSnapshot &each : channel.connectors) {
        if (each.metaDataId == sourceMetaDataId)
            continue;

        // A name that would find another connector is replaced by the ID.
        const auto isNamedAlike = [&each](const ConnectorSnapshot &other) {
            return other.name.compare(each.name, Qt::CaseInsensitive) == 0;
        };
        const bool isUnique = std::ranges::count_if(channel.connectors, isNamedAlike) == 1;
        const QString term = connectorTerm(each.metaDataId, isUnique ? each.name : QString());
        addChoice(menu, each.name, scope, term)
            ->setChecked(scope == m_scope && m_destinations.contains(each.name));
    }
}

void SearchScopeButton::fillMenu()
{
    qDeleteAll(menu()->findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
    menu()->clear();
    if (!m_fixedChannel.isEmpty()) {
        if (const ChannelSnapshot *channel = m_channels.find(m_fixedChannel))
            addDestinations(menu(), *channel);
        return;
    }

    addChoice(menu(), tr("All channels"), {});
    menu()->addSeparator();
    for (const ChannelGroup &group : m_channels.groups())
        addChoice(menu(), tr("Group %1").arg(group.name), u"group:"_s + group.id);
    menu()->addSeparator();
    for (const ChannelTag &tag : m_channels.tags())
        addChoice(menu(), tr("Tag %1").arg(tag.name), u"tag:"_s + tag.id);
    menu()->addSeparator();
    for (const ChannelSnapshot &channel : m_channels.all()) {
        QMenu *destinations = menu()->addMenu(QString(channel.name).replace(u'&', "&&"_L1));
        addDestinations(destinations, channel);
    }
}

} // namespace millrace::ui

#include "moc_search_scope_button.cpp"
