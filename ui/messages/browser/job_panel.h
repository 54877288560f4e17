// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message_jobs.h"
#include "ui/messages/browser/job_scope.h"

#include <QFrame>
#include <QFuture>

#include <memory>

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class ColorLabel;
class EarlierJobs;
class PaneHeader;
class RepairChoices;

/// An inline form in which the user sets up and confirms a job that repairs, resends, resolves,
/// deletes, exports or imports messages.
///
/// The panel changes nothing: it emits a request and closes. MessageActions runs the job and
/// reports its errors. The start button is disabled while the form is incomplete. UI thread only.
class JobPanel : public QFrame
{
    Q_OBJECT

public:
    /// The kind of job that the form sets up.
    enum class Job { Repair, Resend, Delete, Export, Import, Resolve };

    /// `messageService` is used to count what a job would affect, and must outlive this object.
    explicit JobPanel(MessageService &messageService, QWidget *parent = nullptr);

    ~JobPanel() override { m_planning.cancel(); }

    /// Rebuilds the form for `job` and shows it. Delete and Import apply only to `channel`.
    void open(Job job, const JobScope &scope, const ChannelId &channel);
    /// Shows only the earlier repairs and resends.
    void openEarlierJobs(const JobScope &scope);
    /// Replaces JobScope::sameCause in an open form that offers it.
    void setSameCause(const MessageQuery &query);
    /// Sets the files to import.
    void setFiles(const QStringList &files);
    /// Sets the file or folder to export to.
    void setPath(const QString &path);
    /// Plans an open repair or resend again, because its messages have changed.
    void refreshPlan();
    /// Hides the panel and emits dismissed().
    void dismiss();

Q_SIGNALS:
    /// The user wants the channels `toDeploy` saved and deployed, and then `requests` run.
    void reprocessRequested(const std::vector<millrace::ReprocessRequest> &requests,
                            const std::vector<millrace::ChannelId> &toDeploy);
    void resumeRequested(qint64 jobId);
    void resolveRequested(const std::vector<millrace::ResolveRequest> &requests);
    void deleteRequested(const millrace::DeleteRequest &request);
    void deleteAllRequested(const millrace::DeleteAllRequest &request);
    void exportRequested(const millrace::ExportRequest &request);
    void importRequested(const QStringList &files, const QString &password);
    /// The user wants the list to show some of the messages of a plan.
    void filterRequested(const QString &filter);
    /// The user wants a file dialog. Reply with setPath() or setFiles().
    void browseRequested(millrace::ui::JobPanel::Job job, bool isFolder);
    /// open() has shown the panel, and is about to move the focus into it.
    void opened();
    void dismissed();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// Adds a row of radio buttons whose IDs count from 0.
    QButtonGroup *addChoices(const QString &label, const QString &objectName,
                             const QStringList &choices);
    void addRow(const QString &label, QWidget *widget);
    /// Replaces the form with an empty one, and returns its layout.
    QVBoxLayout *createBody(const QString &title);
    void addEarlierJobs(QVBoxLayout *frame, EarlierJobs *jobs);
    void addScope();
    void addReprocess();
    void addResendChoices();
    void addDestinations();
    void addResolve();
    void addDelete();
    void addExport();
    void addImport();
    void addPath(const QString &label);
    QLineEdit *createPassword(const QString &placeholder);
    void addButtons();
    void clear();
    void describe();
    std::vector<ReprocessRequest> reprocessRequests() const;
    void planReprocess();
    void showPlans();
    std::vector<ChannelId> channelsToReprocess() const;
    std::vector<ChannelId> channelsToDeploy() const;
    void startReprocess();
    QString describeResolve();
    QString describeDelete();
    bool deletesAll() const;
    DeleteRequest deleteRequest() const;
    void countUndelivered();
    ExportRequest::Archive archive() const;
    bool exportsToFolder() const;
    void suggestExportPath();
    bool replacesFile() const;
    QString describeExport();
    QString describeImport();
    void start();
    bool reprocesses() const { return m_job == Job::Repair || m_job == Job::Resend; }
    bool worksOnSelection() const;
    QString messagesText() const; ///< For example "3 messages".
    std::vector<MessageSelection> selections() const; ///< One for each channel.
    MessageSelection selection() const { return selections().front(); }
    std::vector<MetaDataId> chosenDestinations() const;

    MessageService &m_messageService;
    std::unique_ptr<QObject> m_counting; ///< Destroying it ends countUndelivered().
    QFuture<Result<std::vector<ReprocessPlan>>> m_planning;
    std::optional<std::vector<ReprocessPlan>> m_plans; ///< Unset while they are being made.
    bool m_awaitsFirstPlan = false;
    Job m_job = Job::Repair;
    JobScope m_scope;
    ChannelConfig m_channel;
    bool m_isRunning = false;
    int m_selectedCount = 0;
    Timestamp m_openedAt = 0;
    QStringList m_files;
    QWidget *m_body = nullptr; ///< Owns the widgets below; rebuilt by open().
    PaneHeader *m_header = nullptr;
    QGridLayout *m_rows = nullptr;
    QButtonGroup *m_which = nullptr;
    QButtonGroup *m_how = nullptr;
    std::vector<std::pair<MetaDataId, QCheckBox *>> m_destinations;
    QCheckBox *m_clearCounters = nullptr;
    QCheckBox *m_entireMessages = nullptr;
    QCheckBox *m_includeCredentials = nullptr;
    QCheckBox *m_deploysFirst = nullptr;
    QCheckBox *m_runsScripts = nullptr;
    QCheckBox *m_onlyChanged = nullptr;
    RepairChoices *m_choices = nullptr;
    QLineEdit *m_note = nullptr;
    QComboBox *m_content = nullptr;
    QComboBox *m_archive = nullptr;
    QLineEdit *m_password = nullptr;
    QLineEdit *m_fileName = nullptr;
    QLineEdit *m_path = nullptr;
    ColorLabel *m_meaning = nullptr;
    ColorLabel *m_undelivered = nullptr; ///< Also has the warning of a reprocessing plan.
    QPushButton *m_start = nullptr;
};

} // namespace millrace::ui
