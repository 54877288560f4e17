// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/core/navigation_target.h"

#include <QUrl>

namespace millrace::ui {

QString NavigationTarget::toString() const
{
    QStringList segments{page, subject};
    segments += subpath;
    for (QString &segment : segments)
        segment = QString::fromLatin1(QUrl::toPercentEncoding(segment));
    return segments.join(QLatin1Char('/'));
}

NavigationTarget NavigationTarget::fromString(const QString &text)
{
    QStringList segments = text.split(QLatin1Char('/'));
    for (QString &segment : segments)
        segment = QUrl::fromPercentEncoding(segment.toLatin1());
    NavigationTarget location;
    location.page = segments.takeFirst();
    if (!segments.isEmpty())
        location.subject = segments.takeFirst();
    location.subpath = segments;
    return location;
}

} // namespace millrace::ui
