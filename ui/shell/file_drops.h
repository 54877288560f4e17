// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QStringList>

namespace millrace::ui {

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
    void dropped(const QStringList &fileNames);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool isInOwnWindow(const QWidget *widget) const;

    PageArea *const m_pages;
};

} // namespace millrace::ui
