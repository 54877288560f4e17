// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the fields of the inbound message that a row, rule or script reads. The functions are
/// thread-safe and cannot fail.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring {

/// A field, and what a step expects of its value. A plain value.
struct ReadField
{
    /// A test with one of its constants.
    struct Comparison
    {
        ConditionTest test = ConditionTest::OneOf;
        QStringList values = {};
    };

    mapping::Path path;
    bool isDate = false;
    bool isNumber = false;
    QStringList codes = {}; ///< Those that a table of codes lists.
    std::optional<Comparison> comparison = {};
};

/// Returns each field once, the sources first. The rows inside a loop are left out.
std::vector<ReadField> fieldsOfRow(const mapping::Row &row);
/// Likewise, for any rule or step. An Iterator includes its steps.
std::vector<ReadField> fieldsOfStep(const PropertyTree &step);
/// Likewise, for JavaScript. It follows `msg` through variables and `for each`, but finds no name
/// that is computed.
std::vector<ReadField> fieldsOfScript(const QString &script);

} // namespace millrace::authoring
