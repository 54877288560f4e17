// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// Returns the version with the commit, if that is known, such as "1.1.0-dev+g5e0cf59f".
///
/// Only main() may call this. Everything else uses QCoreApplication::applicationVersion(), so that
/// a new commit relinks only the programs.
const char *programVersion();

} // namespace millrace
