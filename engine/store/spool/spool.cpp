// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/spool/spool.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"

#include <QDataStream>
#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>
#include <QUuid>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <limits>
#include <map>
#include <mutex>
#include <set>
#include <system_error>

// A data file is a series of separately encrypted chunks. A name is a file with the encrypted list
// of its pieces; the data files of those are linked next to it as NAME@0, NAME@1 and so on.

namespace millrace {

namespace {

constexpr qint64 spoolChunkBytes = 256 << 10;
constexpr qint64 chunkOverhead = 40; // See SecretKey::encrypt().
// Smaller pieces are copied into the list, up to a total of maxInlineBytes.
constexpr qint64 minLinkedBytes = 64 << 10;
constexpr qint64 maxInlineBytes = 1 << 20;
constexpr qint64 writeBackBytes = 8 << 20;

const QString temporaryFolder = u"temporary"_s;

Error spoolError(const QString &action, const QString &path)
{
    const int number = errno;
    const bool isFull = number == ENOSPC || number == EDQUOT || number == EFBIG;
    return {isFull                 ? ErrorCode::Exhausted
                : number == ENOENT ? ErrorCode::NotFound
                                   : ErrorCode::Io,
            u"cannot %1 %2: %3"_s.arg(
                action, path, QString::fromStdString(std::generic_category().message(number)))};
}

Error damagedSpoolFile(const QString &path)
{
    return {ErrorCode::Corrupt, u"the spool file %1 is damaged or missing"_s.arg(path)};
}

QByteArray chunkContext(const QByteArray &fileId, qint64 index)
{
    return fileId + ' ' + QByteArray::number(index);
}

class SpoolDescriptor
{
public:
    SpoolDescriptor(const QString &path, int flags)
        : m_descriptor(::open(QFile::encodeName(path).constData(), flags | O_CLOEXEC, 0600))
    {}
    ~SpoolDescriptor()
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }
    Q_DISABLE_COPY_MOVE(SpoolDescriptor)

    int get() const { return m_descriptor; }

private:
    const int m_descriptor;
};

} // namespace

// The folder and the space that it uses. Blobs keep it alive.
class SpoolFolder
{
public:
    SpoolFolder(QString folder, const SecretKey &workspaceKey, Spool::DiskGauge gauge)
        : root(std::move(folder)), key(workspaceKey.derive("spool")), m_gauge(std::move(gauge))
    {}

    QString pathOf(const QString &name) const { return root + u'/' + name; }

    Result<QString> newTemporaryPath() const
    {
        const QString folder = pathOf(temporaryFolder);
        if (!QFileInfo::exists(folder))
            RETURN_IF_ERROR(createFolders(folder, FileAccess::OwnerOnly));
        return QString(folder + u'/' + QUuid::createUuid().toString(QUuid::Id128));
    }

    void setQuota(qint64 bytes)
    {
        const std::lock_guard lock(m_mutex);
        if (std::exchange(m_quota, bytes) != 0 || bytes == 0)
            return;
        m_used = 0;
        std::set<ino_t> seen;
        for (QDirIterator file(root, QDir::Files, QDirIterator::Subdirectories); file.hasNext();) {
            struct stat status = {};
            if (::stat(QFile::encodeName(file.next()).constData(), &status) == 0
                && seen.insert(status.st_ino).second)
                m_used += status.st_size;
        }
    }

    // Anybody can upload to an AS4 Listener, and must not be able to pause the other channels.
    // Their sources pause below one margin and resume at two.
    Result<void> checkFreeSpace() const
    {
        const std::optional<DiskSpace> disk = m_gauge ? m_gauge() : std::nullopt;
        if (disk && disk->usable() < 3 * disk->margin)
            return Error{
                ErrorCode::Exhausted,
                u"less than %1 MB is free on the disk of the spool"_s.arg(3 * disk->margin >> 20)};
        return {};
    }

