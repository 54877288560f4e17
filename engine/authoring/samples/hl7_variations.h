// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/kept_sample.h"

#include <vector>

namespace millrace::authoring {

/// One change to an HL7 v2 message. A plain value.
struct Hl7Variation
{
    /// Replaces `size` bytes from `start`.
    struct Edit
    {
        qsizetype start = 0;
        qsizetype size = 0;
        QByteArray text = {};
    };

    SampleTrait change;
    std::vector<Edit> edits; ///< In ascending order, without overlap.

    /// Returns the changed message, given the one that hl7Variations() was called with.
    QByteArray appliedTo(QByteArray message) const;
};

/// Returns the changes to `message` that its version of the standard allows: a field repeats or is
/// empty, a segment repeats or is missing, or a text has an escape sequence. There are none unless
/// it is in ER7. Of a batch, only the first message is changed. Thread-safe.
std::vector<Hl7Variation> hl7Variations(const QByteArray &message);

/// Returns text such as "PID-3 repeats", or nothing for the kind None. Thread-safe.
QString traitText(const SampleTrait &trait);

} // namespace millrace::authoring
