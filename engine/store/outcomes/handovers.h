// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets AS4 and the publisher say what has become of what a message handed over to them, so that
/// its outcome includes that. See docs/internals/outcomes.md.

#include "engine/db/statement_list.h"
#include "engine/model/message/message_outcome.h"

namespace millrace {

/// Adds the statements that record the state of one transfer or document to the write that changes
/// it. All but begin() do nothing unless begin() has been committed.
class HandoverWrite
{
public:
    /// `kind` is Transfer or Document, and `reference` its ID. `write` must outlive this object.
    HandoverWrite(StatementList &write, Continuation::Kind kind, QString reference)
        : m_write(write), m_kind(qint64(kind)), m_reference(std::move(reference))
    {}

    /// Makes it a waiting part of a message's path, unless it is a part already.
    void begin(const ChannelId &channelId, MessageId messageId,
               std::optional<MetaDataId> connector);
    /// Changes it to Waiting or Failed. A change forgets that an earlier failure was resolved.
    void setOutcome(MessageOutcome outcome);
    /// Records that it was passed on.
    void finish();
    /// Records that it is gone without having been passed on: Resolved if a user has deleted it,
    /// Filtered if it has found no subscriber, and Failed otherwise. Its ID can then be used again.
    void abandon(MessageOutcome outcome);

    /// Returns a query for the references of those of `kind` whose failure is resolved.
    static QString resolvedReferences(Continuation::Kind kind);

private:
    StatementList &m_write;
    const qint64 m_kind;
    const QString m_reference;
};

} // namespace millrace
