// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The order in which Tab visits controls. Qt's own is the order of creation, which is wrong as
/// soon as a page adds or moves a control. Here it follows from where the controls are, so nothing
/// needs QWidget::setTabOrder(). No operation can fail. UI thread only.

#include <QDialog>

namespace millrace::ui {

/// Returns the indexes of `places` in reading order: row by row from the top, and in a row column
/// by column from the left. The rule applies again inside a column, so a list beside two stacked
/// panes comes first, and then the upper pane. Places that overlap keep their order.
QList<qsizetype> readingOrder(const QList<QRect> &places);

/// Returns the visible and enabled controls in `pane` that accept Tab, in reading order.
QWidgetList tabStops(QWidget &pane);

/// Focuses the next control of `window` for Qt::TabFocusReason, and otherwise the previous one.
/// Wraps around. Returns false if there is no control.
bool moveFocus(QWidget &window, Qt::FocusReason direction);

/// A window of the class `Base`, in which Tab follows the reading order.
template<typename Base>
class TabOrdered : public Base
{
public:
    using Base::Base;

protected:
    bool focusNextPrevChild(bool next) override
    {
        return moveFocus(*this, next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    }
};

/// The base class of all dialogs.
using Dialog = TabOrdered<QDialog>;

/// Makes `widget` one of the panes of its page that F6 visits.
void markAsPane(QWidget &widget);
/// Returns the innermost visible panes of `page` in reading order, or else the page itself.
QWidgetList panesOf(QWidget &page);

} // namespace millrace::ui
