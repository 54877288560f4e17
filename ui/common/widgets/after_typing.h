// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

class QWidget;

namespace millrace::ui {

/// Postpones a change of a view's layout while the user types into a field, so that nothing moves
/// with each key. No operation can fail. UI thread only.
class AfterTyping : public QObject
{
public:
    /// `view` owns this object.
    AfterTyping(std::function<void()> change, QWidget *view);

    /// Makes the change now or, if a text field has the focus, once that has been left.
    void runAfterTyping();

private:
    const std::function<void()> m_change;
    bool m_isPending = false;
};

} // namespace millrace::ui
