// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"

#include <QDirIterator>
#include <QFile>

namespace millrace::test {

/// Returns `size` bytes that are not valid UTF-8, contain "patient" and do not repeat.
inline QByteArray sampleBytes(qsizetype size)
{
    QByteArray bytes;
    for (int number = 0; bytes.size() < size; ++number)
        bytes += QByteArray::number(number) + QByteArray("\xff patient\0", 10).repeated(20);
    return bytes.first(size);
}

/// Returns the content of `blob`, or the text of its error.
inline QByteArray bytesOf(const Result<Blob> &blob)
{
    const Result<QByteArray> bytes = blob ? blob->read(blob->size()) : blob.error();
    return bytes ? *bytes : bytes.error().message.toUtf8();
}

inline QByteArray fileContent(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("<no file>");
}

/// Replaces the content in place, which keeps the file's hard links.
inline bool overwrite(const QString &path, const QByteArray &content)
{
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(content) == content.size();
}

/// Returns the sorted paths of all files below `folder`.
inline QStringList filesIn(const QString &folder)
{
    QStringList paths;
    for (QDirIterator file(folder, QDir::Files, QDirIterator::Subdirectories); file.hasNext();)
        paths << file.next();
    paths.sort();
    return paths;
}

} // namespace millrace::test
