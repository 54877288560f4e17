// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"
#include "ui/common/viewer/patient_mask.h"

#include <QAbstractItemModel>
#include <QHash>
#include <QSet>

#include <memory>
#include <vector>

namespace millrace::ui {

/// The Message Browser's rows: messages, newest first, with their connectors as children. This
/// class presents them, and a subclass loads them asynchronously.
///
/// A failed load emits loadFailed() and keeps the existing rows. UI thread only.
class MessageListModel : public QAbstractItemModel
{
    Q_OBJECT

public:
    /// The kinds of column. MetaData occurs once per custom metadata column, and Field once for
    /// each of fieldColumns().
    enum class Column {
        Id,
        Received,
        Channel,
        MetaData,
        Source,
        Destinations,
        Time,
        Size,
        Outcome,
        Note,
        Field
    };
    /// Whether new messages are inserted as they arrive.
    enum class Live { Off, On };
    /// Whether text in metadata columns and notes, which may identify a patient, is masked.
    enum class Texts { Shown, Masked };
    /// Additional roles of data().
    enum Role {
        MessageIdRole = Qt::UserRole + 1, ///< qlonglong.
        MetaDataIdRole, ///< int; -1 on a message row.
        IsErrorRole, ///< bool: whether the note describes an error.
        ChannelIdRole, ///< QString.
    };

    using QAbstractItemModel::QAbstractItemModel;

    /// Takes the custom metadata columns from the channels that are searched. Returns whether the
    /// columns have changed, which discards all rows.
    virtual bool setChannels(const std::vector<ChannelConfig> &channels) = 0;
    /// Discards all rows and starts a search, with one query for each channel.
    virtual void setQueries(const std::vector<MessageQuery> &queries) = 0;
    /// Cancels the current load and keeps the existing rows.
    virtual void cancel() = 0;
    virtual bool isLoading() const = 0;
    virtual bool hasOlder() const = 0;
    /// Returns the progress of the search, or 100 if there is none.
    virtual int searchedPercent() const = 0;
    virtual void setLive(Live live) = 0;
    /// Sets how many rows, from the top of the view, a refresh keeps up to date.
    void setRowsInView(int count) { m_rowsInView = count; }
    int rowsInView() const { return m_rowsInView; }
    /// Loads the new messages of `channels`, and reloads the rows in view and `lastWantedRow`, the
    /// last that is visible or selected. `visibleRow` is the top row of the view.
    virtual void refreshChannels(const QSet<ChannelId> &channels, int visibleRow,
                                 int lastWantedRow) = 0;
    /// Returns the number of new messages that were counted but not inserted.
    virtual int waitingCount() const { return 0; }
    /// Inserts the messages counted by waitingCount().
    virtual void showWaiting() {}

    void setTexts(Texts texts);
    /// Sets the texts of the Channel column.
    void setChannelNames(const QHash<ChannelId, QString> &names) { m_channelNames = names; }
    const QHash<ChannelId, QString> &channelNames() const { return m_channelNames; }
    /// Sets the destinations that the title of the Outcome column names.
    void setSearchedDestinations(const QStringList &names);

    /// Replaces the last columns, which show fields; see MessageQuery::fields. A change of the
    /// metadata columns removes them.
    void setFieldColumns(const QStringList &fields);
    const QStringList &fieldColumns() const { return m_fields; }
    /// Returns the field that a column shows, or an empty string.
    QString fieldAt(int column) const { return m_fields.value(column - firstFieldColumn()); }
    /// Returns the current search in `channel`.
    MessageQuery searchIn(const ChannelId &channel) const { return m_searched.value(channel); }
    /// Answers fieldValuesNeeded(), with one text for each of fieldColumns().
    void setFieldValues(const ChannelId &channel, MessageId id, const QStringList &values);

