// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/attention.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/theme/tokens.h"

namespace millrace::ui {

/// The waiting or the failed messages of a connector, as the Dashboard counts them. A plain value.
struct UndeliveredBadge
{
    enum class Kind { Waiting, Failed };

    static UndeliveredBadge of(Kind kind, const Attention &attention, const ChannelId &channel,
                               MetaDataId connector);

    QString count; ///< Empty for none, and "?" if the messages could not be counted.
    Token color = Token::Text2;
    NavigationTarget messages; ///< The search that lists them.
};

} // namespace millrace::ui
