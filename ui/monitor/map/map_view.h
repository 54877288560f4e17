// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_report.h"
#include "ui/monitor/map/map_canvas.h"

#include <QThreadPool>

#include <stop_token>

class QLabel;
class QTimer;

namespace millrace::ui {

class MessageBar;

/// The view Map of the Dashboard, with its zoom buttons and Save as HTML. While it is visible, it
/// makes the map again in the background whenever the configuration changes. It shows its own
/// errors. UI thread only.
class MapView : public QWidget
{
    Q_OBJECT

public:
    /// What the map shares with the list of channels.
    struct List
    {
        std::function<bool(const ChannelId &)> isShown; ///< Whether it passes the filter.
        MapCanvas::ReceivedCount received;
    };

    /// Below the list, the map has no buttons.
    enum class Place { BelowList, Alone };

    /// The services, `channels` and `commands` must outlive this object. `page` is its parent, and
    /// gets the commands that save a report.
    MapView(const EngineServices &services, const ChannelList &channels, ChannelCommands &commands,
            const List &list, QWidget *page);
    /// Stops the work in the background, and waits for that.
    ~MapView() override;

    MapCanvas *canvas() const { return m_canvas; }
    void setPlace(Place place);
    /// Returns whether the last attempt to draw the map failed.
    bool hasProblem() const;
    void setAttention(const Attention &attention);
    /// Asks List::isShown again soon.
    void filterChanged();
    /// Writes the report of the whole workspace in the background, and then shows a notice.
    void saveReport(const QString &fileName, site::RuleValues values);

Q_SIGNALS:
    /// Emitted after each attempt to draw another map.
    void drawn();

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Drawing;

    QWidget *makeButtons();
    QAction *addSaveCommand(const QString &id, const QString &text, site::RuleValues values);
    void reload();
    void draw();
    void take(const Drawing &drawing);
    void showProblem(const Error &error);
    void showState();

    const EngineServices m_services;
    const ChannelList &m_channels;
    const List m_list;
    MapCanvas *m_canvas;
    QLabel *m_problem; ///< Takes the place of the canvas.
    QLabel *m_state;
    QWidget *m_buttons = nullptr;
    MessageBar *m_notice;
    QTimer *m_pause; ///< Collects changes before the map is made.

    std::shared_ptr<const site::SiteMap> m_whole; ///< Null after a change of the configuration.
    std::optional<site::SiteMap> m_part; ///< What the canvas shows, before it was laid out.
    bool m_isDrawing = false;
    bool m_areCountsKnown = true;
    std::stop_source m_stopDrawing;
    std::stop_source m_stopReports;
    QThreadPool m_pool; ///< Its threads wait for dot, so they are not those of the global pool.
};

} // namespace millrace::ui
