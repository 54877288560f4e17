// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QFrame>

#include <memory>

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLayout;
class QLineEdit;
class QPushButton;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class ColorLabel;
class ScopeBox;
class SeveralPeopleLabel;

/// The form beside the Message Browser in which the user sets up and confirms a job that resolves,
/// deletes, exports or imports messages, or takes them out of their queues.
///
/// The panel changes nothing: it emits a request and closes. MessageActions runs the job and
/// reports its errors. The start button is disabled while the form is incomplete. UI thread only.
class JobPanel : public QFrame
{
    Q_OBJECT

public:
    /// The kind of job that the form sets up.
    enum class Job { TakeOut, Delete, Export, Import, Resolve };

    /// `messageService` is used to count what a job would affect, and must outlive this object.
    explicit JobPanel(MessageService &messageService, QWidget *parent = nullptr);

    /// Rebuilds the form for `job` and shows it. Delete and Import apply only to `channel`.
    void open(Job job, const JobScope &scope, const ChannelId &channel);
    /// Shows only the earlier reprocessing jobs.
    void openEarlierJobs(const JobScope &scope);
    /// Replaces JobScope::sameCause in an open form that offers it.
    void setSameCause(const MessageQuery &query);
    /// Sets the files to import.
    void setFiles(const QStringList &files);
    /// Sets the file or folder to export to.
    void setPath(const QString &path);
    /// Hides the panel and emits dismissed().
    void dismiss();

Q_SIGNALS:
    void resumeRequested(const millrace::ReprocessJob &job);
    void takeOutRequested(const std::vector<millrace::TakeOutRequest> &requests);
    void resolveRequested(const std::vector<millrace::ResolveRequest> &requests);
    void deleteRequested(const millrace::DeleteRequest &request);
    void deleteAllRequested(const millrace::DeleteAllRequest &request);
    void exportRequested(const millrace::ExportRequest &request);
    void importRequested(const QStringList &files, const QString &password);
    /// The user wants the list to show the messages of an earlier job.
    void filterRequested(const QString &filter);
    /// The user wants a file dialog. Reply with setPath() or setFiles().
    void browseRequested(millrace::ui::JobPanel::Job job, bool isFolder);
    /// open() has shown the panel, and is about to move the focus into it.
    void opened();
    void dismissed();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    /// Adds a column of radio buttons whose IDs count from 0.
    QButtonGroup *addChoices(const QString &label, const QString &objectName,
                             const QStringList &choices);
    void addRow(const QString &label, QWidget *widget);
    /// Replaces the form with an empty one.
    void createBody(const QString &title);
    void addScope();
    void addQueueWarning();
    void addResolve();
    void addDelete();
    void addExport();
    void addImport();
    void addPath(const QString &label);
    QLineEdit *createPassword(const QString &placeholder);
    QLayout *createFooter();
    void clear();
    void describe();
    void checkPeople();
    std::vector<TakeOutRequest> takeOutRequests() const;
    void countQueued();
    QString describeTakeOut();
    bool resolvesWarnings() const;
    std::vector<ResolveRequest> resolveRequests() const;
    QString describeResolve();
    QString describeDelete();
    bool deletesAll() const;
    DeleteRequest deleteRequest() const;
    void countUndelivered();
    ExportRequest::Archive archive() const;
    bool exportsOneContent() const;
    bool exportsToFolder() const;
    void suggestExportPath();
    bool replacesFile() const;
    QString describeExport();
    QString describeImport();
    void start();
    JobScope::Extent extent() const;
    bool worksOnSelection() const;
    QString messagesText() const; ///< For example "3 messages".
    std::vector<MessageSelection> selections() const { return m_scope.selections(extent()); }
    MessageSelection selection() const { return selections().front(); }

    MessageService &m_messageService;
    std::unique_ptr<QObject>
        m_counting; ///< Destroying it ends countUndelivered() and countQueued().
    Job m_job = Job::Export;
    JobScope m_scope;
    ChannelConfig m_channel;
    bool m_isRunning = false;
    QStringList m_files;
    QWidget *m_body = nullptr; ///< Owns the widgets below; rebuilt by open().
    QGridLayout *m_rows = nullptr;
    ScopeBox *m_which = nullptr;
    SeveralPeopleLabel *m_severalPeople = nullptr;
    QButtonGroup *m_how = nullptr;
    QButtonGroup *m_subject = nullptr; ///< Null unless there may be warnings to resolve.
    QCheckBox *m_clearCounters = nullptr;
    QCheckBox *m_entireMessages = nullptr;
    QCheckBox *m_includeCredentials = nullptr;
    QCheckBox *m_deidentifies = nullptr;
    QLineEdit *m_note = nullptr;
    QComboBox *m_content = nullptr;
    QComboBox *m_archive = nullptr;
    QLineEdit *m_password = nullptr;
    QLineEdit *m_fileName = nullptr;
    QLineEdit *m_path = nullptr;
    ColorLabel *m_meaning = nullptr;
    ColorLabel *m_undelivered = nullptr;
    QPushButton *m_start = nullptr;
};

} // namespace millrace::ui
