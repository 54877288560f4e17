// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Generates the JavaScript for transformer steps and filter rules. Thread-safe.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/script/script_access.h"

#include <QByteArray>

namespace millrace {

/// Returns the statements of a step. This is the only place that reads the file of an External
/// Script, because its text reaches errors and warnings. A file that `access` does not allow is not
/// opened, and a statement that throws stands in for it.
///
/// Fails with Invalid for an unknown type, a bad setting or a protected file, and with NotFound or
/// Io if the file is missing or cannot be read.
Result<QByteArray> stepScript(const ScriptElement &step, const ScriptAccess &access);
/// Returns a function body that returns whether the rule accepts the message. Reads files and fails
/// like stepScript().
Result<QByteArray> ruleScript(const ScriptElement &rule, const ScriptAccess &access);
/// Calls stepScript() or ruleScript(), depending on the element's type.
Result<QByteArray> elementScript(const ScriptElement &element, const ScriptAccess &access);

/// Returns the children of an Iterator, including disabled ones. Empty for other types.
std::vector<ScriptElement> childElements(const ScriptElement &element);

/// Returns the element's class name without the package, such as "RuleBuilderRule".
QByteArray elementKind(const ScriptElement &element);

/// Returns the paths that the enabled External Scripts name, including those in Iterators.
QStringList scriptFiles(const std::vector<ScriptElement> &elements);

/// Returns those of the element's scriptFiles() that `access` does not allow.
QStringList withheldScriptFiles(const ScriptElement &element, const ScriptAccess &access);

} // namespace millrace
