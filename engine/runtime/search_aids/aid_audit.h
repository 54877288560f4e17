// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/actor.h"
#include "engine/model/queries/message_query.h"

#include <QDeadlineTimer>

#include <map>
#include <mutex>

namespace millrace::search_aids {

/// Decides which requests for completions and facets the event log records. They show what messages
/// contain, like field statistics, but are made for each key that is typed. So the same event of
/// the same user is recorded only every ten minutes. Thread-safe.
class AidAudit
{
public:
    using Attributes = QMap<QString, QString>;

    /// Returns the attributes of the event `name`, or nothing if it is a repetition. They name the
    /// channels and the kinds of criteria, but not what was typed.
    std::optional<Attributes> eventFor(const QString &name, const Actor &actor,
                                       const std::vector<MessageQuery> &queries);

private:
    std::mutex m_mutex;
    std::map<QStringList, QDeadlineTimer> m_recorded; ///< Guarded by m_mutex.
};

} // namespace millrace::search_aids