    qint64 freeBytes()
    {
        const std::optional<DiskSpace> disk = m_gauge ? m_gauge() : std::nullopt;
        const qint64 bytes = disk ? disk->usable() - 3 * disk->margin
                                  : std::numeric_limits<qint64>::max();
        const std::lock_guard lock(m_mutex);
        return std::max<qint64>(0, m_quota > 0 ? std::min(bytes, m_quota - m_used) : bytes);
    }

    Result<void> append(const SpoolDescriptor &file, const QString &path, QByteArrayView bytes)
    {
        if (const std::lock_guard lock(m_mutex); m_quota > 0 && m_used + bytes.size() > m_quota)
            return Error{ErrorCode::Exhausted,
                         u"the spool's quota of %1 bytes is used up"_s.arg(m_quota)};
        while (!bytes.isEmpty()) {
            const ssize_t count = ::write(file.get(), bytes.data(), size_t(bytes.size()));
            if (count < 0 && errno != EINTR)
                return spoolError(u"write"_s, path);
            if (count > 0) {
                bytes = bytes.sliced(count);
                const std::lock_guard lock(m_mutex);
                m_used += count;
            }
        }
        return {};
    }

    bool unlink(const QString &path)
    {
        const QByteArray native = QFile::encodeName(path);
        // The open descriptor postpones the slow part of a deletion until the lock is released.
        const SpoolDescriptor file(path, O_RDONLY);
        const std::lock_guard lock(m_mutex);
        struct stat status = {};
        if (::stat(native.constData(), &status) != 0 || ::unlink(native.constData()) != 0)
            return false;
        if (status.st_nlink == 1)
            m_used -= status.st_size;
        return true;
    }

    void removeTree(const QString &path)
    {
        for (QDirIterator file(path, QDir::Files, QDirIterator::Subdirectories); file.hasNext();)
            unlink(file.next());
        QDir(path).removeRecursively();
    }

    const QString root;
    const SecretKey key;

private:
    const Spool::DiskGauge m_gauge;
    std::mutex m_mutex;
    qint64 m_quota = 0;
    qint64 m_used = 0; // Meaningful only while there is a quota.
};

namespace {

class DataFile final : public BlobData
{
public:
    enum class Lifetime { Temporary, Named };

    DataFile(std::shared_ptr<SpoolFolder> owner, QString filePath, QByteArray fileId, qint64 size,
             Lifetime lifetime)
        : folder(std::move(owner)), path(std::move(filePath)), id(std::move(fileId)),
          plainSize(size), m_lifetime(lifetime)
    {}
    ~DataFile() override
    {
        if (m_lifetime == Lifetime::Temporary)
            folder->unlink(path);
    }

    qint64 size() const override { return plainSize; }
    Result<std::unique_ptr<ByteSource>> open(qint64 offset) const override;
    Result<void> sync() const
    {
        const SpoolDescriptor file(path, O_RDONLY);
        return file.get() >= 0 && ::fsync(file.get()) == 0 ? Result<void>()
                                                           : spoolError(u"sync"_s, path);
    }

