// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message_jobs.h"

#include <QFrame>

#include <memory>

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class ColorLabel;

/// The messages that a job can apply to, captured when the panel opens.
struct JobScope
{
    std::vector<MessageId> selected;
    MessageQuery matching; ///< The table's query.
    QString filter; ///< The filter text of `matching`; empty for all messages.
    int found = 0; ///< The number of matches found so far.
    bool isCounted = false; ///< Whether `found` is the final count.
    bool isRunning = false; ///< Whether the channel is deployed and not stopped.
    bool isOutdated = false; ///< Whether it runs something other than its saved version.
};

/// An inline form in which the user sets up and confirms a job that reprocesses, deletes, exports
/// or imports messages.
///
/// The panel changes nothing: it emits a request and closes. MessageActions runs the job and
/// reports its errors. The start button is disabled while the form is incomplete. UI thread only.
class JobPanel : public QFrame
{
    Q_OBJECT

public:
    /// The kind of job that the form sets up.
    enum class Job { Reprocess, Delete, Export, Import };

    /// `messageService` is used to count what a deletion affects, and must outlive this object.
    explicit JobPanel(MessageService &messageService, QWidget *parent = nullptr);

    /// Rebuilds the form for `job` and shows it.
    void open(Job job, const JobScope &scope, const ChannelConfig &channel);
    /// Sets the files to import.
    void setFiles(const QStringList &files);
    /// Sets the file or folder to export to.
    void setPath(const QString &path);
    /// Hides the panel and emits dismissed().
    void dismiss();

Q_SIGNALS:
    void reprocessRequested(const millrace::ReprocessRequest &request);
    /// The user wants the saved channel deployed before the messages are reprocessed.
    void deployAndReprocessRequested(const millrace::ReprocessRequest &request);
    void deleteRequested(const millrace::DeleteRequest &request);
    void deleteAllRequested(const millrace::DeleteAllRequest &request);
    void exportRequested(const millrace::ExportRequest &request);
    void importRequested(const QStringList &files, const QString &password);
    /// The user wants a file dialog. Reply with setPath() or setFiles().
    void browseRequested(millrace::ui::JobPanel::Job job, bool isFolder);
    void dismissed();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    /// Adds a row of radio buttons whose IDs count from 0.
    QButtonGroup *addChoices(const QString &label, const QString &objectName,
                             const QStringList &choices);
    void addRow(const QString &label, QWidget *widget);
    void addScope();
    void addReprocess();
    void addDelete();
    void addExport();
    void addImport();
    void addPath(const QString &label);
    QLineEdit *createPassword(const QString &placeholder);
    void addButtons();
    void clear();
    void describe();
    QString describeReprocess();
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
    bool worksOnSelection() const;
    QString messagesText() const; ///< For example "3 messages".
    MessageSelection selection() const;
    std::vector<MetaDataId> chosenDestinations() const;
    QString destinationsText() const;

    MessageService &m_messageService;
    std::unique_ptr<QObject> m_counting; ///< Destroying it ends countUndelivered().
    Job m_job = Job::Reprocess;
    JobScope m_scope;
    ChannelConfig m_channel;
    QStringList m_files;
    QWidget *m_body = nullptr; ///< Owns the widgets below; rebuilt by open().
    QGridLayout *m_rows = nullptr;
    QButtonGroup *m_which = nullptr;
    QButtonGroup *m_how = nullptr;
    std::vector<std::pair<MetaDataId, QCheckBox *>> m_destinations;
    QCheckBox *m_clearCounters = nullptr;
    QCheckBox *m_entireMessages = nullptr;
    QCheckBox *m_includeCredentials = nullptr;
    QCheckBox *m_deploysFirst = nullptr;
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
