// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/message_actions.h"

#include "engine/api/message_deletion.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/reprocess/earlier_jobs.h"
#include "ui/messages/reprocess/reprocess_groups.h"

#include <QDesktopServices>
#include <QFileDialog>
#include <QFileInfo>
#include <QPointer>
#include <QUrl>

#include <algorithm>

namespace millrace::ui {

namespace {

QString counted(qint64 messages)
{
    return messages == 1 ? MessageActions::tr("1 message")
                         : MessageActions::tr("%1 messages").arg(grouped(messages));
}

} // namespace

MessageActions::MessageActions(DeploymentService &deploymentService, MessageService &messageService,
                               const ChannelId &channel, std::function<JobScope()> scope,
                               QWidget *browser)
    : QObject(browser), m_deploymentService(deploymentService), m_messageService(messageService),
      m_scope(std::move(scope)), m_browser(browser), m_panel(new JobPanel(messageService)),
      m_bar(new MessageBar(browser))
{
    m_channel = channel;
    m_bar->setObjectName(u"jobBar"_s);
    addAction(Command::Reprocess, tr("&Reprocess…"), u"reprocess"_s,
              QKeySequence(Qt::CTRL | Qt::Key_R),
              tr("Send messages again, or edit one and send it"));
    addAction(Command::TakeOut, tr("Take out of queue…"), u"minus"_s,
              QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_U),
              tr("Stop retrying a message, so that those behind it are sent"));
    addAction(Command::Resolve, tr("Mark as resolved…"), u"check"_s,
              QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_E),
              tr("Resolve a failure or warning with a note, without sending anything"));
    addAction(Command::Preview, tr("&Open in preview"), u"code"_s,
              QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_O),
              tr("Edit the channel with this message as the sample"));
    addAction(Command::SaveAsTest, tr("Save as &test…"), u"flask"_s,
              QKeySequence(Qt::CTRL | Qt::Key_T),
              tr("Keep this message and its results as a test"));
    addAction(Command::Trace, tr("Trace"), u"trace"_s, QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_R),
              tr("Show the path of the message through all channels"));
    addAction(Command::Export, tr("&Export…"), u"export"_s,
              QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_X),
              tr("Write messages or their contents to files"));
    addAction(Command::Import, tr("&Import…"), u"import"_s,
              QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_I), tr("Import exported messages"));
    addAction(Command::Delete, tr("De&lete…"), u"trash"_s, QKeySequence(Qt::CTRL | Qt::Key_Delete),
              tr("Delete messages permanently"));
    addAction(Command::Jobs, tr("Earlier jobs"), u"reprocess"_s,
              QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_J),
              tr("List the reprocessing jobs, and resume an unfinished one"));
    connect(m_panel, &JobPanel::resumeRequested, this,
            [this](const ReprocessJob &job) { resumeJob(job.id); });
    connect(m_panel, &JobPanel::takeOutRequested, this, &MessageActions::takeOut);
    connect(m_panel, &JobPanel::resolveRequested, this, &MessageActions::resolve);
    connect(m_panel, &JobPanel::deleteRequested, this, &MessageActions::deleteMessages);
    connect(m_panel, &JobPanel::deleteAllRequested, this, &MessageActions::deleteAll);
    connect(m_panel, &JobPanel::exportRequested, this, &MessageActions::exportMessages);
    connect(m_panel, &JobPanel::importRequested, this, &MessageActions::importMessages);
    connect(m_panel, &JobPanel::filterRequested, this, &MessageActions::filterRequested);
    connect(m_panel, &JobPanel::browseRequested, this, &MessageActions::browse);
}

