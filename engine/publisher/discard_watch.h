// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QString>

#include <mutex>

namespace millrace::publisher {

/// Tells the publisher which documents the embedded broker has discarded for lack of a subscriber.
/// AMQP cannot say that: the broker accepts such a message like any other. Thread-safe.
class DiscardWatch
{
public:
    /// Call it before the document is sent.
    void begin(const QString &documentId);
    /// For the broker. The IDs of messages that are not being watched are ignored.
    void noteDiscarded(const QString &messageId);
    /// Returns whether the document has been discarded since begin(), and forgets it.
    bool end(const QString &documentId);

private:
    std::mutex m_mutex; ///< Guards m_isDiscarded.
    QHash<QString, bool> m_isDiscarded;
};

} // namespace millrace::publisher
