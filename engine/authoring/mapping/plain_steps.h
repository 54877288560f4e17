// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The steps of constants and plain copies in an HL7 message that is changed in place. They are a
/// few lines of E4X, and need no functions. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/scope.h"

namespace millrace::authoring::mapping {

/// Returns the script for `assignment`, or nothing if only the functions can do all that it means.
std::optional<QString> plainScript(const Assignment &assignment, const Scope &scope);

/// Returns the assignment that plainScript() may have made `script` of.
std::optional<Assignment> guessPlainAssignment(const QString &script);

/// Returns whether OIE puts the field that a plain step creates in its place, although the
/// generated rows in `earlier` have run. It writes fields in the order in which they were created.
bool staysInOrder(const Assignment &assignment, const std::vector<Row> &earlier);

} // namespace millrace::authoring::mapping
