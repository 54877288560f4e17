// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts DICOM element values to and from text. Backslashes separate multiple values. Numbers
/// are decimal, OB is pairs of hexadecimal digits, and UN is text with `\HH` for unprintable bytes.
/// The functions are reentrant.

#include "engine/datatype/dicom/dicom_elements.h"

namespace millrace {

class DicomCharset;

/// Returns the binary `value` as UTF-8 text. Cannot fail.
QByteArray dicomValueText(QByteArrayView value, DicomVr vr, DicomCharset &charset);
/// Returns the binary value for `text`. Fails with Invalid if the text does not suit the VR or the
/// character set. The message is meant to follow the element's name.
Result<QByteArray> dicomValueFrom(QByteArrayView text, DicomVr vr, DicomCharset &charset);

} // namespace millrace
