// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides what a search can see of a content, such as one in Base64. The functions are thread-safe
/// and cannot fail.

#include "engine/datatype/dicom/dicom_elements.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/message/data_format.h"

#include <QByteArray>
#include <QString>

namespace millrace {

/// Returns the file that `content` has in Base64, if that is DICOM.
std::optional<DicomFile> dicomFileIn(const QByteArray &content, const QString &dataType);
/// Returns what the search and its index read in place of a stored content. For a DICOM file, that
/// is the text of its elements, one per line. Any other content is returned unchanged.
QByteArray searchableContent(const QByteArray &content, const QString &dataType);

/// Parses `content` for a FieldSelector. Content in another syntax has no parts.
/// `format`, unless null, says how to read a content that is neither XML, JSON nor HL7.
Outline outlineIn(FieldSelector::Syntax syntax, const QByteArray &content,
                  const StageFormat *format = nullptr);
/// Like outlineIn(), but may leave out the parts that `selector` does not read.
Outline outlineFor(const FieldSelector &selector, const QByteArray &content,
                   const StageFormat *format = nullptr);
/// Likewise for `condition`. It also has a last segment that consists only of its name.
Outline outlineFor(const FieldCondition &condition, const QByteArray &content,
                   const StageFormat *format);
/// Returns what the descriptor of the data type says.
RecordLayout recordLayoutOf(const StageFormat &format);
/// Returns the one of `formats` that applies to a content if that has records, or else null.
const StageFormat *findRecordFormat(const std::vector<StageFormat> &formats, MetaDataId connector,
                                    ContentType type);
/// Returns whether outlineIn() reads `content` with `format`.
bool isReadAsRecords(FieldSelector::Syntax syntax, const QByteArray &content,
                     const StageFormat *format);
/// Returns whether `content` has an HL7 v2 or X12 segment of this name.
bool containsSegment(const QByteArray &content, const QString &segment);
/// Returns whether HL7 v2 with an unusual escape character may have letters in hexadecimal.
bool hasOwnHexEscapes(const QByteArray &content);
/// Returns whether HL7 v2 defines or allows a segment of that name.
bool isHl7SegmentName(const QString &segment);
/// Returns whether `content` has the format that a path is meant for. HL7 v2 and X12 have the same
/// syntax, so the path's `segment` tells them apart.
bool hasFormatOfPath(const QByteArray &content, FieldSelector::Syntax syntax,
                     const QString &segment);

} // namespace millrace
