// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/server_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/page.h"
#include "ui/workspace/servers/server_dialogs.h"

#include <functional>

class QComboBox;
class QLabel;
class QPlainTextEdit;
class QProgressBar;

namespace millrace {
class ConfigurationService;
}

namespace millrace::ui {

class ChannelList;
class CompactRow;
class EmptyState;
class MessageBar;
class ReviewView;
class ServerChannelTable;

/// The page "servers", which shows the channels of an OIE server, and pulls, proves and pushes
/// them. It connects only when it is opened or asked to. UI thread only.
class ServersPage : public Page
{
    Q_OBJECT

public:
    using HasUnsavedEdits = std::function<bool(const ChannelId &)>;
    /// The services and `channels` must outlive this object.
    ServersPage(ServerService &service, const ConfigurationService &configuration,
                const ChannelList &channels, HasUnsavedEdits hasUnsavedEdits,
                QWidget *parent = nullptr);
    /// Cancels a pull or a proof.
    ~ServersPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;

    /// Calls `proceed` if the channels are to be pulled into this workspace.
    using PullGuard = std::function<void(const ServerProfile &server, const PullRequest &request,
                                         const std::function<void()> &proceed)>;
    /// Sets a function that the first pull from a server goes through.
    void setPullGuard(PullGuard guard) { m_pullGuard = std::move(guard); }
    /// Asks for the password of another workspace's server, adds that server, and pulls from it.
    void addAndPull(const ServerProfile &server, const PullRequest &request);
    /// Lets a proof name the connectors of its channels.
    void setChannelLookup(ProvedChannelLookup lookup) { m_lookup = std::move(lookup); }

Q_SIGNALS:
    /// The user wants to see where a stored message fails. The channel's editor has been opened.
    void debuggingRequested(const QString &channelId, qint64 messageId);

private:
    CompactRow *makeServerRow();
    CompactRow *makeChannelRow();
    const ServerProfile *profile() const;
    enum class Then { Connect, Wait };
    void loadProfiles(const QString &current, Then then = Then::Connect);
    void showForPush(const ChannelId &id);
    void refresh();
    void editProfile(const ServerProfile &profile);
    void checkCertificate(const ServerProfile &profile);
    void confirmRemoval();
    enum class Job { Cancelable, ChangesServer };
    template<typename T>
    void runJob(const QString &activity, const QFuture<Result<T>> &job,
                const std::function<void(const T &)> &done, Job kind = Job::Cancelable);
    void pullIfAllowed(const ServerProfile &server, const PullRequest &request);
    void pull(const PullRequest &request);
    void showPulled(const PullRequest &request, const PullOutcome &outcome);
    void acceptHeld(const PullRequest &request, const std::vector<HeldChange> &shown,
                    const ImportParts &chosen);
    void prove();
    /// `confirmed` has the receivers that the user was told of, if `request` records calls.
    void runProof(const ProofRequest &request, const QStringList &confirmed = {});
    void saveReport(const QByteArray &html);
    void debugFailure(std::vector<ChannelId> candidates);
    void reviewPush(const ServerChannel &channel);
    void confirmDeployment(const ServerChannel &channel);
    void confirmRollback(const ServerChannel &channel);
    void askToRollBack(const ServerChannel &channel, const QStringList &warnings);
    void finishPush(const ServerChannel &channel);
    void chooseMessages(const ServerChannel &channel);
    void changeServer(const QFuture<Result<QString>> &change);
    void offerToFinish();
    void forgetProof();
    void showChannels();
    void showSelection();

    ServerService &m_service;
    const HasUnsavedEdits m_hasUnsavedEdits;
    std::vector<ServerProfile> m_profiles;
    QString m_current; ///< The name of the server that is shown.
    ServerOverview m_overview;
    std::vector<ChannelProof> m_proofs;
    QStringList m_notes; ///< The details of the last pull or reprocessing.
    QFuture<void> m_job;
    QFuture<void> m_reading;
    ChannelId m_toPush; ///< The channel whose push to review once the server has been read.
    std::optional<PullRequest> m_toPull; ///< Begins once the profiles have been read.
    PullGuard m_pullGuard;
    QString m_lastError; ///< Of the last job.
    bool m_isBusy = false;
    LatestRequest m_latest;

    QComboBox *m_server;
    QLabel *m_status;
    ServerChannelTable *m_table;
    QPlainTextEdit *m_details;
    ReviewView *m_proofView;
    ProvedChannelLookup m_lookup = [](const ChannelId &) { return ChannelConfig(); };
    QProgressBar *m_progress;
    MessageBar *m_bar;
    QList<QAction *> m_serverActions; ///< Those that need a server.
    QAction *m_add = nullptr;
    QAction *m_debug = nullptr;
    QAction *m_messages = nullptr;
    QAction *m_push = nullptr;
    QAction *m_deploy = nullptr;
    QAction *m_rollBack = nullptr;
    QAction *m_reprocess = nullptr;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
