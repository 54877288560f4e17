// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks the structure of a DICOM file before DCMTK parses it. DCMTK allocates whatever a length
/// field claims and recurses for each nesting level, so a few hostile bytes could otherwise exhaust
/// the memory or the stack. The functions are thread-safe.

#include "engine/datatype/dicom/dicom_elements.h"

#include <functional>

namespace millrace {

/// The file meta information, and the byte offset and transfer syntax of the data set.
struct DicomStart
{
    std::vector<DicomElement> meta;
    qsizetype dataStart = 0;
    DicomSyntax syntax;
};

/// Reads the start of a file. The syntax of a bare data set is inferred from its first element.
/// Fails with Invalid, saying where the file is malformed.
Result<DicomStart> readDicomStart(QByteArrayView file);

/// Returns whether `tag` is a sequence in implicit VR. `privateCreator` is empty unless the tag is
/// private.
using DicomSequenceTest = std::function<bool(quint32 tag, const QByteArray &privateCreator)>;

/// Checks that every length fits within its container. `base` is the offset of `data` in the file.
/// Returns the file offsets of all items and fragments in order, or an empty list if elements are
/// out of order. Fails with Invalid, saying where the data is malformed.
Result<std::vector<qint64>> checkDicomData(QByteArrayView data, const DicomSyntax &syntax,
                                           qint64 base, const DicomSequenceTest &isSequence);

/// Returns the offset in `file` of the first top-level element whose tag is at least `tag`, or the
/// size of the file. What follows may be cut off. Fails with Invalid if what precedes is malformed
/// or deflated.
Result<qsizetype> findDicomTagOffset(QByteArrayView file, quint32 tag);

/// Like checkDicomData(), for the command set of a network message: group 0000 in implicit VR.
Result<void> checkDicomCommand(QByteArrayView command);

} // namespace millrace
