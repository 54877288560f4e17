// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractButton>

namespace millrace::ui {

/// The button that marks the window of an isolated workspace. UI thread only.
class IsolatedBadge : public QAbstractButton
{
    Q_OBJECT

public:
    explicit IsolatedBadge(QWidget *parent);

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace millrace::ui
