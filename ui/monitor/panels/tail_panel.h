// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/monitor_service.h"
#include "engine/base/log.h"
#include "ui/common/core/channel_list.h"

#include <QAbstractTableModel>
#include <QTimer>
#include <QWidget>

#include <deque>

class QHBoxLayout;
class QLabel;
class QSortFilterProxyModel;
class QTableView;
class QToolButton;

namespace millrace::ui {

class EmptyState;
class FilterEdit;
class SegmentedSwitch;
class TailProxy;

/// One entry of the server log or the connection log.
struct TailRow
{
    Timestamp time = 0;
    LogLevel level = LogLevel::Info;
    QStringList cells; ///< One for each column after the time.
    ChannelId channel;
    MessageId message = 0;
    QString maskedText = {}; ///< Replaces the last cell while patient data is masked.
    ByteExcerpt badFrame = {}; ///< Opened from the link column if it is not empty.
};

/// A table model of log entries, oldest first. Beyond `limit` rows, the oldest are dropped. UI
/// thread only.
class TailModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    static constexpr int limit = 10000;
    enum Role { LevelRole = Qt::UserRole + 1, ChannelIdRole, MessageIdRole };

    TailModel(const QStringList &columns, int messageColumn, QObject *parent = nullptr);

    void append(const std::vector<TailRow> &rows);
    void clear();
    /// Shows TailRow::maskedText instead of the last cell.
    void setMasked(bool isMasked);
    bool isMasked() const { return m_isMasked; }
    const TailRow &row(int number) const { return m_rows[size_t(number)]; }
    qint64 count(LogLevel level) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QStringList m_columns;
    int m_messageColumn;
    bool m_isMasked = false;
    std::deque<TailRow> m_rows;
};

/// The base class of tool panes that show a growing, filterable log. It calls requestRows() a few
/// times a second and scrolls to the end until the user scrolls up. It has no error state. UI
/// thread only.
class TailPanel : public QWidget
{
    Q_OBJECT

public:
    TailPanel(const QString &settingsName, const QStringList &columns, int messageColumn,
              const QList<double> &widths, QWidget *parent = nullptr);
    ~TailPanel() override;

    QTableView *view() const { return m_view; }
    TailModel *model() const { return m_model; }

Q_SIGNALS:
    /// Asks to show the message that an entry refers to.
    void messageRequested(const QString &channelId, qlonglong messageId);

protected:
    /// Requests the new rows. It is not called again until the subclass has called addRows().
    virtual void requestRows() = 0;
    /// Completes a request. Pass no rows if it failed; the next poll retries.
    void addRows(const std::vector<TailRow> &rows);
    virtual void rowsAdded() {}
    /// Follows the link of a row. By default, emits messageRequested().
    virtual void openLink(const TailRow &row);
    /// Starts polling. Call this at the end of the subclass's constructor.
    void start();
    QHBoxLayout *header() const { return m_header; }
    TailProxy *proxy() const { return m_proxy; }
    void setEmptyText(const QString &title, const QString &text);

private:
    void poll();
    void showEmptyState();
    void followEnd();

    QString m_settingsKey;
    TailModel *m_model;
    TailProxy *m_proxy;
    QHBoxLayout *m_header;
    FilterEdit *m_filter;
    QTableView *m_view;
    QLabel *m_noMatch;
    EmptyState *m_empty;
    QToolButton *m_follow;
    QTimer m_timer;
    bool m_isRequesting = false;
};

/// Shows the server log, with a filter for each level.
class LogPanel : public TailPanel
{
    Q_OBJECT

public:
    /// `monitorService` and `channels` must outlive this object.
    LogPanel(MonitorService &monitorService, const ChannelList &channels,
             QWidget *parent = nullptr);

Q_SIGNALS:
    void countsChanged(qint64 errors, qint64 warnings);

protected:
    void requestRows() override;
    void rowsAdded() override;

private:
    void addEntries(const std::vector<LogEntry> &entries);

    MonitorService &m_monitorService;
    const ChannelList &m_channels;
    SegmentedSwitch *m_levels;
    qint64 m_last = 0;
};

/// Shows the connection events of all connectors, with links to the bytes of bad frames.
class ConnectionsPanel : public TailPanel
{
    Q_OBJECT

public:
    /// `monitorService` must outlive this object.
    explicit ConnectionsPanel(MonitorService &monitorService, QWidget *parent = nullptr);

protected:
    void requestRows() override;
    void openLink(const TailRow &row) override;

private:
    void addEvents(const std::vector<ConnectionEvent> &events);

    MonitorService &m_monitorService;
    qint64 m_last = 0;
};

} // namespace millrace::ui
