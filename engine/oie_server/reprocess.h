// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/oie_server/oie_client.h"

namespace millrace::oie {

/// See ServerService::reprocess(). Blocks. `ids` must be ascending.
Result<std::vector<ServerReprocessing>> reprocessOnServer(Client &client, ServerRecords &records,
                                                          const ChannelId &id,
                                                          const std::vector<MessageId> &ids);

} // namespace millrace::oie
