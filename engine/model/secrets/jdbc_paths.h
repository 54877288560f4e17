// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/path_map.h"

namespace millrace {

/// Returns whether the JDBC connection property `name` is the path of a key or certificate.
bool isJdbcFileProperty(const QString &name);

/// Maps the file of an embedded database and the file properties in a JDBC URL. Fails like
/// PathMap::toLocal(), without quoting the rest of the URL. Thread-safe.
Result<QString> withLocalJdbcPaths(const QString &url, const PathMap &paths);

} // namespace millrace
