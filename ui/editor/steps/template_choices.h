// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes the empty structure of an HL7 v2 message or a FHIR resource the outbound template. The
/// edits are for ChannelDocument::edit(), and the dialogs for the UI thread.

#include "ui/common/document/step_edits.h"

#include "ui/common/document/table_edits.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Sets `content` as the template, together with its data type and the `rows` that it needs.
void setTemplateOfType(PropertyTree &document, const StepList &list, const QString &dataType,
                       const QByteArray &content, const std::vector<mapping::Row> &rows = {});
/// Sets the template of a type such as "ORU^R01", with rows for the time and ID in its MSH.
void setHl7Template(PropertyTree &document, const StepList &list, const QString &version,
                    const QString &type);
/// Sets the template of `resource`, with a last step that removes empty values. A connector that
/// still has the default content type gets that of FHIR.
void setFhirResource(PropertyTree &document, const StepList &list, const QString &resource);
/// Adds an entry for `resource` to the template `bundle`, with a row for its `fullUrl`.
void addBundleResource(PropertyTree &document, const StepList &list, const QByteArray &bundle,
                       const QString &resource);

/// Opens a dialog that calls `accept` with a version and a type.
void askForHl7Type(QWidget *parent,
                   const std::function<void(const QString &, const QString &)> &accept);
/// Opens a dialog with `label` that calls `accept` with the name of a resource.
void askForFhirResource(QWidget *parent, const QString &label,
                        const std::function<void(const QString &)> &accept);

} // namespace millrace::ui
