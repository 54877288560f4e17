// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "ui/common/core/navigation_target.h"
#include "ui/shell/locator/phrase_match.h"

#include <QAction>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <functional>
#include <map>
#include <vector>

namespace millrace::ui {

class ChannelCommands;
class ChannelList;
class CommandRegistry;
class PageArea;

/// A search result, which either triggers a command or navigates to a target.
struct LocatorItem
{
    QString text;
    QString detail; ///< The item's kind or location.
    QString iconName;
    QPointer<QAction> action; ///< The command to trigger, if any.
    NavigationTarget location; ///< The target if there is no command.
    QList<int> positions = {}; ///< The indexes of the matched characters in `text`.

    /// Returns false for a command that does not apply at the moment.
    bool isEnabled() const { return !action || action->isEnabled(); }
};

/// Searches commands, pages, settings, channels, connectors, steps, scripts and the navigation
/// history for the Locator. The prefix ">" searches only commands, and "#12" finds message 12 of
/// the selected channel.
///
/// Any query is valid; one without matches gives an empty list. The constructor's arguments must
/// outlive the index. UI thread only.
class LocatorIndex : public QObject
{
    Q_OBJECT

public:
    static constexpr size_t limit = 50;

    LocatorIndex(ChannelService &channelService, const ChannelList &channels,
                 const ChannelCommands &commands, const CommandRegistry &registry, PageArea &pages,
                 QObject *parent = nullptr);

    /// Returns at most `limit` results, best first. An empty query returns the most recently
    /// visited targets.
    std::vector<LocatorItem> find(const QString &typed);

    /// Returns further results for a query, which are listed last. It also gets the empty query.
    using TextSearch = std::function<std::vector<LocatorItem>(const QString &text)>;
    void setTextSearch(TextSearch search) { m_textSearch = std::move(search); }

Q_SIGNALS:
    /// Emitted when the text search may have other results.
    void textChanged();

private:
    using Items = std::vector<LocatorItem>;

    void noteTitle();
    Items recent() const;
    Items commands() const;
    const Items &itemsOf(const ChannelSnapshot &channel);
    void indexNextChannel();
    const Items &settings();
    Items partsOf(const ChannelSnapshot &channel, const Result<ChannelConfig> &config) const;
    Items message(const QString &number) const;

    struct Parts
    {
        int revision = 0; ///< -1 for unsaved edits, which are read each time.
        Items items;
    };

    ChannelService &m_channelService;
    const ChannelList &m_channels;
    const ChannelCommands &m_commands;
    const CommandRegistry &m_registry;
    PageArea &m_pages;
    TextSearch m_textSearch;
    std::map<ChannelId, Parts> m_parts; ///< Rebuilt when a channel's revision changes.
    Items m_settings; ///< Collected on first use.
    QTimer m_indexTimer; ///< Fills m_parts in small steps, ahead of the first search.
    size_t m_indexedCount = 0;
    std::map<QString, LocatorItem> m_titles; ///< Visited pages, by target without place.
};

} // namespace millrace::ui
