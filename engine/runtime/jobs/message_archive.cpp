// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/message_archive.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QFile>

#include <archive.h>
#include <archive_entry.h>

namespace millrace {

namespace {

constexpr qsizetype maxArchivedFileBytes = 1 << 30;
constexpr qsizetype archiveBlockBytes = 64 << 10;

QString archiveErrorText(archive *handle)
{
    return QString::fromUtf8(archive_error_string(handle));
}

} // namespace

ArchiveWriter::ArchiveWriter(AtomicFile &file)
    : m_file(file), m_archive(archive_write_new(), archive_write_free)
{}

Result<void> ArchiveWriter::resultOf(bool isDone) const
{
    if (isDone)
        return {};
    return m_fileError.value_or(Error{
        ErrorCode::Io, u"The archive can't be written: "_s + archiveErrorText(m_archive.get())});
}

Result<void> ArchiveWriter::open(ExportRequest::Archive format, const QString &password)
{
    using Archive = ExportRequest::Archive;
    archive *handle = m_archive.get();
    const auto write = [](archive *, void *data, const void *bytes, size_t size) -> la_ssize_t {
        auto *self = static_cast<ArchiveWriter *>(data);
        const Result<void> written = self->m_file.write(
            {static_cast<const char *>(bytes), qsizetype(size)});
        if (!written)
            self->m_fileError = written.error();
        return written ? la_ssize_t(size) : -1;
    };

    const auto setFormat = format == Archive::Zip ? archive_write_set_format_zip
                                                  : archive_write_set_format_pax_restricted;
    const auto addFilter = format == Archive::TarGz ? archive_write_add_filter_gzip
        : format == Archive::TarBz2                 ? archive_write_add_filter_bzip2
                                                    : archive_write_add_filter_none;
    const auto encrypt = [&] {
        return archive_write_set_options(handle, "zip:encryption=aes256") == ARCHIVE_OK
            && archive_write_set_passphrase(handle, password.toUtf8().constData()) == ARCHIVE_OK;
    };

    return resultOf(setFormat(handle) == ARCHIVE_OK && addFilter(handle) == ARCHIVE_OK
                    && (password.isEmpty() || encrypt())
                    && archive_write_set_bytes_in_last_block(handle, 1) == ARCHIVE_OK
                    && archive_write_open(handle, this, nullptr, write, nullptr) == ARCHIVE_OK);
}

Result<void> ArchiveWriter::beginFile(const QString &name, qint64 size)
{
    const std::unique_ptr<archive_entry, void (*)(archive_entry *)> entry(archive_entry_new(),
                                                                          archive_entry_free);
    archive_entry_set_pathname(entry.get(), name.toUtf8().constData());
    archive_entry_set_mode(entry.get(), AE_IFREG | 0600);
    archive_entry_set_size(entry.get(), size);
    archive_entry_set_mtime(entry.get(), QDateTime::currentSecsSinceEpoch(), 0);
    // A warning means that the name is stored without declaring its encoding.
    return resultOf(archive_write_header(m_archive.get(), entry.get()) >= ARCHIVE_WARN);
}

Result<void> ArchiveWriter::write(QByteArrayView bytes)
{
    return resultOf(archive_write_data(m_archive.get(), bytes.data(), size_t(bytes.size()))
                    == bytes.size());
}

Result<void> ArchiveWriter::close()
{
    return resultOf(archive_write_close(m_archive.get()) == ARCHIVE_OK && !m_fileError);
}

bool isArchive(QIODevice &file)
{
    const QByteArray start = file.peek(263);
    return start.startsWith("PK\3\4") || start.startsWith("PK\5\6") || start.startsWith("\x1f\x8b")
        || start.startsWith("BZh") || (start.mid(257, 5) == "ustar" && start.contains('\0'));
}

Result<void> readArchive(QFile &file, const QString &password, const ArchiveVisitor &visit)
{
    const std::unique_ptr<archive, int (*)(archive *)> owner(archive_read_new(), archive_read_free);
    archive *handle = owner.get();
    archive_read_support_filter_gzip(handle);
    archive_read_support_filter_bzip2(handle);
    archive_read_support_format_zip(handle);
    archive_read_support_format_tar(handle);
    archive_read_support_format_raw(handle); // A single compressed file.
    if (!password.isEmpty())
        archive_read_add_passphrase(handle, password.toUtf8().constData());
    const auto failure = [handle] { return Error{ErrorCode::Invalid, archiveErrorText(handle)}; };
    if (archive_read_open_filename(handle, QFile::encodeName(file.fileName()).constData(),
                                   archiveBlockBytes)
        != ARCHIVE_OK)
        return failure();

    QByteArray block(archiveBlockBytes, Qt::Uninitialized);
    for (archive_entry *entry = nullptr;;) {
        const int status = archive_read_next_header(handle, &entry);
        if (status == ARCHIVE_EOF)
            return {};
        if (status < ARCHIVE_WARN)
            return failure();
        if (archive_entry_filetype(entry) != AE_IFREG)
            continue;
        if (archive_entry_is_encrypted(entry) && password.isEmpty())
            return Error{ErrorCode::Invalid, u"it is encrypted and needs a password"_s};
        const QString name = QString::fromUtf8(archive_entry_pathname(entry));
        QByteArray content;
        while (const la_ssize_t size = archive_read_data(handle, block.data(), archiveBlockBytes)) {
            if (size < 0)
                return failure();
            if (content.size() + size > maxArchivedFileBytes)
                return Error{ErrorCode::Invalid, u"%1 is larger than 1 GiB; unpack it"_s.arg(name)};
            content.append(block.constData(), size);
        }
        file.seek(std::min<qint64>(archive_filter_bytes(handle, -1), file.size()));
        if (!visit(name, std::move(content)))
            return {};
    }
}

} // namespace millrace
