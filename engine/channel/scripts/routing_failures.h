// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"

#include <vector>

namespace millrace {

/// The `router` calls of one script run whose targets have not stored the message. Such a call is a
/// failure, unless the script reads its result and so can take another route. Used by one thread.
class RoutingFailures
{
public:
    /// Gives `message` the `warning` that a call for `target` has failed.
    void add(ConnectorMessage &message, const QString &target, const Diagnostic &warning);
    /// Replaces the warning for the latest such call by one that is no failure.
    void markAsRead(ConnectorMessage &message, const QString &target);

private:
    struct Call
    {
        QString target;
        Diagnostic warning;
    };
    std::vector<Call> m_unread;
    Diagnostics m_added; ///< Without those that an earlier script has left.
};

} // namespace millrace
