// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares message contents field by field. The functions accept any bytes, cannot fail and are
/// thread-safe. They take linear time, so large content belongs on a worker thread.

#include "engine/authoring/content/outline.h"

namespace millrace::authoring {

/// One value of a content.
struct ContentField
{
    /// Outside HL7 v2 fields, the field number of the path is 0 and its segment is the whole name.
    FieldRange range;
    QString value;

    /// Returns a name such as "PID-5.1", "Patient/name[2]/@use", "entry[0]/id" or "line 3". It is
    /// empty for a text of one line.
    QString name() const { return range.path.field == 0 ? range.path.segment : range.name(); }
};

/// Returns the values of `content` in document order. JSON strings keep their quotes, and empty XML
/// elements and JSON containers have their markup as value. Plain or malformed text gives its
/// lines.
std::vector<ContentField> contentFields(const QByteArray &content, const TextFormat &format);

/// A field of two contents whose values differ. A side that lacks the field is null.
struct FieldChange
{
    const ContentField *before = nullptr;
    const ContentField *after = nullptr;
};

/// Returns the changed fields in the order of `after`, followed by those that only `before` has.
/// An empty field equals a missing one. The results point into the arguments.
std::vector<FieldChange> changedFields(const std::vector<ContentField> &before,
                                       const std::vector<ContentField> &after);

/// A difference between two contents.
struct ContentDifference
{
    /// A ContentField::name(), "(order)", "(line ends)", or empty for the whole content.
    QString field;
    QString before;
    QString after;

    bool operator==(const ContentDifference &) const = default;
};

/// Returns the differences in meaning between two contents: changed fields, and changes to their
/// order or to the line ends where the format depends on them. Trailing empty fields, XML and JSON
/// layout and the order of attributes and JSON members do not count. The kind of `format` is
/// replaced by what textKindOf() detects.
std::vector<ContentDifference> compareContents(const QByteArray &before, const QByteArray &after,
                                               TextFormat format);

} // namespace millrace::authoring
