// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/template/template_value.h"

namespace millrace {

/// Calls a java.lang.String method on the UTF-8 `text` for a template. The outcome is NoSuchMethod
/// for an unknown name or signature, and Failed if Java would throw or the result is too large.
/// Thread-safe.
TemplateCall callString(const QByteArray &text, const QByteArray &method,
                        const TemplateArguments &arguments);

} // namespace millrace
