// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Replaces long Base64 runs (usually embedded documents) with short placeholders, because such
/// lines are unreadable and slow to draw. The functions are thread-safe.

#include <QByteArray>
#include <QString>

#include <vector>

namespace millrace::ui {

/// A Base64 run that was replaced.
struct FoldedRun
{
    QString placeholder; ///< Size and checksum, such as "‹base64, 3.2 MB, 9f3a›".
    QByteArray hidden; ///< The original Base64 text.
};

/// Content whose long Base64 runs were replaced.
struct FoldedContent
{
    QByteArray bytes; ///< The content with placeholders.
    std::vector<FoldedRun> runs; ///< In content order.
};

/// Folds every unbroken run of at least 64 KiB of Base64, and
/// shorter ones that encode a PDF, PNG or JPEG file. Cannot fail.
FoldedContent foldBase64(const QByteArray &content);
/// Returns the decoded bytes of `run`, or an empty array if it is not valid Base64.
QByteArray decodedRun(const FoldedRun &run);

} // namespace millrace::ui
