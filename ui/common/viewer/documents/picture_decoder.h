// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decodes untrusted PDFs and images in millrace-render, so that a crafted file can neither crash
/// nor hang the application. The functions are thread-safe.

#include "engine/base/result.h"
#include "ui/common/viewer/documents/decoded_picture.h"

#include <stop_token>

namespace millrace::ui {

/// Returns whether `content` starts like a PDF, either plain or Base64-encoded.
bool isPdf(const QByteArray &content);
/// Returns whether binary `content` starts like an image in a format that Qt can decode.
bool isImage(const QByteArray &content);

/// Renders `page`, counted from 1, of a plain or Base64-encoded PDF at `width` pixels. Blocks, and
/// fails like runRenderer(). A damaged file is no failure; see DecodedPicture::problem.
Result<DecodedPicture> decodePdfPage(const QByteArray &content, int page, int width,
                                     const std::stop_token &stop);
/// Decodes an image. Blocks, and fails like runRenderer(), or with Invalid if it is damaged.
Result<QImage> decodeImage(const QByteArray &content, const std::stop_token &stop);

/// Stops the decoding for a view when that shows other content or is destroyed. UI thread only.
class DecodingScope
{
public:
    ~DecodingScope() { m_source.request_stop(); }

    /// Stops what was started with earlier tokens.
    void restart();
    std::stop_token token() const { return m_source.get_token(); }

private:
    std::stop_source m_source;
};

} // namespace millrace::ui
