// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Saves message content and embedded documents to files. UI thread only.

#include <QByteArray>
#include <QString>

#include <functional>

namespace millrace {
class Blob;
}

namespace millrace::ui {

class MessageBar;

/// Writes `bytes` to `path`, blocking until done, and reports success or the error in `bar`.
void saveContent(const QByteArray &bytes, const QString &path, MessageBar &bar);
/// Like the above, but in the background and in constant memory. Destroying `bar` cancels it.
void saveContent(const Blob &content, const QString &path, MessageBar &bar);
/// Shows links in `bar` for a folded Base64 run: one that calls `unfold` and, if the run is valid
/// Base64, one that saves it decoded. A PDF or an image can also be viewed.
void offerEmbedded(const QByteArray &base64, MessageBar &bar, const std::function<void()> &unfold);

} // namespace millrace::ui
