// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

namespace millrace {

/// Returns the lines of a script, ascending from 1, that probably contain a password, token or key.
/// It goes by names and by the form of URLs, and includes comments. docs/reference/history.md lists
/// the cases. Accepts any bytes and is thread-safe.
QList<int> linesWithSecrets(const QByteArray &script);

} // namespace millrace
