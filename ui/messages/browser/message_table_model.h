// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/channel_config.h"
#include "engine/model/message_query.h"
#include "ui/messages/viewer/patient_mask.h"

#include <QAbstractItemModel>
#include <QElapsedTimer>
#include <QFuture>
#include <QHash>

#include <functional>
#include <memory>
#include <vector>

namespace millrace::ui {

/// The Message Browser's rows: messages, newest first, with their connectors as children.
///
/// Older pages load asynchronously as the view scrolls, and new messages are inserted at the top in
/// live mode. Rows far from the viewport keep only their ID and are reloaded on demand. A query
/// that no index can answer (MessageQuery::isSearch()) scans IDs in slices, so that it shows
/// results early, can be canceled and does not starve other reads.
///
/// A failed load emits loadFailed() and keeps the existing rows. Replies to a previous query are
/// ignored. UI thread only.
class MessageTableModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    /// Starts loading a page. It is called on the UI thread and must not block.
    using Loader = std::function<QFuture<Result<MessagePage>>(const MessageQuery &)>;

    /// The kinds of column. MetaData occurs once per custom metadata column.
    enum class Column { Id, Received, MetaData, Source, Destinations, Time, Size, Note };
    /// Whether new messages are inserted (On) or only counted (Off).
    enum class Live { Off, On };
    /// Additional roles of data().
    enum Role {
        MessageIdRole = Qt::UserRole + 1, ///< qlonglong.
        MetaDataIdRole, ///< int; -1 on a message row.
        IsErrorRole, ///< bool: whether the note describes an error.
    };

    MessageTableModel(Loader loader, std::vector<MetaDataColumn> metaDataColumns,
                      QObject *parent = nullptr);
    ~MessageTableModel() override;

    /// Sets the custom metadata columns and discards all rows.
    void setMetaDataColumns(std::vector<MetaDataColumn> columns);
    const std::vector<MetaDataColumn> &metaDataColumns() const { return m_metaDataColumns; }
    /// Discards all rows and loads the first page of `query`.
    void setQuery(const MessageQuery &query);
    const MessageQuery &query() const { return m_query; }
    /// Cancels the current load and keeps the existing rows.
    void cancel();
    bool isLoading() const { return m_olderLoading; }
    bool hasOlder() const { return m_more; }
    /// Returns the progress of the search, or 100 if there is none.
    int searchedPercent() const;

    /// Whether text in metadata columns and notes, which may identify a patient, is masked.
    enum class Texts { Shown, Masked };
    void setTexts(Texts texts);
    /// Lets the note of `message` hide only what `mask` knows. Other masked notes show just their
    /// category.
    void setPatientMask(MessageId message, const PatientMask &mask);

    void setLive(Live live);
    Live live() const { return m_live; }
    /// Loads new and changed messages, or only counts new ones if live mode is off. Rows near
    /// `visibleRow`, the top row of the view, are reloaded too. One refresh runs at a time.
    ///
    /// Beyond 3,000 rows the oldest are dropped to keep the view fast. If that would endanger
    /// `lastWantedRow`, the last visible or selected row, new messages are only counted.
    void refresh(int visibleRow = 0, int lastWantedRow = 0);
    /// Returns the number of new messages that were counted but not inserted.
    int waitingCount() const { return m_waiting; }
    /// Inserts the messages counted by waitingCount().
    void showWaiting();

