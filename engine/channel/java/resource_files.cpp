// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/java/resource_files.h"

#include "engine/base/path_map.h"

#include <QDirIterator>
#include <QtEndian>

namespace millrace {

namespace {

// Returns the central directory of a ZIP file, which has the names of its entries as plain text.
std::optional<QByteArray> zipDirectory(const QString &path)
{
    constexpr qsizetype endRecordSize = 22, directorySizeOffset = 12, maxCommentSize = 0xffff;
    constexpr qint64 maxDirectorySize = 64 << 20;
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const qint64 tailStart = std::max<qint64>(0, file.size() - endRecordSize - maxCommentSize);
    const QByteArray tail = file.seek(tailStart) ? file.readAll() : QByteArray();
    const qsizetype record = tail.lastIndexOf("PK\5\6");
    if (record < 0 || record + endRecordSize > tail.size())
        return std::nullopt;
    const qint64 size = qFromLittleEndian<quint32>(tail.constData() + record + directorySizeOffset);
    if (size > std::min(maxDirectorySize, tailStart + record)
        || !file.seek(tailStart + record - size))
        return std::nullopt;
    const QByteArray directory = file.read(size);
    // ZIP64 has further records in between.
    return size == 0 || directory.startsWith("PK\1\2") ? std::optional(directory) : std::nullopt;
}

} // namespace

bool mayContainClass(const QStringList &jars, const QStringList &classes)
{
    return std::ranges::any_of(jars, [&classes](const QString &jar) {
        const std::optional<QByteArray> directory = zipDirectory(jar);
        return !directory || std::ranges::any_of(classes, [&directory](const QString &name) {
            return directory->contains(QByteArray(name.toUtf8().replace('.', '/') + ".class"));
        });
    });
}

Result<ResourceLibraries> listLibraries(const LibraryResource &resource)
{
    constexpr qsizetype maxLibraries = 1000; // As in OIE.
    constexpr int maxEntries = 20'000; // Each validation lists the directory again.

    RETURN_IF_ERROR(PathMap().toLocal(resource.directory));
    const QFileInfo directory(resource.directory);
    ResourceLibraries libraries{resource.directory, directory.exists()};
    if (!libraries.exists)
        return libraries;
    if (!directory.isDir() || !directory.isReadable())
        return Error{ErrorCode::Io, u"%1 is not a readable folder"_s.arg(resource.directory)};
    QDirIterator entries(resource.directory, QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot,
                         resource.includesSubdirectories ? QDirIterator::Subdirectories
                                                         : QDirIterator::NoIteratorFlags);
    for (int count = 1; entries.hasNext(); ++count) {
        const QFileInfo entry = entries.nextFileInfo();
        const QString suffix = entry.suffix().toLower();
        if ((suffix == "jar"_L1 || suffix == "zip"_L1) && entry.isFile())
            libraries.files << entry.filePath();
        if (count > maxEntries || libraries.files.size() > maxLibraries) {
            return Error{ErrorCode::Invalid,
                         u"%1 has more than %2 libraries or %3 files"_s.arg(
                             resource.directory, QString::number(maxLibraries),
                             QString::number(maxEntries))};
        }
    }
    libraries.files.sort();
    return libraries;
}

} // namespace millrace
