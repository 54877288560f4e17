// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds where a value comes from if the format has changed. Thread-safe; nothing can fail.

#include "engine/authoring/mapping/table.h"
#include "ui/common/viewer/text/named_fields.h"

#include <map>

namespace millrace::ui {

/// Finds the fields of a content that have a value. That is a hint at an origin, and no proof.
class EqualValues
{
public:
    /// `fields` must outlive this object.
    explicit EqualValues(const NamedFields &fields);

    /// Returns the parts whose value is that of `part` of `other`, in document order. If there are
    /// none, upper and lower case and the punctuation of an ISO date do not count.
    std::vector<int> find(const NamedFields &other, int part) const;

private:
    const NamedFields &m_fields;
    QHash<QString, std::vector<int>> m_parts;
};

/// Returns the value of `field` without the quotes of JSON and the usual escapes of HL7 v2.
QString plainValue(const NamedFields &fields, const NamedFields::Field &field);

/// Returns the path of `field` as a script or a mapping row has it, without the groups of HL7 v2.
authoring::mapping::Path scriptPathOf(const NamedFields &fields, const NamedFields::Field &field);

/// For the parts of `output` that the top-level `row` has `written`, returns the parts of `input`
/// that it has read for them. A constant has none. What the row leaves in doubt is left out.
std::map<int, std::vector<int>> mappedSources(const authoring::mapping::Table &table,
                                              const authoring::mapping::Row &row,
                                              const NamedFields &input, const NamedFields &output,
                                              const std::vector<int> &written);

} // namespace millrace::ui
