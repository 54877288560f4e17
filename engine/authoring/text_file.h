// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decodes the files that a user imports, other than XML and messages, which declare their
/// encodings. The functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace::authoring {

/// Returns the content of a file as UTF-8, without a byte order mark. Its encoding is that of the
/// mark, else the one named `encoding`, else UTF-8. Fails with Invalid if the name is unknown or
/// the bytes contradict it; the caller then asks the user for the encoding.
Result<QByteArray> decodeTextFile(const QByteArray &bytes, const QString &encoding = {});

/// Returns whether prepareImport() takes the file of that name for a Java properties file.
bool isPropertiesFile(const QString &fileName);

} // namespace millrace::authoring
