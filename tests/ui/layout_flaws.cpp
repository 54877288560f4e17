// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/layout_flaws.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/elided_label.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSlider>
#include <QStyleOption>
#include <QTabBar>
#include <QTreeView>

namespace millrace::ui::test {

QString identify(const QWidget *widget)
{
    const QWidget *named = widget;
    while ((named->objectName().isEmpty() || named->objectName().startsWith(u"qt_"))
           && named->parentWidget())
        named = named->parentWidget();
    return u"%1 %2%3"_s.arg(
        QLatin1String(widget->metaObject()->className()).toString().section(u':', -1),
        named == widget ? QString() : u"in "_s, named->objectName());
}

namespace {

bool isControl(const QWidget *widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(widget))
        return !label->text().isEmpty();
    return qobject_cast<const QAbstractButton *>(widget) || qobject_cast<const QLineEdit *>(widget)
        || qobject_cast<const QComboBox *>(widget) || qobject_cast<const QAbstractSpinBox *>(widget)
        || qobject_cast<const QSlider *>(widget) || qobject_cast<const QTabBar *>(widget)
        || (qobject_cast<const QAbstractScrollArea *>(widget)
            && !qobject_cast<const QScrollArea *>(widget));
}

// Returns the part of `widget` that can be seen, in the coordinates of its window. Sets `isClipped`
// if something cuts it off that cannot be scrolled.
QRect seenPart(const QWidget *widget, bool *isClipped)
{
    QRect part = widget->rect();
    for (; !widget->isWindow() && !part.isEmpty(); widget = widget->parentWidget()) {
        const QWidget *parent = widget->parentWidget();
        part.translate(widget->pos());
        const auto *area = qobject_cast<const QAbstractScrollArea *>(parent->parentWidget());
        if (!(area && area->viewport() == parent)
            && !parent->rect().adjusted(-1, -1, 1, 1).contains(part))
            *isClipped = true;
        part &= parent->rect();
    }
    return part;
}

class LayoutInspector
{
public:
    explicit LayoutInspector(const QStringList &names) : m_names(names) {}

    void inspectLabel(const QWidget *widget);
    void inspectPlaces(const QWidgetList &widgets);
    void inspectScrolling(const QWidget *widget);
    void inspectTexts(const QWidget *widget);

    QStringList flaws;

private:
    void inspectRows(const QAbstractItemView *view);
    void requireRoom(const QWidget *widget, const QString &text, int room);
    bool hasName(const QString &text) const;

    const QStringList m_names;
};

void LayoutInspector::inspectLabel(const QWidget *widget)
{
    const auto check = [this, widget](const QString &text, QSize needed) {
        if (needed.width() > widget->width() + 1 || needed.height() > widget->height() + 2)
            flaws << u"cut: %1 “%2” (%3 × %4, needs %5 × %6)"_s.arg(widget->objectName(), text)
                         .arg(widget->width())
                         .arg(widget->height())
                         .arg(needed.width())
                         .arg(needed.height());
    };
    if (const auto *label = qobject_cast<const QLabel *>(widget);
        label && label->pixmap().isNull() && !label->text().isEmpty()) {
        const bool shortens = qobject_cast<const ElidedLabel *>(label)
            || label->textInteractionFlags().testFlag(Qt::TextSelectableByMouse);
        if (label->wordWrap())
            check(label->text(), {0, label->heightForWidth(label->width())});
        else if (!shortens)
            check(label->text(), label->sizeHint());
    } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget); button
               && !button->text().isEmpty() && !qobject_cast<const QLineEdit *>(button->parent())) {
        check(button->text(), {button->minimumSizeHint().width(), 0});
    }
}

