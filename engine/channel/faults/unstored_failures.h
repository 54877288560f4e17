// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/errors/error_text.h"
#include "engine/model/message/message.h"

#include <map>
#include <mutex>

namespace millrace {

/// Remembers which connectors are failing in a channel whose storage mode is Disabled, where no
/// stored message shows it. Thread-safe.
class UnstoredFailures
{
public:
    /// The errors of one connector since its last success.
    struct Series
    {
        qint64 count = 0;
        Timestamp first = 0;
        QString error = {}; ///< The summary of the newest. May quote a message.
    };

    /// Records the final status of `message`.
    void note(const ConnectorMessage &message)
    {
        const std::lock_guard lock(m_mutex);
        if (message.status == MessageStatus::Error && message.sendResult != SendResult::Routed) {
            Series &series = m_series[message.metaDataId];
            if (series.count++ == 0)
                series.first = message.receivedDate;
            series.error = errorSummary(message.processingError.isEmpty()
                                            ? message.responseError
                                            : message.processingError);
        } else if (message.status != MessageStatus::Filtered) {
            m_series.erase(message.metaDataId);
        }
    }

    std::map<MetaDataId, Series> all() const
    {
        const std::lock_guard lock(m_mutex);
        return m_series;
    }

private:
    mutable std::mutex m_mutex; ///< Guards m_series.
    std::map<MetaDataId, Series> m_series;
};

} // namespace millrace
