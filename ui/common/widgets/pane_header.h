// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace millrace::ui {

/// A header strip above a list or editor: a title, then optional text and buttons, over a separator
/// line. It owns these widgets and cannot fail. UI thread only.
class PaneHeader : public QWidget
{
    Q_OBJECT

public:
    explicit PaneHeader(const QString &title, QWidget *parent = nullptr);

    QLabel *title() const { return m_title; }
    /// Appends and returns a label for secondary text, which takes the remaining width.
    QLabel *addText();
    /// Adds a TextTabBar at the left, for a header without a title.
    void addTabs(QWidget *tabs);
    /// Appends a button or link at the right.
    void addButton(QWidget *button);
    /// Inserts a button or link in front of the other ones. Call addText() first.
    void addFirstButton(QWidget *button);
    /// Appends a button with the icon of `action`. Its object name is the action's and ".button".
    void addIconButton(QAction *action);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QHBoxLayout *m_layout;
    QLabel *m_title;
};

} // namespace millrace::ui
