// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What Review shows for one channel. The functions cannot fail and are thread-safe.

#include "engine/authoring/document_changes.h"
#include "engine/model/config/channel_code.h"
#include "engine/model/testing/channel_test.h"
#include "ui/common/core/navigation_target.h"

namespace millrace::ui {

/// An edit of one channel, with its effect on messages. A plain value.
struct EditReview
{
    PreviewSetup edited = {};
    std::optional<PreviewSetup> baseline = {}; ///< The version before the edit, if it is known.
    EditEffect effect = {};
    std::vector<UncheckedMessages> unchecked = {};
    QStringList notes = {}; ///< What else was not checked. They quote no message.
    int unreachedEdits = 0; ///< Those that no message has reached.
    QStringList unreplayedEdits = {}; ///< The names of those that a run does not show.
    QStringList missingKeys = {}; ///< Those that scripts have read in vain. They may be data.
    QString obstacle = {}; ///< Why the stored messages could not run. It may quote one.
    /// Why the edited version fails without any message, or why the engine gave no result. It may
    /// quote a message.
    QString problem = {};
    NavigationTarget problemPlace = {}; ///< Null if there is none.

    /// Takes the effect and the notes of a check against history.
    void setReport(const HistoryCheckReport &report);
    /// Returns whether the source is of another type than before.
    bool changesSourceType() const;
    /// Returns whether the source has the same type, but listens or reads elsewhere.
    bool changesSourceAddress() const;
    /// Returns whether a deployment waits for the user to confirm it.
    bool stopsDeployment() const;
    /// Returns the code templates and global scripts that differ from those of the baseline.
    std::vector<authoring::SettingDifference> sharedEdits() const;
};

/// Returns a saved test with what it expects as `before`. If it has an `outcome`, its actual
/// results are `after`.
ReviewedMessage reviewedTest(const ChannelTest &test, const std::optional<TestOutcome> &outcome);

} // namespace millrace::ui
