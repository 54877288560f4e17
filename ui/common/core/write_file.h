// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace millrace::ui {

/// Replaces the file atomically with one that only its owner can read. Returns an empty string on
/// success. On failure, returns a translated message naming the file and leaves an existing file
/// unchanged. Refuses what checkTargetFile() does; the caller has asked about replacing.
/// Thread-safe.
QString writeFile(const QString &fileName, const QByteArray &content);

} // namespace millrace::ui