    const std::vector<MetaDataColumn> &metaDataColumns() const { return m_metaDataColumns; }
    Column kindOf(int column) const { return m_columns[size_t(column)]; }
    /// Returns the first column of a kind, or -1 if the model has none.
    int columnOf(Column kind) const;
    /// Returns the message of a message or connector row, or null while it is not loaded.
    const MessageSummary *summary(const QModelIndex &index) const;
    /// Returns the connector of a child row, or null for other rows.
    const ConnectorSummary *connector(const QModelIndex &index) const;
    /// Returns the connector whose error a message's note shows: preferably one that the search
    /// names, and then one whose failure is open. Returns null if none in its
    /// MessageSummary::searchedPart() has an error.
    const ConnectorSummary *notedConnector(const QModelIndex &index) const;
    /// Returns the row of a message, or an invalid index if it has none. A model of one channel
    /// ignores `channel`.
    QModelIndex indexOf(MessageId id, const ChannelId &channel = {}) const;
    /// Returns up to 50 values of a metadata column in the loaded rows, most frequent first.
    QStringList valuesOf(const QString &column) const;
    /// Returns whether a loaded message was received before this year.
    bool hasEarlierYears() const;
    /// These return the message ID and the channel of a row, which must be in [0, rowCount()).
    MessageId idAt(int row) const { return m_rows[size_t(row)].id; }
    virtual ChannelId channelAt(int row) const = 0;

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &index) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    bool hasChildren(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation,
                        int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void loadingChanged();
    void searchProgressed();
    /// Rows have been loaded. There may have been none.
    void pageLoaded();
    void loadFailed(const QString &message);
    void waitingCountChanged();
    /// A view has asked for a field of a message for the first time, or since the message changed.
    void fieldValuesNeeded(const millrace::ChannelId &channel, millrace::MessageId id) const;

protected:
    struct Row
    {
        MessageId id = 0;
        std::unique_ptr<MessageSummary> summary; ///< Null if evicted; see loadAround().
        /// These are set if the rows come from several channels, whose IDs repeat.
        ChannelId channelId = {};
        qint64 serial = 0;
        QStringList fieldValues = {}; ///< Empty until they have been read.
        mutable bool hasAskedForFields = false;

        /// Returns a positive number that identifies the row while others come and go.
        qint64 key() const { return serial > 0 ? serial : id; }
    };

    /// Sets the columns during a reset. `kinds` has MetaData once, where those columns belong.
    void setColumns(std::vector<Column> kinds, std::vector<MetaDataColumn> metaData);
    /// Tells notedConnector() what is searched for. Call it during a reset.
    void setSearched(const std::vector<MessageQuery> &queries);
    /// Replaces the summary of a row.
    void updateRow(int row, MessageSummary message);
    /// Returns the row with this Row::key(), or -1.
    virtual int rowOfKey(qint64 key) const = 0;
    /// Called when an evicted summary is needed.
    virtual void loadAround(int) const {}

    std::vector<Row> m_rows;

private:
    /// The internalId() of message rows. Connector rows use the key of their message's row.
    static constexpr quintptr messageRow = 0;

    int messageRowOf(const QModelIndex &index) const;
    int firstFieldColumn() const { return int(std::ssize(m_columns) - m_fields.size()); }
    QString fieldText(int row, int column) const;
    QVariant messageText(int row, int column) const;
    QStringList outcomeParts(int row, const MessageSummary &message) const;
    QString outcomeTitle() const;
    const ConnectorSummary *searchedQueue(int row) const;
    QString noteText(int row) const;
    QString metaDataTitle(int column) const;
    QVariant connectorText(const MessageSummary &message, const ConnectorSummary &connector,
                           int column) const;

    std::vector<Column> m_columns;
    std::vector<MetaDataColumn> m_metaDataColumns;
    int m_firstMetaDataColumn = 0;
    int m_rowsInView = 200;
    QStringList m_fields;
    QHash<ChannelId, QString> m_channelNames;
    QHash<ChannelId, MessageQuery> m_searched;
    QStringList m_searchedDestinations;
    Texts m_texts = Texts::Shown;
};

/// Returns a destination's name, shortened in the middle if it would leave a reason no room.
QString nameInNote(const QString &name);
/// Returns whether Mask leaves a column as it is, because it shows the header of a message.
bool isShownUnderMask(const MetaDataColumn &column);

} // namespace millrace::ui
