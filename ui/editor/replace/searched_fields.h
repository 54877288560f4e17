// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The texts of a document as its editors show them: the cells of a mapping table in place of its
/// generated code, and the HL7 fields of rules and steps also as in "PID-3.1". Thread-safe.

#include "engine/authoring/document_fields.h"

namespace millrace::ui {

/// Returns the fields that can be searched and replaced. A cell has no path. The notation of an
/// expression follows that, and has the same path.
std::vector<authoring::DocumentField> searchedFields(const PropertyTree &document);

/// A new text for one of those fields.
struct FieldEdit
{
    authoring::DocumentField field; ///< Has the text before the edit.
    QString text;
};

/// Applies `edits`. Returns the titles of those that were left out, because their field has changed
/// or cannot have that text.
QStringList applyFieldEdits(PropertyTree &document, const std::vector<FieldEdit> &edits);

} // namespace millrace::ui
