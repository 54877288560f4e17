// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message.h"

namespace millrace::ui {

/// Returns a sentence for each required field that is empty and each segment that is missing or out
/// of order, if `transformer` has written HL7 v2 of a known type. Without a template, what was
/// already wrong with its input is left out. The sentences quote no values. Thread-safe.
QStringList hl7OutputProblems(const TransformerConfig &transformer,
                              const ConnectorMessage &message);

} // namespace millrace::ui
