// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/servers/servers_page.h"

#include "engine/api/configuration_service.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/write_file.h"
#include "ui/common/diff/import_review_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/editor/review/effects/review_view.h"
#include "ui/workspace/servers/server_channel_table.h"
#include "ui/workspace/servers/server_dialogs.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QFileDialog>
#include <QFutureWatcher>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPointer>
#include <QProgressBar>

namespace millrace::ui {

using BarKind = MessageBar::Kind;

ServersPage::ServersPage(ServerService &service, const ConfigurationService &configuration,
                         const ChannelList &channels, HasUnsavedEdits hasUnsavedEdits,
                         QWidget *parent)
    : Page(parent), m_service(service), m_hasUnsavedEdits(std::move(hasUnsavedEdits)),
      m_server(new QComboBox(this)), m_status(new QLabel(this)),
      m_table(new ServerChannelTable(this)), m_details(new QPlainTextEdit(this)),
      m_proofView(new ReviewView(this)), m_progress(new QProgressBar(this)),
      m_bar(new MessageBar(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_bar->setObjectName(u"serversBar"_s);
    m_details->setObjectName(u"serverDetails"_s);
    m_details->setAccessibleName(tr("Details"));
    m_details->setReadOnly(true);
    m_details->setMaximumHeight(scaled(150, this));
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(scaled(6, this));
    m_progress->hide();

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    const QWidgetList rows{makeServerRow(), makeChannelRow()};
    for (QWidget *row : rows)
        layout->addWidget(row);
    layout->addWidget(m_progress);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_details);
    layout->addWidget(m_proofView, 2);
    m_empty = new EmptyState(
        u"plug"_s, tr("No servers yet"),
        tr("Pull the channels of an OIE or Mirth Connect server, test them here with its messages, "
           "and push them back. Nothing on the server changes until you allow it."),
        this);
    m_empty->setButton(m_add);
    m_empty->setReplaced(QWidgetList{m_table} + rows);
    layout->addWidget(m_empty, 1);

    connect(m_table, &QTreeWidget::itemSelectionChanged, this, &ServersPage::showSelection);
    connect(m_table, &QTreeWidget::itemActivated, this, [this] {
        if (const auto channel = m_table->selectedChannel();
            channel && channel->sync != SyncState::OnlyThere)
            Q_EMIT navigationRequested({PageId::Channel, channel->id});
    });
    connect(&channels, &ChannelList::listChanged, this, &ServersPage::forgetProof);
    connect(&configuration, &ConfigurationService::workspaceChanged, this,
            &ServersPage::forgetProof);
    showSelection();
}

ServersPage::~ServersPage()
{
    m_job.cancel();
    m_reading.cancel();
    m_table->disconnect(this);
}

CompactRow *ServersPage::makeServerRow()
{
    CompactRow *row = makeToolRow(this);
    m_server->setObjectName(u"server"_s);
    m_server->setAccessibleName(tr("Server"));
    m_server->setMinimumWidth(scaled(180, this));
    row->layout()->addWidget(m_server);
    QAction *reload = addToolCommand(row, u"servers.refresh"_s, tr("Refresh"), u"refresh"_s);
    m_add = addToolCommand(row, u"servers.add"_s, tr("Add server…"), u"plus"_s);
    QAction *edit = addToolCommand(row, u"servers.edit"_s, tr("Edit…"), u"settings"_s);
    QAction *remove = addToolCommand(row, u"servers.remove"_s, tr("Remove"), u"trash"_s);
    m_status->setObjectName(u"serverStatus"_s);
    m_status->setTextFormat(Qt::PlainText);
    m_status->setForegroundRole(QPalette::PlaceholderText);
    row->layout()->addWidget(m_status);
    m_serverActions += {reload, edit, remove};

    connect(m_server, &QComboBox::activated, this, [this] {
        m_bar->dismiss();
        loadProfiles(m_server->currentText());
    });
    connect(reload, &QAction::triggered, this, [this] {
        m_bar->dismiss();
        loadProfiles(m_server->currentText());
    });
    connect(m_add, &QAction::triggered, this, [this] { editProfile({}); });
    connect(edit, &QAction::triggered, this, [this] { editProfile(*profile()); });
    connect(remove, &QAction::triggered, this, &ServersPage::confirmRemoval);
    return row;
}

CompactRow *ServersPage::makeChannelRow()
{
    CompactRow *row = makeToolRow(this);
    QAction *pullAction = addToolCommand(row, u"servers.pull"_s, tr("Pull…"), u"import"_s);
    QAction *proveAction = addToolCommand(row, u"servers.prove"_s, tr("Review"), u"flask"_s);
    m_messages = addToolCommand(row, u"servers.messages"_s, tr("Messages"), u"search"_s);
    m_debug = addToolCommand(row, u"servers.debug"_s, tr("Debug failure"), u"debug"_s);
    const auto addChange = [&](const QString &id, const QString &text, const QString &symbol,
                               void (ServersPage::*run)(const ServerChannel &)) {
        QAction *action = addToolCommand(row, id, text, symbol);
        connect(action, &QAction::triggered, this,
                [this, run] { (this->*run)(*m_table->selectedChannel()); });
        return action;
    };
    m_push = addChange(u"servers.push"_s, tr("Push…"), u"export"_s, &ServersPage::reviewPush);
    m_deploy = addChange(u"servers.deploy"_s, tr("Deploy…"), u"deploy"_s,
                         &ServersPage::confirmDeployment);
    m_rollBack = addChange(u"servers.rollBack"_s, tr("Roll back…"), u"undo"_s,
                           &ServersPage::confirmRollback);
    m_reprocess = addChange(u"servers.reprocess"_s, tr("Reprocess…"), u"reprocess"_s,
                            &ServersPage::chooseMessages);
    m_serverActions += {pullAction, proveAction};

    connect(pullAction, &QAction::triggered, this, [this] {
        openPullDialog({profile()->name, m_table->selectedIds()}, this,
                       std::bind_front(&ServersPage::pullIfAllowed, this, *profile()));
    });
    connect(proveAction, &QAction::triggered, this, &ServersPage::prove);
    connect(m_messages, &QAction::triggered, this, [this] {
        Q_EMIT navigationRequested({PageId::Messages, m_table->selectedChannel()->id});
    });
    connect(m_debug, &QAction::triggered, this, [this] { debugFailure(m_table->selectedIds()); });
    return row;
}

NavigationTarget ServersPage::location() const
{
    return profile() ? NavigationTarget{PageId::Servers, {}, ItemPlace{profile()->name}}
                     : NavigationTarget{PageId::Servers};
}

void ServersPage::goTo(const NavigationTarget &location)
{
    m_toPush.clear();
    if (const auto *push = location.at<PushPlace>(); push && !m_isBusy)
        showForPush(push->channel);
    else if (!m_isBusy)
        loadProfiles(location.item().isEmpty() ? m_server->currentText() : location.item());
    m_table->setFocus(Qt::OtherFocusReason);
}

QString ServersPage::title() const
{
    return tr("Servers");
}

QString ServersPage::iconName() const
{
    return u"plug"_s;
}

QString ServersPage::helpKeyword() const
{
    return u"OIE servers"_s;
}

const ServerProfile *ServersPage::profile() const
{
    const auto found = std::ranges::find(m_profiles, m_current, &ServerProfile::name);
    return found == m_profiles.end() ? nullptr : &*found;
}

void ServersPage::loadProfiles(const QString &current, Then then)
{
    whenReady(this, m_service.servers(),
              m_latest.start().guard(
                  [this, current, then](const Result<std::vector<ServerProfile>> &profiles) {
                      if (!profiles)
                          return m_bar->show(BarKind::Error, tr("The servers cannot be listed."),
                                             profiles.error().message);
                      m_profiles = *profiles;
                      m_empty->setEmpty(m_profiles.empty());
                      m_server->clear();
                      for (const ServerProfile &each : m_profiles)
                          m_server->addItem(each.name);
                      m_server->setCurrentIndex(std::max(0, m_server->findText(current)));
                      if (std::exchange(m_current, m_server->currentText())
                          != m_server->currentText()) {
                          m_overview = {};
                          m_proofs.clear();
                          m_notes.clear();
                      }
                      showChannels();
                      m_status->clear();
                      if (m_toPull)
                          pull(*std::exchange(m_toPull, std::nullopt));
                      else if (then == Then::Connect)
                          refresh();
                  }));
}

// Stays with the server that is shown, if the channel was pulled from that one too.
void ServersPage::showForPush(const ChannelId &id)
{
    whenReady(this, m_service.servers(),
              [this, id](const Result<std::vector<ServerProfile>> &profiles) {
                  QStringList names;
                  for (size_t at = 0; profiles && at < profiles->size(); ++at) {
                      if (profiles->at(at).pulledChannels.contains(id))
                          names += profiles->at(at).name;
                  }
                  m_toPush = id;
                  loadProfiles(names.contains(m_current) ? m_current : names.value(0));
              });
}

void ServersPage::refresh()
{
    m_reading.cancel();
    m_status->clear();
    if (!profile())
        return;

    m_status->setText(tr("Connecting…"));
    const auto reading = m_service.overview(profile()->name);
    m_reading = QFuture<void>(reading);
    whenReady(
        this, reading, m_latest.current().guard([this](const Result<ServerOverview> &overview) {
            m_overview = overview ? *overview : ServerOverview();
            QStringList parts{overview ? tr("Version %1").arg(overview->version)
                                       : tr("Not connected")};
            if (profile()->access == ServerProfile::Access::ReadOnly)
                parts += tr("Read-only");
            if (m_overview.globalScripts != SyncState::Same)
                parts += tr("Global scripts: %1")
                             .arg(ServerChannelTable::syncText(m_overview.globalScripts));
            if (!m_overview.tablesError.isEmpty())
                parts += tr("Lookup tables not compared");
            if (!m_overview.differingTables.isEmpty())
                parts += tr("Lookup tables that differ: %1")
                             .arg(m_overview.differingTables.join(u", "_s));
            m_status->setText(parts.join(u" · "_s));
            showChannels();
            // The error of a job says more than that of the refresh after it.
            if (!overview && !(m_bar->hasMessage() && m_bar->kind() == BarKind::Error)) {
                m_bar->showState(BarKind::Error, tr("The server cannot be read."),
                                 overview.error().message,
                                 {{tr("Edit the server"), [this] { editProfile(*profile()); }}});
            }
            offerToFinish();
            const auto toPush = std::ranges::find(m_overview.channels, std::exchange(m_toPush, {}),
                                                  &ServerChannel::id);
            if (toPush != m_overview.channels.end() && !m_isBusy) {
                m_table->setCurrentItem(
                    m_table->topLevelItem(int(toPush - m_overview.channels.begin())));
                reviewPush(*toPush);
            }
        }));
}

void ServersPage::editProfile(const ServerProfile &original)
{
    openServerDialog(m_service, original, this, [this](const ServerProfile &saved) {
        m_bar->dismiss();
        if (saved.password.isEmpty() || !saved.url.startsWith(u"https"_s, Qt::CaseInsensitive))
            loadProfiles(saved.name);
        else
            checkCertificate(saved);
    });
}

void ServersPage::checkCertificate(const ServerProfile &saved)
{
    loadProfiles(saved.name, Then::Wait); // The user may close the question instead of answering.
    m_bar->show(BarKind::Info, tr("Connecting…"));
    whenReady(this, m_service.readCertificate(saved.url),
              [this, saved](const Result<ServerCertificate> &presented) {
                  const auto pin = [this, saved](const QByteArray &certificate) {
                      ServerProfile pinned = saved;
                      pinned.certificate = certificate;
                      whenReady(this, m_service.changeServer(pinned),
                                [this, name = saved.name](const Result<void> &changed) {
                                    if (!changed)
                                        return m_bar->show(BarKind::Error,
                                                           tr("The server was not saved."),
                                                           changed.error().message);
                                    m_bar->dismiss();
                                    loadProfiles(name);
                                });
                  };
                  if (!presented || presented->info.pem == saved.certificate
                      || (presented->isVerified && saved.certificate.isEmpty())) {
                      m_bar->dismiss();
                      return loadProfiles(saved.name);
                  }
                  const CertificateInfo &info = presented->info;
                  m_bar->ask(
                      saved.certificate.isEmpty()
                          ? tr("The certificate of %1 was not issued by a trusted authority.")
                                .arg(saved.name)
                          : tr("The certificate of %1 has changed.").arg(saved.name),
                      tr("Compare it with the server's before your password is sent.")
                          + u"\n%1\nSHA-256 %2"_s.arg(info.subject,
                                                      QString::fromLatin1(info.fingerprint)),
                      {{tr("Trust this certificate"),
                        std::bind_front(pin, presented->isVerified ? QByteArray() : info.pem)}});
              });
}

void ServersPage::confirmRemoval()
{
    const auto remove = [this, name = profile()->name] {
        whenReady(this, m_service.removeServer(name), [this](const Result<void> &removed) {
            if (!removed)
                return m_bar->show(BarKind::Error, tr("The server was not removed."),
                                   removed.error().message);
            m_bar->dismiss();
            loadProfiles({});
        });
    };
    m_bar->ask(tr("Remove the server %1?").arg(profile()->name),
               tr("What was pulled stays. A push can no longer be finished or rolled back."),
               {{tr("Remove"), remove}});
}

template<typename T>
void ServersPage::runJob(const QString &activity, const QFuture<Result<T>> &job,
                         const std::function<void(const T &)> &done, Job kind)
{
    auto *watcher = new QFutureWatcher<Result<T>>(this);
    connect(watcher, &QFutureWatcherBase::progressRangeChanged, m_progress,
            &QProgressBar::setRange);
    connect(watcher, &QFutureWatcherBase::progressValueChanged, m_progress,
            &QProgressBar::setValue);
    connect(watcher, &QFutureWatcherBase::finished, this, [this, watcher, done] {
        watcher->deleteLater();
        m_progress->hide();
        m_isBusy = false;
        if (watcher->future().resultCount() == 0)
            m_bar->show(BarKind::Info, tr("Canceled."));
        else if (const Result<T> result = watcher->result())
            done(*result);
        else
            m_bar->show(BarKind::Error, tr("The operation did not finish."),
                        m_lastError = result.error().message);
        loadProfiles(m_current);
    });

    m_job = kind == Job::Cancelable ? QFuture<void>(job) : QFuture<void>();
    m_isBusy = true;
    m_lastError.clear();
    m_progress->setRange(0, 0);
    m_progress->show();
    std::vector<MessageBar::Link> links;
    if (kind == Job::Cancelable)
        links.push_back({tr("Cancel"), [this] { m_job.cancel(); }});
    m_bar->announce(BarKind::Info, activity, {}, links);
    watcher->setFuture(job);
    showSelection();
}

void ServersPage::addAndPull(const ServerProfile &server, const PullRequest &request)
{
    openPasswordDialog(m_service, server, this, [this, request] {
        m_toPull = request;
        loadProfiles(request.server);
    });
}

void ServersPage::pullIfAllowed(const ServerProfile &server, const PullRequest &request)
{
    if (!m_pullGuard || !server.pulledChannels.isEmpty())
        return pull(request);
    m_pullGuard(server, request, [self = QPointer(this), request] {
        if (self)
            self->pull(request);
    });
}

void ServersPage::pull(const PullRequest &request)
{
    m_proofs.clear();
    runJob<PullOutcome>(tr("Pulling…"), m_service.pull(request),
                        std::bind_front(&ServersPage::showPulled, this, request));
}

void ServersPage::showPulled(const PullRequest &request, const PullOutcome &outcome)
{
    m_notes = outcome.problems + outcome.kept + outcome.warnings;
    std::vector<MessageBar::Link> links;
    QStringList notes;
    if (!outcome.problems.isEmpty() || !outcome.kept.isEmpty())
        notes += tr("Some items were not pulled; see below.");
    if (!outcome.held.empty()) {
        notes += tr("Changes to shared code or settings were not applied, because they can affect "
                    "other channels.");
        links.push_back({tr("Show the changes"), [this, request, held = outcome.held] {
                             auto *dialog = new ImportReviewDialog(request.server, held, this);
                             dialog->setAttribute(Qt::WA_DeleteOnClose);
                             connect(dialog, &QDialog::accepted, this,
                                     [this, dialog, request, held] {
                                         acceptHeld(request, held, dialog->chosenParts());
                                     });
                             dialog->open();
                         }});
    }

    if (request.localEdits == PullRequest::LocalEdits::Overwrite && !outcome.kept.isEmpty()) {
        PullRequest again = request; // See acceptHeld().
        again.messages = 0;
        again.messageIds.clear();
        links.push_back({tr("Overwrite what was changed here"), [this, again] { pull(again); }});
    }

    std::vector<ChannelId> failing;
    for (const ServerChannel &channel : m_overview.channels) {
        if (channel.statistics.error > 0
            && (request.channels.empty() || std::ranges::count(request.channels, channel.id) > 0))
            failing.push_back(channel.id);
    }

    if (!failing.empty())
        links.push_back({tr("Debug a failed message"), [this, failing] { debugFailure(failing); }});
    links.push_back({tr("Review"), [this] { prove(); }});
    m_bar->show(notes.isEmpty() ? BarKind::Good : BarKind::Warning,
                tr("New or changed channels: %1. New messages: %2.")
                    .arg(grouped(outcome.channels), grouped(outcome.messages)),
                notes.join(u' '), std::move(links));
}

// A pull accepts whole parts, so one without them first checks that the server still has what was
// shown. Both keep local edits, which may be newer than the user's choice to overwrite.
void ServersPage::acceptHeld(const PullRequest &request, const std::vector<HeldChange> &shown,
                             const ImportParts &chosen)
{
    const auto pullKeeping = [this](PullRequest again) {
        again.messages = 0;
        again.messageIds.clear();
        again.localEdits = PullRequest::LocalEdits::Keep;
        return m_service.pull(again);
    };

    const auto wasShown = [shown](const HeldChange &change) {
        return std::ranges::any_of(shown, [&change](const HeldChange &other) {
            return other.part == change.part && other.name == change.name
                && other.proposed == change.proposed;
        });
    };

    PullRequest accepting = request;
    accepting.accepted.insert(chosen.begin(), chosen.end());
    m_proofs.clear();
    runJob<PullOutcome>(
        tr("Pulling…"), pullKeeping(request),
        [this, request, accepting, pullKeeping, wasShown](const PullOutcome &now) {
            if (std::ranges::all_of(now.held, wasShown)) {
                runJob<PullOutcome>(tr("Pulling…"), pullKeeping(accepting),
                                    std::bind_front(&ServersPage::showPulled, this, accepting));
                return;
            }
            showPulled(request, now);
            m_notes.prepend(
                tr("Nothing was accepted, because the server has changed since. Review it again."));
        });
}

void ServersPage::prove()
{
    runProof({m_current});
}

void ServersPage::runProof(const ProofRequest &request, const QStringList &confirmed)
{
    runJob<Proof>(
        tr("Replaying the pulled messages…"), m_service.prove(request),
        [this, request, confirmed](const Proof &proof) {
            using enum ReplayVerdict::Kind;
            m_proofs = proof.channels;
            m_notes.clear();
            const auto count = [this](ReplayVerdict::Kind kind) {
                return qint64(std::ranges::count(
                    m_proofs, kind, [](const ChannelProof &each) { return each.verdict.kind; }));
            };
            const qint64 different = count(Different) + count(DiffersOnOie);
            const qint64 others = std::ssize(m_proofs) - count(Equal) - count(Repaired) - different;
            const bool hasUnsaved = std::ranges::any_of(m_proofs, m_hasUnsavedEdits,
                                                        &ChannelProof::id);
            const auto saveWithData = [this, request] {
                ProofRequest withData = request;
                withData.patientData = ProofRequest::PatientData::Include;
                runJob<Proof>(tr("Replaying the pulled messages…"), m_service.prove(withData),
                              [this](const Proof &full) {
                                  m_bar->dismiss();
                                  saveReport(full.html);
                              });
            };
            SideEffects unrecorded;
            QStringList receivers = confirmed;
            for (const ChannelProof &each : m_proofs) {
                unrecorded |= each.report.obstacle.unrecorded;
                receivers += each.report.obstacle.receivers;
            }
            const auto confirmAndSave = [this, request, receivers, saveWithData] {
                if (request.recorded) // The proof runs again.
                    whenRecordingConfirmed(this, receivers, saveWithData);
                else
                    saveWithData();
            };
            std::vector<MessageBar::Link> links{
                {tr("Save report…"), [this, html = proof.html] { saveReport(html); }},
                {tr("With patient data…"), confirmAndSave}};
            if (!request.recorded && unrecorded) {
                ProofRequest recording = request;
                recording.recorded = effectsToRecord(unrecorded);
                const auto record = [this, recording, receivers] {
                    runProof(recording, receivers);
                };
                links.push_back({tr("Read from the real systems…"), [this, receivers, record] {
                                     whenRecordingConfirmed(this, receivers, record);
                                 }});
            }
            m_bar->show(
                different > 0                  ? BarKind::Error
                    : others > 0 || hasUnsaved ? BarKind::Warning
                                               : BarKind::Good,
                tr("Channels with equal results: %1. Would pass: %2. Different: %3. Others: %4.")
                    .arg(count(Equal))
                    .arg(count(Repaired))
                    .arg(different)
                    .arg(others),
                hasUnsaved ? tr("Unsaved edits were not included.") : QString(), links);
        });
}

void ServersPage::saveReport(const QByteArray &html)
{
    const QString fileName = QFileDialog::getSaveFileName(this, tr("Save report"), u"proof.html"_s);
    if (const QString problem = fileName.isEmpty() ? QString() : writeFile(fileName, html);
        !problem.isEmpty())
        m_bar->show(BarKind::Error, tr("The report was not saved."), problem);
}

// Debugs the latest failure of the first candidate that has one.
void ServersPage::debugFailure(std::vector<ChannelId> candidates)
{
    if (candidates.empty())
        return m_bar->show(BarKind::Info, tr("None of the pulled messages has failed."));
    const ChannelId id = candidates.front();
    candidates.erase(candidates.begin());
    whenReady(this, m_service.pulledFailures(m_current, id),
              [this, id, candidates](const Result<std::vector<ServerFailure>> &failures) {
                  if (!failures)
                      return m_bar->show(BarKind::Error, tr("The messages cannot be read."),
                                         failures.error().message);
                  if (failures->empty())
                      return debugFailure(candidates);
                  Q_EMIT navigationRequested(
                      {PageId::Steps, id, StepPlace{failures->front().connector}});
                  Q_EMIT debuggingRequested(id, failures->front().id);
              });
}

void ServersPage::reviewPush(const ServerChannel &channel)
{
    if (m_hasUnsavedEdits(channel.id))
        return m_bar->show(BarKind::Error,
                           tr("%1 or its shared code has unsaved edits.").arg(channel.name),
                           tr("Save them first."));
    runJob<PushReview>(tr("Checking…"), m_service.reviewPush(m_current, channel.id),
                       [this, channel](const PushReview &review) {
                           m_bar->dismiss();
                           openPushDialog(
                               channel.name, m_current, review, m_lookup, this,
                               [this, server = m_current, id = channel.id, token = review.token] {
                                   changeServer(m_service.push(server, id, token));
                               });
                       });
}

void ServersPage::confirmDeployment(const ServerChannel &channel)
{
    runJob<QStringList>(
        tr("Checking…"), m_service.reviewDeployment(m_current, channel.id),
        [this, channel](const QStringList &warnings) {
            const QString effect = channel.state == ChannelState::Undeployed
                ? tr("It is not deployed now, and will take its initial state.")
                : tr("It is interrupted briefly, and keeps its state.");
            m_bar->ask(tr("Deploy %1 on %2?").arg(channel.name, m_current),
                       (QStringList(effect) + warnings).join(u'\n'),
                       {{tr("Deploy"), [this, server = m_current, id = channel.id, warnings] {
                             changeServer(m_service.deploy(server, id, warnings));
                         }}});
        });
}

void ServersPage::finishPush(const ServerChannel &channel)
{
    runJob<QStringList>(tr("Checking…"), m_service.reviewFinish(m_current, channel.id),
                        [this, channel](const QStringList &warnings) {
                            const auto finish = [this, server = m_current, id = channel.id,
                                                 warnings] {
                                changeServer(m_service.finishPush(server, id, warnings));
                            };
                            if (warnings.isEmpty())
                                return finish();
                            m_bar->ask(tr("Deploy %1 on %2?").arg(channel.name, m_current),
                                       warnings.join(u'\n'), {{tr("Finish"), finish}});
                        });
}

void ServersPage::confirmRollback(const ServerChannel &channel)
{
    runJob<QStringList>(
        tr("Checking…"), m_service.reviewRollback(m_current, channel.id),
        [this, channel](const QStringList &warnings) { askToRollBack(channel, warnings); });
}

void ServersPage::askToRollBack(const ServerChannel &channel, const QStringList &warnings)
{
    m_bar->ask(tr("Roll back %1 on %2?").arg(channel.name, m_current),
               (QStringList(
                    tr("The server gets the channel and the shared code templates from before your "
                       "push. If yours was deployed, it redeploys the channel. "
                       "A channel that was not deployed before is undeployed, and one that the "
                       "push has created is deleted unless it has messages."))
                + warnings)
                   .join(u'\n'),
               {{tr("Roll back"), [this, server = m_current, id = channel.id, warnings] {
                     changeServer(m_service.rollBack(server, id, warnings));
                 }}});
}

void ServersPage::chooseMessages(const ServerChannel &channel)
{
    const auto reprocess = [this, server = m_current,
                            id = channel.id](const std::vector<MessageId> &messages) {
        runJob<std::vector<ServerReprocessing>>(
            tr("Waiting for the server…"), m_service.reprocess(server, id, messages),
            [this](const std::vector<ServerReprocessing> &results) {
                m_proofs.clear();
                m_notes.clear();
                for (const ServerReprocessing &result : results)
                    m_notes += u"%1: %2"_s.arg(result.id).arg(result.text);
                const qint64 sent = std::ranges::count(
                    results, ServerReprocessing::Outcome::Delivered, &ServerReprocessing::outcome);
                m_bar->show(sent == std::ssize(results) ? BarKind::Good : BarKind::Warning,
                            tr("The server has sent %1 of %2.").arg(sent).arg(results.size()));
            },
            Job::ChangesServer);
    };

    runJob<std::vector<ServerFailure>>(
        tr("Waiting for the server…"), m_service.failures(m_current, channel.id),
        [this, reprocess](const std::vector<ServerFailure> &failures) {
            if (failures.empty())
                return m_bar->show(BarKind::Info,
                                   tr("The server has no failed message in this channel."));
            m_bar->dismiss();
            openReprocessDialog(m_current, failures, this, reprocess);
        });
}

void ServersPage::changeServer(const QFuture<Result<QString>> &change)
{
    runJob<QString>(
        tr("Waiting for the server…"), change,
        [this](const QString &result) { m_bar->show(BarKind::Good, tr("Done."), result); },
        Job::ChangesServer);
}

// The profile knows of an unfinished push even while its server cannot be reached.
void ServersPage::offerToFinish()
{
    if (m_isBusy || profile()->unfinishedPushes.isEmpty() || m_bar->asks())
        return;

    const auto channel = std::ranges::find_if(
        m_overview.channels, [](const ServerChannel &each) { return isUnfinished(each.push); });
    std::vector<MessageBar::Link> links{
        {tr("Edit the server"), [this] { editProfile(*profile()); }}};
    if (channel != m_overview.channels.end()) {
        links = {{tr("Roll back…"), [this, chosen = *channel] { confirmRollback(chosen); }}};
        if (channel->push != PushStage::RollingBack)
            links.push_back({tr("Finish"), [this, chosen = *channel] { finishPush(chosen); }});
    }

    m_bar->showState(BarKind::Error,
                     tr("The push of %1 is unfinished.")
                         .arg(channel == m_overview.channels.end()
                                  ? profile()->unfinishedPushes.join(u", "_s)
                                  : channel->name),
                     m_lastError.isEmpty()
                         ? tr("The server may have either version, and the channel may be down.")
                         : m_lastError,
                     links);
}

// A verdict is about the versions that were replayed.
void ServersPage::forgetProof()
{
    if (m_proofs.empty())
        return;
    m_proofs.clear();
    if (!m_isBusy)
        m_bar->dismiss();
    showChannels();
}

void ServersPage::showChannels()
{
    m_table->setChannels(m_overview.channels, m_proofs);
}

void ServersPage::showSelection()
{
    const std::optional<ServerChannel> channel = m_table->selectedChannel();
    m_server->setEnabled(!m_isBusy && profile());
    m_add->setEnabled(!m_isBusy);
    for (QAction *action : std::as_const(m_serverActions))
        action->setEnabled(!m_isBusy && profile());
    m_messages->setEnabled(channel && channel->pulledMessages > 0);
    m_debug->setEnabled(m_messages->isEnabled());
    const bool mayChange = channel && !m_isBusy && profile()
        && profile()->access == ServerProfile::Access::ReadWrite;
    m_push->setEnabled(channel && !m_isBusy
                       && channel->sync != SyncState::OnlyThere); // The review says why not.
    m_deploy->setEnabled(
        mayChange && (channel->push == PushStage::Saved || channel->push == PushStage::Deployed));
    m_rollBack->setEnabled(mayChange && channel->push != PushStage::None);
    m_reprocess->setEnabled(mayChange && channel->sync != SyncState::OnlyHere);

    const auto proof = std::ranges::find(m_proofs, channel ? channel->id : ChannelId(),
                                         &ChannelProof::id);
    const bool hasProof = proof != m_proofs.end();
    m_proofView->setReviews(hasProof ? std::vector{reviewOfProof(*proof, m_lookup)}
                                     : std::vector<EditReview>());
    m_proofView->setVisible(hasProof);
    m_details->setPlainText(m_notes.join(u'\n'));
    m_details->setVisible(!hasProof && !m_notes.isEmpty());
}

} // namespace millrace::ui

#include "moc_servers_page.cpp"
