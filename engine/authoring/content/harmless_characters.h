// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/data_format.h"
#include "engine/model/message/outline.h"

namespace millrace::authoring {

/// Whether the words that accompany the codes of HL7 v2, such as "Glucose", count as harmless.
enum class CodeTexts { Shown, Hidden };

/// Returns for each character of a content whether it is known to reveal nothing about a patient:
/// the markup of XML, JSON, X12 and HL7 v2, and those of `fields` that classifyValues() takes for
/// codes, labels or references. `fields` has positions in `text`. Thread-safe.
std::vector<bool> harmlessCharacters(const QString &text, TextKind kind,
                                     const std::vector<FieldRange> &fields, CodeTexts codeTexts);

} // namespace millrace::authoring
