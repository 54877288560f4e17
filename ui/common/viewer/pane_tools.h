// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <array>

class QMenu;
class QToolButton;

namespace millrace::ui {

/// Creates the action of a page command, owned by `parent`. Its shortcut works while the focus is
/// within a widget that it is added to.
QAction *createCommand(const char *id, const QString &text, const QString &iconName,
                       const QKeySequence &key, const QString &toolTip, QObject *parent);
/// Creates a button that shows the icon of `action`.
QToolButton *createIconButton(QAction *action);

/// Creates a button with three dots that opens its menu, which starts empty.
QToolButton *createMoreButton(const QString &objectName, const QString &toolTip);

/// The display options of the content panes, and their View menu. It only holds state and emits
/// signals, so nothing can fail. UI thread only.
class PaneTools : public QObject
{
    Q_OBJECT

public:
    /// The display options.
    enum class Toggle { LineEnds, Indent, Wrap };
    static constexpr int toggleCount = int(Toggle::Wrap) + 1;

    explicit PaneTools(QWidget *parent);

    bool isOn(Toggle toggle) const;
    void setOn(Toggle toggle, bool isOn);
    QAction *action(Toggle toggle) const { return m_toggles[size_t(toggle)]; }
    /// Returns the View menu, which the owner of the panes puts into one of its own.
    QMenu *viewMenu() const { return m_viewMenu; }

Q_SIGNALS:
    void toggled(millrace::ui::PaneTools::Toggle toggle, bool isOn);

private:
    QAction *addToggle(Toggle toggle, QAction *action);

    std::array<QAction *, toggleCount> m_toggles{};
    QMenu *m_viewMenu;
};

} // namespace millrace::ui
