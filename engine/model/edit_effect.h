// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QStringList>

#include <set>

namespace millrace {

/// What an edit changes for some messages, compared with the version before it. Each message is in
/// the first count that applies, or in none if it could not be compared. A plain value.
struct EditEffect
{
    qint64 nowFailing = 0;
    qint64 nowFiltered = 0; ///< A destination that is still enabled no longer gets them.
    qint64 nowSent = 0;
    qint64 changed = 0;
    qint64 same = 0;
    std::set<MetaDataId> losing = {}; ///< The destinations of `nowFiltered`.
    std::set<MetaDataId> gaining = {}; ///< The destinations of `nowSent`.
    QStringList fields = {}; ///< The first few that change, such as "PID-5.1". A name may be data.

    bool isHarmful() const { return nowFailing + nowFiltered > 0; }
    qint64 different() const { return nowFailing + nowFiltered + nowSent + changed; }
};

} // namespace millrace
