// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Separates the pixel data from a DICOM file so that it can be stored as attachments, and merges
/// it back for sending. Files are binary, not Base64. The functions are thread-safe.

#include "engine/base/result.h"

#include <QByteArray>

#include <vector>

namespace millrace {

/// A DICOM file split into its pixel data and everything else.
struct DicomParts
{
    QByteArray header; ///< The file without its pixel data.
    /// One entry per fragment, or one little-endian entry for native pixel data. Empty if the file
    /// has no pixel data.
    std::vector<QByteArray> pieces;
    bool isFragmented = false;
};

/// Splits `file`. Fails with Invalid if it is malformed.
Result<DicomParts> takePixelData(const QByteArray &file);
/// Reverses takePixelData(). The header's transfer syntax determines whether `pieces` are
/// fragments. Fails with Invalid if the header is malformed or the result cannot be encoded.
Result<QByteArray> putPixelData(const QByteArray &header, std::vector<QByteArray> pieces);

/// Returns whether `file` describes an image (PS3.3, C.7.6.3), but neither has its pixel data nor
/// links to it.
bool lacksPixelData(const QByteArray &file);

/// Returns the number of frames, or 1 if the file does not specify it. Fails with Invalid if the
/// file is malformed.
Result<int> dicomFrameCount(const QByteArray &file);

/// Decodes the content of a DICOM message. Fails with Invalid if it is not Base64.
Result<QByteArray> dicomFromBase64(const QByteArray &text);

} // namespace millrace
