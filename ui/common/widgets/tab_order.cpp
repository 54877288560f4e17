// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/tab_order.h"

#include <QScrollArea>

#include <QSplitter>
#include <algorithm>
#include <numeric>

namespace millrace::ui {

namespace {

const char paneProperty[] = "isPane";

using PlaceIndexes = QList<qsizetype>;

// Divides the places wherever a straight line fits between them. Qt::Vertical gives rows.
QList<PlaceIndexes> dividePlaces(const QList<QRect> &places, PlaceIndexes indexes,
                                 Qt::Orientation along)
{
    const auto placeAt = [&](qsizetype at) {
        const QRect &place = places[at];
        return along == Qt::Vertical ? std::pair(place.top(), place.bottom())
                                     : std::pair(place.left(), place.right());
    };
    std::ranges::stable_sort(indexes, {}, [&](qsizetype at) { return placeAt(at).first; });

    QList<PlaceIndexes> parts;
    int reach = std::numeric_limits<int>::min();
    for (const qsizetype at : std::as_const(indexes)) {
        const auto [begin, end] = placeAt(at);
        if (begin >= reach) // Neighbors may share the pixels of a border.
            parts.emplace_back();
        parts.last() << at;
        reach = std::max(reach, end);
    }
    return parts;
}

PlaceIndexes inReadingOrder(const QList<QRect> &places, PlaceIndexes indexes)
{
    for (const Qt::Orientation along : {Qt::Vertical, Qt::Horizontal}) {
        const QList<PlaceIndexes> parts = dividePlaces(places, indexes, along);
        if (parts.size() < 2)
            continue;
        PlaceIndexes ordered;
        for (const PlaceIndexes &part : parts)
            ordered << inReadingOrder(places, part);
        return ordered;
    }
    std::ranges::sort(indexes);
    return indexes;
}

// Appends `widget` and what is visible in it. `kept` is listed even if it has just been hidden.
void listInReadingOrder(QWidget *widget, const QWidget *kept, QWidgetList &all)
{
    all << widget;

    QWidgetList children = widget->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    children.removeIf([kept](const QWidget *child) {
        if (qobject_cast<const QSplitterHandle *>(child))
            return true; // It overlaps both of its neighbors, so nothing would divide them.
        const bool holdsKept = kept && (child == kept || child->isAncestorOf(kept));
        return child->isWindow() || ((child->isHidden() || child->size().isEmpty()) && !holdsKept);
    });
    QList<QRect> places;
    for (const QWidget *child : std::as_const(children))
        places << child->geometry();
    for (const qsizetype at : readingOrder(places))
        listInReadingOrder(children[at], kept, all);
}

bool isTabStop(const QWidget *widget)
{
    return widget->focusPolicy() & Qt::TabFocus && !widget->focusProxy() && widget->isEnabled()
        && widget->isVisibleTo(widget->window());
}

} // namespace

QList<qsizetype> readingOrder(const QList<QRect> &places)
{
    PlaceIndexes all(places.size());
    std::iota(all.begin(), all.end(), 0);
    return inReadingOrder(places, all);
}

QWidgetList tabStops(QWidget &pane)
{
    QWidgetList all;
    listInReadingOrder(&pane, nullptr, all);
    all.removeIf(std::not_fn(isTabStop));
    return all;
}

bool moveFocus(QWidget &window, Qt::FocusReason direction)
{
    QWidget *current = window.focusWidget();
    QWidgetList all;
    listInReadingOrder(&window, current, all);
    if (direction != Qt::TabFocusReason)
        std::ranges::reverse(all);

    std::ranges::rotate(all, all.begin() + all.indexOf(current) + 1);
    const auto next = std::ranges::find_if(all, isTabStop);
    if (next == all.end())
        return false;

    QWidget *target = *next;
    for (QWidget *outer = target; outer != &window; outer = outer->parentWidget()) {
        if (auto *area = qobject_cast<QScrollArea *>(outer->parentWidget()))
            area->ensureWidgetVisible(target);
    }
    target->setFocus(direction);
    return true;
}

void markAsPane(QWidget &widget)
{
    widget.setProperty(paneProperty, true);
}

QWidgetList panesOf(QWidget &page)
{
    QWidgetList panes;
    listInReadingOrder(&page, nullptr, panes);
    panes.removeIf([](const QWidget *widget) { return !widget->property(paneProperty).toBool(); });
    const auto holdsAnother = [marked = panes](const QWidget *pane) {
        return std::ranges::any_of(marked, [pane](const QWidget *other) {
            return other != pane && pane->isAncestorOf(other);
        });
    };
    panes.removeIf(holdsAnother);
    return panes.isEmpty() ? QWidgetList{&page} : panes;
}

} // namespace millrace::ui
