// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_registry.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"
#include "engine/script/script_access.h"

namespace millrace {

/// A script of a channel and its place.
struct ChannelScript
{
    ProblemLocation location;
    QString where; ///< For display, without a line.
    std::optional<QByteArray> text; ///< Unset for a rule or step that cannot be generated.
    const ScriptElement *element = nullptr; ///< The rule or step, if it is one.
};

/// Returns the channel scripts, the attachment script, and the top-level rules, steps and script
/// settings that are in use, with those of each filter and transformer in order. The result points
/// into `config`. Reads files like stepScript(). Thread-safe.
std::vector<ChannelScript> scriptsOfChannel(const ChannelConfig &config,
                                            const ConnectorRegistry &connectors,
                                            const ScriptAccess &access);

/// Returns the script that splits batches, if the channel uses one. Thread-safe.
std::optional<ChannelScript> batchScriptOf(const ChannelConfig &config);

/// Returns those of the four global scripts that are not blank. Thread-safe.
std::vector<ChannelScript> globalScriptsOf(const ChannelScripts &scripts);

/// Returns a code template as a script with its place. Thread-safe.
ChannelScript scriptOfTemplate(const CodeTemplate &codeTemplate);

/// Returns the context in which the script at `location` runs. Thread-safe.
CodeContext contextOfScript(const ProblemLocation &location);

/// Returns the paths that the External Scripts in use name. Thread-safe.
QStringList scriptFilesOfChannel(const ChannelConfig &config);

} // namespace millrace
