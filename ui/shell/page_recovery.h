// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/secret_key.h"
#include "ui/core/navigation_target.h"

#include <QDateTime>
#include <QJsonObject>
#include <QObject>

#include <map>
#include <optional>

namespace millrace::ui {

class PageArea;

/// Copies the Page::recoveryState() of modified pages to the workspace's "recovery" folder every
/// ten seconds, encrypted, so that it survives a crash.
///
/// A copy left by an earlier run is kept until it is recovered or discarded. UI thread only.
class PageRecovery : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `pages`.
    PageRecovery(PageArea *pages, const QString &dataDir, const SecretKey &key);

    /// A copy left by an earlier run.
    struct Copy
    {
        PageId page = PageId::None;
        QString title;
        QDateTime written;
    };
    /// Returns the next copy to offer, if any.
    std::optional<Copy> nextCopy() const;
    /// Opens the page and applies its copy. Fails if the file can't be read or decrypted.
    Result<void> recover(PageId page);
    /// Deletes the page's copy, whichever run wrote it.
    void discard(PageId page);
    /// Writes the copies that are out of date now.
    void writeCopies();

Q_SIGNALS:
    /// Reports that a copy could not be written.
    void failed(const QString &reason);

private:
    QString fileOf(PageId page) const;
    Result<void> write(PageId page, const QJsonObject &state) const;
    void discardSavedCopies();

    PageArea *m_pages;
    const QString m_folder;
    const SecretKey m_key;
    std::map<PageId, QJsonObject> m_ownCopies; ///< What this run last wrote, by page.
};

} // namespace millrace::ui
