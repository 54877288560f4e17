// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/model/message/content_type.h"

#include <QByteArray>

#include <map>
#include <mutex>
#include <utility>

namespace millrace {

class WriteBatch;

/// Tracks the rows written for one message, so that later batches can skip redundant writes, such
/// as storing an unchanged map or deleting content that never existed. Operations on rows whose
/// insertion it did not see are always kept.
///
/// Thread-safe. Cannot fail.
class StoredRows
{
public:
    /// Removes the redundant operations and records the rest. Call it in submission order.
    void removeRedundantWrites(WriteBatch &batch);

private:
    struct Row
    {
        std::map<ContentType, QByteArray> contents; ///< The value is empty except for maps.
        int errorCode = 0;
    };
    class Filter;

    std::mutex m_mutex;
    std::map<std::pair<MessageId, MetaDataId>, Row> m_rows; // guarded by m_mutex
};

} // namespace millrace
