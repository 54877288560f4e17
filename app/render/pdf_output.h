// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes PDF files (ISO 32000). Main thread only.

#include "engine/base/result.h"

#include <QMarginsF>
#include <QTextDocument>

namespace millrace {

/// Prints `document`, scaled down if it is too wide for the page. Sizes are in points. Fails with
/// Invalid if no installed font has one of its characters.
Result<QByteArray> toPdf(QTextDocument &document, QSizeF page, QMarginsF margins);
/// Encrypts `pdf` with AES-256. `password` allows reading, copying and printing. Fails with
/// Invalid.
Result<QByteArray> encryptedPdf(const QByteArray &pdf, const QByteArray &password);

} // namespace millrace
