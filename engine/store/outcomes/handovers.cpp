// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/handovers.h"

#include "engine/base/literals.h"

namespace millrace {

void HandoverWrite::begin(const ChannelId &channelId, MessageId messageId,
                          std::optional<MetaDataId> connector)
{
    m_write.add("INSERT INTO path_entry (kind, reference, channel_id, message_id, outcome)"
                " VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT DO NOTHING",
                m_kind, m_reference, channelId, qint64(messageId),
                qint64(storedOutcome(MessageOutcome::Waiting)));
    if (connector) {
        m_write.add("UPDATE path_entry SET metadata_id = ?3 WHERE kind = ?1 AND reference = ?2",
                    m_kind, m_reference, qint64(*connector));
    }
}

void HandoverWrite::setOutcome(MessageOutcome outcome)
{
    m_write.add("UPDATE path_entry SET outcome = ?3, resolved_by = NULL"
                " WHERE kind = ?1 AND reference = ?2 AND outcome <> ?3",
                m_kind, m_reference, qint64(storedOutcome(outcome)));
}

void HandoverWrite::finish()
{
    m_write.add("DELETE FROM path_entry WHERE kind = ?1 AND reference = ?2", m_kind, m_reference);
}

void HandoverWrite::abandon(MessageOutcome outcome)
{
    m_write.add(
        "UPDATE path_entry SET outcome = ?3, reference = NULL WHERE kind = ?1 AND reference = ?2",
        m_kind, m_reference, qint64(storedOutcome(outcome)));
}

QString HandoverWrite::resolvedReferences(Continuation::Kind kind)
{
    return u"SELECT reference FROM path_entry WHERE kind = %1 AND reference IS NOT NULL"
           " AND resolved_by IS NOT NULL"_s.arg(int(kind));
}

} // namespace millrace
