// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTabBar>

namespace millrace::ui {

/// A tab bar of plain words for a pane's header. The current tab is bold and underlined. A tab
/// whose data is `true` has the error color. No operation can fail. UI thread only.
class TextTabBar : public QTabBar
{
public:
    explicit TextTabBar(QWidget *parent = nullptr);

    QSize minimumSizeHint() const override;

protected:
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override;
    void paintEvent(QPaintEvent *event) override;
};

} // namespace millrace::ui
