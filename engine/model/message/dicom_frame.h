// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace millrace {

/// One frame of a DICOM image, ready to be drawn.
struct DicomFrame
{
    enum class Format {
        Gray, ///< One byte per pixel, after rescaling and windowing.
        Rgb, ///< Three bytes per pixel.
        Jpeg, ///< A baseline JPEG file.
    };
    Format format = Format::Gray;
    int width = 0;
    int height = 0;
    QByteArray pixels;
};

} // namespace millrace
