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

/// Displays a warning or error count in a rounded box, and takes no space at zero. UI thread only.
class CountBadge : public QLabel
{
    Q_OBJECT

public:
    enum class Kind { Warning, Error };
    explicit CountBadge(Kind kind, QWidget *parent = nullptr);

    void setCount(qint64 count);
    qint64 count() const { return m_count; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Kind m_kind;
    qint64 m_count = 0;
};

} // namespace millrace::ui
