// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/text.h"

#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

namespace millrace::ui {

namespace {

struct TextTr
{
    Q_DECLARE_TR_FUNCTIONS(Text)
};

// One digit alone would be too coarse: 1 h 52 min is not "1 h".
QString inLargestUnit(qint64 seconds)
{
    if (seconds < 60)
        return TextTr::tr("%1 s").arg(seconds);
    if (seconds < 3600)
        return TextTr::tr("%1 min").arg(seconds / 60);

    const qint64 minutes = seconds / 60 % 60;
    const qint64 hours = seconds / 3600;
    if (hours < 10 && minutes > 0)
        return TextTr::tr("%1 h %2 min").arg(hours).arg(minutes);
    if (hours < 48)
        return TextTr::tr("%1 h").arg(hours);
    if (hours < 10 * 24 && hours % 24 > 0)
        return TextTr::tr("%1 d %2 h").arg(hours / 24).arg(hours % 24);
    return TextTr::tr("%1 d").arg(hours / 24);
}

} // namespace

QString grouped(qint64 number)
{
    QString digits = QString::number(number);
    const qsizetype first = number < 0 ? 1 : 0;
    for (qsizetype at = digits.size() - 3; at > first; at -= 3)
        digits.insert(at, QChar(0x202F));
    return digits;
}

QString byteSize(qint64 bytes)
{
    constexpr const char *units[] = {"KB", "MB", "GB", "TB"};
    if (bytes < 1024)
        return TextTr::tr("%1 B").arg(bytes);
    double size = double(bytes);
    size_t unit = 0;
    for (size /= 1024; size >= 1024 && unit + 1 < std::size(units); ++unit)
        size /= 1024;
    return u"%1 %2"_s.arg(QLocale().toString(size, 'f', 1), QLatin1String(units[unit]));
}

QString byteCount(qint64 bytes)
{
    return bytes == 1 ? TextTr::tr("1 byte") : TextTr::tr("%1 bytes").arg(grouped(bytes));
}

QString durationText(qint64 milliseconds)
{
    if (milliseconds >= 10'000)
        return inLargestUnit(milliseconds / 1000);
    return grouped(milliseconds) + u"\u202fms"_s;
}

QString age(Timestamp time, Timestamp now)
{
    if (time == 0)
        return u"–"_s;
    const qint64 seconds = std::max<qint64>(0, (now - time) / 1000);
    return inLargestUnit(seconds);
}

QString clockTime(Timestamp time)
{
    return QDateTime::fromMSecsSinceEpoch(time).toString(u"HH:mm:ss.zzz"_s);
}

QString dateAndTime(Timestamp time)
{
    const QDateTime moment = QDateTime::fromMSecsSinceEpoch(time);
    return TextTr::tr("%1 (%2 UTC)")
        .arg(moment.toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s), moment.toUTC().toString(u"HH:mm:ss"_s));
}

QString withKey(const QString &text, const QString &key)
{
    return key.isEmpty() ? text : u"%1 (%2)"_s.arg(text, key);
}

} // namespace millrace::ui
