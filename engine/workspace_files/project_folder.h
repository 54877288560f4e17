// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/export_file.h"
#include "engine/workspace_files/folder_layout.h"

#include <memory>

namespace millrace {

struct ChannelTest;

/// A line of a file in a ProjectFolder.
struct FilePlace
{
    QString path; ///< Relative to the top of the folder.
    int line = 1;
    bool isInScript = false; ///< Whether it is the line of a script that was asked for.

    /// Returns "path:line".
    QString toString() const { return path + u':' + QString::number(line); }
};

/// A file that OIE's Administrator has exported.
struct ExportedFile
{
    QString path; ///< Like that of a FilePlace.
    QByteArray xml; ///< Ready to be imported.
    bool hasChannels = false;
};

/// The channels, code and tests in a folder of plain files, in any FolderLayout, as they were when
/// it was read. This is how code that does not synchronize a folder uses one. To run its channels,
/// pass root() to FolderService::load().
///
/// It can also stand for exported files, which have no layout and are never written. To run their
/// channels, import exports().
///
/// Methods block. The const ones are thread-safe.
class ProjectFolder
{
public:
    ProjectFolder();

    /// Returns whether `folder` is the top of a project.
    static bool isProject(const QString &folder);
    /// Returns the canonical path of the nearest project at or above `start`, or an empty string.
    static QString find(const QString &start);
    /// Returns a value that changes whenever a file of the project at `root` does.
    static QByteArray fingerprint(const QString &root);
    /// Reads the project at `root`. Fails with Invalid or Newer if there is none that can be used,
    /// or with Io. Items that cannot be used are in errors() instead.
    static Result<ProjectFolder> read(const QString &root);

    /// Returns whether there is an exported file in `folder`, or at most two levels below it.
    static bool hasExports(const QString &folder);
    /// Reads the exported file `path`, or all in and below the folder `path`, except in hidden
    /// folders and projects. Fails with NotFound if there is none. Unreadable ones are in errors().
    static Result<ProjectFolder> readExports(const QString &path);

    /// Reads a project or a folder of exported files, to import it. Fails like read() and
    /// readExports(), and with Invalid if a part of a project cannot be used.
    static Result<authoring::FolderImport> readForImport(const QString &folder);

    /// Returns the readable files of readExports(). Those with channels come first, so that a
    /// library's own file replaces the copies in them.
    const std::vector<ExportedFile> &exports() const { return m_exports; }
    const QString &root() const { return m_root; }
    /// Returns the items that can be used, channels first. For exported files, they only give
    /// places.
    const std::vector<FoundItem> &items() const { return m_items; }
    /// Returns the reason for each of the others. It starts with the path of a file.
    const std::vector<Error> &errors() const { return m_errors; }
    /// Returns the result of FolderLayout::omissions().
    const QStringList &omissions() const { return m_omissions; }
    /// Returns the result of FolderLayout::readSettings().
    const PropertyTree &settings() const { return m_settings; }
    /// Returns the item with this key, or null.
    const FoundItem *item(const FolderKey &key) const;
    /// Returns the channel whose scripts or tests are in or above the folder `path`, if any.
    ChannelId channelAt(const QString &path) const;

    /// Returns where a setting, step or script line of a channel is, or of the global scripts if
    /// `channel` is empty. If the location is not in the files, returns the nearest place that is.
    /// Returns nothing for an unknown channel.
    std::optional<FilePlace> placeOf(const ChannelId &channel,
                                     const ProblemLocation &location) const;
    /// Returns where a line of a code template is, counted from 1, or nothing for an unknown ID.
    std::optional<FilePlace> placeOfTemplate(const QString &id, int line) const;

    /// Returns what OIE knows of the project, as a `<serverConfiguration>` file to import.
    QByteArray toServerConfiguration() const;
    /// Writes a test of a channel like TestService::saveTest(), and returns its folder relative to
    /// the top. Fails like that method, with Io, or with Invalid for exported files.
    Result<QString> saveTest(const ChannelId &channel, const ChannelTest &test);

private:
    class ParsedFile;
    class ParsedFiles;

    void addExport(const QString &file, const QString &shownPath);

    QString m_root;
    std::vector<ExportedFile> m_exports;
    std::vector<FoundItem> m_items;
    std::vector<Error> m_errors;
    QStringList m_omissions;
    PropertyTree m_settings;
    std::shared_ptr<ParsedFiles> m_parsed; ///< Copies share it, because their files are the same.
};

} // namespace millrace
