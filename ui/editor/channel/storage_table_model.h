// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QAbstractTableModel>

#include <array>

namespace millrace::ui {

/// The rows of the storage table: kinds of stored data, followed by the features that depend on
/// them.
enum class StorageRow {
    Raw,
    ProcessedRaw,
    Transformed,
    SourceEncoded,
    DestinationContents, ///< Encoded, Sent, Response and the reply to the sender.
    ResponseContents, ///< Response Transformed and Processed Response.
    SourceMap,
    Maps,
    Metadata, ///< Statuses, errors and custom columns.
    Statistics,
    Attachments,
    Meaning, ///< The heading of the feature rows.
    SurvivesCrash,
    Recovery,
    SourceQueue,
    DestinationQueue,
    Reprocess,
    Pruner,
};
inline constexpr int storageRowCount = int(StorageRow::Pruner) + 1;

/// The average bytes per message, indexed by StorageRow.
struct StorageCost
{
    std::array<double, storageRowCount> bytes{};
    int measuredMessages = 0; ///< 0 if the cost is unknown.
    double messagesPerDay = 0; ///< 0 if unknown.
};

/// A read-only table of what each storage mode keeps and what the channel's mode costs. It is
/// derived from StorageSettings::forMode(), so it matches the engine. No operation fails. UI thread
/// only.
class StorageTableModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    /// The columns are the row label, the modes in allStorageModes, the cost, and what remains on
    /// completion.
    static constexpr int firstMode = 1;
    static constexpr int costColumn = firstMode + int(allStorageModes.size());
    static constexpr int afterColumn = costColumn + 1;
    /// Roles for painting cells, all Boolean. KeptRole is invalid for a cell that shows text.
    enum Role {
        KeptRole = Qt::UserRole + 220,
        ConflictRole, ///< The channel needs a feature that its mode lacks.
        HeadingRole
    };

    explicit StorageTableModel(QObject *parent = nullptr);

    void setChannel(const ChannelConfig &channel);
    void setCost(const StorageCost &cost);
    StorageMode mode() const { return m_mode; }

    /// Returns whether `mode` keeps `row`, at least conditionally.
    static bool keeps(StorageRow row, StorageMode mode);
    /// Returns how many features the channel needs that its storage mode lacks.
    static int conflictCount(const ChannelConfig &channel);
    static QString modeTitle(StorageMode mode);
    /// Says in one sentence what `channel` keeps, given its mode and options, and what that allows.
    /// A second sentence follows if attachments are treated differently.
    static QString sentence(const ChannelConfig &channel);
    /// Returns the bytes stored per message in the current mode.
    double totalBytes() const;
    /// Returns the bytes per message that remain after removal on completion.
    double bytesAfter() const;
    /// Returns whether the mode keeps a stage that the measured messages lack.
    bool keepsUnmeasuredContent() const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    static QString contentSentence(const ChannelConfig &channel);
    bool isConflict(StorageRow row) const;
    bool isRemovedAfter(StorageRow row) const;
    QString afterText(StorageRow row) const;
    QString costText(StorageRow row) const;

    StorageMode m_mode = StorageMode::Development;
    bool m_needsSourceQueue = false;
    bool m_needsDestinationQueue = false;
    bool m_removesContent = false;
    bool m_removesOnlyFiltered = false;
    bool m_removesAttachments = false;
    StorageCost m_cost;
};

} // namespace millrace::ui
