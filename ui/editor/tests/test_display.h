// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Presents test results, so that all views word them alike. No function can fail. UI thread only.

#include "engine/model/config/channel_code.h"
#include "engine/model/testing/channel_test.h"
#include "ui/common/widgets/message_bar.h"

class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

/// What a new test starts with.
struct TestOrigin
{
    ChannelTest test = {};
    MessageId message = 0; ///< The stored message that supplies the input, or 0.
    bool isCopyOfStored = false; ///< Whether the input is a case or copy of a stored message.
};
/// Returns the sample that the preview of a channel shows.
using ShownSampleLookup = std::function<TestOrigin(const ChannelId &)>;

/// Whether patient data is shown or hidden by the Mask.
enum class PatientText { Shown, Masked };

/// Returns a channel with its unsaved edits and those of the code templates and global scripts. The
/// channel is empty if it does not exist.
using SetupLookup = std::function<PreviewSetup(const ChannelId &)>;

/// Returns all parts under their labels, those of the source first.
QString resultsText(const TestResults &results, const ChannelConfig &channel, PatientText shown);

/// Creates a table with the look of the test views.
QTreeWidget *makeResultTable(const QString &name, const QString &title, const QStringList &columns);

/// What one run may really do; see PreviewSetup.
struct RunPermission
{
    SideEffects allowed = {};
    SideEffects recorded = {};
};

/// Returns the links that offer to record or to allow what `obstacle` names. They call `run` with
/// what the run before has `had`, and that permission. `asker` is for whenRecordingConfirmed().
std::vector<MessageBar::Link> permissionLinks(QWidget *asker, const TestObstacle &obstacle,
                                              RunPermission had,
                                              const std::function<void(RunPermission)> &run);

/// Returns the text of `obstacle`. The target of a blocked call may be built from a message.
QString obstacleText(const TestObstacle &obstacle, PatientText shown);

} // namespace millrace::ui
