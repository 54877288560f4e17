// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/transport.h"

namespace millrace {

/// Returns a dialer that runs `program relay` on `host` through ssh. `program` is a shell command.
/// It never asks for a password or about an unknown host, since it also reconnects unattended.
rpc::Dialer sshDialer(const QString &host, const QString &dataDir, const QString &program);

} // namespace millrace