    Column kindOf(int column) const;
    int columnOf(Column kind) const;
    /// Returns the message of a message or connector row, or null while it is not loaded.
    const MessageSummary *summary(const QModelIndex &index) const;
    /// Returns the connector of a child row, or null for other rows.
    const ConnectorSummary *connector(const QModelIndex &index) const;
    /// Returns the row of a message, or an invalid index if it has none.
    QModelIndex indexOf(MessageId id) const;
    /// Returns up to 50 values of a metadata column in the loaded rows, most frequent first.
    QStringList valuesOf(const QString &column) const;
    /// Returns the message ID of a row. `row` must be in [0, rowCount()).
    MessageId idAt(int row) const { return m_rows[size_t(row)].id; }

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    bool hasChildren(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;

Q_SIGNALS:
    void loadingChanged();
    void searchProgressed();
    /// A page finished loading. It may have been empty.
    void pageLoaded();
    void loadFailed(const QString &message);
    void waitingCountChanged();

private:
    /// The internalId() of message rows. Connector rows use their message's ID.
    static constexpr quintptr messageRow = 0;

    struct Row
    {
        MessageId id = 0;
        std::unique_ptr<MessageSummary> summary; ///< Null if evicted; reloaded on demand.
    };

    void loadOlder();
    void loadOlderPage();
    void findNewest();
    void loadSlice();
    void takeSlice(const Result<MessagePage> &page, MessageId low);
    void endOlder(const Result<MessagePage> &page, bool more);
    void askOlder(const MessageQuery &query,
                  std::function<void(const Result<MessagePage> &)> answer);
    void appendOlder(const std::vector<MessageSummary> &messages);
    /// The purpose of loading the newest messages: to insert or to count them.
    enum class Head { TakeIn, Count };
    void beginHead(Head purpose);
    void loadHead(std::optional<MessageId> before);
    void takeHead(const Result<MessagePage> &page);
    void loadAround(int row) const;
    /// Inserts, updates and removes rows so that the IDs in [low, high) match `messages`.
    void reconcile(std::vector<MessageSummary> messages, MessageId low, MessageId high);
    void removeMissing(const std::vector<MessageSummary> &messages, MessageId low, MessageId high);
    void updateRow(int row, MessageSummary message);
    void insertMessageRows(size_t at, std::vector<Row> rows);
    void dropFarSummaries(int row);
    bool isFull() const;
    void dropOldest();
    int rowOf(MessageId id) const; ///< Returns -1 if there is none.
    QVariant messageText(const MessageSummary &message, int column) const;
    QString noteText(const MessageSummary &message) const;
    QVariant connectorText(const MessageSummary &message, const ConnectorSummary &connector,
                           int column) const;
    void ask(const MessageQuery &query,
             std::function<void(const Result<MessagePage> &)> answer) const;

    const Loader m_loader;
    std::vector<MetaDataColumn> m_metaDataColumns;
    MessageId m_maskedMessage = 0;
    PatientMask m_mask;
    MessageQuery m_query;
    std::vector<Row> m_rows; ///< By descending ID.
    QHash<MessageId, MessageId> m_reprocessedAs; ///< The newest row made from each original.
    bool m_more = false;
    bool m_olderLoading = false;
    bool m_headLoading = false;
    bool m_refreshAgain = false;
    bool m_takeInNext = false; ///< The next refresh inserts the waiting messages.
    int m_visibleRow = 0;
    int m_lastWantedRow = 0;
    MessageId m_lowest = 1; ///< No older message can match.
    // Search state. IDs from m_searchAt upward have been scanned.
    MessageId m_searchTop = 0;
    MessageId m_searchAt = 0;
    MessageId m_slice = 0;
    int m_foundInLoad = 0;
    QElapsedTimer m_sliceTime;
    std::vector<MessageSummary> m_head; ///< Collected by the current refresh.
    Head m_purpose = Head::TakeIn;
    MessageId m_newestSeen = 0; ///< As of the last refresh.
    MessageId m_headKnown = 0; ///< The newest ID when the refresh began.
    Live m_live = Live::On;
    Texts m_texts = Texts::Shown;
    int m_waiting = 0;
    mutable bool m_aroundLoading = false;
    mutable int m_aroundWanted = -1;
    int m_loadedCount = 0;
    int m_generation = 0; ///< Identifies stale replies.
    QFuture<Result<MessagePage>> m_older;
};

} // namespace millrace::ui
