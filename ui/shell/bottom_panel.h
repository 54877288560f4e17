// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStackedWidget>

class QStatusBar;
class QToolButton;

namespace millrace::ui {

/// Holds Problems and the log below the pages. Each opens and closes with its button in the status
/// bar, and the panel takes no room while both are closed. Esc closes it too. UI thread only.
class BottomPanel : public QStackedWidget
{
    Q_OBJECT

public:
    explicit BottomPanel(QWidget *parent = nullptr);

    /// Takes ownership of `pane`, and returns its new button, which is at the left of `bar`.
    QToolButton *addPane(QWidget *pane, QStatusBar &bar);
    /// Returns the index of the open pane, or -1.
    int openPane() const { return isHidden() ? -1 : currentIndex(); }
    /// Opens the pane at `index`, or closes the panel if there is none.
    void setOpenPane(int index);
    /// Opens the pane at `index`, or closes it if it is open.
    void toggle(int index) { setOpenPane(index == openPane() ? -1 : index); }

Q_SIGNALS:
    void opened();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    QList<QToolButton *> m_buttons;
};

} // namespace millrace::ui
