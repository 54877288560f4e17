// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Formats the JSON of a command for a reader. Nothing is shortened, what is empty is left out, and
/// the lines are safe to print on a terminal.

#include "app/cli/commands/record_layout.h"

#include <QJsonObject>

namespace millrace::commands {

/// Returns a line such as "Freed bytes: 4096" for each value, with nested ones indented. A message
/// of messageToJson() lists its stages in their order.
/// Values are wrapped to `width`, except for content and other data of the user.
QStringList recordLines(const QJsonObject &record, const RecordLayout &layout, int width);

/// Returns the messages of traceJson(), each indented below the connector that has sent it.
QStringList traceLines(const QJsonObject &trace);

/// Returns whether `value` is an array without items. Do not compare with QJsonArray() instead:
/// in Qt 6.8, that also equals every value that is not an array.
bool isEmptyArray(const QJsonValue &value);

} // namespace millrace::commands
