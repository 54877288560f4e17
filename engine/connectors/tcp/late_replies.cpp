// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/late_replies.h"

#include "engine/datatype/hl7v2/response_validator.h"
#include "engine/model/config/retry_settings.h"

#include <algorithm>

namespace millrace {

void LateReplies::remember(const QByteArray &reply, MessageId id)
{
    constexpr size_t maxRemembered = 1000;
    const QByteArray controlId = acknowledgedControlId(reply);
    if (controlId.isEmpty() || isNegativeAcknowledgement(reply))
        return;
    const std::lock_guard lock(m_mutex);
    m_sent.push_back({controlId, id});
    if (m_sent.size() > maxRemembered)
        m_sent.pop_front();
}

void LateReplies::forgetOldest(const QByteArray &controlId)
{
    const std::lock_guard lock(m_mutex);
    if (const auto found = std::ranges::find(m_sent, controlId, &Accepted::controlId);
        found != m_sent.end())
        m_sent.erase(found);
}

std::vector<MessageId> LateReplies::takeAll(const QByteArray &controlId)
{
    const std::lock_guard lock(m_mutex);
    std::vector<MessageId> ids;
    for (const Accepted &each : m_sent) {
        if (each.controlId == controlId && std::ranges::count(ids, each.id) == 0)
            ids.push_back(each.id);
    }
    std::erase_if(m_sent, [&](const Accepted &each) { return each.controlId == controlId; });
    return ids;
}

void LateReplies::examine(const QByteArray &reply)
{
    const QString code = QString::fromLatin1(negativeAcknowledgementCode(reply));
    if (code.isEmpty())
        return forgetOldest(acknowledgedControlId(reply));

    // The parts of a message that a channel has split often share its control ID.
    const std::vector<MessageId> ids = takeAll(acknowledgedControlId(reply));
    if (ids.empty()) {
        return m_context.recordWarningEvent(
            u"Message rejected"_s,
            u"The receiver of %1 has answered %2 for a message that it has not accepted recently."_s
                .arg(m_context.config().name, code));
    }

    const PropertyTree &settings = m_context.config().properties;
    const bool validates = RetrySettings::from(settings).failsOnNack
        || settings.flag("destinationConnectorProperties/validateResponse", true);
    const QString lines = QString::fromUtf8(reply).replace(u'\n', u'\r');
    const QString verdict = lines.mid(lines.indexOf(u"\rMSA"_s) + 1).simplified().left(500);
    const Diagnostic rejection = diagnostic(ids.size() == 1 ? "late-rejection/own"_code
                                                            : "late-rejection/ambiguous"_code,
                                            {code, verdict});
    for (const MessageId id : ids)
        m_context.reportLateRejection(id, validates ? rejection : diagnostic("ignored-nack"_code));
}

} // namespace millrace
