// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/cell_delegates.h"
#include "ui/monitor/dashboard/dashboard_model.h"

#include <QCollator>
#include <QSortFilterProxyModel>
#include <QTreeView>

#include <array>
#include <optional>

class QMenu;

namespace millrace::ui {

/// Filters and sorts a DashboardModel. A channel matches if its FilterRole text contains every word
/// of the filter; its connectors and its group are shown with it. Groups always sort before
/// channels, and connectors keep their order.
class DashboardProxy : public QSortFilterProxyModel
{
public:
    explicit DashboardProxy(QObject *parent);

    void setFilterText(const QString &text);
    /// Suspends sorting, so that rows do not move while the pointer is over the table.
    void setFrozen(bool frozen) { setDynamicSortFilter(!frozen); }

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override;
    bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    bool matches(const QModelIndex &channel) const;

    QStringList m_words;
    QCollator m_order;
};

/// Paints a channel's name with its tags, and reports clicks on a tag.
class ChannelNameDelegate : public TextDelegate
{
    Q_OBJECT

public:
    using TextDelegate::TextDelegate;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override;

Q_SIGNALS:
    void tagClicked(const QString &name);

private:
    QRect chipsRect(const QStyleOptionViewItem &option, const QModelIndex &index) const;
};

/// The dashboard's tree view, with shaded group rows, configurable columns and clickable counters.
/// It only displays data and emits requests, so it has no error state. UI thread only.
class DashboardView : public QTreeView
{
    Q_OBJECT

public:
    explicit DashboardView(QWidget *parent = nullptr);

    /// Applies the default or saved column layout. Call this after setting the model.
    void setUpColumns();
    /// Returns to the preferred widths and saves the column layout in QSettings.
    void saveColumns();
    /// Fits the columns to the names again. Call this when names have changed.
    void namesChanged();
    /// Adds a checkable action for each column but the first.
    void fillColumnsMenu(QMenu *menu);
    /// Returns the height at which no row needs scrolling, or more than `limit` if it exceeds that.
    int heightOfRows(int limit) const;

Q_SIGNALS:
    /// Emitted when heightOfRows() may have changed.
    void rowsLaidOut();
    /// Emitted for a click on a link, a double click or Enter.
    void cellActivated(const QModelIndex &index);
    /// Emitted when F2 is pressed on a channel.
    void renameRequested(const QString &channelId);
    void tagClicked(const QString &name);
    /// Emitted when the pointer enters or leaves the table.
    void hovered(bool isOver);

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void keyPressEvent(QKeyEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void updateGeometries() override;

private:
    void fitColumns();
    void setCrowdedOut(const QList<int> &columns);
    bool isWanted(int column) const;
    void resizeColumns(const std::array<int, DashboardModel::ColumnCount> &widths);

    /// The default or user-chosen widths. That of the name column is unused.
    std::array<int, DashboardModel::ColumnCount> m_preferredWidths{};
    /// The width of the longest name. Measuring it is too slow for every change of geometry.
    std::optional<int> m_nameWidth;
    QList<int> m_crowdedOut; ///< Columns that the user wants, but that would cut the names.
    bool m_isSetUp = false;
    bool m_isResizing = false;
};

} // namespace millrace::ui