    const std::shared_ptr<SpoolFolder> folder;
    const QString path;
    const QByteArray id;
    qint64 plainSize; // Grows until the writer has finished.

private:
    const Lifetime m_lifetime;
};

class DataFileReader final : public ByteSource
{
public:
    DataFileReader(const DataFile &data, qint64 offset)
        : m_data(data), m_file(data.path, O_RDONLY), m_openError(errno), m_position(offset)
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        if (m_position >= m_data.size())
            return 0;
        if (const qint64 index = m_position / spoolChunkBytes; index != m_index)
            RETURN_IF_ERROR(load(index));
        const qint64 start = m_position % spoolChunkBytes;
        const qsizetype length = std::min<qint64>(size, m_chunk.size() - start);
        std::memcpy(buffer, m_chunk.constData() + start, size_t(length));
        m_position += length;
        return length;
    }

private:
    Result<void> load(qint64 index)
    {
        if (m_file.get() < 0) {
            errno = m_openError;
            return errno == ENOENT ? damagedSpoolFile(m_data.path)
                                   : spoolError(u"open"_s, m_data.path);
        }
        m_stored.resize(std::min(spoolChunkBytes, m_data.size() - index * spoolChunkBytes)
                        + chunkOverhead);
        const ssize_t count = ::pread(m_file.get(), m_stored.data(), size_t(m_stored.size()),
                                      index * (spoolChunkBytes + chunkOverhead));
        if (count < 0)
            return spoolError(u"read"_s, m_data.path);
        m_chunk.clear();
        Result<QByteArray> plain = m_data.folder->key.decrypt(m_stored,
                                                              chunkContext(m_data.id, index));
        if (count != m_stored.size() || !plain)
            return damagedSpoolFile(m_data.path);
        m_chunk = std::move(*plain);
        m_index = index;
        return {};
    }

    const DataFile &m_data;
    const SpoolDescriptor m_file;
    const int m_openError;
    qint64 m_position;
    qint64 m_index = -1;
    QByteArray m_stored;
    QByteArray m_chunk;
};

Result<std::unique_ptr<ByteSource>> DataFile::open(qint64 offset) const
{
    return std::unique_ptr<ByteSource>(std::make_unique<DataFileReader>(*this, offset));
}

class DataFileWriter final : public Spool::Writer
{
public:
    DataFileWriter(std::shared_ptr<SpoolFolder> folder, Spool::Use use)
        : m_folder(std::move(folder)), m_use(use)
    {}

    Result<void> write(QByteArrayView bytes) override
    {
        while (m_state && !bytes.isEmpty()) {
            const qsizetype count = std::min<qint64>(bytes.size(),
                                                     spoolChunkBytes - m_chunk.size());
            m_chunk.append(bytes.first(count));
            bytes = bytes.sliced(count);
            if (m_chunk.size() == spoolChunkBytes)
                m_state = writeChunk();
        }
        return m_state;
    }

    Result<Blob> finish() override
    {
        if (!m_state)
            return m_state.error();
        if (!m_data && m_chunk.size() < minLinkedBytes)
            return Blob(m_chunk);
        RETURN_IF_ERROR(m_chunk.isEmpty() ? Result<void>() : writeChunk());
        // A later descriptor might not learn that writing back has failed.
        if (m_use == Spool::Use::Keep && ::fsync(m_file->get()) != 0)
            return spoolError(u"sync"_s, m_data->path);
        m_file.reset();
        return Blob(std::move(m_data));
    }

private:
    Result<void> writeChunk()
    {
        RETURN_IF_ERROR(m_folder->checkFreeSpace());
        if (!m_data) {
            ASSIGN_OR_RETURN(const QString path, m_folder->newTemporaryPath());
            if (m_file.emplace(path, O_WRONLY | O_CREAT | O_EXCL).get() < 0)
                return spoolError(u"create"_s, path);
            m_data = std::make_shared<DataFile>(m_folder, path, QUuid::createUuid().toRfc4122(), 0,
                                                DataFile::Lifetime::Temporary);
        }
        const Result<QByteArray> stored = m_folder->key.encrypt(
            m_chunk, chunkContext(m_data->id, m_data->plainSize / spoolChunkBytes));
        RETURN_IF_ERROR(stored ? m_folder->append(*m_file, m_data->path, *stored) : stored.error());
        m_data->plainSize += m_chunk.size();
        m_chunk.resize(0);
        // Lets the disk work while the rest is being produced.
        if (m_use == Spool::Use::Keep && m_data->plainSize % writeBackBytes == 0)
            ::sync_file_range(m_file->get(), 0, 0, SYNC_FILE_RANGE_WRITE);
        return {};
    }

