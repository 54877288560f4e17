// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLineEdit>

namespace millrace::ui {

/// A line edit for filter text, with a leading icon and a clear button. Esc also clears it. It
/// accepts any text; connect to textChanged() to apply the filter. UI thread only.
class FilterEdit : public QLineEdit
{
    Q_OBJECT

public:
    /// `iconName` is "filter" or "search".
    FilterEdit(const QString &iconName, const QString &placeholder, QWidget *parent = nullptr);

protected:
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace millrace::ui