void MessageActions::addAction(Command command, const QString &text, const QString &iconName,
                               const QKeySequence &key, const QString &what)
{
    auto *action = new QAction(icon(iconName), text, m_browser);
    static constexpr const char *ids[] = {
        "messages.reprocess",  "messages.takeOut", "messages.resolve", "messages.preview",
        "messages.saveAsTest", "messages.trace",   "messages.export",  "messages.import",
        "messages.delete",     "messages.jobs"};
    action->setObjectName(QLatin1String(ids[int(command)]));
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    action->setToolTip(withKey(what, key.toString(QKeySequence::NativeText)));
    m_browser->addAction(action);
    connect(action, &QAction::triggered, this, [this, command] { trigger(command); });
    m_actions[size_t(command)] = action;
}

QList<QAction *> MessageActions::rowActions() const
{
    QList<QAction *> onRows = actions();
    onRows.removeOne(action(Command::Import));
    onRows.removeOne(action(Command::Jobs));
    return onRows;
}

void MessageActions::update(Message message)
{
    const JobScope scope = m_scope();
    const bool hasAny = !scope.selected.empty() || (scope.found > 0 && !scope.isSearchOutdated);
    action(Command::Reprocess)->setEnabled(hasAny || scope.sameCause);
    action(Command::TakeOut)->setEnabled(hasAny && scope.mayHaveQueued);
    action(Command::Resolve)
        ->setEnabled((hasAny && (scope.mayHaveFailures || scope.mayHaveWarnings))
                     || scope.sameCause);
    const bool isInOneChannel = scope.selected.size() == 1 && scope.selected.contains(m_channel);
    action(Command::Export)->setEnabled(hasAny);
    action(Command::Delete)->setEnabled(scope.hasSeveralChannels ? isInOneChannel : hasAny);
    action(Command::Import)->setVisible(!scope.hasSeveralChannels);
    for (const Command command : {Command::Preview, Command::SaveAsTest})
        action(command)->setEnabled(message == Message::Shown);
}

JobScope MessageActions::currentScope() const
{
    JobScope scope = m_scope();
    scope.channel = [saved = scope.channel, unsaved = m_unsavedEditors](const ChannelId &id) {
        JobChannel channel = saved(id);
        if (unsaved)
            channel.unsavedEditors = unsaved(id);
        return channel;
    };
    return scope;
}

void MessageActions::trigger(Command command)
{
    switch (command) {
    case Command::Reprocess: openForm(); break;
    case Command::TakeOut: openPanel(JobPanel::Job::TakeOut); break;
    case Command::Resolve: openPanel(JobPanel::Job::Resolve); break;
    case Command::Export: openPanel(JobPanel::Job::Export); break;
    case Command::Import: openPanel(JobPanel::Job::Import); break;
    case Command::Delete: openPanel(JobPanel::Job::Delete); break;
    case Command::Jobs:
        if (makeRoomForForm())
            m_panel->openEarlierJobs(currentScope());
        break;
    case Command::Preview: break; // The page opens the editor.
    case Command::SaveAsTest: Q_EMIT testRequested(); break;
    case Command::Trace: Q_EMIT traceRequested(); break;
    }
}

bool MessageActions::makeRoomForForm()
{
    if (form() && m_form->isEditing()) {
        m_bar->show(MessageBar::Kind::Info, tr("A message is being edited."),
                    tr("Send it or cancel the form first."));
        return false;
    }
    return true;
}

void MessageActions::openPanel(JobPanel::Job job)
{
    if (makeRoomForForm())
        m_panel->open(job, currentScope(), m_channel);
}

void MessageActions::openForm()
{
    m_panel->dismiss();
    if (!makeRoomForForm())
        return;

    delete m_form;
    m_form = new ReprocessForm(m_messageService, currentScope(), m_browser);
    connect(m_form, &ReprocessForm::reprocessRequested, this, &MessageActions::reprocess);
    connect(m_form, &ReprocessForm::sendRequested, this, &MessageActions::sendCopy);
    connect(m_form, &ReprocessForm::resolveRequested, this, &MessageActions::resolve);
    connect(m_form, &ReprocessForm::filterRequested, this, &MessageActions::filterRequested);
    connect(m_form, &ReprocessForm::earlierJobsRequested, action(Command::Jobs), &QAction::trigger);
    connect(m_form, &ReprocessForm::takeOutRequested, this, [this](const JobScope &scope) {
        m_panel->open(JobPanel::Job::TakeOut, scope, m_channel);
    });
    connect(this, &MessageActions::done, m_form, [this] {
        if (form())
            m_form->plan();
    });
    Q_EMIT formOpened(m_form);
}

