// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"

#include <QStringList>

namespace millrace {

/// Returns whether an HL7 v2 message may have several segments called `name`. Thread-safe.
inline bool hl7SegmentMayRepeat(const QString &name)
{
    static const QStringList single =
        u"MSH MSA EVN PID PD1 PV1 PV2 SCH TXA QRD QRF QAK QPD"_s.split(u' ');
    return !single.contains(name);
}

} // namespace millrace
