// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/dicom_frame.h"

namespace millrace {

/// Returns `frame` as a file in the `format` jpg, jpeg, png, bmp, tif or tiff, in any case. Fails
/// with Invalid for another format, and if a frame that is a JPEG file is to become something else.
/// Thread-safe.
Result<QByteArray> writePictureFile(const DicomFrame &frame, const QString &format);

} // namespace millrace
