// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_query.h"

namespace millrace {

class MessageReader;

/// Sets MessageSummary::fields of `messages`, which `query` has found in `channel`, from their
/// stored content.
///
/// A field is `patientField`, a path that a search takes, or the name that the Message Browser
/// gives a value of any data type. It can have a stage; see FieldStages. With `all:`, its values
/// come from the first stage that has any. They are joined by " ~ ". If conditions of `query` on
/// the field hold, it has only the values that pass them. Blocks, and fails only if the store
/// cannot be read.
Result<void> addFieldValues(MessageReader &reader, const ChannelConfig &channel,
                            const MessageQuery &query, std::vector<MessageSummary> &messages);

} // namespace millrace
