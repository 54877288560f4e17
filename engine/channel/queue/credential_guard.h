// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps new credentials from a server that a variable has supplied, and that the channel has
/// replaced since. See "Changing the address" in docs/reference/queues.md. Thread-safe.

#include "engine/channel/compiled_channel.h"
#include "engine/model/message/run_record.h"

namespace millrace {

/// Call it before each attempt that sends `row` with the `rendered` properties. It notes in `row`
/// what names the server, such as a key of the configuration map. Fails with Busy if that no longer
/// does, and the variables in the credentials have changed since it last did.
Result<void> guardConfiguredCredentials(const CompiledChannel &compiled,
                                        const Destination &destination,
                                        const PropertyTree &rendered, ConnectorMessage &row);
/// Makes that note for a `row` that is queued before its templates are filled in. Cannot fail.
void noteServerOfUnbuilt(const CompiledChannel &compiled, const Destination &destination,
                         ConnectorMessage &row);
/// Returns the RunRecord::credentialsDigest of `run` without the note.
QByteArray digestOfSentCredentials(const RunRecord &run);

} // namespace millrace
