// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/monitoring/statistics.h"
#include "engine/model/monitoring/volume.h"

#include <map>
#include <memory>
#include <stop_token>

namespace millrace {

class SqlConnection;
class StatementList;
class WriterPool;

/// The buckets of one channel, by connector or wholeChannel, and by their start.
using VolumeBuckets = std::map<std::pair<MetaDataId, Timestamp>, VolumeInterval>;

/// Keeps the number of messages of each connector and quarter hour, so that it outlasts the
/// messages. See docs/reference/storage.md.
///
/// Processing a message does nothing for it. Instead, the table volume_position says up to which ID
/// each channel's messages have been counted, and moves in the same transaction as the counts.
/// Reading counts the later ones from their rows. So a crash neither loses nor repeats a count.
///
/// A queue or a repair can send a message long after that. Filtered and sent messages are therefore
/// counted from the growth of the lifetime statistics, whose last values are in volume_total.
///
/// Use it on the connection's thread. Methods block, and can fail with Io, Busy or Corrupt.
class VolumeHistory
{
public:
    using Statistics = std::map<ChannelId, ChannelStatistics>;

    /// The arguments must outlive this object. `connection` is only read.
    VolumeHistory(SqlConnection &connection, WriterPool &writers);
    ~VolumeHistory();

    /// Counts the messages that will not change any more, or some of them if `stop` is requested.
    Result<void> countMessages(Timestamp now, const std::stop_token &stop);
    /// Counts what has been filtered and sent since the last call, as of `now`.
    Result<void> countResults(const Statistics &statistics, Timestamp now);
    /// Adds figures that no stored message shows, in one transaction.
    Result<void> add(const std::map<ChannelId, VolumeBuckets> &figures, Timestamp now);
    /// Returns the requested series, including `unsaved` figures and what countResults() would add.
    /// Fails with Invalid for bad boundaries.
    Result<std::vector<VolumeSeries>> read(const VolumeRequest &request,
                                           const std::map<ChannelId, VolumeBuckets> &unsaved,
                                           const Statistics &statistics, Timestamp now);

private:
    StatementList &write();
    void queue(const ChannelId &id, const VolumeBuckets &buckets, Timestamp now);
    Result<void> commit();

    SqlConnection &m_connection;
    WriterPool &m_writers;
    std::unique_ptr<StatementList> m_write; ///< What commit() will write, or null.
    size_t m_queuedRows = 0;
};

} // namespace millrace
