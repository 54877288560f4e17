// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds out what makes the name of an output file change, by rendering its template for made-up
/// messages and times. The functions do no I/O, and are reentrant.

#include "engine/channel/spi/connector_type.h"

namespace millrace {

/// Returns whether the template changes within a day by itself, with a clock or with `${COUNT}`.
bool followsTimeOfDay(const QByteArray &pattern);
/// Returns whether `name` has the minute of `time` in a usual form, as when a script has made it.
bool showsTime(const QByteArray &name, Timestamp time);
/// Returns whether the template is the same for all messages. It may use the configuration map.
bool isFixedName(const QByteArray &pattern, const ScriptMaps &maps);
/// Returns whether the template is fixed apart from the whole name of the input file.
bool variesOnlyWithInputName(const QByteArray &pattern, const ScriptMaps &maps);
/// Returns whether a writer's `settings` have a fixed file name, and a directory that varies only
/// with texts in the global maps.
bool isFixedInGlobalFolder(const PropertyTree &settings, const ScriptMaps &maps);
/// Returns a warning if the file name in a writer's `settings` varies only by seconds or minutes.
std::vector<SettingProblem> coarseNameWarnings(const PropertyTree &settings);

} // namespace millrace