void LayoutInspector::inspectPlaces(const QWidgetList &widgets)
{
    std::vector<std::pair<const QWidget *, QRect>> placed;
    for (const QWidget *widget : widgets) {
        const auto contains = [widget](const auto &other) {
            return other.first->isAncestorOf(widget);
        };
        if (!isControl(widget) || std::ranges::any_of(placed, contains))
            continue;
        bool isClipped = false;
        const QRect part = seenPart(widget, &isClipped);
        if (isClipped)
            flaws << u"clipped: "_s + identify(widget);
        for (const auto &[other, place] : placed) {
            if (const QRect shared = place & part; shared.width() > 1 && shared.height() > 1)
                flaws << u"overlap: %1 and %2"_s.arg(identify(other), identify(widget));
        }
        placed.emplace_back(widget, part);
    }
}

void LayoutInspector::inspectScrolling(const QWidget *widget)
{
    const auto *area = qobject_cast<const QAbstractScrollArea *>(widget);
    if (!area || qobject_cast<const QHeaderView *>(widget))
        return;
    if (const auto *form = qobject_cast<const QScrollArea *>(area); form && form->widget()) {
        const QSize excess = form->widget()->size() - form->viewport()->size();
        if (excess.width() > 0)
            flaws << u"scrolls sideways by %1: %2"_s.arg(excess.width())
                         .arg(identify(form->widget()));
        // A page has its own scroll areas. This one is the last resort of the frame.
        if (excess.height() > 0 && form->objectName() == u"pageScroll")
            flaws << u"too high by %1: %2"_s.arg(excess.height()).arg(identify(form->widget()));
    } else if (qobject_cast<const QAbstractItemView *>(area)
               && area->horizontalScrollBar()->maximum() > 0) {
        flaws << u"scrolls sideways: "_s + identify(area);
    }
}

void LayoutInspector::inspectTexts(const QWidget *widget)
{
    if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
        for (int tab = 0; tab < tabs->count(); ++tab) {
            if (!tabs->isTabVisible(tab))
                continue;
            const QWidget *button = tabs->tabButton(tab, QTabBar::RightSide);
            const int icon = tabs->tabIcon(tab).isNull() ? 0 : tabs->iconSize().width();
            requireRoom(tabs, tabs->tabText(tab).remove(u'&'),
                        tabs->tabRect(tab).width() - icon - (button ? button->width() : 0) - 4);
            if (!tabs->isMovable()
                && !tabs->rect().adjusted(-1, -1, 1, 1).contains(tabs->tabRect(tab)))
                flaws << u"out of sight: “%1” in %2"_s.arg(tabs->tabText(tab), identify(tabs));
        }
    } else if (const auto *header = qobject_cast<const QHeaderView *>(widget)) {
        for (int at = 0; header->orientation() == Qt::Horizontal && at < header->count(); ++at) {
            if (!header->isSectionHidden(at))
                requireRoom(header, header->model()->headerData(at, Qt::Horizontal).toString(),
                            header->sectionSize(at) - 8);
        }
    } else if (const auto *view = qobject_cast<const QAbstractItemView *>(widget)) {
        inspectRows(view);
    } else if (const auto *box = qobject_cast<const QComboBox *>(widget);
               box && !box->isEditable()) {
        QStyleOptionComboBox option;
        option.initFrom(box);
        requireRoom(
            box, box->currentText(),
            box->style()
                ->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, box)
                .width());
    } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget)) {
        const int text = button->fontMetrics().horizontalAdvance(button->text());
        if (hasName(button->text()) && button->width() < std::max(text, button->sizeHint().width()))
            flaws << u"cut: “%1” in %2"_s.arg(button->text(), identify(button));
    } else if (const auto *label = qobject_cast<const QLabel *>(widget)) {
        if (!label->wordWrap() && m_names.contains(label->text()))
            requireRoom(label, label->text(), label->contentsRect().width());
    }
}

