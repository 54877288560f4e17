// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes the API available to scripts, for code completion and for generating
/// docs/reference/script_reference.md. The data is constant; these functions are thread-safe and
/// cannot fail.

#include "engine/model/scripts/script_reference.h"

#include <QByteArray>

namespace millrace {

/// Returns the global names by group, each followed by its members.
const std::vector<ScriptName> &scriptNames();
/// Returns the members of each ScriptName::type and of common JavaScript types.
const std::vector<ScriptMember> &scriptMembers();
/// Returns the ScriptMember::type of what a function or class such as "db.executeCachedQuery" or
/// "java.util.ArrayList" gives, or an empty string if that is not known.
QString scriptResultType(const QString &function);

/// Returns a display name such as "Source filter and transformer".
QString codeContextLabel(CodeContext context);

/// Renders both tables as Markdown.
QByteArray scriptReferencePage();

} // namespace millrace
