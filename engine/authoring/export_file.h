// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the files that users import. The files of a linked folder and of a mirthSync repository
/// refer to their scripts, which only a program that knows the path can resolve. See
/// docs/reference/channel_files.md. The functions block and are thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

#include <QStringList>

namespace millrace::authoring {

/// Returns the content of the file at `path`, with the scripts and templates that it refers to
/// inserted. mirthSync's index.xml of a library gets the code templates beside it. A file without
/// references is returned unchanged, even if it is not XML.
///
/// Fails with Io if the file cannot be read, and with Invalid if a file that it refers to is
/// missing, unreadable, too large or outside its folder. The caller adds `path` to the error.
Result<QByteArray> readExportFile(const QString &path);

/// What there is to import in a folder. A plain value.
struct FolderImport
{
    struct File
    {
        QString path;
        QByteArray xml;
    };

    std::vector<File> files = {}; ///< Not empty. Those with channels come first.
    QStringList notes = {}; ///< What is not imported, although nothing is wrong with it.
    std::vector<Error> leftOut = {}; ///< The exported files that cannot be read.
};

/// Returns the content of a file for a part of a channel, such as a connector or a filter.
QByteArray exportFileOf(const PropertyTree &part);

/// Returns the titles of the settings of a `<channel>` that have a placeholder instead of a secret.
QStringList settingsWithoutSecret(const PropertyTree &channel);

} // namespace millrace::authoring
