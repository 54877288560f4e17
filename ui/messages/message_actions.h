// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/deployment_service.h"
#include "engine/api/message_service.h"
#include "ui/messages/job_panel.h"
#include "ui/messages/reprocess/reprocess_form.h"

#include <QAction>
#include <QFuture>
#include <QObject>

#include <array>
#include <functional>

namespace millrace::ui {

class MessageBar;

/// The Message Browser's commands: reprocess, resolve, export and delete, among others.
///
/// A command opens form() or panel() for confirmation and then starts a job in the engine, which
/// continues even if the browser is closed. Progress, results and errors appear in bar(). UI thread
/// only.
class MessageActions : public QObject
{
    Q_OBJECT

public:
    /// Identifies one of the actions.
    enum class Command {
        Reprocess,
        TakeOut,
        Resolve,
        Preview,
        SaveAsTest,
        Trace,
        Export,
        Import,
        Delete,
        Jobs
    };
    static constexpr int commandCount = int(Command::Jobs) + 1;

    /// Creates the actions, whose shortcuts work while the focus is within `browser`, their owner.
    /// `scope` is called to learn which messages a command can apply to. `deploymentService` and
    /// `messageService` must outlive this object.
    MessageActions(DeploymentService &deploymentService, MessageService &messageService,
                   const ChannelId &channel, std::function<JobScope()> scope, QWidget *browser);

    QAction *action(Command command) const { return m_actions[size_t(command)]; }
    QList<QAction *> actions() const { return {m_actions.begin(), m_actions.end()}; }
    /// Returns the commands that act on the selected messages.
    QList<QAction *> rowActions() const;
    JobPanel *panel() const { return m_panel; }
    /// Returns the Reprocess form, or null unless it is open.
    ReprocessForm *form() const { return m_form && !m_form->isHidden() ? m_form : nullptr; }
    MessageBar *bar() const { return m_bar; }
    /// Sets the channel that exports, imports and deletions apply to.
    void setChannel(const ChannelId &channel) { m_channel = channel; }
    /// Returns the titles of the editors with unsaved edits of a channel, or of what it uses.
    using UnsavedEditors = std::function<QStringList(const ChannelId &channel)>;
    void setUnsavedEditsCheck(UnsavedEditors check) { m_unsavedEditors = std::move(check); }
    /// Resumes a stored job, and shows its progress and result.
    void resumeJob(qint64 jobId);
    /// Whether the browser is showing a message.
    enum class Message { None, Shown };
    /// Enables the actions that currently apply.
    void update(Message message);

Q_SIGNALS:
    /// The browser has to show the new `form` beside the messages.
    void formOpened(millrace::ui::ReprocessForm *form);
    /// The user wants to see the trace of the displayed message.
    void traceRequested();
    /// Copying a single message has created the message `id`.
    void messageCreated(millrace::MessageId id);
    /// A job may have changed messages, so the browser should reload.
    void done();
    /// The user wants to save the displayed message as a test.
    void testRequested();
    /// The user wants to see the messages that a job has sent; `terms` select them.
    void filterRequested(const QString &terms);

private:
    /// After a job that only reads, the list and its selection stay as they are.
    enum class Effect { ChangesMessages, OnlyReads };

    void addAction(Command command, const QString &text, const QString &iconName,
                   const QKeySequence &key, const QString &what);
    void trigger(Command command);
    void browse(JobPanel::Job job, bool isFolder);
    /// Shows the progress and result of `job`.
    template<typename T>
    void run(const QString &running, const QFuture<Result<T>> &job,
             std::function<void(const T &)> succeeded, std::function<void()> canceled = {},
             Effect effect = Effect::ChangesMessages);
    JobScope currentScope() const;
    /// Returns false, and says why, if the open form has an edit that another one would hide.
    bool makeRoomForForm();
    void openForm();
    void openPanel(JobPanel::Job job);
    void sendCopy(const ChannelId &channel, const RawMessage &copy);
    void showCopy(const ChannelId &channel, MessageId id);
    void takeOut(const std::vector<TakeOutRequest> &requests);
    void reprocess(const std::vector<ReprocessRequest> &requests);
    void resolve(const std::vector<ResolveRequest> &requests);
    /// Waits for jobs of several channels, and passes their results in the same order.
    template<typename T>
    void runAll(const QString &running, const QList<QFuture<Result<T>>> &jobs,
                std::function<void(const std::vector<Result<T>> &)> ended);
    /// Shows a job that reprocesses in `channels`, or in any channels if that is empty.
    void runReprocessing(const QFuture<Result<JobOutcome>> &job,
                         const std::vector<ChannelId> &channels,
                         const std::function<void(const JobOutcome &)> &succeeded = {});
    /// Shows how far the last job that was canceled has got, and offers to resume it.
    void showCanceledJob(const std::vector<ChannelId> &channels);
    void showResultsOf(qint64 jobId);
    void deleteMessages(const DeleteRequest &request);
    void deleteAll(const DeleteAllRequest &request);
    void exportMessages(const ExportRequest &request);
    void importMessages(const QStringList &files, const QString &password);
    void showOutcome(const QString &done, const JobOutcome &outcome);
    void showReprocessed(const JobOutcome &outcome);
    void showFailure(const Error &error);

    DeploymentService &m_deploymentService;
    MessageService &m_messageService;
    ChannelId m_channel;
    const std::function<JobScope()> m_scope;
    UnsavedEditors m_unsavedEditors;
    QWidget *m_browser;
    std::array<QAction *, commandCount> m_actions{};
    JobPanel *m_panel;
    ReprocessForm *m_form = nullptr; ///< Each use gets a new one.
    MessageBar *m_bar;
};

} // namespace millrace::ui