    const std::shared_ptr<SpoolFolder> m_folder;
    const Spool::Use m_use;
    std::shared_ptr<DataFile> m_data;
    std::optional<SpoolDescriptor> m_file;
    QByteArray m_chunk;
    Result<void> m_state; // A failed write has lost bytes, so it fails all later calls.
};

Result<void> checkSpoolName(const QString &name)
{
    static const QRegularExpression valid(uR"(\A[A-Za-z0-9-]+(/[A-Za-z0-9-]+)*\z)"_s);
    if (!valid.match(name).hasMatch() || name.section(u'/', 0, 0) == temporaryFolder)
        return Error{ErrorCode::Invalid, u"\"%1\" is not a valid name in the spool"_s.arg(name)};
    return {};
}

QString linkPath(const QString &path, int number)
{
    return path + u'@' + QString::number(number);
}

// Builds the list of a name's pieces, and links their files.
class PieceList
{
public:
    PieceList(std::shared_ptr<SpoolFolder> folder, QString path)
        : m_folder(std::move(folder)), m_path(std::move(path))
    {
        m_stream.setVersion(QDataStream::Qt_6_0);
    }

    Result<void> add(const Blob::Piece &piece)
    {
        Blob content;
        content.append(piece);
        if (piece.size < minLinkedBytes && m_bytes.size() < maxInlineBytes)
            return addInline(content);
        const auto *file = dynamic_cast<const DataFile *>(piece.data.get());
        if (file && file->folder == m_folder
            && ::link(QFile::encodeName(file->path).constData(), nextLink().constData()) == 0)
            return addLinked(*file, piece);

        // The content is from elsewhere, or the file system has no hard links.
        DataFileWriter writer(m_folder, Spool::Use::Keep);
        const Result<void> copied = content.copyTo(
            std::bind_front(&DataFileWriter::write, &writer));
        const Result<Blob> copy = copied ? writer.finish() : copied.error();
        if (!copy)
            return copy.error();
        file = dynamic_cast<const DataFile *>(copy->pieces().front().data.get());
        if (!file)
            return addInline(*copy);
        if (::rename(QFile::encodeName(file->path).constData(), nextLink().constData()) != 0)
            return spoolError(u"rename"_s, file->path);
        m_stream << file->id << file->size() << qint64(0) << file->size();
        ++m_links;
        return {};
    }

    const QByteArray &bytes() const { return m_bytes; }

private:
    QByteArray nextLink() const { return QFile::encodeName(linkPath(m_path, m_links)); }

    Result<void> addInline(const Blob &content)
    {
        ASSIGN_OR_RETURN(const QByteArray bytes, content.read(minLinkedBytes));
        m_stream << QByteArray() << bytes;
        return {};
    }

    Result<void> addLinked(const DataFile &file, const Blob::Piece &piece)
    {
        m_stream << file.id << file.size() << piece.offset << piece.size;
        ++m_links;
        return file.sync();
    }

    const std::shared_ptr<SpoolFolder> m_folder;
    const QString m_path;
    QByteArray m_bytes;
    QDataStream m_stream{&m_bytes, QIODevice::WriteOnly};
    int m_links = 0;
};

// Copies names to a spool with another key. Data files keep their IDs, so the lists stay the same.
class SpoolReencryption
{
public:
    SpoolReencryption(const SpoolFolder &from, const SpoolFolder &to) : m_from(from), m_to(to) {}

