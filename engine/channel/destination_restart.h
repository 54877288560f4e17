// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel_inputs.h"
#include "engine/model/run_record.h"

namespace millrace {

/// A repair in which the source does not run again. See docs/internals/repairs.md.
struct DestinationRestart
{
    /// As it is stored, except that the source has the record and the earlier attempts of the new
    /// run. RunRecord::restarted lists the destinations that run.
    Message message = {};
    ConnectorSet repeatedSends = {}; ///< Those of them that send their stored Sent content.
    InputDigests inputs = {}; ///< What the plan has assumed.
    QString inputId = {}; ///< If set, it is recorded with the message's ID as in RawMessage.
};

} // namespace millrace
