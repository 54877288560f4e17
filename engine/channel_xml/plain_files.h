// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts a document to files that suit version control, and back without loss: one XML file, and
/// one file for each script and message template. See docs/reference/history.md. The functions are
/// reentrant.

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

#include <QMap>

#include <functional>

namespace millrace {

/// The contents of files by relative path, with "/" as the separator.
using FileSet = QMap<QString, QByteArray>;

/// Returns `name` in a form that is a valid file name on all common systems: lowercase letters and
/// digits, separated by hyphens. Returns `fallback` if nothing is left.
QString safeFileName(const QString &name, const QString &fallback);
/// Returns `stem` + `suffix`, with a number between them if `isTaken` says so.
QString unusedFileName(const QString &stem, const QString &suffix,
                       const std::function<bool(const QString &)> &isTaken);

/// Returns the files of `document`. The XML is in `mainFile` and refers to the others. Scripts keep
/// the file names that they have in `previous`, the files of an earlier version.
FileSet splitDocument(PropertyTree document, const QString &mainFile, const FileSet &previous = {});

/// Returns a channel with its rules and steps in the order in which they run, and without their
/// numbers, which would change with each insertion.
PropertyTree withoutStepNumbers(PropertyTree channel);
/// Reverses withoutStepNumbers(). A list in which each step has a number of its own, as
/// Millrace 1.0 wrote it, is first sorted by these.
PropertyTree withStepNumbers(PropertyTree channel);

/// Returns the path of the file that `element` in `mainFile` refers to, as joinDocument() would
/// read it. Fails with Invalid if it refers to none, or to one that is not allowed.
Result<QString> referencedPath(const PropertyTree &element, const QString &mainFile);

/// Returns the content of the file at a relative path.
using FileSource = std::function<Result<QByteArray>(const QString &path)>;
/// Reverses splitDocument(). Fails with the error of `read`, or with Invalid, starting with the
/// path, if a file is malformed or has conflict markers, or a reference leaves the folder.
Result<PropertyTree> joinDocument(const QString &mainFile, const FileSource &read);

/// Fails with Invalid, giving `path` and the line, if `content` has an unresolved merge conflict.
Result<void> checkForConflictMarkers(const QString &path, const QByteArray &content);

} // namespace millrace
