// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/template/template_value.h"

namespace millrace {

/// Returns whether the class of `receiver` is known to have a public method of this name in OIE.
/// This tells a call that templates lack from one that Velocity leaves as text too. Reentrant.
bool javaHasMethod(const TemplateValue &receiver, const QByteArray &method);

} // namespace millrace
