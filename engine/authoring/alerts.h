// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Creates and edits alerts without storing them. Elements of an alert's document that Millrace
/// does not know are preserved. The functions are thread-safe.

#include "engine/base/result.h"
#include "engine/model/monitoring/alert.h"

namespace millrace::authoring {

/// Returns a disabled alert with a new ID and no actions. It fires when anything has needed
/// attention for ten minutes.
Alert newAlert(const QString &name);
/// Returns `alert` with a document that reflects its other members. Groups and actions may have
/// been changed or appended, but not removed.
Alert withUpdatedDocument(Alert alert);
/// Returns `alert`, whose document must be up to date, without an action that must exist.
Alert withoutAction(Alert alert, size_t group, size_t action);

/// Returns the alerts as an OIE file: one `<alertModel>`, or else a `<list>` of them.
QByteArray writeAlerts(const std::vector<Alert> &alerts);
/// Parses one `<alertModel>`. Fails with Invalid if it is malformed or has no ID or name.
Result<Alert> readAlert(const QByteArray &xml);

/// Returns the names of the variables that a subject or template can use.
QStringList alertVariables();

} // namespace millrace::authoring
