// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "ui/common/channel_commands/channel_template.h"

#include <QTest>

namespace millrace::ui::test {

/// Waits until the first example's queue has delivered message `id`. Returns false after a minute.
inline bool waitForExampleLab(MessageService &messages, MessageId id)
{
    const auto isSent = [&] {
        const Result<Message> message = messages.loadMessage(exampleChannelId(), id).result();
        return message && message->connectorMessages.size() > 1
            && message->connectorMessages[1].status == MessageStatus::Sent;
    };
    return QTest::qWaitFor(isSent, 60'000);
}

} // namespace millrace::ui::test