void MessageActions::browse(JobPanel::Job job, bool isFolder)
{
    if (job == JobPanel::Job::Import) {
        const auto open = [this](const QString &title) {
            return QFileDialog::getOpenFileNames(m_browser, title).join(QChar::Null);
        };
        const QStringList files = askForEnginePath(m_browser, {tr("Import messages")}, open)
                                      .split(QChar::Null, Qt::SkipEmptyParts);
        if (!files.isEmpty())
            m_panel->setFiles(files);
        return;
    }
    const auto save = [this](const QString &title) {
        return QFileDialog::getSaveFileName(m_browser, title, {}, {}, nullptr,
                                            QFileDialog::DontConfirmOverwrite);
    };
    const QString path = isFolder ? askForEngineFolder(m_browser, {tr("Export to a folder")})
                                  : askForEnginePath(m_browser, {tr("Export to a file")}, save);
    if (!path.isEmpty())
        m_panel->setPath(path);
}

template<typename T>
void MessageActions::run(const QString &running, const QFuture<Result<T>> &job,
                         std::function<void(const T &)> succeeded, std::function<void()> canceled,
                         Effect effect)
{
    m_bar->announce(MessageBar::Kind::Info, running,
                    tr("The job continues if you close this page."),
                    {{tr("Cancel"), [job] { QFuture<Result<T>>(job).cancel(); }}});
    auto *progress = new QFutureWatcher<Result<T>>(this);
    connect(progress, &QFutureWatcherBase::progressValueChanged, this,
            [this, progress, running](int value) {
                // The bar may show another message by now.
                if (progress->progressMaximum() > 0 && m_bar->text().startsWith(running))
                    m_bar->setLead(tr("%1 %2 %").arg(running).arg(value * 100LL
                                                                  / progress->progressMaximum()));
            });
    connect(progress, &QFutureWatcherBase::finished, progress, &QObject::deleteLater);
    progress->setFuture(job);
    const auto ended = [this, effect, succeeded = std::move(succeeded)](const Result<T> &result) {
        if (result)
            succeeded(*result);
        else
            showFailure(result.error());
        if (effect == Effect::ChangesMessages)
            Q_EMIT done();
    };

    const auto cancelled = [this, effect, canceled = std::move(canceled)] {
        m_bar->show(MessageBar::Kind::Info, tr("Canceled."),
                    tr("Completed changes are not undone."));
        if (canceled)
            canceled();
        if (effect == Effect::ChangesMessages)
            Q_EMIT done();
    };
    whenReady(this, job, ended, cancelled);
}

template<typename T>
void MessageActions::runAll(const QString &running, const QList<QFuture<Result<T>>> &jobs,
                            std::function<void(const std::vector<Result<T>> &)> ended)
{
    const auto cancel = [jobs] {
        for (QFuture<Result<T>> job : jobs)
            job.cancel();
    };

    m_bar->announce(MessageBar::Kind::Info, running,
                    tr("The job continues if you close this page."), {{tr("Cancel"), cancel}});
    const auto remaining = std::make_shared<qsizetype>(jobs.size());
    const auto takeOne = [this, jobs, remaining, ended] {
        if (--*remaining > 0)
            return;
        std::vector<Result<T>> results;
        for (const QFuture<Result<T>> &job : jobs) {
            results.push_back(job.resultCount() > 0 ? job.resultAt(0)
                                                    : Error{ErrorCode::Stopped, tr("Canceled.")});
        }
        ended(results);
        Q_EMIT done();
    };

    for (const QFuture<Result<T>> &job : jobs)
        whenReady(this, job, [takeOne](const Result<T> &) { takeOne(); }, takeOne);
}

