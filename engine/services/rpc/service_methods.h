// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/services/rpc/session.h"

namespace millrace::rpc {

/// Returns a method for each one of the services but their getters, named like
/// "channels.saveChannel". The services must outlive the methods.
Methods serviceMethods(const EngineServices &services);

} // namespace millrace::rpc
