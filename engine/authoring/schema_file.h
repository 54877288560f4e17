// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

namespace millrace::authoring {

/// Returns the text to store as a document type's schema for the file at `path` with `content`: an
/// XSD with the files that it includes or imports, and any other schema unchanged. Fails with
/// NotFound, Io or Invalid, naming a file that cannot be read. Thread-safe.
Result<QByteArray> selfContainedSchema(const QByteArray &content, const QString &path);

} // namespace millrace::authoring
