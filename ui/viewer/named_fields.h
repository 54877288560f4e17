// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/field_comparison.h"
#include "ui/viewer/display_text.h"

#include <QHash>

namespace millrace::ui {

/// The values of a content of any data type, by path. HL7 v2, EDI and delimited text have the same
/// paths as the XML that scripts see of them, so a field can be found in every stage.
///
/// Malformed content gives its lines. Immutable, and usable from any thread.
class NamedFields
{
public:
    using Field = authoring::ContentField;

    NamedFields() = default;
    /// The ranges of the fields are byte offsets into `content`.
    NamedFields(const QByteArray &content, const TextFormat &format);
    /// The ranges of the fields are positions in `text`.
    NamedFields(const DisplayText &text, const TextFormat &format);

    /// Returns whether equal paths mean the same in both contents.
    bool isComparableTo(const NamedFields &other) const { return m_syntax == other.m_syntax; }
    /// Returns the fields in document order.
    const std::vector<Field> &all() const { return m_fields; }
    /// Returns the field at `path`, or null.
    const Field *find(const FieldPath &path) const;
    /// Returns the value at `path`, which is empty if there is none.
    QString value(const FieldPath &path) const;
    /// Returns the first field that does not end before `position`, or null.
    const Field *from(int position) const;
    /// Returns the field that corresponds to `field` of `other`. If there is none, as for an added
    /// segment, a field shortly before it is used. Returns null if that fails too.
    const Field *counterpart(const NamedFields &other, const Field &field) const;
    /// Returns what HL7 v2 calls `field`, or X12 its segment. Empty for anything else.
    QString description(const Field &field) const;

private:
    QString m_syntax;
    QString m_root; ///< The root element of other XML, with a slash.
    QString m_head; ///< The start of an HL7 v2 message, which has its version.
    std::vector<Field> m_fields;
    QHash<FieldPath, size_t> m_indexes;
};

} // namespace millrace::ui
