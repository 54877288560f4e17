// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Stores a row or rule as JSON in a comment of the code that is generated from it. A checksum of
/// both tells whether the code still means the data. See docs/internals/mapping_table.md.
/// Reentrant.

#include "engine/authoring/mapping/table.h"

#include <QJsonArray>
#include <QJsonObject>

namespace millrace::authoring::mapping {

/// Returns the block comment that stores `data` for `code`, on one line. It can stand anywhere in
/// that code. `data` gets the member "version".
QString dataComment(QJsonObject data, const QString &code);

/// Returns the data of the dataComment() in `code`. Returns nothing if there is none, if its
/// version is unknown, or if the data or the code was edited. White space and comments are no edit.
std::optional<QJsonObject> storedDataIn(const QString &code);

/// Likewise, but whatever the checksum says. A replacement in the file changes both data and code,
/// which then still agree if the data gives isSameCode() again.
std::optional<QJsonObject> uncheckedDataIn(const QString &code);

/// Returns whether two scripts differ only in white space and comments.
bool isSameCode(const QString &one, const QString &other);

/// A path in that data, such as ["OBX", 0, "OBX.5"]. The current item of a loop is `true`.
QJsonArray pathData(const Path &path);
Path pathOfData(const QJsonValue &data);

} // namespace millrace::authoring::mapping
