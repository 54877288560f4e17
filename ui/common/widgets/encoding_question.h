// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <functional>

class QWidget;

namespace millrace::ui {

/// Calls `use` with the text of an imported file in UTF-8; see authoring::decodeTextFile(). If
/// `bytes` need an encoding, a dialog asks for one and shows how it reads them. `use` is then
/// called later, and not at all if the user cancels or `owner` is deleted. UI thread only.
void decodeImportedFile(QWidget *owner, const QString &fileName, const QByteArray &bytes,
                        const std::function<void(const QByteArray &)> &use);

} // namespace millrace::ui
