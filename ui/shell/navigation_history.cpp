// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/navigation_history.h"

namespace millrace::ui {

namespace {

// A list of messages selects its first row once that has been read, which is no step of the user.
bool onlyAddsMessage(const NavigationTarget &before, const NavigationTarget &after)
{
    if (!before.isSamePage(after) || !after.at<MessagesPlace>())
        return false;
    MessagesPlace list = *after.at<MessagesPlace>();
    list.message = 0;
    return list == (before.at<MessagesPlace>() ? *before.at<MessagesPlace>() : MessagesPlace());
}

} // namespace

void NavigationHistory::visit(const NavigationTarget &location)
{
    if (location.isNull() || (m_at >= 0 && m_targets[m_at] == location))
        return;
    if (m_at >= 0 && onlyAddsMessage(m_targets[m_at], location)) {
        m_targets[m_at] = location;
        return;
    }

    m_targets.resize(m_at + 1);
    m_targets << location;
    if (m_targets.size() > limit)
        m_targets.removeFirst();
    m_at = m_targets.size() - 1;
    Q_EMIT changed();
}

NavigationTarget NavigationHistory::back()
{
    if (!canGoBack())
        return {};
    --m_at;
    Q_EMIT changed();
    return m_targets[m_at];
}

NavigationTarget NavigationHistory::forward()
{
    if (!canGoForward())
        return {};
    ++m_at;
    Q_EMIT changed();
    return m_targets[m_at];
}

QList<NavigationTarget> NavigationHistory::recent() const
{
    QList<NavigationTarget> recent;
    for (auto location = m_targets.crbegin(); location != m_targets.crend(); ++location) {
        if (!recent.contains(*location))
            recent << *location;
    }
    return recent;
}

void NavigationHistory::forget(const NavigationTarget &page)
{
    for (qsizetype at = m_targets.size() - 1; at >= 0; --at) {
        const bool repeats = at > 0 && m_targets[at] == m_targets[at - 1];
        if (!m_targets[at].isSamePage(page) && !repeats)
            continue;
        m_targets.removeAt(at);
        if (at <= m_at)
            --m_at;
    }
    if (m_at < 0 && !m_targets.isEmpty())
        m_at = 0;
    Q_EMIT changed();
}

} // namespace millrace::ui

#include "moc_navigation_history.cpp"
