// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes DICOM files for viewers. The functions parse the whole file, so large ones belong on a
/// worker thread. They are thread-safe, and fail with Invalid for a malformed file.

#include "engine/base/result.h"
#include "engine/model/message/dicom_frame.h"

#include <QByteArray>
#include <QString>

#include <vector>

namespace millrace::authoring {

/// The name of the data type, which is also the type of the attachments that hold pixel data.
inline constexpr QLatin1String dicomTypeName("DICOM");

/// Returns whether `content` begins with the preamble of a DICOM file, plain or in Base64.
bool hasDicomPreamble(QByteArrayView content);
/// Returns the file that `content` holds, plain or in Base64.
QByteArray dicomFileOf(const QByteArray &content);
/// Returns the file `header` with the pixel data that was extracted from it, in its order.
Result<QByteArray> completeDicomFile(const QByteArray &header, std::vector<QByteArray> pieces);

/// Returns the keyword and tag of an element of the data type's XML, such as "PatientName
/// (0010,0010)" for "tag00100010". Returns an empty string for any other name.
QString dicomElementLabel(const QString &name);

/// A data element or an item of a sequence.
struct DicomRow
{
    int depth = 0;
    QString tag; ///< As in "(0010,0010)". For an item, its number in brackets.
    QString keyword = {};
    QString vr = {};
    QString value = {}; ///< Empty for bulk data, and cut if it is long.
    qint64 bulkBytes = 0;
};

/// The elements of a file in their order.
struct DicomListing
{
    std::vector<DicomRow> rows;
    int frames = 0; ///< Zero if the file has no pixel data.
};
Result<DicomListing> listDicom(const QByteArray &file);

using millrace::DicomFrame;
/// Returns a frame, counted from 0. Also fails for a compression other than baseline JPEG, and for
/// uncompressed pixels that are neither monochrome nor RGB.
Result<DicomFrame> dicomFrame(const QByteArray &file, int frame);

} // namespace millrace::authoring
