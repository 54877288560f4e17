// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The Java methods that templates can call on strings, numbers, lists, maps and dates; see
/// docs/reference/templates.md. As in Velocity, numeric text converts to a number argument, and any
/// non-null value to a string argument. Unknown and failing methods are reported in
/// TemplateCall::outcome. Reentrant.

#include "engine/script/template/template_value.h"

namespace millrace {

/// Evaluates `$receiver.method(arguments)`. `receiver` must not be null.
TemplateCall callMethod(const TemplateValue &receiver, const QByteArray &method,
                        const TemplateArguments &arguments);
/// Evaluates `$receiver.name` by trying getName(), a map key, get("name") and isName().
TemplateCall readProperty(const TemplateValue &receiver, const QByteArray &name);
/// Evaluates `$receiver[index]`. A negative index counts from the end.
TemplateCall readIndex(const TemplateValue &receiver, const TemplateValue &index);

} // namespace millrace
