// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/journal/log_damage.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/db/vfs_file.h"
#include "engine/store/journal/journal_record.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QtEndian>

namespace millrace {

namespace {

// The layout is that of https://www.sqlite.org/fileformat2.html, section 4.1.
namespace wal {

constexpr qsizetype headerBytes = 32, byteOrderAt = 3, pageSizeAt = 8, saltAt = 16, checksumAt = 24;
constexpr qsizetype frameHeaderBytes = 24, frameCommitAt = 4, frameSaltAt = 8, frameChecksumAt = 16;
constexpr qsizetype saltBytes = 8;
constexpr quint32 minPageBytes = 512, maxPageBytes = 65536;

using Checksum = std::pair<quint32, quint32>;

quint32 numberAt(QByteArrayView bytes, qsizetype offset)
{
    return qFromBigEndian<quint32>(bytes.data() + offset);
}

Checksum storedChecksum(QByteArrayView bytes, qsizetype offset)
{
    return {numberAt(bytes, offset), numberAt(bytes, offset + 4)};
}

Checksum extended(Checksum sum, QByteArrayView bytes, QSysInfo::Endian order)
{
    const auto word = [order](const char *at) {
        return order == QSysInfo::BigEndian ? qFromBigEndian<quint32>(at)
                                            : qFromLittleEndian<quint32>(at);
    };
    for (const char *at = bytes.begin(), *end = bytes.end(); end - at >= 8; at += 8) {
        sum.first += word(at) + sum.second;
        sum.second += word(at + 4) + sum.first;
    }
    return sum;
}

} // namespace wal

} // namespace

QString writeAheadLogPath(const QString &database)
{
    const QString real = QFileInfo(database).canonicalFilePath();
    return (real.isEmpty() ? database : real) + u"-wal"_s;
}

bool isWriteAheadLogDamaged(const QString &database)
{
    using namespace wal;
    QFile file(writeAheadLogPath(database));
    if (SqlConnection::isAddress(database) || !file.open(QIODevice::ReadOnly))
        return false;
    const QByteArray header = file.read(headerBytes);
    if (header.size() < headerBytes || file.atEnd())
        return false;
    const auto order = header[byteOrderAt] & 1 ? QSysInfo::BigEndian : QSysInfo::LittleEndian;
    const quint32 pageBytes = numberAt(header, pageSizeAt);
    Checksum stored = storedChecksum(header, checksumAt);
    Checksum computed = extended({}, header.first(checksumAt), order);
    // SQLite syncs the header before it writes a frame, so a crash cannot have torn it.
    if (stored != computed || pageBytes < minPageBytes || pageBytes > maxPageBytes)
        return true;

    // Each checksum continues the one before. Behind a damaged frame, either its stored checksum or
    // the one computed from its content is still the right one to continue.
    bool hasGap = false;
    QByteArray frame(frameHeaderBytes + pageBytes, Qt::Uninitialized);
    while (file.read(frame.data(), frame.size()) == frame.size()) {
        const auto continuing = [order, bytes = QByteArrayView(frame)](Checksum previous) {
            return extended(extended(previous, bytes.first(frameSaltAt), order),
                            bytes.sliced(frameHeaderBytes), order);
        };
        const Checksum expected = storedChecksum(frame, frameChecksumAt);
        // Frames with another salt remain from before the last checkpoint.
        bool isIntact = frame.sliced(frameSaltAt, saltBytes) == header.sliced(saltAt, saltBytes);
        if (isIntact) {
            const Checksum alternative = std::exchange(computed, continuing(stored));
            isIntact = computed == expected || continuing(alternative) == expected;
        }
        if (hasGap && isIntact && numberAt(frame, frameCommitAt) != 0)
            return true;
        hasGap = hasGap || !isIntact;
        stored = expected;
    }
    return false;
}

QString journalMarkerPath(const QString &database)
{
    return journalPath(database).section(u'-', 0, -2) + u"-busy"_s;
}

bool isJournalLost(const QString &database)
{
    return !SqlConnection::isAddress(database) && !QFileInfo::exists(journalPath(database))
        && QFileInfo::exists(journalMarkerPath(database));
}

Result<void> removeJournalFiles(const QString &database)
{
    RETURN_IF_ERROR(VfsFile::remove(journalMarkerPath(database)));
    return VfsFile::remove(journalPath(database));
}

QString damagedLogsFolder(const QString &database)
{
    return database + u"-damaged"_s;
}

Result<void> keepDamagedLog(const QString &database, const QString &log)
{
    QFile file(log);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFileDevice::NoError)
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(log, file.errorString())};
    const QByteArray hash = QCryptographicHash::hash(content, QCryptographicHash::Sha256);
    const QString name = QFileInfo(log).fileName() + u'.' + QLatin1String(hash.first(8).toHex());
    const QDir folder(damagedLogsFolder(database));
    Result<void> kept = createFolders(folder.path(), FileAccess::OwnerOnly);
    if (kept)
        kept = writeFileAtomically(folder.filePath(name), content, FileAccess::OwnerOnly);
    if (kept)
        return {};
    return Error{ErrorCode::Io,
                 u"%1 is damaged, and no copy can be kept: %2"_s.arg(log, kept.error().message)};
}

QStringList describeDamagedLogs(const QString &database)
{
    if (SqlConnection::isAddress(database))
        return {};
    QStringList texts;
    for (const QFileInfo &copy : QDir(damagedLogsFolder(database)).entryInfoList(QDir::Files)) {
        texts +=
            u"A log of the database had a gap or was deleted after a crash. A power failure can "
            "leave a gap among writes that nobody was told of. With any other cause, acknowledged "
            "messages may be missing. Compare the last messages before %1 with the records of "
            "their senders, then remove the copy of the log, %2"_s.arg(
                copy.lastModified().toUTC().toString(Qt::ISODate), copy.filePath());
    }
    return texts;
}

} // namespace millrace
