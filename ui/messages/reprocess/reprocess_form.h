// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/base/result.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QFrame>
#include <QFuture>
#include <QTimer>

class QAbstractButton;
class QCheckBox;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class CopyEditor;
class CopyQuestions;
class ReprocessGroups;
class ReprocessWays;
class ScopeBox;
class SeveralPeopleLabel;

/// The form beside the Message Browser in which the user sends stored messages again.
///
/// It keeps the search that it was created with, and makes a new plan after each choice. It can be
/// submitted only while it shows that plan; an error appears in the plan's place. The form changes
/// nothing itself: MessageActions carries out its requests. UI thread only.
class ReprocessForm : public QFrame
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    ReprocessForm(MessageService &service, const JobScope &scope, QWidget *parent = nullptr);
    ~ReprocessForm() override { cancelPlanning(); }

    /// Returns whether the user is editing a copy, which closing the form would discard.
    bool isEditing() const;
    /// Replaces JobScope::sameCause, if the form offers it.
    void setSameCause(const MessageQuery &query);
    /// Takes the rows that the user has selected in the list, if there are several. A single row is
    /// only being looked at, so the form keeps its messages and says that they are the earlier
    /// ones.
    void followSelection(const JobScope &current);
    /// Makes a new plan, as is needed when messages or channels have changed.
    void plan();
    /// Makes a new plan if one of its channels has been deployed, started, stopped or saved since
    /// the last call. Call it first with the snapshots of all channels.
    void followDeployments(const std::vector<ChannelSnapshot> &changed);
    /// Shows the form again with a new plan, after the engine has refused the submitted one.
    void reopen();
    /// Hides the form and emits dismissed().
    void dismiss();

Q_SIGNALS:
    void reprocessRequested(const std::vector<millrace::ReprocessRequest> &requests);
    /// The user wants an edited copy sent. The form stays open, so that an error does not lose it.
    void sendRequested(const millrace::ChannelId &channel, const millrace::RawMessage &copy);
    void resolveRequested(const std::vector<millrace::ResolveRequest> &requests);
    /// The user wants the list to show some of the messages of the plan.
    void filterRequested(const QString &filter);
    /// The user wants to see the ReprocessPreview::examples of `plans`.
    void comparisonRequested(const std::vector<millrace::ReprocessPlan> &plans);
    /// The preview that comparisonRequested() was about no longer applies.
    void previewDiscarded();
    void earlierJobsRequested();
    /// The user wants to take the message out of its queue instead.
    void takeOutRequested(const millrace::ui::JobScope &scope);
    void dismissed();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QVBoxLayout *createBody();
    QLayout *createScopeRows();
    QLayout *createFooter();
    QWidget *createOptions();
    void scopeChanged();
    /// Searches m_selections from the one `at` on, and keeps only that with matches if there is
    /// one. `before` continues a search. `matching` is an earlier selection that has matches.
    void narrowToOneChannel(size_t at, std::optional<MessageId> before,
                            std::optional<size_t> matching);
    void takeSelections(std::vector<MessageSelection> selections);
    void fillDestinations(); ///< Keeps the choice.
    void showDestinations();
    /// Returns where the messages of a channel go. Unset means to all destinations.
    std::optional<std::vector<MetaDataId>> destinationsIn(const ChannelId &id) const;
    std::optional<std::vector<MetaDataId>> searchedDestinationsIn(const ChannelId &id) const;
    QStringList searchedDestinationNames() const;
    void editingToggled();
    void loadOriginal();

    JobScope::Extent extent() const;
    /// Returns the ID of the message in scope, or 0 unless there is exactly one.
    MessageId onlyMessage() const;
    /// Returns whether the user has chosen one particular message, or has searched for IDs.
    bool namesMessages() const;
    ReprocessRequest requestFor(const MessageSelection &messages) const;
    std::vector<ReprocessRequest> requests() const;
    std::set<ChannelId> affectedChannels() const;

    void cancelPlanning();
    void planKeepingPreview();
    void requestPlans(const std::function<void()> &arrived);
    void takePlans(const std::vector<ReprocessPlan> &plans);
    /// Plans again without disabling the form, and shows the result if its numbers have changed.
    void refreshPlans();
    void requestPreview();
    void addPreviewsToPlans();
    void showPlans();
    /// Returns what the user has to do before the form can be submitted, or an empty string.
    QString missingStep() const;
    /// For an edited copy, returns whether the unchecked send results leave it no destination.
    bool omitsAllFailures() const;
    /// For an edited copy, returns the send results that the user has to check before it is sent.
    std::vector<SendResult> unconfirmedResults() const;
    QString summary() const;
    QStringList laterChannelNotes() const;
    QStringList otherDestinationNotes() const;
    QString startText() const;
    void submit(ReprocessRequest::Extent extent);
    /// Plans again, and calls `proceed` unless the result differs from what the user has submitted.
    void ifStillAsSubmitted(const std::function<void()> &proceed);
    void startJob();
    void sendCopy();
    void showWarning();

    MessageService &m_service;
    JobScope m_scope;
    std::vector<MessageSelection> m_selections; ///< One for each channel.
    /// For messages of one channel. Unset until the search or the user chooses some.
    std::optional<std::vector<MetaDataId>> m_destinations;
    QFuture<Result<std::vector<ReprocessPlan>>> m_planning;
    LatestRequest m_latestPlan;
    std::vector<ReprocessPlan> m_plans;
    std::vector<ReprocessPlan> m_submitted;
    ReprocessRequest::Extent m_submittedExtent = ReprocessRequest::Extent::AllMessages;
    QString m_changeNotice; ///< Says that the plan is no longer the one that the user has read.
    /// For each channel, when it was deployed, its state, and whether it has been edited since.
    std::map<ChannelId, std::tuple<Timestamp, ChannelState, bool>> m_deployments;
    bool m_awaitsFirstPlan = true;
    SeveralPeopleLabel *m_severalPeople = nullptr;
    QFuture<Result<std::vector<ReprocessPlan>>> m_previewing;
    LatestRequest m_latestPreview;
    /// By channel and ReprocessPlan::isRepair. Unset until they have been requested.
    std::optional<std::map<std::pair<ChannelId, bool>, ReprocessPreview>> m_previews;
    LatestRequest m_latestNarrowing;
    QTimer m_refreshPause{this}; ///< Collects the changes of messages before refreshPlans().
    QFuture<Result<std::vector<ReprocessPlan>>> m_refreshing;
    std::set<MetaDataId> m_failedAt; ///< The connectors at which the edited message has failed.

    ScopeBox *m_extent;
    QPushButton *m_to;
    QLabel *m_whyNoChoice = nullptr;
    QCheckBox *m_edits;
    QAbstractButton *m_takeOut;
    ReprocessGroups *m_groups;
    ReprocessWays *m_ways;
    CopyQuestions *m_questions;
    QLabel *m_summary;
    QLabel *m_warning;
    QPushButton *m_start;
    QPushButton *m_startFirst;
    QAction *m_overwrites = nullptr;
    QVBoxLayout *m_body = nullptr;
    CopyEditor *m_editor = nullptr; ///< Null until the original has been loaded.
    QWidget *m_editorCover = nullptr; ///< Holds m_editor, and hides it while Mask is on.
};

} // namespace millrace::ui
