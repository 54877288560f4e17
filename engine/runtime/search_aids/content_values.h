// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lists the values in HL7 v2, X12, XML, JSON and records such as CSV, with the paths by which a
/// search finds them. The functions are thread-safe.

#include "engine/runtime/search_aids/message_sample.h"

#include "engine/model/message/outline.h"

namespace millrace::search_aids {

/// A value without parts, as a condition sees it.
struct ContentValue
{
    QString value;
    QString path; ///< Without positions, and for HL7 and X12 without a final ".1".
    FieldPath field = {}; ///< Has a segment only in HL7 and X12.
    bool isComponent = false; ///< Whether its field has several components here.
    QString title = {}; ///< The name of its element or member, or the title of its column.
    /// If a code says what the value means, as OBX-3 does for OBX-5, its path, value and text.
    QString codePath = {};
    QString code = {};
    QString codeText = {};

    /// Returns `path`, with the ".1" of a first component.
    QString shownPath() const;
    /// Returns the name that the standard gives its field, or else `title`.
    QString name() const;
};

/// Returns the values that are not blank and that `isWanted`, in their order. Credentials, and the
/// titles in the header of CSV, are left out.
std::vector<ContentValue> valuesIn(const StageContent &content,
                                   const std::function<bool(QStringView)> &isWanted);

/// Returns whether `value` fits into a line of a search, and has no credential.
bool canBeOffered(const QString &value);

} // namespace millrace::search_aids
