// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Generates the JavaScript for transformer steps and filter rules. Thread-safe.

#include "engine/base/result.h"
#include "engine/model/channel_config.h"
#include "engine/script/script_access.h"

#include <QByteArray>

namespace millrace {

/// Returns the statements of a step. Fails with Invalid for an unknown type or bad setting, and
/// with NotFound or Io if an External Script's file cannot be read.
Result<QByteArray> stepScript(const ScriptElement &step);
/// Returns a function body that returns whether the rule accepts the message. Fails like
/// stepScript().
Result<QByteArray> ruleScript(const ScriptElement &rule);
/// Calls stepScript() or ruleScript(), depending on the element's type.
Result<QByteArray> elementScript(const ScriptElement &element);

/// Returns the children of an Iterator, including disabled ones. Empty for other types.
std::vector<ScriptElement> childElements(const ScriptElement &element);

/// Returns the element's class name without the package, such as "RuleBuilderRule".
QByteArray elementKind(const ScriptElement &element);

/// Returns the paths that the enabled External Scripts name, including those in Iterators.
QStringList scriptFiles(const std::vector<ScriptElement> &elements);

/// Fails with Invalid if an enabled External Script names a protected file, whose text a script
/// could otherwise obtain from an error or a function.
Result<void> checkScriptFiles(const std::vector<ScriptElement> &elements,
                              const ScriptAccess &access);

} // namespace millrace
