// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/secret_key.h"
#include "ui/common/core/navigation_target.h"

#include <QJsonObject>
#include <QObject>

#include <map>
#include <vector>

namespace millrace::ui {

class Page;
class PageArea;

/// Copies the Page::recoveryState() of modified pages to the workspace's "recovery" folder every
/// ten seconds, encrypted, so that it survives a crash.
///
/// A copy left by an earlier run is applied when its page opens. UI thread only.
class PageRecovery : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `pages`.
    PageRecovery(PageArea *pages, const QString &dataDir, const SecretKey &key);

    /// Returns the pages that have a readable copy.
    std::vector<PageId> pagesWithCopy() const;
    /// Deletes the page's copy.
    void discard(PageId page);
    /// Writes the copies that are out of date now.
    void writeCopies();

Q_SIGNALS:
    /// Reports that a copy could not be written.
    void failed(const QString &reason);
    /// Reports that a copy could not be read. It stays until the page is edited.
    void unreadable(const QString &reason);

private:
    QString fileOf(PageId page) const;
    Result<QJsonObject> read(PageId page) const;
    void recover(Page *page);
    Result<void> write(PageId page, const QJsonObject &state) const;
    void discardSavedCopies();

    PageArea *m_pages;
    const QString m_folder;
    const SecretKey m_key;
    std::map<PageId, QJsonObject> m_copies; ///< What the files of the open pages have.
};

} // namespace millrace::ui
