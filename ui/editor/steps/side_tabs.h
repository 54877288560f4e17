// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QAction;

namespace millrace::ui {

/// The column beside the steps, with a tab for the message trees and one for the script reference.
/// No operation can fail. UI thread only.
class SideTabs : public QWidget
{
    Q_OBJECT

public:
    /// Takes ownership of `trees`, which it shows unless the checkable `showReference` is checked.
    /// Whoever handles that action adds the reference to layout().
    SideTabs(QWidget *trees, QAction *showReference, QWidget *parent);
};

} // namespace millrace::ui
