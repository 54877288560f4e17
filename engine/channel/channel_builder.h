// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/model/errors/channel_problem.h"

namespace millrace {

/// The outcome of buildChannel().
struct ChannelBuild
{
    CompiledChannel compiled; ///< Complete only if `problems` contains no error.
    std::vector<ChannelProblem> problems;
};

/// Whether the code templates are compiled with each script. Without them, a channel cannot run.
enum class TemplateCode { Compiled, Omitted };

/// Validates `config`, compiles its scripts and creates its connectors and data types. Collects all
/// problems instead of stopping at the first. Nothing is started or stored, so validation calls
/// this too and discards the compiled channel. Can be called from any thread.
ChannelBuild buildChannel(const ChannelConfig &config, const ChannelServices &services,
                          SharedMap &globalChannelMap,
                          TemplateCode templates = TemplateCode::Compiled);

/// One of the scripts that run for the channel as a whole.
struct ChannelLevelScript
{
    ProblemLocation location;
    QString where;
    CodeContext context;
    QString text;
    ScriptId CompiledChannel::*compiled;
};
/// Returns the channel's four scripts and the global preprocessor and postprocessor.
std::vector<ChannelLevelScript> channelScripts(const ChannelConfig &config,
                                               const ChannelServices &services);

/// Returns the name used for a connector in error messages: `Source` or `Destination 1 "Lab"`.
QString describeConnector(const ConnectorConfig &connector);

} // namespace millrace
