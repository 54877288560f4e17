// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/table.h"
#include "engine/model/config/channel_config.h"

#include <memory>

namespace millrace::authoring {

/// Makes copies of one message in which a field is different. All other bytes stay as they are. A
/// path without an index stands for all items. Immutable and thread-safe.
class CaseEditor
{
public:
    /// What happens to a field.
    enum class Change {
        Text, ///< It gets the given text. In HL7, only its first part does.
        Whole, ///< It gets the given text in place of all its parts.
        Absent, ///< It is removed, in HL7 and X12 with its segment.
        Repeated, ///< It is followed by a copy that has the given text.
        RepeatedSegment, ///< Likewise, for its segment or its order.
        Null,
        Parts, ///< The given text is followed by further components or subcomponents.
        Escaped, ///< The given text is followed by a character that its format has to escape.
    };

    virtual ~CaseEditor() = default;

    /// Returns the values of `field`, as the message spells them in HL7 and X12. There are none if
    /// its segment or element is missing.
    virtual QStringList values(const mapping::Path &field) const = 0;
    /// Returns the first value that is not empty, and of that only what Change::Text replaces.
    virtual QString firstText(const mapping::Path &field) const = 0;
    /// Returns the name of the HL7 data type of `field`, or an empty string.
    virtual QString dataType(const mapping::Path &) const { return {}; }
    /// Returns the name of the segment of `field`, or an empty string in other formats.
    virtual QString segmentOf(const mapping::Path &) const { return {}; }
    /// Returns the changed message, or nothing if the format or the field does not allow that.
    virtual std::optional<QByteArray> changed(const mapping::Path &field, Change change,
                                              const QString &text) const = 0;
};

/// Returns an editor for HL7 v2 in ER7 or for X12, or null if `message` has no such header.
std::unique_ptr<CaseEditor> segmentCaseEditor(const QByteArray &message);
/// Returns an editor for JSON, XML or CSV, or null if `message` is none of those or too large.
std::unique_ptr<CaseEditor> nodeCaseEditor(const QByteArray &message, const DataTypeConfig &type,
                                           const mapping::Table &formats);

} // namespace millrace::authoring
