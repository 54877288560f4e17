// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <vector>

namespace millrace::ui {

/// A value of an HL7 v2 table.
struct Hl7Code
{
    QString code; ///< For example "F".
    QString meaning; ///< For example "Female". Not translated.
};

/// Returns the codes of a table, or none if the standard suggests none. Sites may use others. The
/// tables are loaded on first use. Thread-safe.
const std::vector<Hl7Code> &hl7Codes(int table);
/// Returns the meaning of `code` in a table, or an empty string. Thread-safe.
QString hl7CodeMeaning(int table, const QString &code);

} // namespace millrace::ui
