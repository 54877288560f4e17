// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/edits/page_recovery.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "ui/shell/page_area.h"

#include <QFile>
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
    connect(pages, &PageArea::pageAdded, this, &PageRecovery::recover);
    connect(pages, &PageArea::editsDiscarded, this,
            [this](const Page *page) { discard(page->location().page); });
}

QString PageRecovery::fileOf(PageId page) const
{
    return u"%1/%2.page"_s.arg(m_folder, pageName(page));
}

std::vector<PageId> PageRecovery::pagesWithCopy() const
{
    std::vector<PageId> found;
    for (const PageType &type : pageTypes()) {
        if (type.title && read(type.id))
            found.push_back(type.id);
    }
    return found;
}

Result<QJsonObject> PageRecovery::read(PageId page) const
{
    QFile file(fileOf(page));
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    ASSIGN_OR_RETURN(const QByteArray json, m_key.decryptText(file.readAll()));
    const QJsonObject state = QJsonDocument::fromJson(json).object();
    if (state.isEmpty())
        return Error{ErrorCode::Corrupt, tr("%1 is damaged.").arg(file.fileName())};
    return state;
}

void PageRecovery::recover(Page *page)
{
    const PageId id = page->location().page;
    if (!QFile::exists(fileOf(id)))
        return;
    const Result<QJsonObject> state = read(id);
    if (!state) { // It may belong to another workspace that was served at the same address.
        Q_EMIT unreadable(state.error().message);
        return;
    }
    page->recover(*state);
    m_copies[id] = *state;
    discardSavedCopies();
}

void PageRecovery::discard(PageId page)
{
    QFile::remove(fileOf(page));
    m_copies.erase(page);
}

void PageRecovery::discardSavedCopies()
{
    for (const PageType &type : pageTypes()) {
        if (!m_copies.contains(type.id))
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
        const auto copy = m_copies.find(id);
        if (state.isEmpty() || (copy != m_copies.end() && copy->second == state))
            continue;
        if (const Result<void> written = write(id, state))
            m_copies[id] = state;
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
