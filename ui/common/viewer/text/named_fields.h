// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/content_structure.h"
#include "ui/common/viewer/text/display_text.h"

#include <QHash>

namespace millrace::ui {

/// Identifies a part of a content, however that is laid out.
struct PartAddress
{
    FieldPath firstField;
    int levelsUp = 0; ///< From that field. 0 is the field itself.

    bool operator==(const PartAddress &) const = default;
};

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
    NamedFields(const QByteArray &content, const TextFormat &format,
                authoring::ContentExtent extent = authoring::ContentExtent::Whole);
    /// The ranges of the fields are positions in `text`.
    NamedFields(const DisplayText &text, const TextFormat &format);
    /// Likewise, but with the names and values that `text` had before masking.
    static NamedFields unmasked(DisplayText text, const TextFormat &format);

    /// Like the first constructor, but much faster for large XML. Its fields may then have no
    /// paths, which leaves only structure() and addressOf() of use.
    static NamedFields forComparing(const QByteArray &content, const TextFormat &format);

    /// Returns whether equal paths mean the same in both contents.
    bool isComparableTo(const NamedFields &other) const { return m_syntax == other.m_syntax; }
    /// Returns the fields in document order.
    const std::vector<Field> &all() const { return m_structure.fields; }
    const authoring::ContentStructure &structure() const { return m_structure; }
    /// Returns the syntax of the paths. For HL7 v2 in XML, for example, that is Hl7.
    TextKind kind() const { return m_kind; }
    /// Returns the address of a part of structure() other than the root.
    PartAddress addressOf(int part) const;
    /// Returns the part of structure() at `address`, or -1.
    int partAt(const PartAddress &address) const;
    /// Returns the field at `path`, or null.
    const Field *find(const FieldPath &path) const;
    /// Returns the value at `path`, which is empty if there is none.
    QString value(const FieldPath &path) const;
    /// Returns the first field that does not end before `position`, or null.
    const Field *from(int position) const;
    /// Returns the field that a click at `position` of `text` means, or null. A click on a name or
    /// a tag means the nearest value in its line.
    const Field *at(int position, const DisplayText &text) const;
    /// Returns a path that selects only `field`. Unlike its name, it has the index of a first item
    /// that is followed by others.
    QString exactPath(const Field &field) const;
    /// Like exactPath(), but names a repeated segment by its code if no other has that code.
    QString pathByCode(const Field &field) const;
    /// Returns the number of the field with the code of a segment, such as 3 for OBX, or 0.
    int codedField(const QString &segment) const;
    /// Returns what HL7 v2 calls `field`, or X12 its segment. Empty for anything else.
    QString description(const Field &field) const;

private:
    QString m_syntax;
    TextKind m_kind = TextKind::Plain;
    QString m_head; ///< The start of an HL7 v2 message, which has its version.
    authoring::ContentStructure m_structure;
    QHash<FieldPath, size_t> m_indexes;
};

} // namespace millrace::ui
