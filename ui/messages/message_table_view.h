// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/message_list_model.h"

#include <QTreeView>

#include <map>

class QMenu;

namespace millrace::ui {

/// The Message Browser's table. It paints status chips, offers copy and filter actions, and keeps
/// its scroll position while rows are inserted at the top.
///
/// The model must be a MessageListModel, which is not owned and reports load errors itself. UI
/// thread only.
class MessageTableView : public QTreeView
{
    Q_OBJECT

public:
    explicit MessageTableView(QWidget *parent = nullptr);

    void setModel(QAbstractItemModel *model) override;
    void reset() override;
    MessageListModel *messages() const { return m_messages; }
    void setChannel(const ChannelConfig &channel);
    /// Appends `actions` to the context menu. They are not owned.
    void setActions(const QList<QAction *> &actions) { m_actions = actions; }
    /// Returns the sorted IDs of the messages whose own or connector rows are selected. It is
    /// empty if they belong to several channels.
    std::vector<MessageId> selectedMessages() const;
    /// Like selectedMessages(), for each channel.
    std::map<ChannelId, std::vector<MessageId>> selectionByChannel() const;
    /// Returns the message ID of the current row, or 0 if there is none.
    MessageId currentMessage() const;
    ChannelId currentChannel() const;
    /// A filter that a cell offers.
    struct CellFilter
    {
        QString label;
        QString terms; ///< See withFilterTerms().
        Wanted row = Wanted::Present; ///< Whether the filter keeps the cell's own row.
        bool replacesSearch = false; ///< Whether `terms` take the place of all conditions.
    };
    /// Returns the filters for a cell, or for the status chip of `connector` in it.
    std::vector<CellFilter> filtersFor(const QModelIndex &index,
                                       const ConnectorSummary *connector) const;
    /// Adds an entry to `menu` that shows or hides each column.
    void addColumnActions(QMenu *menu);
    /// Gives the columns their usual order and widths, and hides those that are rarely needed.
    void resetColumns();
    /// Restores the columns that saveColumns() saved in QSettings under `key`. Until the user
    /// resizes one, their widths follow that of the table, and the least important ones give way.
    void restoreColumns(const QString &key);
    void saveColumns(const QString &key);
    /// Returns whether a column is shown, or is hidden only because the table is too narrow.
    bool isColumnWanted(int column) const;
    /// Returns the height that shows the header and `rows` rows.
    int heightForRows(int rows) const;
    /// Returns the number of rows, including those of expanded messages, but at most `limit`.
    int rowsUpTo(int limit) const;
    QSize minimumSizeHint() const override { return {0, heightForRows(1)}; }
    int firstVisibleRow() const;
    /// Returns the last row that is visible or selected.
    int lastWantedRow() const;

Q_SIGNALS:
    void currentMessageChanged(millrace::MessageId id);
    /// The user chose a status chip or a connector row.
    void connectorChosen(millrace::MessageId id, millrace::MetaDataId connector);
    /// The user wants `terms` merged into the filter (see withFilterTerms()).
    void filterRequested(const QString &terms);
    /// The user wants to search for `line` alone.
    void searchReplaced(const QString &line);
    /// The user wants to name a field for a new column.
    void fieldColumnRequested();
    void fieldColumnClosed(const QString &field);
    /// The user has chosen Reset columns.
    void columnsReset();
    /// The user wants to open a rule that filtered a message.
    void ruleRequested(millrace::MetaDataId connector, const millrace::SourceLocation &rule);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;
    void rowsInserted(const QModelIndex &parent, int start, int end) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void copyCell() const;
    void copyRows() const;
    void copyId() const;
    /// Returns the connector whose chip is at `position`, or null.
    const ConnectorSummary *chipAt(const QPoint &position) const;
    void addRuleActions(QMenu *menu, const QModelIndex &index);
    bool isStretched(int column) const;
    int preferredWidth(int column) const;
    int widthInView(int column) const;
    enum class Reasons { Errors, All };
    int leastNoteWidth(Reasons reasons) const;
    void applyMetrics();
    void restoreDroppedColumns();
    void setDelegates();
    void placeFieldColumns(int first);

    QAbstractItemDelegate *m_chips;
    QAbstractItemDelegate *m_figures;
    MessageListModel *m_messages = nullptr;
    std::pair<ChannelId, MessageId> m_current;
    bool m_isBeingRead = false; ///< The user has chosen a row, and has not scrolled since.
    std::vector<int> m_droppedColumns; ///< Those that are hidden for lack of room.
    bool m_hasUserWidths = false;
    int m_widestReason = 0; ///< In pixels, since the last search.
    bool m_isApplyingMetrics = false;
    ChannelConfig m_channel;
    QList<QAction *> m_actions;
};

} // namespace millrace::ui
