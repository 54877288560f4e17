// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// The guarantee of a commit or a file write. A Durable one is on disk when it returns. A Relaxed
/// one is visible to readers and survives a crash of the process, but can be lost in a power
/// failure.
enum class Durability { Relaxed, Durable };

} // namespace millrace
