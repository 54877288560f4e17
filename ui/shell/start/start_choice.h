// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractButton>

class QVBoxLayout;

namespace millrace::ui {

/// A large button on the start page with an icon, title, description and shortcut hint. Up and Down
/// move the focus between these buttons. No operation can fail. UI thread only.
class StartChoice : public QAbstractButton
{
    Q_OBJECT

public:
    StartChoice(const QString &iconName, const QString &title, const QString &description,
                const QString &keys, QWidget *parent = nullptr);

    /// Returns the layout for additional widgets below the description.
    QVBoxLayout *extra() const { return m_extra; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QString m_iconName;
    QString m_description;
    QVBoxLayout *m_extra;
};

} // namespace millrace::ui