void MessageActions::showFailure(const Error &error)
{
    const auto offerAgain = [this](const Result<void> &started) {
        if (!started)
            return showFailure(started.error());
        std::vector<MessageBar::Link> links;
        if (!form())
            links.push_back({tr("Reprocess…"), [this] { openForm(); }});
        m_bar->show(MessageBar::Kind::Good, tr("The channel is started."), {}, std::move(links));
    };
    const auto start = [this, offerAgain] {
        whenReady(this, m_deploymentService.apply(ChannelAction::Start, m_channel), offerAgain);
    };

    std::vector<MessageBar::Link> links;
    if (const JobScope scope = m_scope(); error.code == ErrorCode::Stopped
        && !scope.hasSeveralChannels && scope.channel(m_channel).isStopped)
        links.push_back({tr("Start the channel"), start});
    m_bar->show(MessageBar::Kind::Error, tr("The operation failed."), error.message,
                std::move(links));
}

void MessageActions::showOutcome(const QString &doneText, const JobOutcome &outcome)
{
    if (outcome.failed == 0 && outcome.abortReason.isEmpty()) {
        m_bar->show(MessageBar::Kind::Good, doneText);
        return;
    }
    constexpr size_t shown = 5;
    QStringList reasons;
    for (size_t i = 0; i < std::min(shown, outcome.failures.size()); ++i) {
        const auto &[id, reason] = outcome.failures[i];
        reasons += id > 0 ? tr("Message %1: %2").arg(QString::number(id), reason) : reason;
    }
    if (outcome.failed > qint64(shown))
        reasons += tr("and %1 more; see the log.").arg(grouped(outcome.failed - qint64(shown)));
    if (!outcome.abortReason.isEmpty())
        reasons.prepend(tr("Stopped early: %1").arg(outcome.abortReason));
    m_bar->show(MessageBar::Kind::Error, tr("%1 %2 failed.").arg(doneText, counted(outcome.failed)),
                reasons.join(QLatin1Char('\n')));
}

void MessageActions::resolve(const std::vector<ResolveRequest> &requests)
{
    QList<QFuture<Result<qint64>>> jobs;
    for (const ResolveRequest &request : requests)
        jobs += m_messageService.resolve(request);
    const bool resolves = requests.front().action == ResolveRequest::Action::Resolve;
    runAll<qint64>(
        tr("Saving…"), jobs, [this, resolves](const std::vector<Result<qint64>> &counts) {
            qint64 sum = 0;
            for (const Result<qint64> &count : counts) {
                // A channel that was never deployed has no messages.
                if (!count && count.error().code != ErrorCode::NotFound)
                    return showFailure(count.error());
                sum += count ? *count : 0;
            }
            m_bar->show(sum > 0 ? MessageBar::Kind::Good : MessageBar::Kind::Warning,
                        (resolves ? tr("%1 resolved.") : tr("%1 reopened.")).arg(counted(sum)));
        });
}

void MessageActions::takeOut(const std::vector<TakeOutRequest> &requests)
{
    using Queues = std::vector<TakenOut>;
    QList<QFuture<Result<Queues>>> jobs;
    for (const TakeOutRequest &request : requests)
        jobs += m_messageService.takeOutOfQueue(request);

    runAll<Queues>(tr("Taking out of the queue…"), jobs,
                   [this](const std::vector<Result<Queues>> &results) {
                       QStringList parts;
                       for (const Result<Queues> &queues : results) {
                           if (!queues && queues.error().code != ErrorCode::NotFound)
                               return showFailure(queues.error());
                           for (const TakenOut &queue : queues ? *queues : Queues())
                               parts += tr("%1 taken out of the queue of “%2”.")
                                            .arg(counted(queue.messages), queue.destinationName);
                       }
                       if (parts.isEmpty())
                           m_bar->show(MessageBar::Kind::Warning,
                                       tr("None of these messages is queued anymore."));
                       else
                           m_bar->show(MessageBar::Kind::Good, parts.join(u' '));
                   });
}

