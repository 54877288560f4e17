// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_recovery.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "ui/shell/page_area.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QTimer>

#include <chrono>

namespace millrace::ui {

PageRecovery::PageRecovery(PageArea *pages, const QString &dataDir, const SecretKey &key)
    : QObject(pages), m_pages(pages), m_folder(dataDir + u"/recovery"_s), m_key(key)
{
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &PageRecovery::writeCopies);
    timer->start(std::chrono::seconds(10));
    connect(pages, &PageArea::currentTextChanged, this, &PageRecovery::discardSavedCopies);
    connect(pages, &PageArea::currentChanged, this, &PageRecovery::discardSavedCopies);
    connect(pages, &PageArea::editsDiscarded, this, [this](const Page *page) {
        if (const PageId id = page->location().page; m_ownCopies.contains(id))
            discard(id);
    });
}

QString PageRecovery::fileOf(PageId page) const
{
    return u"%1/%2.page"_s.arg(m_folder, pageName(page));
}

std::optional<PageRecovery::Copy> PageRecovery::nextCopy() const
{
    for (const PageType &type : pageTypes()) {
        const QFileInfo file(fileOf(type.id));
        if (type.title && !m_ownCopies.contains(type.id) && file.exists())
            return Copy{type.id, type.title(), file.lastModified()};
    }
    return std::nullopt;
}

Result<void> PageRecovery::recover(PageId page)
{
    QFile file(fileOf(page));
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    ASSIGN_OR_RETURN(const QByteArray json, m_key.decryptText(file.readAll()));
    const QJsonObject state = QJsonDocument::fromJson(json).object();
    Page *opened = state.isEmpty() ? nullptr : m_pages->open({page});
    if (!opened)
        return Error{ErrorCode::Corrupt, tr("%1 is damaged.").arg(file.fileName())};
    opened->recover(state);
    m_ownCopies[page] = state;
    discardSavedCopies();
    return {};
}

void PageRecovery::discard(PageId page)
{
    QFile::remove(fileOf(page));
    m_ownCopies.erase(page);
}

void PageRecovery::discardSavedCopies()
{
    for (const PageType &type : pageTypes()) {
        if (!m_ownCopies.contains(type.id))
            continue;
        if (const Page *page = m_pages->find({type.id}); !page || !page->isModified())
            discard(type.id);
    }
}

void PageRecovery::writeCopies()
{
    for (const Page *page : m_pages->modifiedPages()) {
        const PageId id = page->location().page;
        const QJsonObject state = page->recoveryState();
        const auto own = m_ownCopies.find(id);
        const bool keepsFile = own == m_ownCopies.end() ? QFile::exists(fileOf(id))
                                                        : own->second == state;
        if (state.isEmpty() || keepsFile)
            continue;
        if (const Result<void> written = write(id, state))
            m_ownCopies[id] = state;
        else
            Q_EMIT failed(written.error().message);
    }
}

Result<void> PageRecovery::write(PageId page, const QJsonObject &state) const
{
    ASSIGN_OR_RETURN(const QByteArray content, m_key.encryptText(QJsonDocument(state).toJson()));
    RETURN_IF_ERROR(createFolders(m_folder, FileAccess::OwnerOnly));
    return writeFileAtomically(fileOf(page), content, FileAccess::OwnerOnly);
}

} // namespace millrace::ui

#include "moc_page_recovery.cpp"
