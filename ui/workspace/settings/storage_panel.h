// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/storage_service.h"

#include <QWidget>

class QComboBox;

namespace millrace::ui {

class KeyLocationLine;
class MessageBar;

/// The buttons that back up, restore and check the workspace and export its key. One job runs at a
/// time, and a message bar shows its progress and its result or error. UI thread only.
class StoragePanel : public QWidget
{
    Q_OBJECT

public:
    /// `storage` must outlive this object.
    explicit StoragePanel(StorageService &storage, QWidget *parent = nullptr);

    /// These start the jobs of StorageService, as the buttons do after asking for the paths.
    void backUp(const QString &folder, BackupKey key);
    void restore(const QString &backup, const QString &folder);
    void check();

protected:
    void showEvent(QShowEvent *event) override;

private:
    QLayout *makeBackupKeyRow();
    void showBackupKey();
    void saveBackupKey(BackupKey key);
    void chooseBackup();
    void askForBackupKey();
    void chooseBackupFolder(BackupKey key);
    void chooseRestore();
    template<typename Report, typename OnSuccess>
    void watch(QFuture<Result<Report>> job, const QString &activity, const QString &failure,
               OnSuccess onSuccess);

    StorageService &m_storage;
    QWidget *m_buttons;
    MessageBar *m_bar;
    KeyLocationLine *m_key;
    QComboBox *m_backupKey;
};

} // namespace millrace::ui
