// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the pixel data of a DICOM file into pictures. The functions are thread-safe.

#include "engine/datatype/dicom/dicom_elements.h"
#include "engine/model/message/dicom_frame.h"

namespace millrace {

/// Returns the number of frames that `data` declares, and at least 1.
int dicomFramesIn(const std::vector<DicomElement> &data);
/// Returns a frame, counted from 0. Fails with Invalid if the file is malformed or has no such
/// frame, for a compression other than baseline JPEG, and for uncompressed pixels that are neither
/// monochrome nor RGB.
Result<DicomFrame> readDicomFrame(const QByteArray &file, int frame);

} // namespace millrace
