// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes an outbound template of an example message. UI thread only.

#include "engine/authoring/template_values.h"

#include <functional>

class QWidget;

namespace millrace::ui {

using TemplateValues = std::vector<authoring::TemplateValue>;

/// Returns the rows that a template with these `values` needs, if it has the data type `dataType`.
/// They generate its time and control ID, and clear the numbers and Booleans that are not kept.
std::vector<authoring::mapping::Row> rowsForExample(const QString &dataType,
                                                    const QByteArray &example,
                                                    const TemplateValues &values);

/// Opens a dialog that lists `values` with check boxes, and calls `accept` with the user's choice.
void askForKeptValues(QWidget *parent, const TemplateValues &values,
                      const std::function<void(const TemplateValues &)> &accept);

} // namespace millrace::ui
