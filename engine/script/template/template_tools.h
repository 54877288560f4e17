// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The tools that OIE provides to every template: `date`, `JsonUtil` and `XmlUtil`. See
/// docs/reference/templates.md. Reentrant.

#include "engine/script/template/template_value.h"

namespace millrace {

/// Returns the tool called `name`, or nullopt if there is none.
std::optional<TemplateValue> findTemplateTool(const QByteArray &name);

/// Formats `time` in the local zone with a SimpleDateFormat pattern. Returns null if the pattern is
/// invalid.
TemplateValue formattedDate(const QByteArray &pattern, Timestamp time);

/// Returns a java.util.Calendar in the local zone.
TemplateValue templateCalendar(Timestamp time);
/// Returns the field with this number in java.util.Calendar, or nullopt if it is not supported.
std::optional<qint32> calendarField(Timestamp time, qint32 field);

} // namespace millrace
