// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps what a run replaces, and puts it back where the new run has made nothing. See
/// docs/internals/repairs.md. In a message's first run, there is nothing to do.

#include "engine/model/message/earlier_runs.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Gives a new `source`, which overwrites a stored message, the reply that the sender has got and
/// the earlier runs. The stored run becomes the last of them, with the destinations `replaced`
/// (all, if unset). Adds the copies that have to be stored to `attachments`. Fails with the error
/// of `reader`.
Result<void> keepReplacedRun(MessageReader &reader,
                             const std::optional<std::vector<MetaDataId>> &replaced,
                             ConnectorMessage &source, std::vector<Attachment> &attachments);
/// Like keepReplacedRun(), for a new message that takes over the failures of others. It gets their
/// content unless its own input is another one, because the next repair applies to the new message.
Result<void> keepContentOfFailures(MessageReader &reader, ConnectorMessage &source,
                                   std::vector<Attachment> &attachments);

/// Stores what keepReplacedRun() or keepContentOfFailures() has given `source`.
void storeKeptRuns(const ConnectorMessage &source, WriteBatch &batch);
/// Stores the result of restoreSource(). `previous` is the status that the store has.
void storeRestoredSource(const ConnectorMessage &source, MessageStatus previous, WriteBatch &batch);

/// Puts back the destinations that had no open failure, if the run of `source` has made no content
/// for them. They get their attachments again, and the reason becomes an earlier attempt. If that
/// run has ended at the source, and had no failure to repair, the source is put back too.
///
/// For example, a delivered message is overwritten, and a filter drops it as a duplicate. The
/// receiver still has it, so it must not turn into a filtered message.
///
/// `reached` are the destinations of the run, and `deleted` those that a user has deleted. `batch`
/// must have marked the message as processed.
void restoreUnchanged(MessageStore &store, ConnectorMessage &source,
                      const std::vector<const ConnectorMessage *> &reached,
                      const std::vector<MetaDataId> &deleted, WriteBatch &batch);

/// Returns the attachments that `message` needs again to send the content of `earlier`. If another
/// destination uses one of their IDs for other data, that attachment gets a new ID, also in `sent`.
/// Fails with the error of `reader`.
Result<std::vector<Attachment>> attachmentsToRestore(MessageReader &reader, const Message &message,
                                                     const EarlierRun &earlier, QByteArray &sent);

} // namespace millrace
