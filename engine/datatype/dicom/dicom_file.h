// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes DICOM files with DCMTK, which no other file includes.
///
/// The functions are thread-safe: DCMTK loads its dictionary once under its own lock, its logger is
/// disabled before first use, and its global settings are never changed.

#include "engine/datatype/dicom/dicom_elements.h"

namespace millrace {

/// Parses a file with or without a preamble and meta information. May need about ten times the
/// file's size in memory. Fails with Invalid, saying where the file is malformed.
Result<DicomFile> readDicom(QByteArrayView file);

/// Encodes `file` in the transfer syntax that its meta information names or, without any, as a bare
/// data set in implicit VR little endian. Sequences and items get undefined lengths, and existing
/// group lengths are recalculated. Fails with Invalid if the elements cannot be encoded.
Result<QByteArray> writeDicom(const DicomFile &file);

/// Returns what precedes the data set in a file: the preamble and the meta information.
QByteArray writeDicomMeta(const std::vector<DicomElement> &meta);

/// Parses the command set of a network message (PS3.7 section 6.3). Fails with Invalid.
Result<std::vector<DicomElement>> readDicomCommand(QByteArrayView bytes);
/// Encodes a command set and recalculates its group length. Fails with Invalid.
Result<QByteArray> writeDicomCommand(const std::vector<DicomElement> &command);

/// Returns the standard VR of `tag`, or nullopt if the tag is not in the dictionary.
std::optional<DicomVr> dicomDictionaryVr(quint32 tag);
/// Returns the keyword of `tag`, such as "PatientName", or an empty string if it has none.
QString dicomKeyword(quint32 tag);

} // namespace millrace
