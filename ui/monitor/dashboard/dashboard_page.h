// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/attention.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/page.h"

#include <QModelIndex>

#include <functional>

class QLabel;
class QPushButton;
class QTreeView;

namespace millrace {
class MonitorService;
struct EngineServices;
} // namespace millrace

namespace millrace::ui {

class AttentionList;
class CompactRow;
class DashboardModel;
class DashboardProxy;
class DashboardView;
class FilterEdit;
class MapView;
class PaneHeader;
class VolumeChart;
class VolumeFeed;

/// The page Channels ("dashboard"), which shows what needs attention, and the state and history of
/// all channels. A row opens its editor, numbers link to their messages, a small chart opens the
/// large one, and the selection determines what ChannelCommands acts on. An ItemPlace selects and
/// expands a channel. UI thread only.
class DashboardPage : public Page
{
    Q_OBJECT

public:
    /// `channels`, `monitor` and `commands` must outlive this object.
    DashboardPage(const ChannelList &channels, MonitorService &monitor, ChannelCommands &commands,
                  QWidget *parent = nullptr);
    ~DashboardPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;

    /// Selects the channel's row without updating ChannelCommands.
    void selectChannel(const ChannelId &id);
    /// Expands the channel's row to show its connectors.
    void expandChannel(const ChannelId &id);
    QTreeView *view() const;
    /// Adds the map, which fills the room below a short list, and the switch that gives it the
    /// whole page. The services must outlive this object.
    void addMap(const EngineServices &services);
    /// Sets what makes the page that takes the place of the list while there are no channels.
    void setStartPage(std::function<Page *(QWidget *parent)> make);
    /// Sets the menu of the button New channel.
    void setNewChannelMenu(QMenu *menu);
    void showAttention(const Attention &attention);

Q_SIGNALS:
    void importRequested();
    /// Lets the window add its commands to the context menu of a group.
    void groupMenuFilled(QMenu *menu, const QString &groupId);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeHeader();
    void addCommandButtons(CompactRow *header);
    QWidget *makePeriodButton(QWidget *parent);
    void makeChartPane();
    void showChart();
    void openPeriod(const QModelIndex &row, Timestamp start, Timestamp end);
    void connectView();
    void showMenu(const QPoint &position);
    void selectionChanged();
    void followCommands();
    void selectRowOf(const AttentionItem &item);
    void deselectChildren(const QModelIndex &parent);
    void showEmptyState();
    void shareRoom();
    int shownChannelCount() const;
    void openCell(const QModelIndex &proxyIndex);
    void expandGroups();
    void rememberFolded(const QModelIndex &group, bool isFolded);

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    VolumeFeed *m_history;
    DashboardModel *m_model;
    DashboardProxy *m_proxy;
    QPushButton *m_new = nullptr;
    QWidget *m_header = nullptr;
    FilterEdit *m_filter;
    AttentionList *m_attention;
    QWidget *m_room; ///< Holds m_view and m_map.
    DashboardView *m_view;
    MapView *m_map = nullptr; ///< Takes the place of m_view if m_showsMap.
    bool m_showsMap = false;
    QWidget *m_noMatch; ///< Says that the filter hides all channels.
    QLabel *m_noMatchText;
    std::function<Page *(QWidget *)> m_makeStartPage;
    Page *m_startPage = nullptr; ///< Exists only while there are no channels.
    QWidget *m_chartPane = nullptr; ///< Shows the current row of m_view.
    PaneHeader *m_chartHeader = nullptr;
    VolumeChart *m_chart = nullptr;
    bool m_following = false; ///< True while applying a selection made elsewhere.
    bool m_leading = false; ///< True while publishing this page's selection.
    bool m_followsAttention = false; ///< True while selecting the row of an AttentionItem.
};

} // namespace millrace::ui
