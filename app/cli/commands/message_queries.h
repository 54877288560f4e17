// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns the options that name channels, and `--query`, into queries. The functions fail with
/// NotFound for an unknown name, and with Invalid for a bad search.

#include "app/cli/commands/engine_access.h"
#include "engine/model/queries/message_query.h"

namespace millrace::commands {

/// What a command does with its matches. To Act is to delete, send or resolve them, which
/// checkSearchToActOn() guards.
enum class SearchUse { Read, Act };

/// Fails unless exactly one of `--channel`, `--all-channels`, `--group` and `--tag` is given.
Result<void> checkSearchedChannels(const CommandLine &line);
/// Returns a query for each channel that those options name, with the search in `option`. Says on
/// stderr how that is read, where it could be misread.
Result<std::vector<MessageQuery>> searchQueries(const CommandLine &line,
                                                const EngineServices &services,
                                                const QString &option = QStringLiteral("--query"),
                                                SearchUse use = SearchUse::Read);
/// Gives the conditions of `--field` the stageFormatsOf() the channel of `query`.
void addStageFormats(const EngineServices &services, MessageQuery &query);
/// Says on stderr what a search for text cannot look into, if anything.
void warnOfSearchGaps(const EngineServices &services, const std::vector<MessageQuery> &queries);
/// If the search is for a patient, says on stderr that nobody matches, or who does if several do.
Result<void> listPeople(const EngineServices &services, const std::vector<MessageQuery> &queries);
/// Adds each searched channel and `--query` to the result of messageSelection(). Calls
/// warnOfSearchGaps(), and warns if a search for a patient finds several.
Result<std::vector<MessageSelection>> inSearchedChannels(const CommandLine &line,
                                                         const EngineServices &services,
                                                         const MessageSelection &selection,
                                                         SearchUse use);
/// Like inSearchedChannels(), for a command that takes only `--channel` and acts on its matches.
Result<MessageSelection> inNamedChannel(const CommandLine &line, const EngineServices &services,
                                        const MessageSelection &selection);

} // namespace millrace::commands
