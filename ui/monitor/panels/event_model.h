// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/monitor_service.h"
#include "engine/base/latest_request.h"

#include <QAbstractTableModel>

namespace millrace::ui {

class ChannelList;

/// The events that match a query, newest first. Older ones are read a page at a time as the view
/// scrolls. UI thread only.
class EventModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Time, Level, Name, Outcome, User, Details, ColumnCount };
    static constexpr int pageSize = 200;

    /// `monitor` and `channels` must outlive this object.
    EventModel(MonitorService &monitor, const ChannelList &channels, QObject *parent);

    /// Whether to list the events that only record that this user has looked at something.
    enum class OwnViews { Hidden, Shown };
    /// Starts reading. The rows are replaced when the first page arrives.
    void setQuery(const EventQuery &query, OwnViews ownViews);
    const EventQuery &query() const { return m_query; }
    /// Returns the event in `row`, which must exist.
    const ServerEvent &eventAt(int row) const { return m_events[size_t(row)]; }
    /// Returns the value of an attribute, masked if Mask is on and it can hold patient data.
    static QString shownAttribute(const ServerEvent &event, const QString &name);
    /// Returns the name of an attribute in words, such as "Message IDs" for "messageIds".
    static QString attributeLabel(const QString &name);
    bool hasOlderEvents() const { return m_hasOlder; }

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

Q_SIGNALS:
    /// Emitted after each page. `error` is empty unless it could not be read.
    void loaded(const QString &error);

private:
    void readPage();
    void addPage(std::vector<ServerEvent> events);
    QString text(const ServerEvent &event, Column column) const;

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    EventQuery m_query;
    OwnViews m_ownViews = OwnViews::Hidden;
    std::optional<qint64> m_oldestRead; ///< The ID at which the next page begins.
    std::vector<ServerEvent> m_events;
    LatestRequest m_latest; ///< Detects the result of an earlier query.
    bool m_isReading = false;
    bool m_hasOlder = false;
};

} // namespace millrace::ui
