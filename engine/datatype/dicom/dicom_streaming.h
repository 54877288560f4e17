// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Splits and joins DICOM files that are too large for memory. Unlike in dicom_pixel_data.h, the
/// pixel data is never decoded: it stays the bytes of group 7FE0, with their tags and lengths. The
/// functions are thread-safe. They fail with Invalid, or with the error of a Blob.

#include "engine/base/blob.h"

namespace millrace {

/// Returns the start of `file`, up to the first top-level element whose tag is at least `tag`. That
/// must be within the first 64 MiB.
Result<QByteArray> dicomFileBefore(const Blob &file, quint32 tag);

/// A DICOM file without group 7FE0, and that group.
struct StreamedDicomParts
{
    QByteArray header;
    Blob pixels;
};

/// Splits `file`. Fails if it has no pixel data, or if the rest of it is too large.
Result<StreamedDicomParts> takeStreamedPixelData(const Blob &file);
/// Reverses takeStreamedPixelData(). The header may have been changed, but not its encoding.
Result<Blob> putStreamedPixelData(const StreamedDicomParts &parts);

} // namespace millrace
