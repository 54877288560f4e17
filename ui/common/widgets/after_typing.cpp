// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/after_typing.h"

#include <QApplication>
#include <QWidget>

namespace millrace::ui {

AfterTyping::AfterTyping(std::function<void()> change, QWidget *view)
    : QObject(view), m_change(std::move(change))
{
    // Queued, because the focus also changes while the view is destroyed.
    const auto catchUp = [this, view] {
        // The view must not move between the press and the release of a click into it.
        const bool isClicked = view->underMouse() && QApplication::mouseButtons() != Qt::NoButton;
        if (m_isPending && !isClicked) {
            m_isPending = false;
            m_change();
        }
    };
    connect(qApp, &QApplication::focusChanged, this, catchUp, Qt::QueuedConnection);
}

void AfterTyping::runAfterTyping()
{
    const QWidget *focused = QApplication::focusWidget();
    m_isPending = focused
        && (focused->inherits("QLineEdit") || focused->inherits("QPlainTextEdit")
            || focused->inherits("QAbstractSpinBox") || focused->inherits("QsciScintilla"));
    if (!m_isPending)
        m_change();
}

} // namespace millrace::ui
