// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/channel_test.h"

#include <QDateTime>

namespace millrace {

Result<std::optional<Timestamp>> readTestClock(const QString &text)
{
    if (text.isEmpty())
        return std::optional<Timestamp>();
    const QDateTime time = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (!time.isValid()) {
        return Error{
            ErrorCode::Invalid,
            u"the clock must be a time such as 2026-01-02T03:04:05, not \"%1\""_s.arg(text)};
    }
    return std::optional(Timestamp(time.toMSecsSinceEpoch()));
}

QString ruleForBatch(const QString &path)
{
    return u'*' + (path.startsWith(u"message") ? path.mid(path.indexOf(u'/') + 1) : path);
}

} // namespace millrace
