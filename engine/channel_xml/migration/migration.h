// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <QStringList>
#include <QVersionNumber>

namespace millrace {

/// Returns the version that `tree` declares, or a null version. Thread-safe.
QVersionNumber declaredVersion(const PropertyTree &tree);

/// Converts the parts of an export that versions 2.0 to 3.4 wrote to the current format, keeping
/// their behavior. Older and newer parts are left unchanged. See docs/reference/channel_files.md.
///
/// Returns the migration report, which is empty if nothing was converted and quotes no setting's
/// value. Cannot fail: malformed values are carried over for validation to refuse. Reentrant.
///
/// `items`, unless null, receives the lines of the report that only say what was converted.
QStringList migrateExport(PropertyTree &root, QStringList *items = nullptr);

} // namespace millrace
