// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/script_completion.h"

#include <QLabel>

namespace millrace::ui {

/// A tooltip with a function's signature and description, showing the current argument in bold. It
/// never takes focus and has no error states. UI thread only.
class CallTip : public QLabel
{
    Q_OBJECT

public:
    explicit CallTip(QWidget *parent);

    /// Shows the tip above the text line whose top left corner is the global position `at`.
    /// `argument` is zero-based; nothing is bold if it is out of range.
    void open(const ScriptFunction &function, int argument, const QPoint &at, int lineHeight);

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace millrace::ui
