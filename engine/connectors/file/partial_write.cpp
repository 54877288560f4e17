// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/partial_write.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QDir>
#include <QHashFunctions>

#include <cerrno>
#include <climits>
#include <csignal>

#include <fcntl.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr qint64 filePageBytes = 4096; // Larger pages are multiples of this.

// A record is this header, the path, and a PageChecksum for each piece. An idle one is all zeros.
struct PartialWriteHeader
{
    qint64 offset = 0;
    qint64 size = 0;
    qint32 pathSize = 0;
    PartialWriteRecord::Extent extent = {};
};

struct PageChecksum
{
    qint64 size = 0;
    quint64 hash = 0;

    static PageChecksum of(QByteArrayView bytes)
    {
        return {bytes.size(), qHashBits(bytes.data(), size_t(bytes.size()), 0)};
    }
    bool operator==(const PageChecksum &) const = default;
};

template<typename T>
bool readRecordPart(QFile &record, T &part)
{
    return record.read(reinterpret_cast<char *>(&part), sizeof part) == qint64(sizeof part);
}

// Returns how many of the next bytes of `file` match the checksums in `record`.
qint64 verifiedBytes(QFile &record, QFile &file)
{
    qint64 count = 0;
    PageChecksum page;
    while (readRecordPart(record, page) && page.size > 0 && page.size <= filePageBytes
           && PageChecksum::of(file.read(page.size)) == page)
        count += page.size;
    return count;
}

// Makes others wait to open the file, where the system has leases. Returns false if it is already
// open in a way that conflicts with `type`.
bool leaseFile(int descriptor, int type)
{
    ::fcntl(descriptor, F_SETSIG, SIGURG); // Unlike SIGIO, this does not end the process.
    return ::fcntl(descriptor, F_SETLEASE, type) == 0 || errno != EAGAIN;
}

// Returns whether there was a fragment.
Result<bool> removeFragment(QFile &record, const PartialWriteHeader &header, const QString &path)
{
    if (const QFileInfo info(path); !info.isFile() || info.size() <= header.offset)
        return false;

    QFile file(path);
    if (!file.open(QIODevice::ReadOnly) || !file.seek(header.offset))
        return Error{ErrorCode::Io, file.errorString()};

    const qint64 own = verifiedBytes(record, file);
    if (own >= header.size)
        return false;
    if (!leaseFile(file.handle(), F_RDLCK))
        return Error{ErrorCode::Busy, u"another program is writing to the file"_s};

    file.close();
    if (!file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly))
        return Error{ErrorCode::Io, file.errorString()};

    leaseFile(file.handle(), F_WRLCK); // A reader prevents this, but adds no bytes.
    if (file.size() != header.offset + own)
        return Error{ErrorCode::Busy, u"the file has been changed since"_s};

    const bool isWhole = header.extent == PartialWriteRecord::Extent::WholeFile;
    if (!isWhole && !file.resize(header.offset))
        return Error{ErrorCode::Io, file.errorString()};

    const Result<void> done = isWhole
        ? deleteFile(QFile::encodeName(QFileInfo(path).canonicalFilePath()))
        : syncDescriptor(file.handle(), path);
    return done ? Result<bool>(true) : done.error();
}

void undoRecordedWrite(QFile &record)
{
    PartialWriteHeader header;
    if (!readRecordPart(record, header) || header.pathSize <= 0 || header.pathSize > PATH_MAX)
        return;

    const QString path = QFile::decodeName(record.read(header.pathSize));
    const Result<bool> removed = removeFragment(record, header, path);
    const LogField channel{
        "channel",
        QString::fromUtf8(QByteArray::fromPercentEncoding(
            QFileInfo(record).completeBaseName().section(u'.', 0, -2).toUtf8()))};
    if (!removed) {
        Log::error("connector.file", u"A part of a message may remain in a file after a crash"_s,
                   {channel,
                    {"offset", QString::number(header.offset)},
                    Log::reason(removed.error()),
                    Log::confidential("file", path)});
    } else if (*removed) {
        Log::warning("connector.file",
                     u"A part of a message was removed from a file after a crash"_s,
                     {channel, Log::confidential("file", path)});
    }
}

} // namespace

bool isOnNetworkShare(const QByteArray &path)
{
    constexpr quint32 nfs = 0x6969, cifs = 0xff534d42, smb2 = 0xfe534d42;
    struct statfs status = {};
    if (::statfs(path.constData(), &status) != 0)
        return false;
    const auto type = quint32(status.f_type);
    return type == nfs || type == cifs || type == smb2;
}

bool isOpenForWriting(const QByteArray &path)
{
    // A share refuses a lease unless the server has delegated the file, even if nobody writes.
    if (isOnNetworkShare(path))
        return false;
    const File file(::open(path.constData(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
    if (file.fd() < 0) // A file server may hold a lease for a client that writes.
        return errno == EWOULDBLOCK;
    return !leaseFile(file.fd(), F_RDLCK);
}

PartialWriteRecord::Scope::Scope(PartialWriteRecord &record, const QByteArray &path, Extent extent,
                                 qint64 offset, qint64 size)
    : m_lock(record.m_mutex), m_file(record.file()), m_offset(offset)
{
    const QByteArray absolute = path.startsWith('/')
        ? path
        : QByteArray(QFile::encodeName(QDir::currentPath()) + '/' + path);
    const PartialWriteHeader header{offset, size, qint32(absolute.size()), extent};
    m_unwritten.append(reinterpret_cast<const char *>(&header), sizeof header).append(absolute);
}

PartialWriteRecord::Scope::~Scope()
{
    // Overwriting a small record is cheaper than freeing its block.
    if (m_file && (m_recordSize <= filePageBytes || ::ftruncate(m_file->fd(), 0) != 0))
        m_file->writeAt(0, QByteArray(std::min(m_recordSize, filePageBytes), '\0'));
}

void PartialWriteRecord::Scope::announce(QByteArrayView bytes)
{
    if (!m_file)
        return;
    while (!bytes.isEmpty()) {
        const auto page = PageChecksum::of(
            bytes.first(std::min<qint64>(bytes.size(), filePageBytes - m_offset % filePageBytes)));
        m_unwritten.append(reinterpret_cast<const char *>(&page), sizeof page);
        m_offset += page.size;
        bytes = bytes.sliced(page.size);
    }
    m_file->writeAt(m_recordSize, m_unwritten);
    m_recordSize += m_unwritten.size();
    m_unwritten.clear();
}

bool PartialWriteRecord::isIndivisible(qint64 offset, qint64 size)
{
    return offset % filePageBytes + size <= filePageBytes;
}

void PartialWriteRecord::undoAll(const QString &folder)
{
    const QFileInfoList entries = QDir(folder).entryInfoList({u"*.partial"_s},
                                                             QDir::Files | QDir::Hidden);
    for (const QFileInfo &entry : entries) {
        QFile record(entry.filePath());
        if (record.open(QIODevice::ReadOnly))
            undoRecordedWrite(record);
        record.remove();
    }
}

const File *PartialWriteRecord::file()
{
    if (!m_file && !m_stem.isEmpty()) {
        if (Result<File> opened = File::openPrivate(m_stem + u".partial"_s))
            m_file.emplace(std::move(opened).value());
    }
    return m_file ? &*m_file : nullptr;
}

} // namespace millrace
