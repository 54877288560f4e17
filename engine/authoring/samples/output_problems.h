// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message.h"

namespace millrace::authoring {

/// Returns a sentence for each sign that `connector` has made something invalid of `message`: the
/// hl7OutputProblems(), malformed JSON or XML, and what a script leaves behind when it meets a
/// shape that it was not written for, such as "undefined" or the XML of a repeated field. What was
/// already in its input is left out. `written` has what its scripts have written or routed
/// themselves. The sentences quote no values. Thread-safe.
QStringList outputProblems(const ConnectorConfig &connector, const ConnectorMessage &message,
                           const QByteArrayList &written = {});

} // namespace millrace::authoring
