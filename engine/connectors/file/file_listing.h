// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/files/file_system.h"
#include "engine/text/java/java_regex.h"

#include <limits>
#include <vector>

namespace millrace {

/// A file found by listFiles().
struct FoundFile
{
    QByteArray folder; ///< Without a trailing slash, except for the root.
    QByteArray name;
    FileState state;
    ValueMap variables = {}; ///< See FileEntry.

    QByteArray path() const { return joinPath(folder, name); }
};

/// Returns a path as text, with U+FFFD for bytes that are not UTF-8. Open the file by `path`.
QString fileNameText(const QByteArray &path);
/// Returns `text`, which a template has made from the fileNameText() of `name`, with its bytes.
QByteArray withBytesOfName(QByteArray text, const QByteArray &name);

/// Matches file names against the File Reader's filter. Immutable.
class NameFilter
{
public:
    /// Creates a filter from comma-separated patterns with * and ?.
    static Result<NameFilter> wildcards(const QString &text);
    /// Creates a filter from a regular expression that must match the whole name. Fails with
    /// Invalid if it is malformed.
    static Result<NameFilter> expression(const QString &text);

    /// The name of an unfinished file, such as "a.hl7.part", matches only a pattern that asks for
    /// its extension: "*.part" does, but neither "*" nor "a*".
    bool matches(const QByteArray &name) const;

private:
    static Result<NameFilter> anyOf(const QStringList &expressions);

    std::vector<JavaRegex> m_patterns;
};

/// The sizes that a file may have to be read, in bytes.
struct FileSizes
{
    qint64 minimum = 0;
    qint64 maximum = std::numeric_limits<qint64>::max();

    bool contains(qint64 size) const { return size >= minimum && size <= maximum; }
};

/// The ascending sort order within a folder.
enum class FileOrder { ByDate, ByName, BySize };
/// Whether subfolders are listed.
enum class Recursion { Off, On };
/// Whether files whose names start with a dot are listed.
enum class DotFiles { Listed, Ignored };

/// Selects and orders the files that listFiles() returns.
struct ListingOptions
{
    Recursion recursion = Recursion::Off;
    DotFiles dotFiles = DotFiles::Ignored;
    FileOrder order = FileOrder::ByDate;
    FileSizes sizes;
    QByteArrayList skippedFolders; ///< The names of subfolders that are not listed.
};

/// Lists the matching files of `folder`, followed by those of its subfolders in name order. Fails
/// if `folder` cannot be read, and for an outage. An unreadable subfolder is logged and skipped.
Result<std::vector<FoundFile>> listFiles(FileSystem &fileSystem, const QByteArray &folder,
                                         const NameFilter &filter, const ListingOptions &options);

} // namespace millrace
