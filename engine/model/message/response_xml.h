// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/response.h"

namespace millrace {

/// Returns the XML in which OIE stores a response. Scripts and templates see it as the content of
/// the Response stage. Thread-safe.
QByteArray responseXml(const Response &response);

} // namespace millrace
