// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QCheckBox;
class QSpinBox;

namespace millrace::ui {

/// Edits the EditorSettings. Changes apply at once and cannot fail. UI thread only.
class EditorSettingsForm : public QWidget
{
    Q_OBJECT

public:
    explicit EditorSettingsForm(QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void load();

    QSpinBox *m_fontSize;
    QSpinBox *m_tabWidth;
    QCheckBox *m_wrap;
    QCheckBox *m_whitespace;
};

} // namespace millrace::ui
