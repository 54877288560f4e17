// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/testing/test_peer.h"

#include <stop_token>

namespace millrace {

/// Implements TestPeerService::send(). Blocks until the exchange ends or `stop` is requested.
/// Thread-safe.
Result<TestExchange> sendTestMessage(const TestRequest &request, const std::stop_token &stop);

} // namespace millrace
