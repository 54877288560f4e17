// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Runs render_pdf.py for PDF, and millrace-render for RTF; see engine/base/renderer.h. The
/// functions can be called from any thread.

#include "engine/connectors/document/document_nodes.h"

#include <stop_token>

namespace millrace {

/// The formats that a document can be converted to.
enum class DocumentFormat { Pdf, Rtf };

/// Fails with NotFound, naming the package, unless `format` can be written.
Result<void> checkRenderer(DocumentFormat format);

/// Converts `document`, and encrypts it unless `password` is empty. A CSS page rule overrides
/// `page`, which is in points. Fails with Invalid or Exhausted if the document is at fault, and
/// otherwise with NotFound, Io or Stopped.
Result<QByteArray> renderPdf(const DocumentNodes &document, QSizeF page, const QByteArray &password,
                             const std::stop_token &stop);
/// Like renderPdf().
Result<QByteArray> renderRtf(const DocumentNodes &document, QSizeF page,
                             const std::stop_token &stop);

} // namespace millrace
