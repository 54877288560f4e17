// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/channel/outline_rows.h"

#include <QPointer>
#include <QTreeWidget>

#include <memory>

class QMenu;

namespace millrace::ui {

class Page;

/// Lists the sections of a channel with their problems, or the pages behind a button of the rail,
/// and marks the one that is open. A click or an arrow key opens another and leaves the focus here,
/// so that the next key cannot edit the page. Enter moves the focus into the page. UI thread only.
class PageOutline : public QTreeWidget
{
    Q_OBJECT

public:
    explicit PageOutline(const EditedChannel::Sources &sources, QWidget *parent = nullptr);

    /// Shows the outline that contains `location`, if there is one, and marks its row.
    void setLocation(const NavigationTarget &location);
    /// Calls setLocation() for `page`, which may be null, and shows its Page::outlineDetail().
    void setPage(const Page *page);
    /// Marks the rows of pages with unsaved edits. A channel is marked in its tab instead.
    void setModified(const QList<NavigationTarget> &pages);
    bool isEmpty() const { return m_rows.empty(); }
    /// Returns a size that is wide enough for the names of all rows but destinations.
    QSize minimumSizeHint() const override;
    /// Adds the sections to `menu`, for use where the outline is not visible.
    void fillMenu(QMenu *menu);
    /// Returns the item of the section that contains `location`, or null.
    QTreeWidgetItem *itemFor(const NavigationTarget &location) const;

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);
    /// Asks to open a section beside the current one.
    void splitRequested(const millrace::ui::NavigationTarget &location);
    /// Asks to run a command of the page that navigationRequested() has just opened.
    void commandRequested(const QString &id);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    void refresh();
    void rebuild(const std::vector<OutlineRow> &rows);
    void markLocation();
    void openKeepingFocus(const QTreeWidgetItem *item);
    NavigationTarget targetOf(const QTreeWidgetItem *item) const;

    const EditedChannel::Sources m_sources;
    std::unique_ptr<EditedChannel> m_channel;
    QPointer<const Page> m_page;
    NavigationTarget m_location;
    QList<NavigationTarget> m_modified;
    QList<NavigationTarget> m_expanded; ///< The expanded destinations, also of other channels.
    std::vector<OutlineRow> m_rows;
    QList<QTreeWidgetItem *> m_items; ///< One for each of m_rows.
};

} // namespace millrace::ui
