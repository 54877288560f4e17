// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/admin/feed.h"

#include <utility>

namespace millrace::ui {

void Feed::poll()
{
    m_readsAgain = std::exchange(m_isReading, true);
    if (!m_readsAgain)
        read();
}

void Feed::pollAfterChange()
{
    ++m_changes;
    poll();
}

void Feed::finishRead(const QString &error)
{
    m_isReading = false;
    m_error = error;
    if (m_readsAgain)
        poll();
    else
        m_shownChanges = m_changes;
    Q_EMIT updated();
}

} // namespace millrace::ui

#include "moc_feed.cpp"
