// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/publisher/discard_watch.h"

namespace millrace::publisher {

void DiscardWatch::begin(const QString &documentId)
{
    const std::lock_guard lock(m_mutex);
    m_isDiscarded.insert(documentId, false);
}

void DiscardWatch::noteDiscarded(const QString &messageId)
{
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_isDiscarded.find(messageId); found != m_isDiscarded.end())
        *found = true;
}

bool DiscardWatch::end(const QString &documentId)
{
    const std::lock_guard lock(m_mutex);
    return m_isDiscarded.take(documentId);
}

} // namespace millrace::publisher
