// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The format in which the log writes to stderr and to its file. All functions are thread-safe.

#include "engine/base/log.h"

namespace millrace::Log {

/// Both formats have one entry per line, and withhold the same data. See
/// docs/reference/operations.md.
enum class Format { Text, Json };

/// Applies to future entries. The default is Text.
void setFormat(Format format);
Format format();

/// Returns `entry` as Format::Json writes it, without the line break.
QByteArray toJson(const LogEntry &entry);

} // namespace millrace::Log
