// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/scripts/script_reference.h"
#include "engine/model/scripts/script_symbols.h"

/// \file
/// Syntax checks, code generation and completion data for script editors. The functions are
/// thread-safe, take milliseconds and never run a script.

namespace millrace::authoring {

/// Returns the first syntax error in `script`, or nothing if it compiles.
std::optional<ScriptProblem> checkScript(const QString &script);

/// Whether the files of External Scripts are read. An untrusted channel can name any file.
enum class ScriptFiles { Withheld, Read };

/// Returns the JavaScript generated for a step or rule, including the children of an Iterator. A
/// statement that throws stands in for a withheld file. Fails with Invalid for bad settings, and
/// with NotFound or Io if the local file of an External Script is missing or cannot be read.
Result<QByteArray> generatedScript(const ScriptElement &element,
                                   ScriptFiles files = ScriptFiles::Withheld);

/// Returns the global variables and functions listed in docs/reference/script_reference.md.
const std::vector<ScriptName> &scriptNames();

/// Returns the methods and properties of the types in ScriptName::type.
const std::vector<ScriptMember> &scriptMembers();

/// Returns the ScriptMember::type of what a function or class such as "db.executeCachedQuery" or
/// "java.util.ArrayList" gives, or an empty string if that is not known.
QString scriptResultType(const QString &function);

/// Returns the sorted, fully qualified names of the built-in Java classes.
const QStringList &javaClassNames();

/// Returns the map keys and functions that `script` names, without running it. Comments and
/// literals are not searched, and lines with lexical errors are skipped.
ScriptSymbols scriptSymbols(const QByteArray &script);

} // namespace millrace::authoring
