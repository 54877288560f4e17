// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/template_variables.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Makes `editor` list the matching `variables` while the user types after `${`. Enter, Tab or a
/// click inserts one. Does nothing unless `editor` is a QLineEdit or a QPlainTextEdit. UI thread
/// only.
void completeVariablesIn(QWidget *editor, std::function<std::vector<TemplateVariable>()> variables);

} // namespace millrace::ui
