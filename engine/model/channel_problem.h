// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The results of validating a channel, as plain values. The Problems panel and deployment use the
/// same validation.

#include "engine/base/ids.h"
#include "engine/base/literals.h"

#include <QString>

#include <algorithm>
#include <optional>
#include <vector>

namespace millrace {

/// An error prevents deployment; a warning does not.
enum class ProblemSeverity { Error, Warning };

/// The category of a problem.
enum class ProblemKind {
    Name, ///< A duplicate name.
    Storage, ///< The storage mode does not support an enabled queue.
    ConnectorType, ///< An unknown connector type.
    DataType, ///< An unknown data type or invalid data type settings.
    Property, ///< An invalid connector setting.
    Attachments, ///< An invalid attachment handler.
    Batch, ///< Process Batch is enabled, but batches cannot be split.
    Step, ///< An unknown or invalid step or rule.
    Script, ///< A syntax error.
    File, ///< The file of an External Script cannot be read.
    Folder, ///< A directory is missing or not writable.
    Dependency, ///< A missing or cyclic channel dependency.
    PortClash,
    Destination, ///< A reference to an unknown destination.
    TargetChannel, ///< A connector routes to an unknown channel.
    Response, ///< The response variable is never set, or a source queue is advisable.
    Variable, ///< A variable is never set.
    Word, ///< An undefined identifier, probably text without quotes.
    Function, ///< A call to an undefined function.
    Unreachable, ///< A destination's peer accepts no connection.
    Setting, ///< An unknown, malformed or unsupported element of the channel file.
    Pruning, ///< The Data Pruner is not set up to do what the channel asks.
    Java, ///< A Java class, a resource or the JVM is not available.
    Portability, ///< Something that works here does not work on OIE.
};

/// The part of the channel editor that shows a problem. The last three are outside any channel.
enum class ProblemPart {
    Summary,
    Storage,
    DataTypes,
    Attachments,
    Dependencies,
    Properties,
    Filter,
    Transformer,
    ResponseTransformer,
    Scripts,
    CodeTemplate,
    GlobalScripts,
    LinkedFolder
};

/// Identifies the setting or script line that has a problem.
struct ProblemLocation
{
    std::optional<MetaDataId> connector; ///< Unset for the channel itself.
    ProblemPart part = ProblemPart::Summary;
    /// A PropertySpec::key, the sequence number of a step or rule ("0-1"), a script name ("Deploy",
    /// "Undeploy", "Preprocessor" or "Postprocessor") or a code template's ID, depending on `part`.
    QString item = {};
    int line = 0; ///< In the user's script, from 1. Zero means the whole item.
    /// The field of a step or rule, such as "mapping". For the tables "values" and "replacements",
    /// `line` is the row.
    QByteArray field = {};

    bool isInChannel() const { return part <= ProblemPart::Scripts; }
    bool operator==(const ProblemLocation &) const = default;
};

/// One error or warning about a channel, or about what channels share.
struct ChannelProblem
{
    ProblemSeverity severity = ProblemSeverity::Error;
    ProblemKind kind = ProblemKind::Property;
    ProblemLocation location;
    QString where; ///< The location for display. May be empty.
    QString text; ///< The description. Starts in lower case if it follows `where`.
    /// Identifies a cause that several channels can have in common, and that has one remedy, such
    /// as a missing configuration key. Otherwise empty.
    QString cause = {};

    bool isError() const { return severity == ProblemSeverity::Error; }
    /// Returns the location and the description as one message.
    QString sentence() const { return where.isEmpty() ? text : where + u": "_s + text; }
    bool operator==(const ChannelProblem &) const = default;
};

/// Returns a pointer to the first error in `problems`, or null if there is none.
inline const ChannelProblem *firstError(const std::vector<ChannelProblem> &problems)
{
    const auto found = std::find_if(
        problems.begin(), problems.end(),
        [](const ChannelProblem &problem) { return problem.isError(); });
    return found == problems.end() ? nullptr : &*found;
}

} // namespace millrace
