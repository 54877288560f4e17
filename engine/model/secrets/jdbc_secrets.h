// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <utility>
#include <vector>

namespace millrace {

/// Returns the credentials in a JDBC URL and its connection properties, in the forms in which a
/// driver may quote them. The longest come first, since one may be a part of another. Thread-safe.
QStringList jdbcSecrets(const QString &url,
                        const std::vector<std::pair<QString, QString>> &properties);

} // namespace millrace
