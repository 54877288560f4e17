// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/storage_panel.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/key_location_line.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/open_question.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDateTime>
#include <QDir>
#include <QLabel>
#include <QPushButton>

namespace millrace::ui {

StoragePanel::StoragePanel(StorageService &storage, QWidget *parent)
    : QWidget(parent), m_storage(storage), m_buttons(new QWidget(this)),
      m_bar(new MessageBar(this)), m_key(new KeyLocationLine(storage, this)),
      m_backupKey(new QComboBox(this))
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
    row->addStretch();

    m_bar->setObjectName(u"storageResult"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_buttons);
    auto *keyRow = new QHBoxLayout;
    keyRow->setSpacing(scaled(8, this));
    keyRow->addWidget(new QLabel(tr("Key for restoring:"), this));
    keyRow->addWidget(m_key, 1);
    layout->addLayout(keyRow);
    layout->addLayout(makeBackupKeyRow());
}

QLayout *StoragePanel::makeBackupKeyRow()
{
    m_backupKey->setObjectName(u"backupKey"_s);
    m_backupKey->setAccessibleName(tr("Key in backups"));
    m_backupKey->setPlaceholderText(tr("Not chosen yet"));
    m_backupKey->addItem(tr("Left out"), int(BackupKey::LeftOut));
    m_backupKey->addItem(tr("Included"), int(BackupKey::Included));
    connect(m_backupKey, &QComboBox::activated, this,
            [this] { saveBackupKey(BackupKey(m_backupKey->currentData().toInt())); });
    auto *label = new QLabel(tr("Key in backups:"), this);
    label->setBuddy(m_backupKey);
    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(8, this));
    row->addWidget(label);
    row->addWidget(m_backupKey);
    row->addStretch();
    return row;
}

void StoragePanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    showBackupKey(); // A command may have changed it.
}

void StoragePanel::showBackupKey()
{
    whenReady(this, m_storage.backupKey(), [this](const Result<BackupKey> &key) {
        m_backupKey->setCurrentIndex(key ? m_backupKey->findData(int(*key)) : -1);
    });
}

void StoragePanel::saveBackupKey(BackupKey key)
{
    whenReady(this, m_storage.setBackupKey(key), [this](const Result<void> &saved) {
        if (!saved)
            m_bar->show(MessageBar::Kind::Error, tr("The choice was not saved."),
                        saved.error().message);
        showBackupKey();
    });
}

template<typename Report, typename OnSuccess>
void StoragePanel::watch(QFuture<Result<Report>> job, const QString &activity,
                         const QString &failure, OnSuccess onSuccess)
{
    m_buttons->setEnabled(false);
    m_bar->announce(MessageBar::Kind::Info, activity, {},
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

void StoragePanel::backUp(const QString &folder, BackupKey key)
{
    const auto done = [this, folder](const BackupReport &report) {
        const QString title = tr("Backed up to %1.").arg(folder);
        if (report.includesKey) {
            m_bar->show(MessageBar::Kind::Good, title,
                        tr("Keep it private. It includes the key, so anyone who has it can read "
                           "all patient data and passwords in it."));
            return;
        }
        m_bar->show(MessageBar::Kind::Good, title,
                    tr("Keep it private. Anyone who has it can read the patient data in it, unless "
                       "a channel stored that encrypted. Restoring it needs the key, which it "
                       "doesn't contain."),
                    {{tr("Export key…"), [this] { m_key->chooseKeyFile(); }}});
    };
    watch(m_storage.backUp(folder, key), tr("Backing up…"), tr("The backup failed."), done);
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

void StoragePanel::chooseBackup()
{
    whenReady(this, m_storage.backupKey(), [this](const Result<BackupKey> &key) {
        if (key && *key != BackupKey::Unchosen)
            chooseBackupFolder(*key);
        else
            askForBackupKey();
    });
}

void StoragePanel::askForBackupKey()
{
    const auto choose = [this](BackupKey key) {
        return [this, key] {
            saveBackupKey(key);
            chooseBackupFolder(key);
        };
    };
    askOpenQuestion(
        this,
        {.objectName = u"backupKeyQuestion"_s,
         .title = tr("Should backups include the key?"),
         .text = tr("With the key, a backup can be restored anywhere, and whoever has it can read "
                    "all patient data and passwords.\n\nWithout the key, it cannot be restored "
                    "unless you export the key and keep that in another safe place.\n\nYou can "
                    "change this later, under Key in backups."),
         .answers = {{u"withoutKey"_s, tr("Leave the key out"), choose(BackupKey::LeftOut)},
                     {u"withKey"_s, tr("Include the key"), choose(BackupKey::Included)}}});
}

void StoragePanel::chooseBackupFolder(BackupKey key)
{
    const QString folder = askForEngineFolder(this, {tr("Choose where to put the backup")});
    const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HH-mm-ss"_s);
    if (!folder.isEmpty())
        backUp(QDir(folder).filePath(u"millrace-"_s + time), key);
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

} // namespace millrace::ui

#include "moc_storage_panel.cpp"