void MessageActions::sendCopy(const ChannelId &channel, const RawMessage &copy)
{
    m_form->setEnabled(false);
    m_bar->announce(MessageBar::Kind::Info, tr("Reprocessing…"));
    whenReady(m_form, m_messageService.send(channel, copy),
              [this, channel, isBatch = !copy.reprocessing](const Result<SendOutcome> &sent) {
                  m_form->setEnabled(true);
                  if (!sent)
                      return showFailure(sent.error());

                  m_form->dismiss();
                  if (isBatch) {
                      m_bar->show(
                          MessageBar::Kind::Info, tr("The text was sent as a new batch."),
                          tr("Once its messages are delivered, mark the original as resolved."));
                  } else {
                      showCopy(channel, sent->messageId);
                  }
                  if (channel == m_channel)
                      Q_EMIT messageCreated(sent->messageId);
                  Q_EMIT done();
              });
}

// Only the stored copy says what has become of it.
void MessageActions::showCopy(const ChannelId &channel, MessageId id)
{
    whenReady(
        this, m_messageService.loadMessage(channel, id),
        [this, channel, id](const Result<millrace::Message> &copy) {
            const auto show = [&](MessageBar::Kind kind, const QString &text) {
                const QString filter = filterFor(channel, {.count = 1, .ids = {id}}, m_scope());
                m_bar->show(
                    kind, tr("The edited copy is message %1.").arg(id), text,
                    {{tr("Show the results"), [this, filter] { Q_EMIT filterRequested(filter); }}});
            };
            switch (copy ? copy->outcome() : MessageOutcome::Unconfirmed) {
            case MessageOutcome::Simulated:
            case MessageOutcome::Delivered:
                return show(MessageBar::Kind::Good, tr("It was delivered."));
            case MessageOutcome::Failed:
                return show(MessageBar::Kind::Error, tr("It ended with an error."));
            case MessageOutcome::Filtered:
                return show(MessageBar::Kind::Warning, tr("It was filtered."));
            case MessageOutcome::Waiting: return show(MessageBar::Kind::Info, tr("It was queued."));
            default: return show(MessageBar::Kind::Info, {});
            }
        });
}

void MessageActions::reprocess(const std::vector<ReprocessRequest> &requests)
{
    std::vector<ChannelId> channels;
    for (const ReprocessRequest &request : requests) {
        if (request.isRepair()) // Each channel has one of these.
            channels.push_back(request.messages.query.channelId);
    }
    const bool isNew = !requests.back().isRepair()
        && requests.back().target == ReprocessRequest::Target::NewMessages;
    const auto job = requests.size() > 1 ? m_messageService.reprocessChannels(requests)
                                         : m_messageService.reprocess(requests.front());
    whenReady(m_form, job, [this](const Result<JobOutcome> &outcome) {
        const bool wasPlanOutdated = !outcome && outcome.error().code == ErrorCode::Conflict;
        if (wasPlanOutdated && m_panel->isHidden())
            m_form->reopen();
    });
    runReprocessing(job, channels, [this, isNew, channels](const JobOutcome &outcome) {
        if (isNew && outcome.done == 1 && outcome.lastMessageId > 0
            && channels == std::vector{m_channel})
            Q_EMIT messageCreated(outcome.lastMessageId);
        if (outcome.remaining > 0 && outcome.abortReason.isEmpty())
            showResultsOf(outcome.jobId); // That is only the first message.
    });
}

void MessageActions::resumeJob(qint64 jobId)
{
    runReprocessing(m_messageService.resumeReprocessing(jobId, {}), {});
}

