// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The dialogs of the Servers page. They delete themselves when closed. UI thread only.

#include "engine/api/server_service.h"
#include "ui/editor/review/effects/edit_review.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Edits a profile, or adds one if `profile` has no name. `saved` gets it with the password that
/// was entered, if any. `service` must outlive `parent`.
void openServerDialog(ServerService &service, const ServerProfile &profile, QWidget *parent,
                      const std::function<void(const ServerProfile &)> &saved);

/// Adds the profile of another workspace, which never reveals its password.
void openPasswordDialog(ServerService &service, const ServerProfile &original, QWidget *parent,
                        const std::function<void()> &added);

/// Asks what to pull. The channels of `request` are offered as an alternative to all.
void openPullDialog(const PullRequest &request, QWidget *parent,
                    const std::function<void(const PullRequest &)> &chosen);

/// Returns the channel that a proof is about, for the names of its connectors.
using ProvedChannelLookup = std::function<ChannelConfig(const ChannelId &)>;
/// Returns what Review shows for `proof`.
EditReview reviewOfProof(const ChannelProof &proof, const ProvedChannelLookup &lookup);

/// Shows what a push would do. `confirmed` can be reached only if the review has no refusal.
void openPushDialog(const QString &channel, const QString &server, const PushReview &review,
                    const ProvedChannelLookup &lookup, QWidget *parent,
                    const std::function<void()> &confirmed);

/// Asks which of the `failures` the server is to send again. `chosen` gets their IDs there.
void openReprocessDialog(const QString &server, const std::vector<ServerFailure> &failures,
                         QWidget *parent,
                         const std::function<void(const std::vector<MessageId> &)> &chosen);

} // namespace millrace::ui
