// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh_options.h"
#include "engine/model/message/message.h"

namespace millrace {

/// Whether a single small text becomes the content of a message.
enum class SmallText { AsContent, AsAttachment };

/// Returns the channel message for an AS4 message; see docs/reference/connectors/as4.md. Fails with
/// the error of a payload's blob. Thread-safe.
Result<RawMessage> deliveredMessage(const as4::Delivery &delivery, SmallText smallText);

} // namespace millrace
