// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QWidget>

class QToolButton;

namespace millrace::ui {

/// A toolbar row whose toggles drop their text when space is short, so that the buttons at its end
/// stay visible. The caller provides the layout. It has no failure modes. UI thread only.
class ToolRow : public QWidget
{
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// Sets the child buttons that may be reduced to icons.
    void setToggles(const QList<QToolButton *> &toggles) { m_toggles = toggles; }
    QSize minimumSizeHint() const override { return {0, QWidget::minimumSizeHint().height()}; }

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool event(QEvent *event) override;

private:
    void fit();

    QList<QToolButton *> m_toggles;
    bool m_isNarrow = false;
    int m_textWidth = 0; ///< The width that the hidden texts would need.
};

} // namespace millrace::ui
