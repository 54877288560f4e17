// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The options of the commands that run a channel as a preview. Main thread only.

#include "app/cli/command_line.h"
#include "engine/services/engine.h"

namespace millrace::commands {

/// Returns the Invalid error for an option whose `value` is not the `expected` kind.
Error badOption(const char *option, const QString &expected, const QString &value);
/// Returns what --allow permits. Fails with Invalid.
Result<SideEffects> allowOption(const CommandLine &line);
/// The help of --record-calls.
inline constexpr char recordCallsHelp[] =
    "Really make the queries, HTTP requests and file reads of scripts, and keep the answers";
/// The help of --reach-site.
inline constexpr char reachSiteHelp[] =
    "Let --record-calls and --allow leave an isolated workspace";
/// Applies --calls and --record-calls to `setup`. Fails with Invalid or Io.
Result<void> readCallOptions(const CommandLine &line, PreviewSetup &setup);
/// If `setup` has recorded, adds the text of its `recording` to the file of --calls. Fails with Io.
Result<void> saveCallsFile(const CommandLine &line, const PreviewSetup &setup,
                           const QByteArray &recording);
/// Reminds the user that a recording may have patient data, and lists the calls in it that failed.
void printRecordingNotice(const QByteArray &recording);
/// Returns the replies of --reply, by destination. Fails with Invalid or Io.
Result<std::map<MetaDataId, SimulatedReply>> replyOptions(const CommandLine &line);
/// Returns the entries of --source-map. Fails with Invalid.
Result<ValueMap> sourceMapValues(const CommandLine &line);
/// Returns the channel that --channel or else --channel-file names. Fails with NotFound, Invalid or
/// Io.
Result<ChannelConfig> channelToPreview(const CommandLine &line, const EngineServices &services);

} // namespace millrace::commands
