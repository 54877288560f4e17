// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the header segment of an HL7 v2 message without parsing the rest. Malformed input gives
/// empty values instead of errors. The functions are thread-safe.

#include "engine/datatype/hl7v2/er7.h"

#include <vector>

namespace millrace {

/// The fields of a header segment, as views into the message. Field and component numbers start at
/// 1; a number past the last gives an empty view.
struct Hl7v2Header
{
    Er7Delimiters delimiters;
    QByteArrayView id; ///< The segment name, normally "MSH".
    std::vector<QByteArrayView> fields; ///< fields[0] is MSH-1.

    bool has(int number) const { return number <= int(fields.size()); }
    QByteArrayView field(int number) const
    {
        return has(number) ? fields[size_t(number - 1)] : QByteArrayView();
    }
    QByteArrayView component(int number, int component) const;
};

/// Reads the first segment as a header regardless of its name, because malformed messages are
/// acknowledged too.
Hl7v2Header readHeader(QByteArrayView message, const Er7ReadOptions &options);

/// Returns whether `content` appears to be XML rather than ER7.
bool looksLikeXml(QByteArrayView content);

/// Returns MSH-3 to MSH-6, MSH-9 to MSH-12 and MSH-15 of an XML message as an ER7 segment with the
/// standard delimiters. Stops reading at the first XML error.
QByteArray headerOfXml(QByteArrayView xml);

/// Returns MSH-10 of an ER7 or XML message.
QByteArray controlIdOf(const QByteArray &message, const Er7ReadOptions &options);

/// Returns the first PID-3.1 of an ER7 message as it is written, or else PID-2.1. Empty if the
/// message has neither.
QByteArrayView patientIdOf(QByteArrayView message);

/// Returns the text of the first element named `elementName`, or an empty array.
QByteArray xmlValue(QByteArrayView xml, QByteArrayView elementName);

} // namespace millrace
