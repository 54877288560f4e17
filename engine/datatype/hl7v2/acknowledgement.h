// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds HL7 v2 acknowledgments for automatic responses and for ACKGenerator in scripts. The
/// functions are thread-safe.

#include "engine/base/ids.h"
#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/er7.h"

namespace millrace {

/// The parts of an acknowledgment that do not come from the original message.
struct AcknowledgementContent
{
    QString code; ///< MSA-1.
    QString text; ///< MSA-3. Omitted if empty.
    QString error; ///< ERR-1. The ERR segment is omitted if empty.
    /// The Java date pattern for MSH-7.
    QString dateFormat = u"yyyyMMddHHmmss"_s;
    QByteArray segmentDelimiter = "\r";
};

/// Returns the acknowledgment of `message`. An XML message is answered in the HL7 XML encoding
/// (urn:hl7-org:v2xml). Fails with Invalid if the message has fewer than nine characters or the
/// date pattern is invalid.
Result<QByteArray> makeAcknowledgement(const QByteArray &message, const Er7ReadOptions &reading,
                                       const AcknowledgementContent &content, Timestamp now);

/// Whether a message was processed successfully.
enum class Outcome { Success, Failure };

/// Returns whether MSH-15 (AL, NE, ER or SU, in any case) asks for an acknowledgment of `outcome`.
/// Any other value means always.
bool wantsAcknowledgement(const QByteArray &message, const Er7ReadOptions &reading,
                          Outcome outcome);

} // namespace millrace
