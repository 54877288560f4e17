// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Relates the positions in a preview's result to the scripts that the user edits. The functions
/// are thread-safe and cannot fail.

#include "engine/model/testing/preview.h"

namespace millrace::ui {

/// Returns the first script among the connector's settings, if it has one.
std::optional<QString> connectorScript(const ConnectorConfig &connector);

/// Returns whether the script belongs to the workspace, as code templates and global scripts do.
bool isSharedScript(const ScriptPosition &position);
/// Returns whether both positions are in the same script, rule, step or code template.
bool isSameScript(const ScriptPosition &first, const ScriptPosition &second);
/// Returns text such as "D1 Lab, step 2 'edit', line 3" or "Preprocessor, line 1".
QString positionText(const ChannelConfig &channel, const ScriptPosition &position);

/// A script and its position, whose line is 0.
struct ScriptText
{
    ScriptPosition position;
    QString text; ///< For a rule or step that has a form, the generated script.
};
/// Returns the script at `position` together with those that it can change places with: the other
/// rules, steps or code templates. Empty if there is no such script or list.
std::vector<ScriptText> scriptsAround(const ScriptPosition &position, const PreviewSetup &setup);

} // namespace millrace::ui
