// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/search_scope_button.h"

#include "ui/core/channel_list.h"
#include "ui/widgets/exclusive_choice.h"

#include <QMenu>

namespace millrace::ui {

SearchScopeButton::SearchScopeButton(const ChannelList &channels, QWidget *parent)
    : MenuButton(parent), m_channels(channels)
{
    setObjectName(u"searchScope"_s);
    setAccessibleName(tr("Channels to search"));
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
    QString name = m_scope.isEmpty() ? tr("All channels") : tr("Selected channels");
    const auto takeFrom = [&](const auto &collections) {
        for (const auto &each : collections) {
            if (each.id == value) {
                members = QStringList(each.channels.begin(), each.channels.end());
                name = each.name;
            }
        }
    };

    if (kind == "group"_L1)
        takeFrom(m_channels.groups());
    else if (kind == "tag"_L1)
        takeFrom(m_channels.tags());
    setText(
        fontMetrics().elidedText(name, Qt::ElideRight, scaled(140, this)).replace(u'&', "&&"_L1));
    std::vector<ChannelId> ids;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (m_scope.isEmpty() || members.contains(channel.id))
            ids.push_back(channel.id);
    }

    if (std::exchange(m_ids, ids) != ids)
        Q_EMIT channelsChanged();
}

void SearchScopeButton::fillMenu()
{
    menu()->clear();
    const auto add = [this](QString label, const QString &scope) {
        QAction *action = menu()->addAction(label.replace(u'&', "&&"_L1), this,
                                            [this, scope] { setScope(scope); });
        showAsExclusiveChoice(action);
        action->setChecked(scope == m_scope);
    };
    add(tr("All channels"), {});
    menu()->addSeparator();
    for (const ChannelGroup &group : m_channels.groups())
        add(tr("Group %1").arg(group.name), u"group:"_s + group.id);
    menu()->addSeparator();
    for (const ChannelTag &tag : m_channels.tags())
        add(tr("Tag %1").arg(tag.name), u"tag:"_s + tag.id);
}

} // namespace millrace::ui

#include "moc_search_scope_button.cpp"
