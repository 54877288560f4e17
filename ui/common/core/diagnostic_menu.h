// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The menu of a warning or problem. UI thread only.

#include "engine/api/configuration_service.h"
#include "engine/model/diagnostics/diagnostic_levels.h"
#include "ui/common/core/navigation_target.h"

#include <functional>

class QMenu;
class QWidget;

namespace millrace::ui {

class ChannelDocument;
class ChannelDocuments;

/// Returns the translated name of `level`.
QString diagnosticLevelLabel(DiagnosticLevel level);

/// Calls `proceed` once the setting warningLevels of `before` may become `setting`. If that changes
/// a level to or from Fail, a message box of `parent` asks first.
void whenFailLevelsConfirmed(const WorkspaceSettings &before, const QString &setting,
                             QWidget *parent, const std::function<void()> &proceed);

/// Adds an action that opens the code's entry in the help, and one for each level that `channel`
/// can give it. An empty ID stands for the workspace. A channel's change to or from Fail edits its
/// document, and navigates to that edit. A level that cannot be saved is reported in a message box.
/// `configuration` and `documents` must outlive the menu.
void addDiagnosticActions(QMenu *menu, const Diagnostic &diagnostic, const ChannelId &channel,
                          ConfigurationService &configuration, ChannelDocuments &documents,
                          const std::function<void(const NavigationTarget &)> &navigate);

/// Sets the level of `code` for the channel of `document`, or resets it. Returns whether that has
/// edited the document. Reports errors like addDiagnosticActions().
bool chooseChannelLevel(ChannelDocument &document, ConfigurationService &configuration,
                        const QByteArray &code, std::optional<DiagnosticLevel> level);

} // namespace millrace::ui
