// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Validates filter rules and transformer steps without running them. Thread-safe.

#include "engine/model/config/channel_config.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/script/script_access.h"

#include <vector>

namespace millrace {

/// Whether a list of elements is a filter or a transformer.
enum class ElementList { Rules, Steps };

/// A reason why a rule or step does not compile.
struct ElementProblem
{
    Diagnostic diagnostic;
    QString sequenceNumber; ///< Identifies the element, even inside an Iterator.
    int line = 0; ///< 1-based line in the element's script, or 0.
    QString where; ///< For display, such as "step 2 'edit', line 3".
};

/// Returns at most one problem for each enabled element, whereas the compiler stops at the first.
/// Reads files like stepScript(). An element has a problem if its script cannot be generated
/// or has a syntax error.
std::vector<ElementProblem> checkElements(const std::vector<ScriptElement> &elements,
                                          ElementList list, const ScriptAccess &access);

/// A field of a rule or step that compiles, but probably does not mean what its author meant.
struct DoubtfulField
{
    QByteArray key; ///< The property, such as "values".
    Diagnostic diagnostic;
};

/// Returns the fields of a Rule Builder or Destination Set Filter whose operators combine with the
/// condition around them, because OIE inserts them without parentheses, and those that list
/// several values where only one counts.
std::vector<DoubtfulField> doubtfulFields(const ScriptElement &element);

/// Returns true if the user wrote the element's script, and false if it is generated from a form.
bool hasOwnScript(const ScriptElement &element);

/// Returns a display name such as "step 2 'edit'" for the element at 0-based `index`.
QString elementName(ElementList list, size_t index, const std::vector<ScriptElement> &elements);

} // namespace millrace
