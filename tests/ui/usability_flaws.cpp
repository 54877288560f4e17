// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/usability_flaws.h"

#include "engine/base/literals.h"
#include "tests/ui/layout_flaws.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAccessible>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QTextEdit>

namespace millrace::ui::test {

namespace {

using Controls = QList<QPointer<QWidget>>;

// A real Tab key would type into a script editor, so this does what Qt does with an unused one.
struct TabKey : QWidget
{
    static void press(QWidget &window, Qt::FocusReason direction)
    {
        (window.*&TabKey::focusNextPrevChild)(direction == Qt::TabFocusReason);
    }
};

bool takesTab(const QWidget *widget)
{
    return widget && widget->isVisible() && widget->isEnabled() && !widget->size().isEmpty()
        && widget->focusPolicy() & Qt::TabFocus && !widget->focusProxy();
}

Controls controlsOf(const QWidget &window)
{
    Controls controls;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        if (widget->window() == &window && takesTab(widget))
            controls << widget;
    }
    return controls;
}

// Returns the controls that get the focus, until one gets it for the second time.
Controls walk(QWidget &window, QWidget &start, Qt::FocusReason direction)
{
    Controls visited;
    start.setFocus(direction);
    while (window.focusWidget() && !visited.contains(window.focusWidget())) {
        visited << window.focusWidget();
        TabKey::press(window, direction);
    }
    return visited;
}

// Compares the parts of their common parent that hold them, since a control can be scrolled away.
bool isReadBefore(const QWidget *one, const QWidget *other)
{
    if (one->isAncestorOf(other) || other->isAncestorOf(one))
        return false;
    while (!one->parentWidget()->isAncestorOf(other))
        one = one->parentWidget();
    while (other->parentWidget() != one->parentWidget())
        other = other->parentWidget();

    const QRect first = one->geometry();
    const QRect second = other->geometry();
    const bool isAbove = first.bottom() < second.top() && first.left() <= second.right();
    const bool isLeft = first.right() < second.left() && first.top() <= second.bottom();
    return isAbove || isLeft;
}

bool keepsTab(const QWidget *control)
{
    if (const auto *view = qobject_cast<const QAbstractItemView *>(control))
        return view->tabKeyNavigation();
    if (const auto *text = qobject_cast<const QPlainTextEdit *>(control))
        return !text->isReadOnly() && !text->tabChangesFocus();
    if (const auto *text = qobject_cast<const QTextEdit *>(control))
        return !text->isReadOnly() && !text->tabChangesFocus();
    return false;
}

} // namespace

QStringList tabOrderFlaws(QWidget &window)
{
    const Controls controls = controlsOf(window);
    if (controls.isEmpty())
        return {};
    const QPointer<QWidget> focused = window.focusWidget();
    const Controls forward = walk(window, *controls.first(), Qt::TabFocusReason);
    const Controls backward = walk(window, *controls.first(), Qt::BacktabFocusReason);

    QStringList flaws;
    for (const QPointer<QWidget> &control : controls) {
        if (!takesTab(control))
            continue; // It was shown only while it had the focus.
        if (!forward.contains(control))
            flaws << u"Tab misses "_s + identify(control);
        if (!backward.contains(control))
            flaws << u"Shift+Tab misses "_s + identify(control);
        if (keepsTab(control))
            flaws << u"Tab cannot leave "_s + identify(control);
    }

    // One step leads from the end of the window back to its beginning.
    QStringList stepsBack;
    for (qsizetype at = 0; at < forward.size(); ++at) {
        const QWidget *from = forward[at];
        const QWidget *to = forward[(at + 1) % forward.size()];
        if (takesTab(from) && takesTab(to) && isReadBefore(to, from))
            stepsBack << u"Tab goes back from %1 to %2"_s.arg(identify(from), identify(to));
    }
    if (stepsBack.size() > 1)
        flaws << stepsBack;

    if (focused)
        focused->setFocus();
    return flaws;
}

QStringList accessibleNameFlaws(QWidget &window)
{
    QStringList flaws;
    for (QWidget *widget : window.findChildren<QWidget *>()) {
        const bool isButton = qobject_cast<QAbstractButton *>(widget) && widget->isVisible();
        if (widget->window() != &window || !(isButton || takesTab(widget)))
            continue;
        const QAccessibleInterface *accessible = QAccessible::queryAccessibleInterface(widget);
        if (!accessible || accessible->text(QAccessible::Name).isEmpty())
            flaws << u"no accessible name: "_s + identify(widget);
    }
    return flaws;
}

QStringList emptyPageFlaws(const QWidget &page)
{
    QStringList flaws;
    for (const QWidget *widget : page.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->window() != page.window())
            continue;
        const auto *list = qobject_cast<const QAbstractItemView *>(widget);
        if (list && !qobject_cast<const QHeaderView *>(list) && list->model()->rowCount() == 0)
            flaws << u"list without rows: "_s + identify(list);

        // Save waits for an edit, and not for a selection.
        const auto *button = qobject_cast<const QAbstractButton *>(widget);
        if (button && !button->isEnabled() && button->text() != u"Save")
            flaws << u"disabled command: “%1” %2"_s.arg(button->text(), identify(button));
    }
    return flaws;
}

} // namespace millrace::ui::test
