// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_spec.h"
#include "engine/model/config/property_tree.h"

#include <vector>

namespace millrace {

/// The syntax of delimited text. An empty delimiter or token in a channel file selects the default.
struct DelimitedFormat
{
    QByteArray columnDelimiter = ",";
    QByteArray recordDelimiter = "\n";
    std::vector<int> columnWidths; ///< In UTF-16 code units. Empty if columns are delimited.
    QByteArray quoteToken = "\"";
    QByteArray quoteEscapeToken = "\\";
    bool escapesWithDoubleQuote = true;
};

/// Controls the conversion of delimited text to XML.
struct DelimitedReadOptions
{
    DelimitedFormat format;
    QByteArrayList columnNames; ///< Columns without a name are called column1, column2, etc.
    bool numbersRows = false; ///< Whether rows are called row1, row2, etc.
    bool ignoresCr = true;
};

/// The settings of the Delimited Text data type. A plain value.
struct DelimitedProperties
{
    DelimitedReadOptions reading; ///< From `<serializationProperties>`.
    DelimitedFormat writing; ///< From `<deserializationProperties>`.
    /// Whether any setting of the group differs from its default, as spelled in the file.
    bool hasCustomReadOptions = false;
    bool hasCustomWriteOptions = false;

    /// Reads the settings, using defaults for missing elements. Fails with Invalid if a column
    /// width is not a number from 1 to 1,000,000.
    static Result<DelimitedProperties> from(const PropertyTree &tree);
    /// Describes the settings for the channel editor.
    static std::vector<PropertySpec> specs();
};

} // namespace millrace
