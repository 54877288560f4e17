// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The results of validating a channel, as plain values. The Problems panel and deployment use the
/// same validation.

#include "engine/base/ids.h"
#include "engine/base/literals.h"
#include "engine/model/diagnostics/diagnostic_table.h"

#include <QString>

#include <algorithm>
#include <optional>
#include <vector>

namespace millrace {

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

/// The code that a problem is about, within the line of its ProblemLocation.
struct CodeExcerpt
{
    int column = 0; ///< In characters, from 1. Zero if the problem has no excerpt.
    QString code = {};
    QString correction = {}; ///< What to write in its place. Empty if the user has to decide.

    bool operator==(const CodeExcerpt &) const = default;
};

/// One error or warning about a channel, or about what channels share.
struct ChannelProblem
{
    Diagnostic diagnostic;
    ProblemLocation location;
    QString where; ///< The location for display. May be empty.
    /// Identifies a cause that several channels can have in common, and that has one remedy, such
    /// as a missing configuration key. Otherwise empty.
    QString cause = {};
    CodeExcerpt excerpt = {};

    bool is(DiagnosticCode code) const { return diagnostic.is(code); }
    bool has(ProblemTrait trait) const { return diagnostic.type().traits.testFlag(trait); }
    /// An error prevents deployment; a warning does not.
    bool isError() const { return diagnostic.type().level == DiagnosticLevel::Fail; }
    bool isAboutPortability() const;
    /// Returns whether the Data Pruner is not set up to do what the channel asks.
    bool isAboutPruner() const;

    /// Returns the description. It starts in lower case if it follows `where`.
    QString text() const { return diagnostic.text(); }
    /// Returns text() with a capital letter, unless it starts with a name.
    QString capitalizedText() const;
    /// Returns the location and the description as one message.
    QString sentence() const;
    /// Returns sentence(), followed by the code in brackets.
    QString sentenceWithCode() const;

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
