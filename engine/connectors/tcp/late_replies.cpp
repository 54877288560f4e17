// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/late_replies.h"

#include "engine/datatype/hl7v2/response_validator.h"

#include <algorithm>

namespace millrace {

void LateReplies::remember(const QByteArray &reply, MessageId id)
{
    constexpr size_t maxRemembered = 1000;
    const QByteArray controlId = acknowledgedControlId(reply);
    if (controlId.isEmpty() || isNegativeAcknowledgement(reply))
        return;
    const std::lock_guard lock(m_mutex);
    m_sent.emplace_front(controlId, id);
    if (m_sent.size() > maxRemembered)
        m_sent.pop_back();
}

std::optional<MessageId> LateReplies::take(const QByteArray &controlId)
{
    const std::lock_guard lock(m_mutex);
    const auto found = std::ranges::find(m_sent, controlId,
                                         &std::pair<QByteArray, MessageId>::first);
    if (found == m_sent.end())
        return std::nullopt;
    const MessageId id = found->second;
    m_sent.erase(found);
    return id;
}

void LateReplies::examine(const QByteArray &reply)
{
    const QString code = QString::fromLatin1(negativeAcknowledgementCode(reply));
    if (code.isEmpty())
        return;

    const std::optional<MessageId> id = take(acknowledgedControlId(reply));
    if (!id) {
        return m_context.recordWarningEvent(
            u"Message rejected"_s,
            u"The receiver of %1 has answered %2 for a message that it has not accepted recently."_s
                .arg(m_context.config().name, code));
    }

    const bool validates = m_context.config().properties.flag(
        "destinationConnectorProperties/validateResponse", true);
    const QString lines = QString::fromUtf8(reply).replace(u'\n', u'\r');
    const QString verdict = lines.mid(lines.indexOf(u"\rMSA"_s) + 1).simplified().left(500);
    m_context.reportLateRejection(*id,
                                  validates ? diagnostic("late-rejection/own"_code, {code, verdict})
                                            : diagnostic("ignored-nack"_code));
}

} // namespace millrace
