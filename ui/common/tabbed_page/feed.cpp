// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/feed.h"

namespace millrace::ui {

void Feed::poll()
{
    if (m_reading.tryStart())
        read();
}

void Feed::pollAfterChange()
{
    ++m_changes;
    poll();
}

void Feed::finishRead(const QString &error)
{
    m_error = error;
    m_hasState = m_hasState || error.isEmpty();
    if (m_reading.finish())
        poll();
    else
        m_shownChanges = m_changes;
    Q_EMIT updated();
}

} // namespace millrace::ui

#include "moc_feed.cpp"
