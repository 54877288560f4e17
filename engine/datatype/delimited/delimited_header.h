// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compares the header row of a batch with the one that its channel was made for. Reentrant.

#include "engine/model/config/property_tree.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/values/value.h"

#include <QStringList>

namespace millrace {

/// Returns the titles that recordHeader() has put into the `properties` of a data type, or none.
QStringList recordedHeader(const PropertyTree &properties);

/// Returns the titles with which the header of a batch is compared: the recorded ones, or else the
/// Column names. Returns none if the data type with these `properties` skips no header.
QStringList expectedHeader(const PropertyTree &properties);

/// Records `titles` in a comment of the batch script. OIE keeps that, but refuses unknown elements.
void recordHeader(PropertyTree &properties, const QStringList &titles);

/// Returns `title` with an underscore for what OIE's editor does not allow in a Column name.
QString columnNameFor(QString title);

/// How a row differs from the recorded header. Case, quotes, spaces and appended columns do not
/// count.
struct HeaderComparison
{
    /// A title may also be a result of columnNameFor(). An empty one, or "column3", matches
    /// anything.
    HeaderComparison(const QStringList &titles, const QStringList &row);

    /// Returns the warning for the messages below the row, if any. It quotes no cell.
    std::optional<Diagnostic> warning() const;
    /// Returns whether the row is more likely a record than a header.
    bool isData() const;
    /// Returns whether the row has so many of the titles that this is no coincidence.
    bool hasMostTitles() const { return found >= 2 && found > missing.size(); }

    qsizetype found = 0; ///< The number of titles that the row has in any column.
    QStringList moved;
    QStringList missing;
    /// If a title has moved, the row with an empty text for each cell that is not a known title.
    QStringList order;
    bool hasNumber = false; ///< Whether a cell that is no title has digits and no letters.
};

/// Keeps HeaderComparison::order in the source map of a row, where reprocessing finds it too.
void recordColumnOrder(ValueMap &sourceMap, const QStringList &order);
/// Returns a warning if the recorded order has one of `titles` at another position.
std::optional<Diagnostic> movedColumnWarning(const ValueMap &sourceMap, const QStringList &titles);

} // namespace millrace
