// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace millrace {

/// How a database is opened. ReadOnly works whether or not an engine is running on it.
enum class DatabaseAccess { ReadWrite, ReadOnly };

/// The guarantee of a commit. A Durable commit is on disk when it returns. A Relaxed commit is
/// visible to readers and survives a crash of the process, but can be lost in a power failure.
enum class Durability { Relaxed, Durable };

} // namespace millrace
