// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes the tree of a sample or template describe its format. The functions are thread-safe and
/// cannot fail.

#include "ui/editor/steps/sample_tree.h"

namespace millrace::ui {

/// What a tree gets beyond the nodes of its message.
struct TreeOptions
{
    enum class Absent {
        None,
        Fields, ///< The HL7 fields and components of the first segment of each name.
        All, ///< Also the segments of the HL7 message type, and the elements of FHIR.
    };

    mapping::Format format;
    Absent absent = Absent::None;
    int csvRow = 0; ///< The only row that is shown. The header is not counted.
    std::vector<mapping::Path> targets = {}; ///< See addFhirElements().

    bool operator==(const TreeOptions &) const = default;
};

/// Gives each node its NodeFacts::field, names CSV columns by their header, and adds absent nodes.
/// `content` is the message before it was serialized.
void describeFormat(SampleTree &tree, const QByteArray &content, const TreeOptions &options);

/// Appends a branch with the names and values of map entries, unless there are none.
void addVariables(SampleTree &tree, const QMap<QString, QString> &variables);

/// Returns the values in the described tree of an output. The entries of a FHIR Bundle get the
/// indexes of those with the same resources in `outboundTemplate`.
OutputValues outputValues(const SampleTree &output, const QByteArray &outboundTemplate);

} // namespace millrace::ui
