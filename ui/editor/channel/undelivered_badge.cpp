// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/undelivered_badge.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/widgets/text.h"

namespace millrace::ui {

UndeliveredBadge UndeliveredBadge::of(Kind kind, const Attention &attention,
                                      const ChannelId &channel, MetaDataId connector)
{
    const bool isFailed = kind == Kind::Failed;
    const qint64 count = isFailed ? attention.failedIn(channel, connector)
                                  : attention.waitingIn(channel, connector);
    if (count == 0 && !attention.work.isUnknown(count))
        return {};

    // The search goes by number, because the name may have an unsaved edit.
    const QString filter = (isFailed ? failedTerm : waitingTerm) + u' '
        + connectorTerm(connector, QString());
    const NavigationTarget messages{PageId::Messages, channel, MessagesPlace{filter}};
    if (count == 0)
        return {u"?"_s, Token::Text2, messages};
    return {grouped(count), isFailed ? Token::Error : Token::Warning, messages};
}

} // namespace millrace::ui
