// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/settings/storage_panel.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/engine_path.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QDir>
#include <QFileDialog>
#include <QPushButton>

namespace millrace::ui {

StoragePanel::StoragePanel(StorageService &storage, QWidget *parent)
    : QWidget(parent), m_storage(storage), m_buttons(new QWidget(this)), m_bar(new MessageBar(this))
{
    auto *row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(scaled(8, this));
    const auto addButton = [this, row](const QString &name, const QString &text,
                                       void (StoragePanel::*action)()) {
        auto *button = new QPushButton(text, m_buttons);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
    };
    addButton(u"backUp"_s, tr("Back up…"), &StoragePanel::chooseBackup);
    addButton(u"restore"_s, tr("Restore…"), &StoragePanel::chooseRestore);
    addButton(u"checkWorkspace"_s, tr("Check for damage"), &StoragePanel::check);
    addButton(u"exportKey"_s, tr("Export key…"), &StoragePanel::chooseKeyFile);
    row->addStretch();

    m_bar->setObjectName(u"storageResult"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_buttons);
}

template<typename Report, typename OnSuccess>
void StoragePanel::watch(QFuture<Result<Report>> job, const QString &activity,
                         const QString &failure, OnSuccess onSuccess)
{
    m_buttons->setEnabled(false);
    m_bar->show(MessageBar::Kind::Info, activity, {},
                {{tr("Cancel"), [job]() mutable { job.cancel(); }}});
    const auto finished = [this, failure, onSuccess](const Result<Report> &report) {
        m_buttons->setEnabled(true);
        if (report)
            onSuccess(*report);
        else
            m_bar->show(MessageBar::Kind::Error, failure, report.error().message);
    };
    whenReady(this, job, finished, [this] {
        m_buttons->setEnabled(true);
        m_bar->dismiss();
    });
}

void StoragePanel::backUp(const QString &folder)
{
    const auto done = [this, folder](const BackupReport &report) {
        m_bar->show(MessageBar::Kind::Good, tr("Backed up to %1.").arg(folder),
                    report.includesKey ? tr("The backup includes the key, so keep it private.")
                                       : tr("The backup is unreadable without the key. Export the "
                                            "key and keep it separately."));
    };
    watch(m_storage.backUp(folder), tr("Backing up…"), tr("The backup failed."), done);
}

void StoragePanel::restore(const QString &backup, const QString &folder)
{
    const auto done = [this, folder](const BackupReport &) {
        m_bar->show(MessageBar::Kind::Good, tr("Restored to %1.").arg(folder),
                    tr("Nothing runs in that workspace until you open and release it."));
    };
    watch(m_storage.restore(backup, folder), tr("Restoring…"), tr("The backup was not restored."),
          done);
}

void StoragePanel::check()
{
    const auto done = [this](const CheckReport &report) {
        constexpr int problemsShown = 20;
        if (report.problemCount == 0) {
            m_bar->show(MessageBar::Kind::Good, tr("No damage was found."),
                        tr("Messages checked: %1").arg(grouped(report.messages)));
        } else {
            m_bar->show(MessageBar::Kind::Error,
                        tr("Problems found: %1").arg(grouped(report.problemCount)),
                        report.problems.mid(0, problemsShown).join(u'\n'));
        }
    };
    watch(m_storage.check(), tr("Checking…"), tr("The check could not be completed."), done);
}

void StoragePanel::exportKey(const QString &path)
{
    whenReady(this, m_storage.exportKey(path), [this, path](const Result<void> &written) {
        if (written) {
            m_bar->show(MessageBar::Kind::Good, tr("Exported the key to %1.").arg(path),
                        tr("Anyone who has it can decrypt this workspace and its backups."));
        } else {
            m_bar->show(MessageBar::Kind::Error, tr("The key was not exported."),
                        written.error().message);
        }
    });
}

void StoragePanel::chooseBackup()
{
    const QString folder = askForEngineFolder(this, {tr("Choose where to put the backup")});
    const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HH-mm-ss"_s);
    if (!folder.isEmpty())
        backUp(QDir(folder).filePath(u"millrace-"_s + time));
}

void StoragePanel::chooseRestore()
{
    const QString backup = askForEngineFolder(this, {tr("Choose a backup")});
    if (backup.isEmpty())
        return;
    const QString folder = askForEngineFolder(
        this, {tr("Choose an empty folder for the restored workspace")});
    if (!folder.isEmpty())
        restore(backup, folder);
}

void StoragePanel::chooseKeyFile()
{
    const QString path = askForEnginePath(this, {tr("Export key")}, [&](const QString &title) {
        return QFileDialog::getSaveFileName(this, title, u"millrace.key"_s, {}, nullptr,
                                            QFileDialog::DontConfirmOverwrite);
    });
    if (!path.isEmpty())
        exportKey(path);
}

} // namespace millrace::ui

#include "moc_storage_panel.cpp"
