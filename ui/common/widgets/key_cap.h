// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>

namespace millrace::ui {

/// Displays a shortcut such as "Ctrl+I" as a small outlined label. The text is neither parsed nor
/// registered as a shortcut. UI thread only.
class KeyCap : public QLabel
{
    Q_OBJECT

public:
    explicit KeyCap(const QString &keys, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace millrace::ui
