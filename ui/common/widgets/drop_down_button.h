// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QToolButton>

namespace millrace::ui {

/// A flat button that shows the current choice and opens a menu of the others. A long choice is
/// elided, so it cannot widen the window. No operation can fail. UI thread only.
class DropDownButton : public QToolButton
{
public:
    /// `purpose` says what is chosen, for the tooltip and for screen readers.
    DropDownButton(const QString &purpose, QMenu *menu, QWidget *parent);

    /// Shows `choice` as plain text.
    void setChoice(const QString &choice);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_purpose;
};

} // namespace millrace::ui
