// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/routing_failures.h"

#include <algorithm>

namespace millrace {

void RoutingFailures::add(ConnectorMessage &message, const QString &target,
                          const Diagnostic &warning)
{
    const qsizetype known = message.warnings.size();
    message.addWarning(warning);
    if (message.warnings.size() > known)
        m_added += message.warnings.last();
    m_unread.push_back({target, warning});
}

void RoutingFailures::markAsRead(ConnectorMessage &message, const QString &target)
{
    const auto call = std::ranges::find(m_unread.rbegin(), m_unread.rend(), target, &Call::target);
    if (call == m_unread.rend())
        return;
    const Diagnostic failure = call->warning;
    m_unread.erase(std::next(call).base());

    // Equal calls share one warning.
    const bool isStillUnread = std::ranges::count(m_unread, failure, &Call::warning) > 0;
    if (!isStillUnread && m_added.removeOne(failure))
        message.warnings.removeOne(failure);

    Diagnostic read = failure;
    read.code = ("routing-error-read"_code).name;
    message.addWarning(read);
}

} // namespace millrace
