// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/import_review.h"

namespace millrace {

/// A class or function with which a script can act outside its channel.
struct OutsideUse
{
    ChannelAccess::Kind kind = ChannelAccess::Kind::Connects;
    QString name; ///< Such as "FileUtil". For a program that is started, the call.
    int line = 1; ///< Of the first use, from 1.
};

/// Returns each such name in the code of `script` once. Comments, texts and the fields of messages
/// do not count, but functions that nothing calls do. Cannot fail. Reentrant.
std::vector<OutsideUse> findOutsideUses(const QByteArray &script);

} // namespace millrace
