// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and changes the workspace setting warningLevels, such as
/// "empty-content=fail; CHANNEL-ID/unset-variable=off", and the levels that are saved in a channel.
/// The functions are reentrant.

#include "engine/base/ids.h"
#include "engine/base/result.h"
#include "engine/model/diagnostics/diagnostic_levels.h"
#include "engine/model/workspace/java_settings.h"

#include <optional>
#include <vector>

namespace millrace {

/// One entry of the setting.
struct ChosenLevel
{
    ChannelId channelId; ///< Empty for the whole workspace.
    QByteArray code;
    DiagnosticLevel level = DiagnosticLevel::Warn;
};

/// Returns "off", "warn" or "fail".
QString diagnosticLevelName(DiagnosticLevel level);
/// Reads the result of diagnosticLevelName().
std::optional<DiagnosticLevel> diagnosticLevelFromName(const QString &name);
/// Returns the levels that `type` can have, including its default.
std::vector<DiagnosticLevel> allowedLevels(const DiagnosticType &type);

/// Returns the well-formed entries of `setting`.
std::vector<ChosenLevel> chosenLevels(const QString &setting);
/// Returns `setting` with this entry, or without one for the code if `level` is unset.
QString withLevel(const QString &setting, const ChannelId &channel, const QByteArray &code,
                  std::optional<DiagnosticLevel> level);
/// Fails with Invalid if there is no such code.
Result<void> checkDiagnosticCode(const QByteArray &code);
/// Fails with Invalid if an entry of `setting` is malformed, or has an unknown code or a level that
/// its code does not allow. Those of `before` are accepted, as another version may have made them.
Result<void> checkNewLevels(const QString &setting, const QString &before);

/// Returns the levels that apply to a version of `channel` whose savedLevels() are `saved`. Those
/// take precedence, but the workspace can still switch between Off and Warn.
DiagnosticLevels effectiveLevels(const WorkspaceSettings &settings, const ChannelId &channel,
                                 const QString &saved);

/// The two places in which a channel's levels are kept.
struct LevelPlaces
{
    QString setting; ///< WorkspaceSettings::warningLevels, which applies at once.
    QString saved; ///< See savedLevels().
};
/// Returns both after `code` was set to `level` for `channel`, or reset if that is unset. The new
/// setting by itself never changes whether any version of the channel fails a message.
LevelPlaces withChannelLevel(const WorkspaceSettings &settings, const ChannelId &channel,
                             const QString &saved, const QByteArray &code,
                             std::optional<DiagnosticLevel> level);
/// Returns the codes that go to or from Fail, for the workspace or a channel, if the setting
/// warningLevels of `before` is replaced by `setting`. The user must confirm such a change.
QStringList codesChangingFail(const WorkspaceSettings &before, const QString &setting);

} // namespace millrace
