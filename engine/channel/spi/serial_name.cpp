// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/serial_name.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QTimeZone>

namespace millrace {

namespace {

constexpr char serialAttribute[] = "serial";

// These convert ${DATE}, as in "31-12-26_23-59-58.07". They count in UTC, where no hour is repeated
// or skipped, so the text needs no time zone.
qint64 numberOfSerialDate(const QByteArray &text)
{
    const auto at = [&text](int offset) { return text.mid(offset, 2).toInt(); };
    const QDateTime time(QDate(2000 + at(6), at(3), at(0)),
                         QTime(at(9), at(12), at(15), text.mid(18).toInt()), QTimeZone::utc());
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

QByteArray serialDate(qint64 number)
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(number, QTimeZone::utc());
    return time.toString(u"dd-MM-yy_HH-mm-ss."_s).toLatin1()
        + QByteArray::number(time.time().msec()).rightJustified(2, '0');
}

} // namespace

void SerialName::mark(PropertyTree &setting, qsizetype begin, qsizetype end)
{
    const QByteArray range = QByteArray::number(begin) + '-' + QByteArray::number(end);
    setting.attributes.emplace_back(serialAttribute, range);
}

std::optional<SerialName> SerialName::from(const PropertyTree &setting)
{
    const QByteArrayList range = setting.attribute(serialAttribute).split('-');
    const qsizetype begin = range.value(0).toInt();
    const qsizetype end = range.value(1).toInt();
    if (begin >= end || end > setting.text.size())
        return std::nullopt;

    const QByteArray part = setting.text.sliced(begin, end - begin);
    SerialName name;
    name.m_before = setting.text.first(begin);
    name.m_after = setting.text.sliced(end);
    name.m_isDate = part.contains('_');
    name.m_number = name.m_isDate ? numberOfSerialDate(part) : part.toLongLong();
    if (name.with(name.m_number) != setting.text)
        return std::nullopt;
    return name;
}

SerialName SerialName::secondOf(const QByteArray &name)
{
    const qsizetype dot = name.lastIndexOf('.');
    const bool hasExtension = dot > name.lastIndexOf('/') + 1;
    const qsizetype stemSize = hasExtension ? dot : name.size();

    SerialName second;
    second.m_before = name.first(stemSize) + '_';
    second.m_after = name.sliced(stemSize);
    second.m_number = 2;
    return second;
}

QByteArray SerialName::with(qint64 other) const
{
    return m_before + (m_isDate ? serialDate(other) : QByteArray::number(other)) + m_after;
}

Timestamp NameClock::next(Timestamp now)
{
    constexpr Timestamp minute = 60'000;
    const std::lock_guard lock(m_mutex);
    const bool wasSetBack = now < m_lastNow - minute;
    m_lastNow = now;
    m_lastUsed = wasSetBack ? now : std::max(now, m_lastUsed + 1);
    return m_lastUsed;
}

FilesInUse::Use::Use(FilesInUse &files, const QByteArray &path) : m_files(files)
{
    const std::lock_guard lock(files.m_mutex);
    m_isShared = files.m_paths.contains(path);
    m_entry = files.m_paths.insert(path);
}

FilesInUse::Use::~Use()
{
    const std::lock_guard lock(m_files.m_mutex);
    m_files.m_paths.erase(m_entry);
}

} // namespace millrace
