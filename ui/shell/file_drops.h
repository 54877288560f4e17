// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QStringList>

namespace millrace::ui {

class Page;
class PageArea;

/// Takes the local files that are dropped anywhere on the windows of a PageArea. Otherwise a text
/// field under the pointer would insert their URLs, for example into a destination's template. A
/// modal dialog refuses files. UI thread only.
class FileDrops : public QObject
{
    Q_OBJECT

public:
    explicit FileDrops(PageArea *pages);

Q_SIGNALS:
    /// `page` is the one that they were dropped on, if it or a part of it accepts drops, or null.
    void dropped(const QStringList &fileNames, millrace::ui::Page *page);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool isInOwnWindow(const QWidget *widget) const;

    PageArea *const m_pages;
};

} // namespace millrace::ui