    Result<void> copyName(const QString &name, const Blob &content)
    {
        const QString path = m_to.pathOf(name);
        Result<void> state = createFolders(QFileInfo(path).path(), FileAccess::OwnerOnly);
        for (const Blob::Piece &piece : content.pieces()) {
            const auto *file = dynamic_cast<const DataFile *>(piece.data.get());
            // An interrupted removal of a folder can leave a list without its files.
            if (state && file && QFileInfo::exists(file->path))
                state = copyData(*file);
        }
        if (!state)
            return state;
        // This also syncs the folder with the links.
        return copyChunks(name, QFileInfo(m_from.pathOf(name)).size(),
                          [&name](qint64) { return name.toLatin1(); });
    }

private:
    Result<void> copyData(const DataFile &file)
    {
        const QString name = file.path.mid(m_from.root.size() + 1);
        const QByteArray target = QFile::encodeName(m_to.pathOf(name));
        const auto [first, isNew] = m_copies.try_emplace(file.id, target);
        if (!isNew && ::link(first->second.constData(), target.constData()) == 0)
            return {};
        return copyChunks(name, spoolChunkBytes + chunkOverhead,
                          std::bind_front(chunkContext, file.id));
    }

    Result<void> copyChunks(const QString &name, qint64 chunkBytes,
                            const std::function<QByteArray(qint64 index)> &contextOf) const
    {
        QFile source(m_from.pathOf(name));
        if (!source.open(QIODevice::ReadOnly))
            return spoolError(u"open"_s, source.fileName());
        AtomicFile target(m_to.pathOf(name), FileAccess::OwnerOnly);
        Result<void> state = target.open();
        for (qint64 index = 0; state && !source.atEnd(); ++index) {
            const auto plain = m_from.key.decrypt(source.read(chunkBytes), contextOf(index));
            if (!plain)
                return damagedSpoolFile(source.fileName());
            const Result<QByteArray> stored = m_to.key.encrypt(*plain, contextOf(index));
            state = stored ? target.write(*stored) : stored.error();
        }
        return state ? target.commit() : state;
    }

    const SpoolFolder &m_from;
    const SpoolFolder &m_to;
    std::map<QByteArray, QByteArray> m_copies; // Paths by the ID of the data file.
};

} // namespace

struct Spool::Data : SpoolFolder
{
    using SpoolFolder::SpoolFolder;

    // The links go from the last to the first, so that an interruption leaves none out of reach.
    void removeName(const QString &path)
    {
        unlink(path);
        int links = 0;
        while (QFileInfo::exists(linkPath(path, links)))
            ++links;
        while (links > 0)
            unlink(linkPath(path, --links));
    }

    Result<void> writeList(const QString &name, const QByteArray &list)
    {
        const Result<QByteArray> stored = key.encrypt(list, name.toLatin1());
        const Result<QString> draft = stored ? newTemporaryPath() : stored.error();
        if (!draft)
            return draft.error();
        const SpoolDescriptor file(*draft, O_WRONLY | O_CREAT | O_EXCL);
        Result<void> state = file.get() >= 0 ? append(file, *draft, *stored)
                                             : spoolError(u"create"_s, *draft);
        if (state
            && (::fsync(file.get()) != 0
                || ::rename(QFile::encodeName(*draft).constData(),
                            QFile::encodeName(pathOf(name)).constData())
                    != 0))
            state = spoolError(u"store"_s, pathOf(name));
        if (!state)
            unlink(*draft);
        return state ? syncFolderOf(pathOf(name)) : state;
    }
};

Spool::Spool(const QString &folder, const SecretKey &key, DiskGauge gauge)
    : d(std::make_shared<Data>(QDir(folder).absolutePath(), key, std::move(gauge)))
{}

Spool::~Spool() = default;

void Spool::removeLeftovers()
{
    d->removeTree(d->pathOf(temporaryFolder));
}

void Spool::setQuota(qint64 bytes)
{
    d->setQuota(bytes);
}

qint64 Spool::freeBytes() const
{
    return d->freeBytes();
}

std::unique_ptr<Spool::Writer> Spool::newWriter(Use use)
{
    return std::make_unique<DataFileWriter>(d, use);
}

