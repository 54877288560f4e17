// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/navigation_target.h"

#include <QToolBar>

namespace millrace::ui {

/// The column of buttons at the left edge of the main window that opens the workspace's pages.
/// Related pages share a button with a menu. UI thread only.
class PageRail : public QToolBar
{
    Q_OBJECT

public:
    explicit PageRail(QWidget *parent = nullptr);

    /// Highlights the button that leads to `location`, if there is one.
    void setLocation(const NavigationTarget &location);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    void addButton(const QString &text, const QString &iconName, const QList<PageId> &pages);

    NavigationTarget m_location;
};

} // namespace millrace::ui
