// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/testing/channel_test.h"

#include "engine/text/java/java_time_zone.h"

#include <QDateTime>

namespace millrace {

QTimeZone testTimeZone(const QString &id)
{
    return id.isEmpty() ? QTimeZone() : javaTimeZone(id.toUtf8());
}

void fixClockAndZone(ChannelTest &test)
{
    if (test.timeZone.isEmpty())
        test.timeZone = QString::fromUtf8(defaultTimeZoneId());
    if (const QDateTime now = QDateTime::currentDateTime(); test.clock.isEmpty())
        test.clock = now.toOffsetFromUtc(now.offsetFromUtc()).toString(Qt::ISODate);
}

Result<std::optional<Timestamp>> readTestClock(const QString &text, const QString &timeZone)
{
    if (text.isEmpty())
        return std::optional<Timestamp>();
    QDateTime time = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (const QTimeZone zone = testTimeZone(timeZone);
        zone.isValid() && time.isValid() && time.timeSpec() == Qt::LocalTime)
        time.setTimeZone(zone);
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

QString UncheckedMessages::reasonText() const
{
    using enum Reason;
    switch (reason) {
    case NoContent:
        return EffectText::tr("the raw content was not stored, or was removed or pruned");
    case Attachments: return EffectText::tr("attachments cannot be put back into the input");
    case Unfinished: return EffectText::tr("processing has not finished");
    case Damaged: return EffectText::tr("the stored message is damaged");
    case Blocked: return EffectText::tr("a script made a call that is not recorded or not allowed");
    case TimedOut: return EffectText::tr("a script did not finish in time");
    case NoReply: return EffectText::tr("a script needs a reply that is not stored");
    case SkippedWrite:
        return EffectText::tr("a query depends on a database write that the check skips");
    case TooLarge: return EffectText::tr("too large");
    case TooSlow: return EffectText::tr("it would take too long");
    }
    return {};
}

} // namespace millrace
