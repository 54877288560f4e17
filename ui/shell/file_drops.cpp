// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/file_drops.h"

#include "ui/shell/page_area.h"

#include <QApplication>
#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>

#include <algorithm>

namespace millrace::ui {

namespace {

QStringList localFilesOf(const QMimeData &data)
{
    QStringList files;
    for (const QUrl &url : data.urls()) {
        if (url.isLocalFile())
            files += url.toLocalFile();
    }
    return files;
}

Page *pageAround(QObject *part)
{
    while (part && !qobject_cast<Page *>(part))
        part = part->parent();
    return qobject_cast<Page *>(part);
}

} // namespace

FileDrops::FileDrops(PageArea *pages) : QObject(pages), m_pages(pages)
{
    qApp->installEventFilter(this);
}

bool FileDrops::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::DragEnter && type != QEvent::DragMove && type != QEvent::Drop)
        return false;

    const auto *widget = qobject_cast<QWidget *>(watched);
    if (!widget || !isInOwnWindow(widget) || qobject_cast<QFileDialog *>(widget->window()))
        return false;
    auto *drop = static_cast<QDropEvent *>(event);
    const QStringList files = localFilesOf(*drop->mimeData());
    if (files.isEmpty())
        return false;

    if (widget->window()->isModal()) {
        drop->ignore();
        return true;
    }

    // A file manager would delete the files after a move.
    drop->setDropAction(Qt::CopyAction);
    drop->accept();
    if (type == QEvent::Drop)
        Q_EMIT dropped(files, pageAround(watched));
    return true;
}

bool FileDrops::isInOwnWindow(const QWidget *widget) const
{
    while (widget->parentWidget())
        widget = widget->parentWidget();

    const auto showsPage = [widget](const Page *page) { return page->window() == widget; };
    return widget == m_pages->window() || std::ranges::any_of(m_pages->pages(), showsPage);
}

} // namespace millrace::ui

#include "moc_file_drops.cpp"
