// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

#include <QWidget>

namespace millrace::ui {

/// The column of buttons at the left edge of the main window, one for each of railGroups(). A
/// button returns to the page of its group that was shown last. UI thread only.
class PageRail : public QWidget
{
    Q_OBJECT

public:
    explicit PageRail(QWidget *parent = nullptr);

    /// Highlights the button that leads to `location`, if there is one.
    void setLocation(const NavigationTarget &location);
    /// Marks the buttons that lead to pages with unsaved edits. Channels are marked in their tabs.
    void setModified(const QList<NavigationTarget> &pages);
    bool marksEdits() const;

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    class Button;
    QList<Button *> m_buttons;
};

} // namespace millrace::ui
