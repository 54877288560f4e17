// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace millrace {
class StorageService;
}

namespace millrace::ui {

class MessageBar;

/// Says where the workspace key is kept, and has a link that exports it. UI thread only.
class KeyLocationLine : public QWidget
{
    Q_OBJECT

public:
    /// `storage` must outlive this object.
    explicit KeyLocationLine(StorageService &storage, QWidget *parent = nullptr);

    /// Asks for a file name and exports the key to it, as the link does.
    void chooseKeyFile();
    /// Exports the key to `path`, and shows the result in a notice.
    void exportKey(const QString &path);

private:
    StorageService &m_storage;
    MessageBar *m_bar;
};

} // namespace millrace::ui
