// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <set>
#include <vector>

namespace millrace {

/// The kind of a stored content row. The numbers are written to the database and must not change.
/// See docs/reference/storage.md.
enum class ContentType {
    Raw = 1,
    ProcessedRaw = 2,
    Transformed = 3,
    Encoded = 4,
    Sent = 5,
    Response = 6,
    ResponseTransformed = 7,
    ProcessedResponse = 8,
    ConnectorMap = 9,
    ChannelMap = 10,
    ResponseMap = 11,
    ProcessingError = 12,
    PostprocessorError = 13,
    ResponseError = 14,
    SourceMap = 15,
    FilteredBy = 16, ///< Holds ConnectorMessage::filteredBy. Neither searched nor exported.
    Warnings = 17, ///< Holds the open ones of ConnectorMessage::warnings.
    ResolutionNote = 18, ///< Holds MessageSummary::resolutionNote. Not exported.
    /// Holds ConnectorMessage::earlierAttempts, or `retried` for a destination. Not exported.
    EarlierAttempts = 19,
    RunRecord = 20, ///< Holds ConnectorMessage::run. Not searched or exported.
    ResolvedWarnings = 21, ///< Holds ConnectorMessage::resolvedWarnings.
    WarningNote = 22, ///< Holds ConnectorMessage::warningNote. Not exported.
    EarlierRuns = 23, ///< Holds ConnectorMessage::earlierRuns. Not searched or exported.
};

/// Returns whether the rows have codes and arguments, instead of the words that are shown.
inline bool holdsWarnings(ContentType type)
{
    return type == ContentType::Warnings || type == ContentType::ResolvedWarnings;
}

/// Returns all types other than `wanted`.
inline std::vector<ContentType> contentTypesExcept(const std::set<ContentType> &wanted)
{
    std::vector<ContentType> others;
    for (int type = int(ContentType::Raw); type <= int(ContentType::EarlierRuns); ++type) {
        if (!wanted.contains(ContentType(type)))
            others.push_back(ContentType(type));
    }
    return others;
}

} // namespace millrace
