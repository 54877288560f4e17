// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decodes files for the viewer. Call these functions only in a process with resource limits.

#include "ui/common/viewer/documents/decoded_picture.h"

namespace millrace {

/// Renders page `number`, counted from 1, at `width` pixels.
ui::DecodedPicture pictureOfPdfPage(const QByteArray &file, int number, int width);
/// Decodes an image in any format that Qt has a plugin for.
ui::DecodedPicture pictureOfImage(const QByteArray &file);

} // namespace millrace
