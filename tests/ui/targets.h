// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Navigation targets in the short form of saved sessions, for tests that list many places.

#include "ui/common/core/navigation_target.h"

#include <QStringList>
#include <QUrl>

namespace millrace::ui::test {

/// Returns the target with these segments; see NavigationTarget::toString().
inline NavigationTarget targetAt(const QString &page, const QString &subject = {},
                                 const QStringList &path = {})
{
    QStringList segments = QStringList{page, subject} + path;
    for (QString &segment : segments)
        segment = QString::fromLatin1(QUrl::toPercentEncoding(segment));
    return NavigationTarget::fromString(segments.join(u'/'));
}

/// Returns the segments of the target's place.
inline QStringList pathOf(const NavigationTarget &target)
{
    QStringList segments = target.toString().split(u'/').mid(2);
    for (QString &segment : segments)
        segment = QUrl::fromPercentEncoding(segment.toLatin1());
    return segments;
}

} // namespace millrace::ui::test
