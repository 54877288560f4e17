// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Locates the values of HL7 v2 messages and batches. Both encodings give the same paths, with byte
/// ranges in document order.
///
/// Patient masking relies on these functions, so they accept fragments and damaged messages that
/// the data type would reject, and they never fail. Thread-safe.

#include "engine/datatype/hl7v2/er7.h"
#include "engine/model/message/outline.h"

namespace millrace {

/// Returns the delimiters of the first message in `content`, skipping batch headers and any leading
/// garbage. The views point into `content` or to constants.
Er7Delimiters findEr7Delimiters(QByteArrayView content);

/// Returns the values of ER7 text. Segments end at line breaks and at each character of
/// `segmentDelimiter`. Lines that do not start with a segment name are skipped. More than
/// `maxFields` values set Outline::isTruncated.
Outline er7Outline(QByteArrayView content, const QByteArray &segmentDelimiter, size_t maxFields);
/// Like er7Outline() with the usual delimiters, but returns only the values of the fields with
/// these `numbers` in the segments of one name. That is several times faster.
Outline er7OutlineOfFields(QByteArrayView content, const QString &segment,
                           const std::vector<int> &numbers, size_t maxFields);

/// Returns the leaf elements with names such as PID.5.1, including those of a message that is
/// embedded in a CDATA section or a comment.
std::vector<FieldRange> hl7XmlFields(QByteArrayView xml);

} // namespace millrace