Result<Blob> Spool::write(ByteSource &source, qint64 maxBytes, Use use)
{
    DataFileWriter writer(d, use);
    qint64 total = 0;
    const Result<void> copied = copyBytes(source, [&](QByteArrayView bytes) -> Result<void> {
        total += bytes.size();
        if (total > maxBytes)
            return Error{ErrorCode::Invalid, u"the content exceeds %1 bytes"_s.arg(maxBytes)};
        return writer.write(bytes);
    });
    return copied ? writer.finish() : copied.error();
}

Result<void> Spool::keep(const QString &name, const Blob &content)
{
    RETURN_IF_ERROR(checkSpoolName(name));
    const QString path = d->pathOf(name);
    d->removeName(path);
    Result<void> state = createFolders(QFileInfo(path).path(), FileAccess::OwnerOnly);
    PieceList list(d, path);
    for (const Blob::Piece &piece : content.pieces()) {
        if (state)
            state = list.add(piece);
    }
    if (state)
        state = d->writeList(name, list.bytes());
    if (!state)
        d->removeName(path);
    return state;
}

Result<Blob> Spool::open(const QString &name) const
{
    RETURN_IF_ERROR(checkSpoolName(name));
    const QString path = d->pathOf(name);
    const SpoolDescriptor descriptor(path, O_RDONLY);
    QFile file;
    if (descriptor.get() < 0 || !file.open(descriptor.get(), QIODevice::ReadOnly))
        return spoolError(u"open"_s, path);

    const QByteArray stored = file.readAll();
    if (file.error() != QFileDevice::NoError) // Corrupt would make the owner give up the content.
        return Error{ErrorCode::Io, u"cannot read %1: %2"_s.arg(path, file.errorString())};

    const Result<QByteArray> list = d->key.decrypt(stored, name.toLatin1());
    if (!list)
        return damagedSpoolFile(path);

    QDataStream stream(*list);
    stream.setVersion(QDataStream::Qt_6_0);
    Blob content;
    for (int links = 0; !stream.atEnd();) {
        QByteArray id;
        stream >> id;
        if (id.isEmpty()) {
            QByteArray bytes;
            stream >> bytes;
            content += Blob(bytes);
            continue;
        }
        qint64 fileSize = 0;
        Blob::Piece piece;
        stream >> fileSize >> piece.offset >> piece.size;
        piece.data = std::make_shared<DataFile>(d, linkPath(path, links++), id, fileSize,
                                                DataFile::Lifetime::Named);
        content.append(std::move(piece));
    }
    return content;
}

void Spool::remove(const QString &name)
{
    // A backup holds an exclusive lock on the folder.
    const SpoolDescriptor root(d->root, O_RDONLY | O_DIRECTORY);
    if (!checkSpoolName(name) || root.get() < 0
        || (::flock(root.get(), LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK))
        return;
    const QString path = d->pathOf(name);
    if (QFileInfo(path).isDir())
        d->removeTree(path);
    else
        d->removeName(path);
}

QStringList Spool::list(const QString &folder) const
{
    if (!checkSpoolName(folder))
        return {};
    QStringList names = QDir(d->pathOf(folder)).entryList(QDir::AllEntries | QDir::NoDotAndDotDot);
    for (QString &name : names)
        name = name.section(u'@', 0, 0);
    names.removeDuplicates();
    return names;
}

Result<void> Spool::reencryptTo(const QString &folder, const SecretKey &key)
{
    removeLeftovers();
    QStringList names;
    for (QDirIterator file(d->root, QDir::Files, QDirIterator::Subdirectories); file.hasNext();) {
        const QString name = file.next().mid(d->root.size() + 1);
        if (checkSpoolName(name))
            names += name;
        else if (!QFileInfo::exists(d->pathOf(name.section(u'@', 0, 0))))
            d->unlink(file.filePath());
    }
    const SpoolFolder target(folder, key, {});
    SpoolReencryption reencryption(*d, target);
    for (const QString &name : names) {
        const Result<Blob> content = open(name);
        RETURN_IF_ERROR(content ? reencryption.copyName(name, *content) : content.error());
    }
    return {};
}

} // namespace millrace
