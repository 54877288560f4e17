// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Exposes messages and map values to templates. Results are valid for one rendering. The functions
/// cannot fail and can be called from any thread.

#include "engine/model/message/message.h"
#include "engine/script/template/template_value.h"

namespace millrace {

/// Converts a map value. Arrays, objects and dates behave as Java's List, Map and Date; XML becomes
/// text.
TemplateValue toTemplateValue(const Value &value);
/// Like toTemplateValue(), for an entry of a global map. May wait for a script.
TemplateValue currentTemplateValue(const Value &entry);
/// Returns the `$message` object. `message` must outlive it.
TemplateValue messageTemplateValue(const ConnectorMessage &message, const QString &serverId);

} // namespace millrace
