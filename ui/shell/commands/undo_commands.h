// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QAction;

namespace millrace::ui {

class ChannelDocument;
class PageArea;
struct ChangeLocation;

/// Adds Undo and Redo, which act on the current page's undo stack. All pages of a channel share one
/// stack, so these commands also go to the place that they change. Other pages show that place
/// themselves. UI thread only.
class UndoCommands : public QObject
{
    Q_OBJECT

public:
    /// `pages` takes ownership of this object.
    explicit UndoCommands(PageArea *pages);

Q_SIGNALS:
    /// Emitted after each command, with a text such as "Undone: Delete destination".
    void performed(const QString &description);

private:
    enum class Direction { Undo, Redo };
    void run(Direction direction);
    void showChange(ChannelDocument &document, const ChangeLocation &change);
    void showDataType(ChannelDocument &document, const ChangeLocation &change);

    PageArea *m_pages;
    QAction *m_undo;
    QAction *m_redo;
};

} // namespace millrace::ui
