// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/preview/sample_loader.h"
#include "ui/editor/preview/stored_message_check.h"
#include "ui/editor/review/effects/edit_review.h"

#include <QTimer>

namespace millrace::ui {

class PreviewSession;

/// All samples of a channel, with what the edit changes for each and for the stored messages. See
/// docs/reference/preview.md.
///
/// While a view is shown, the samples run whenever the session is idle, so they
/// never delay the shown one. They run only if the session needs no consent, and never with side
/// effects. What goes wrong in changing the set becomes its notice(). UI thread only.
class SampleSet : public QObject
{
    Q_OBJECT

public:
    /// `session` must outlive the set.
    explicit SampleSet(PreviewSession &session);
    ~SampleSet() override;

    /// Each call must be paired with a call of removeView().
    void addView();
    void removeView();
    bool hasView() const { return m_views > 0; }
    /// Like a view, but the user waits for all results, so they are made even if the preview does
    /// not run automatically. Each call must be paired with a call of removeReader().
    void addReader();
    void removeReader();
    /// Says whether the list is open.
    void setListed(bool isListed);
    /// Reports that the code may have changed.
    void invalidate();
    /// Reports that the samples may have changed, but not the code.
    void reload();
    /// Interrupts the samples that are running, and goes on after a pause if the session is idle
    /// then.
    void schedule();

    /// Makes the list that of the version which is saved now, and completes it even without a view.
    /// The user must have reviewed that version. Each call must be paired with endDeployment().
    void beginDeployment();
    void endDeployment();
    /// Returns whether every row has its current result.
    bool isComplete() const;
    /// Returns whether the channel is deployed, and differs from that version or its shared code
    /// does. Unsaved edits count.
    bool isEdited() const;
    /// Returns what the current results say about the edit. `stored` replaces storedMessages().
    EditReview review(const StoredMessageCheck &stored) const;
    EditReview review() const;
    /// Takes a check that the user has asked for. If it has found more harm than the automatic one,
    /// it replaces that one in review() for as long as the same code is edited or deployed.
    void setFullCheck(const PreviewSetup &setup, const HistoryCheckReport &report);
    /// Keeps the review of a version that is about to be deployed, or forgets the last one.
    void setReviewOfDeployment(std::optional<EditReview> review);
    /// Returns that review once its version is deployed, until the next deployment, or else null.
    const EditReview *reviewOfDeployment() const;
    const StoredMessageCheck &storedMessages() const { return m_stored; }
    /// Returns the number of messages for storedMessages(), or 0 if the channel is not deployed.
    int storedCount() const { return m_deployed ? int(m_latestMessages.size()) : 0; }
    /// Returns why some samples are missing, if any are.
    const QString &loadError() const { return m_loadError; }

    const std::vector<SampleEntry> &entries() const { return m_entries; }
    /// Returns why something was not loaded, added or run, or an empty string.
    QString notice() const;
    /// Returns the shown sample as an entry. For a case, that is its original.
    SampleEntry shownEntry() const;

    /// Adds files, and shows the first.
    void addFiles(const QStringList &paths);
    /// Adds a pasted or typed text, and shows it. Several HL7 messages become a sample each, unless
    /// the source splits batches itself.
    void addText(const QByteArray &content);
    /// Adds each of `contents`, and shows the first. `label` begins their names; if it is empty,
    /// they are named as texts.
    void addTexts(const QByteArrayList &contents, const QString &label = {});
    /// Adds one of the syntheticSamples(), and shows it.
    void addBuiltIn(const QString &name, const QByteArray &content);
    /// Replaces the stored messages in the set by a new choice.
    void addStoredMessages();
    /// `entry` must be removable. A file or a message itself is not deleted.
    void remove(const SampleEntry &entry);
    /// Makes `entry` the shown sample, and opens the place of its problem, if it has one.
    void show(const SampleEntry &entry);
    /// Opens Review.
    void showStoredMessages();

Q_SIGNALS:
    void changed();

private:
    using Results = std::vector<SampleResult>;

    void keep(KeptSample sample);
    void store(KeptSample sample);
    void setNotice(const QString &text);
    void proceed();
    void load();
    void take(std::vector<SampleEntry> entries);
    void discardResults();
    void followCode();
    EditReview withSamples(EditReview review, QString error) const;
    bool isAskedAbout(const SampleEntry &entry) const;
    void addToReview(const SampleEntry &entry, EditReview &review) const;
    void runEntries();
    void checkStoredMessages();
    void run(const SampleRequest &request, const std::function<void(const Results &)> &done);

    PreviewSession &m_session;
    SampleLoader m_loader;
    StoredMessageCheck m_stored;
    QFuture<Result<std::vector<SampleOutcome>>> m_running;
    LatestRequest m_latest;
    QTimer m_timer{this};
    int m_views = 0;
    int m_readers = 0; ///< They are among the views.
    bool m_isListed = false;
    bool m_isLoaded = false;
    std::vector<SampleEntry> m_entries;
    std::optional<SampleResult> m_deploymentResult;

    // What the current results are about.
    PreviewSetup m_setup;
    std::optional<PreviewSetup> m_deployed;
    Timestamp m_deployedDate = 0;
    std::vector<MessageId> m_latestMessages;
    bool m_hasReceived = false;

    int m_deployments = 0;
    PreviewSetup m_toDeploy; ///< Replaces the edited version while there are deployments.
    std::optional<EditReview> m_harmfulCheck; ///< See setFullCheck().
    std::optional<EditReview> m_reviewOfDeployment;
    Timestamp m_dateBeforeReview = 0; ///< When the version that it replaces was deployed.
    QString m_notice;
    QString m_loadError;
};

} // namespace millrace::ui
