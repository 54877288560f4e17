// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts DICOM element trees to and from the XML that scripts see. As in OIE, this is dcm4che's
/// format with the tag in each element's name. The functions are thread-safe.

#include "engine/datatype/dicom/dicom_elements.h"

namespace millrace {

/// Returns UTF-8 XML. Cannot fail.
QByteArray dicomToXml(const DicomFile &file);

/// Parses the XML. Attributes are optional: the tag defaults to the one in the element's name, and
/// the VR to the dictionary's. Fails with Invalid for malformed XML or an invalid element, which
/// the message names.
Result<DicomFile> xmlToDicom(const QByteArray &xml);

} // namespace millrace
