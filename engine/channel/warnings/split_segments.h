// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QSet>

#include <memory>

namespace millrace {

/// Finds HL7 v2 segments whose repetitions an Iterator has split. As in OIE, a Message Builder that
/// assigns `tmp['AL1'][i]` appends a missing AL1 to the end of the message, so the template AL1,
/// GT1 becomes AL1, GT1, AL1. Immutable and thread-safe.
class SplitSegmentCheck
{
public:
    /// Returns null unless a Message Builder in an Iterator writes a segment.
    static std::shared_ptr<const SplitSegmentCheck> create(const TransformerConfig &transformer);

    /// Returns the name of a segment that is split into more runs in `output` than in the template
    /// or, without one, in `input`. Returns an empty array if there is none. Both are in ER7.
    QByteArray splitSegment(const QByteArray &input, const QByteArray &output) const;

private:
    QByteArray m_template;
    std::vector<QSet<QByteArray>> m_written; ///< The segments of each top-level Iterator.
};

} // namespace millrace