void MessageActions::runReprocessing(const QFuture<Result<JobOutcome>> &job,
                                     const std::vector<ChannelId> &channels,
                                     const std::function<void(const JobOutcome &)> &succeeded)
{
    const auto ended = [this, succeeded](const JobOutcome &outcome) {
        showReprocessed(outcome);
        if (succeeded)
            succeeded(outcome);
    };
    run<JobOutcome>(tr("Reprocessing…"), job, ended, [this, job, channels] {
        if (job.progressMaximum() > 0) // Otherwise it was still being planned.
            showCanceledJob(channels);
    });
}

// A canceled future has no result that would name its job.
void MessageActions::showCanceledJob(const std::vector<ChannelId> &channels)
{
    whenReady(this, m_messageService.reprocessJobs(channels, 1),
              [this, shown = m_bar->text()](const Result<std::vector<ReprocessJob>> &jobs) {
                  if (!jobs || jobs->empty() || m_bar->text() != shown)
                      return;
                  const ReprocessJob &job = *std::ranges::max_element(*jobs, {},
                                                                      &ReprocessJob::updated);
                  if (job.state == ReprocessJob::State::Canceled) {
                      m_bar->announce(MessageBar::Kind::Info, EarlierJobs::progressText(job), {},
                                      {{tr("Resume"), [this, id = job.id] { resumeJob(id); }}});
                  }
              });
}

void MessageActions::showResultsOf(qint64 jobId)
{
    constexpr int recentJobs = 3;
    whenReady(this, m_messageService.reprocessJobs({}, recentJobs),
              [this, jobId](const Result<std::vector<ReprocessJob>> &jobs) {
                  const auto job = jobs ? findItemBy(*jobs, &ReprocessJob::id, jobId)
                                        : std::nullopt;
                  if (!job)
                      return trigger(Command::Jobs);
                  chooseFilter(m_bar, job->messages, m_scope(),
                               [this](const QString &filter) { Q_EMIT filterRequested(filter); });
              });
}

void MessageActions::showReprocessed(const JobOutcome &outcome)
{
    const bool areAllDelivered = outcome.done > 0 && outcome.delivered == outcome.done;
    QString text = (areAllDelivered ? tr("%1 reprocessed and delivered.") : tr("%1 reprocessed."))
                       .arg(counted(outcome.done));
    if (outcome.delivered > 0 && !areAllDelivered)
        text += u' ' + tr("Delivered: %1.").arg(grouped(outcome.delivered));
    if (outcome.endedInError > 0)
        text += u' '
            + (outcome.done == 1
                   ? tr("It ended with an error.")
                   : tr("%1 ended with an error.").arg(counted(outcome.endedInError)));
    if (outcome.filtered > 0)
        text += u' ' + tr("Filtered, and not delivered: %1.").arg(grouped(outcome.filtered));
    if (outcome.waiting > 0)
        text += u' ' + tr("Put into a queue: %1.").arg(grouped(outcome.waiting));
    if (outcome.leftOpen > 0)
        text += u' '
            + tr("Still undelivered, because the stored content cannot be sent: %1.")
                  .arg(grouped(outcome.leftOpen));
    if (outcome.skipped > 0)
        text += u' ' + tr("Left out: %1.").arg(grouped(outcome.skipped));
    const qint64 id = outcome.jobId;
    if (!outcome.abortReason.isEmpty()) {
        m_bar->show(MessageBar::Kind::Error, tr("The job is paused."),
                    outcome.abortReason + u". "_s + text,
                    {{tr("Resume"), [this, id] { resumeJob(id); }}});
        return;
    }
    if (outcome.remaining > 0) {
        const bool isGood = outcome.endedInError + outcome.filtered + outcome.failed == 0;
        const QString rest =
            tr("The job is paused, with %1 to go.").arg(counted(outcome.remaining));
        const MessageBar::Link link{tr("Resume"), [this, id] { resumeJob(id); }};
        // The link must still be there when the user has looked at the first results.
        if (isGood)
            m_bar->announce(MessageBar::Kind::Info, text, rest, {link});
        else
            m_bar->show(MessageBar::Kind::Error, text, rest, {link});
        return;
    }
    if (outcome.failed > 0) {
        showOutcome(text, outcome);
        return;
    }

    std::vector<MessageBar::Link> links;
    if (outcome.done > 0)
        links.push_back({tr("Show the results"), [this, id] { showResultsOf(id); }});
    MessageBar::Kind kind = MessageBar::Kind::Good;
    if (outcome.endedInError > 0)
        kind = MessageBar::Kind::Error;
    else if (outcome.filtered + outcome.leftOpen > 0 || outcome.done == 0)
        kind = MessageBar::Kind::Warning;
    m_bar->show(kind, text, {}, std::move(links));
}