void LayoutInspector::inspectRows(const QAbstractItemView *view)
{
    QModelIndex previous;
    for (int y = 2; y < view->viewport()->height(); y += 12) {
        for (int x = 2; x < view->viewport()->width(); x += 24) {
            const QModelIndex index = view->indexAt({x, y});
            if (std::exchange(previous, index) == index
                || !m_names.contains(index.data().toString()))
                continue;
            const QRect cell = view->visualRect(index) & view->viewport()->rect();
            // The delegate knows what it paints beside the text, such as an icon.
            const int text = view->fontMetrics().horizontalAdvance(index.data().toString());
            const int rest = std::clamp(view->sizeHintForIndex(index).width() - text, 12, 40);
            requireRoom(view, index.data().toString(), cell.width() - rest);
        }
    }
}

void LayoutInspector::requireRoom(const QWidget *widget, const QString &text, int room)
{
    const int needed = widget->fontMetrics().size(0, text).width();
    if (!text.isEmpty() && needed > room)
        flaws << u"cut: “%1” in %2 has %3, needs %4"_s.arg(text, identify(widget))
                     .arg(room)
                     .arg(needed);
}

bool LayoutInspector::hasName(const QString &text) const
{
    return std::ranges::any_of(m_names,
                               [&text](const QString &name) { return text.contains(name); });
}

} // namespace

static bool isFloating(const QWidget *widget)
{
    while (widget && widget->objectName() != u"noticeDetails"
           && widget->objectName() != u"locatorList")
        widget = widget->parentWidget();
    return widget;
}

// Returns the errors and warnings of other fields that are above `edited`.
static QStringList problemsAbove(const QWidget &form, const QWidget &edited)
{
    QStringList problems;
    const int top = edited.mapTo(&form, QPoint()).y();
    for (const QWidget *line : form.findChildren<QWidget *>()) {
        if (line->objectName().startsWith(u"problem.") && line->isVisible()
            && line->mapTo(&form, QPoint()).y() < top)
            problems << line->objectName() + line->accessibleName();
    }
    return problems;
}

FieldPlaces::FieldPlaces(QWidget &edited)
{
    QWidget *form = &edited;
    while (form && !form->inherits("millrace::ui::PropertyForm"))
        form = form->parentWidget();
    if (!form)
        return;

    m_form = form;
    m_windowSize = form->window()->size();
    const int bottom = edited.mapTo(form, edited.rect().bottomLeft()).y();
    for (QWidget *field : form->findChildren<QWidget *>()) {
        const bool isField = field->objectName().startsWith(u"field.") && field->isVisible();
        if (isField && field->mapTo(form, QPoint()).y() <= bottom)
            m_places.append({field, field->mapTo(form, QPoint())});
    }
    m_edited = &edited;
    m_problems = problemsAbove(*form, edited);
}

QStringList FieldPlaces::flaws() const
{
    QStringList moved;
    if (!m_form || !m_edited || m_form->window()->size() != m_windowSize
        || problemsAbove(*m_form, *m_edited) != m_problems)
        return moved;
    for (const auto &[field, place] : m_places) {
        if (field && field->isVisible() && field->mapTo(m_form, QPoint()) != place)
            moved << u"%1 has moved %2"_s.arg(m_edited->objectName(), field->objectName());
    }
    return moved;
}

QStringList layoutFlaws(const QWidget &window, LayoutCheck check, const QStringList &names)
{
    QWidgetList widgets = window.findChildren<QWidget *>();
    widgets.removeIf([](const QWidget *widget) { return !widget->isVisible(); });
    LayoutInspector inspector(names);
    for (const QWidget *widget : std::as_const(widgets))
        inspector.inspectLabel(widget);
    if (check == LayoutCheck::Everything) {
        widgets.removeIf([&window](const QWidget *widget) { return widget->window() != &window; });
        // The full text of a notice and the locator's list float over the page until the next
        // click.
        widgets.removeIf(isFloating);
        inspector.inspectPlaces(widgets);

        for (const QWidget *widget : std::as_const(widgets)) {
            inspector.inspectScrolling(widget);
            inspector.inspectTexts(widget);
        }
    }
    inspector.flaws.removeDuplicates();
    return inspector.flaws;
}

} // namespace millrace::ui::test
