// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

namespace millrace::authoring {

/// Returns the content of a file as the input of a preview or test, in which `source` does not run.
/// It is decoded as that source decodes its messages, if it has an Encoding and reads text.
/// Thread-safe.
QByteArray decodeMessageFile(const QByteArray &content, const ConnectorConfig &source);

} // namespace millrace::authoring
