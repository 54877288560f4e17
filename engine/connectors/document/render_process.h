// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Runs millrace-render, whose interface app/render/main.cpp describes. Laying out text needs a GUI
/// library and cannot be interrupted, so it happens in a process with its own resource limits. The
/// functions can be called from any thread.

#include "engine/connectors/document/printable_html.h"

#include <stop_token>

namespace millrace {

/// The formats that renderDocument() produces.
enum class DocumentFormat { Pdf, Rtf };

/// Finds the program next to the running one or in the build folder, or fails with NotFound.
Result<QByteArray> findRenderer();

/// Converts `document`, and encrypts it unless `password` is empty. Fails with Invalid or Exhausted
/// if the document is at fault, and otherwise with NotFound, Io or Stopped.
Result<QByteArray> renderDocument(const PrintableHtml &document, DocumentFormat format,
                                  const QByteArray &password, const std::stop_token &stop);

} // namespace millrace
