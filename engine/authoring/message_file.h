// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

namespace millrace::authoring {

/// Returns the content of a file as the input of a preview or test, in which `source` does not run.
/// UTF-8 is returned as it is. Other bytes are decoded with the Encoding of a source that has that
/// setting and reads text. Thread-safe.
QByteArray decodeMessageFile(const QByteArray &content, const ConnectorConfig &source);

} // namespace millrace::authoring
