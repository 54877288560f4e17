// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The script objects for variable maps: `channelMap.get('k')`, `channelMap.k` and `$('k')`.
/// Misuse, such as writing to a read-only map, throws in the script. Use only on the thread that
/// holds the runtime. The caller owns returned values.

#include "engine/script/realm/host.h"

namespace millrace {

/// Registers the map class. Call once per context, before the other functions.
void installMapObjects(JSContext *context);
/// Creates an object that accesses the map `kind` of whichever run is current.
JSValue newMapObject(JSContext *context, MapKind kind);
/// Creates a read-only copy of `values`, for the maps of another connector message.
JSValue newMapView(JSContext *context, const ValueMap &values);

/// Returns whether `value` is a variable map or a view of one.
bool isMapObject(JSValueConst value);
/// Returns whether `value` is the global map or the global channel map.
bool isSharedMap(JSValueConst value);

/// Defines `$`, `$s`, `$co`, `$c`, `$r`, `$gc`, `$g` and `$cfg` on `target`.
void installMapShortcuts(JSContext *context, JSValueConst target);

/// Whether the run keeps tracking its live values after they are stored.
enum class LiveValues { Keep, Release };
/// Writes the current state of the run's live values to their maps. Never fails: a value that
/// cannot be converted is stored as text.
void storeLiveValues(Host &host, LiveValues after);

} // namespace millrace