void MessageActions::deleteMessages(const DeleteRequest &request)
{
    QString text;
    switch (deletionExtent(request)) {
    case DeletionExtent::Messages: text = tr("%1 deleted."); break;
    case DeletionExtent::Destinations:
        text = tr("%1 deleted for the matching destinations.");
        break;
    case DeletionExtent::Matches:
        text = tr("%1 deleted, entirely or for the matching destinations.");
        break;
    }
    run<qint64>(tr("Deleting…"), m_messageService.deleteMessages(request),
                [this, text](const qint64 &count) {
                    m_bar->show(MessageBar::Kind::Good, text.arg(counted(count)));
                });
}

void MessageActions::deleteAll(const DeleteAllRequest &request)
{
    m_bar->announce(MessageBar::Kind::Info, tr("Deleting…"));
    whenReady(this, m_messageService.deleteAllMessages(request),
              [this](const Result<void> &result) {
                  if (result)
                      m_bar->show(MessageBar::Kind::Good,
                                  tr("All messages of the channel were deleted."));
                  else
                      showFailure(result.error());
                  Q_EMIT done();
              });
}

void MessageActions::exportMessages(const ExportRequest &request)
{
    const bool isFolder = request.writesFolder();
    const QString folder = isFolder ? request.path : QFileInfo(request.path).absolutePath();
    run<ExportOutcome>(
        tr("Exporting…"), m_messageService.exportMessages(request),
        [this, request, folder](const ExportOutcome &outcome) {
            std::vector<MessageBar::Link> links;
            if (engineHost(*m_browser).isEmpty())
                links.push_back({tr("Open the folder"), [folder] {
                                     QDesktopServices::openUrl(QUrl::fromLocalFile(folder));
                                 }});
            const QString lead =
                tr("%1 exported to %2.").arg(counted(outcome.written), request.path);
            if (outcome.leftOut == 0)
                return m_bar->show(MessageBar::Kind::Good, lead, {}, links);

            const QString leftOut = request.isDeidentified()
                ? tr("Left out, because they could not be de-identified: %1.")
                : tr("Left out, because they do not have this content: %1.");
            m_bar->show(MessageBar::Kind::Warning, lead, leftOut.arg(grouped(outcome.leftOut)),
                        links);
        },
        [this, isFolder] {
            m_bar->show(MessageBar::Kind::Info, tr("Canceled."),
                        isFolder ? tr("Files already written are kept.")
                                 : tr("The file was not written."));
        },
        Effect::OnlyReads);
}

void MessageActions::importMessages(const QStringList &files, const QString &password)
{
    run<JobOutcome>(tr("Importing…"), m_messageService.importMessages(m_channel, files, password),
                    [this](const JobOutcome &outcome) {
                        QStringList parts{tr("%1 imported.").arg(counted(outcome.done))};
                        if (outcome.foreign > 0)
                            parts += tr("From another channel: %1.").arg(grouped(outcome.foreign));
                        if (outcome.missingAttachments > 0)
                            parts += tr("Attachments that are not in the files: %1.")
                                         .arg(grouped(outcome.missingAttachments));
                        if (outcome.skipped > 0)
                            parts += tr("Imported before: %1.").arg(grouped(outcome.skipped));
                        JobOutcome rest = outcome;
                        rest.skipped = 0;
                        showOutcome(parts.join(u' '), rest);
                    });
}

} // namespace millrace::ui

#include "moc_message_actions.cpp"
