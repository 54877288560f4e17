// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Gives contents of all data types one form, in which they can be compared. The functions accept
/// any bytes, cannot fail and are thread-safe. They take linear time.

#include "engine/authoring/content/outline.h"

namespace millrace::authoring {

/// One value of a content.
struct ContentField
{
    /// Outside HL7 v2 fields, the field number of the path is 0 and its segment is the whole name.
    FieldRange range;
    QString value;

    /// Returns a FieldSelector's path such as "/Patient/name[2]/@use" or "$.entry[0].id", or "line
    /// 3". It is empty for a text of one line.
    QString name() const { return range.path.field == 0 ? range.path.segment : range.name(); }
};

/// Returns the values of `content` in document order. JSON strings keep their quotes, and empty XML
/// elements and JSON containers have their markup as value. Plain or malformed text gives its
/// lines.
std::vector<ContentField> contentFields(const QByteArray &content, const TextFormat &format);

/// Returns a name such as "OBX[2]". The first has no number.
QString numberedName(const QString &name, int number);
/// Removes the first line from `text`, and returns it without its CR, LF or CRLF.
QByteArrayView takeLine(QByteArrayView &text);

/// Returns the slashedPath() or slashedEdiPath() of a field of a content in `format`.
QString slashedName(const QString &name, const TextFormat &format);

/// A value, or something that contains at least one.
struct ContentPart
{
    enum class Role : char {
        Segment, ///< Of HL7 v2 or EDI, or a row.
        Item, ///< A repetition, an XML element, an item of an array, or a line.
        Member, ///< A JSON member that is an object or an array.
        Field, ///< The repetitions of an HL7 v2 field. An empty one equals a missing one.
        Value,
        SetId, ///< A value that only numbers its segment.
        Markup, ///< Stands in for the value of something empty, such as `<a/>`.
    };

    Role role = Role::Member;
    /// Only parts with the same name and number can correspond. Neither says which item it is.
    QString name = {};
    qint64 number = 0;
    int start = 0; ///< In the same unit as the ranges of the fields.
    int end = 0;
    int nameLength = 0; ///< How much of the name of its first field names it, outside HL7 v2.
    int parent = -1;
    int next = 0; ///< The index after its last descendant.
    int firstField = 0;
    int lastField = 0;
    size_t kind = 0; ///< A hash of its name and number, and those of its ancestors.
    size_t hash = 0; ///< Of its kind and content, without set IDs. 0 if it counts as missing.

    /// Returns whether it is in a list, where order matters and names can repeat.
    bool isItem() const { return role <= Role::Item; }
    bool isValue() const { return role >= Role::Value; }
};

/// A content as a tree. Parts are identified by their index, and -1 stands for none.
struct ContentStructure
{
    std::vector<ContentField> fields; ///< In document order.
    std::vector<ContentPart> parts = {ContentPart()}; ///< Likewise. The first is the root.
    bool isLines = false; ///< Whether the content is plain or malformed text.

    const ContentPart &part(int index) const { return parts[size_t(index)]; }
    /// Returns the first field of a part other than the root.
    const ContentField &fieldOf(int index) const { return fields[size_t(part(index).firstField)]; }
    /// Returns the part for one of `fields`. A trailing empty repetition has none.
    int partOf(const ContentField &field) const;
    /// Returns the text of a value. It is empty for -1, for markup and for other parts.
    const QString &valueOf(int index) const;
    /// Returns a name such as "OBX[2]", "PID-3[2]" or "$.entry[0].id".
    QString nameOf(int index) const;
    /// Returns the value of a part that has only one, or else its text in `content`.
    QString textOf(int index, const QByteArray &content) const;
    /// Returns the position of each item in its list, from 1, by the index of its part.
    std::vector<int> positions() const;
};

/// Whether a content is only the start of a message, so that it need not be well-formed.
enum class ContentExtent { Whole, Start };

/// Returns the structure of `content`, with the fields of contentFields().
ContentStructure contentStructure(const QByteArray &content, const TextFormat &format,
                                  ContentExtent extent = ContentExtent::Whole);
/// Like contentStructure() for XML, but leaves the paths of the fields empty, because they take
/// most of the time and memory. ContentStructure::nameOf() still works, but slowly.
ContentStructure xmlStructureWithoutPaths(const QByteArray &xml);
/// Returns the structure of `fields` of `content`, which have paths like those of HL7 v2.
ContentStructure segmentStructure(std::vector<ContentField> fields, const QByteArray &content);
/// Returns the structure of the delimited text that scripts see as `xml`.
ContentStructure rowStructure(const QByteArray &xml);

} // namespace millrace::authoring
