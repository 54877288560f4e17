// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/stories/story_inspector.h"

#include "engine/base/literals.h"
#include "tests/ui/layout_flaws.h"
#include "ui/common/widgets/message_bar.h"

#include <QApplication>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QStyledItemDelegate>
#include <QTest>
#include <QThread>
#include <QToolButton>
#include <QTranslator>

#include <optional>
#include <typeinfo>

namespace millrace::ui::test {

namespace {

// Remembers the texts that the program asks to have translated.
class OwnWords : public QTranslator
{
public:
    bool isEmpty() const override { return false; }
    QString translate(const char *, const char *source, const char *, int) const override
    {
        if (QThread::currentThread() == thread() && !m_sources.contains(source)) {
            m_sources << source;
            // A form looks up all of its choices, even a destination that the user has named.
            static const QRegularExpression destination(uR"(^D\d+ )"_s);
            if (const QString text = QString::fromUtf8(source); !text.contains(destination))
                m_texts << withoutNumbers(text);
        }
        return {};
    }

    bool contains(const QString &text) const
    {
        const auto isLetter = [](QChar one) { return one.isLetter(); };
        return std::ranges::any_of(text, isLetter) && m_texts.contains(withoutNumbers(text));
    }

private:
    static QString withoutNumbers(QString text)
    {
        static const QRegularExpression number(uR"(%n|%?\d+|&)"_s);
        return text.remove(number);
    }

    mutable QSet<QByteArray> m_sources;
    mutable QSet<QString> m_texts;
};

QWidget *ancestorOfClass(QWidget *widget, const char *className)
{
    while (widget && !widget->inherits(className))
        widget = widget->parentWidget();
    return widget;
}

// Returns the distance of the first text or icon from the left of `area`, or -1.
int indentIn(QWidget &widget, const QRect &area)
{
    constexpr int frame = 2;
    const QImage image = widget.grab(area.adjusted(frame, 2 * frame, -frame, -2 * frame)).toImage();
    for (int x = 0; x < image.width(); ++x) {
        for (int y = 0; y < image.height(); ++y) {
            if (std::abs(qGray(image.pixel(x, y)) - qGray(image.pixel(0, 0))) > 24)
                return x + frame;
        }
    }
    return -1;
}

class StoryInspector : public QObject
{
public:
    static inline QPointer<StoryInspector> instance;

    StoryInspector() : QObject(qApp)
    {
        qApp->installEventFilter(this);
        QCoreApplication::installTranslator(&m_ownWords);
    }

    bool hasUserActed() const { return m_hasUserActed; }
    QStringList takeFlaws();
    void noteElided(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void inspectWindow(QWidget &window);
    void inspectElided();
    void inspectFocus();
    void inspectClick(QAbstractButton &button, const QMouseEvent &event);
    void inspectNotice(const MessageBar &notice);
    void watchFields(QWidget *widget);
    void inspectNames(const QWidget &widget, const QString &text);
    void inspectOrder(const QPushButton &button);
    void inspectMenu(const QMenu &menu);
    void inspectCells(const QAbstractItemView &view);
    void inspectAlignment(const QHeaderView &header);
    void report(const QString &rule, const QWidget &widget, const QString &text);

    OwnWords m_ownWords;
    bool m_hasUserActed = false;
    QPointer<QWidget> m_painted;
    QMap<QString, QPointer<QWidget>> m_elided;
    QPointer<QWidget> m_pageThatLostFocus;
    QPointer<QWidget> m_editedField;
    std::optional<FieldPlaces> m_fieldPlaces;
    QSet<QString> m_measuredColumns;
    QStringList m_flaws;
    qsizetype m_takenCount = 0;
};

bool StoryInspector::eventFilter(QObject *watched, QEvent *event)
{
    if (!watched->isWidgetType())
        return false;

    auto *widget = static_cast<QWidget *>(watched);
    if (event->type() == QEvent::KeyPress || event->type() == QEvent::MouseButtonRelease)
        watchFields(widget);
    switch (event->type()) {
    case QEvent::Paint: m_painted = widget; break;
    case QEvent::FocusOut:
        if (!widget->isVisible() || !widget->isEnabled())
            m_pageThatLostFocus = ancestorOfClass(widget, "millrace::ui::Page");
        break;
    case QEvent::Show: // A story may choose from a menu without waiting.
        m_hasUserActed |= widget->isWindow() || widget->inherits("millrace::ui::Page");
        if (const auto *menu = qobject_cast<QMenu *>(widget))
            inspectMenu(*menu);
        break;
    case QEvent::MouseButtonRelease:
        if (auto *button = qobject_cast<QAbstractButton *>(widget))
            inspectClick(*button, *static_cast<QMouseEvent *>(event));
        m_hasUserActed = true;
        break;
    case QEvent::MouseButtonPress:
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
    case QEvent::Drop:
        m_hasUserActed = true;
        m_pageThatLostFocus = nullptr;
        break;
    default: break;
    }
    return false;
}

QStringList StoryInspector::takeFlaws()
{
    m_hasUserActed = false;
    for (QWidget *window : QApplication::topLevelWidgets()) {
        if (window->isVisible() && !window->inherits("QFileDialog")) // That one is Qt's.
            inspectWindow(*window);
    }
    inspectElided();
    inspectFocus();
    if (const auto places = std::exchange(m_fieldPlaces, {}))
        m_flaws += places->flaws();
    m_editedField = nullptr;

    m_flaws.removeDuplicates();
    return m_flaws.mid(std::exchange(m_takenCount, m_flaws.size()));
}

void StoryInspector::inspectWindow(QWidget &window)
{
    m_flaws += layoutFlaws(window, LayoutCheck::Labels);
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->window() != &window)
            continue;

        if (const auto *label = qobject_cast<const QLabel *>(widget)) {
            inspectNames(*label, label->text());
            const int oneWord = std::min(
                label->fontMetrics().horizontalAdvance(label->text().left(8)), 40);
            if (label->wordWrap() && label->width() < oneWord)
                report(u"no space"_s, *label, label->text());
        } else if (const auto *box = qobject_cast<const QComboBox *>(widget)) {
            inspectNames(*box, box->currentText());
        } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget)) {
            inspectNames(*button, button->text());
            if (const auto *push = qobject_cast<const QPushButton *>(button))
                inspectOrder(*push);
        } else if (const auto *notice = qobject_cast<const MessageBar *>(widget)) {
            inspectNotice(*notice);
        } else if (const auto *header = qobject_cast<const QHeaderView *>(widget)) {
            inspectAlignment(*header);
        } else if (const auto *view = qobject_cast<const QAbstractItemView *>(widget)) {
            inspectCells(*view);
        }
    }
}

void StoryInspector::noteElided(const QString &text)
{
    if (m_painted && m_painted->testAttribute(Qt::WA_WState_InPaintEvent)
        && m_ownWords.contains(text) && !qobject_cast<MessageBar *>(m_painted))
        m_elided[text] = m_painted;
}

// A text may have been cut only until the next layout, so it is painted again.
void StoryInspector::inspectElided()
{
    for (const QPointer<QWidget> &widget : std::exchange(m_elided, {})) {
        if (widget && widget->isVisible())
            widget->grab();
    }
    for (auto cut = m_elided.cbegin(); cut != m_elided.cend(); ++cut)
        report(u"cut"_s, *cut.value(), cut.key());
    m_elided.clear();
}

void StoryInspector::inspectFocus()
{
    const QWidget *page = std::exchange(m_pageThatLostFocus, nullptr);
    QWidget *focused = page && page->isVisible() ? page->window()->focusWidget() : nullptr;
    if (focused && !page->isAncestorOf(focused) && qobject_cast<QAbstractButton *>(focused)
        && !ancestorOfClass(focused, "millrace::ui::MessageBar"))
        report(u"focus left the page"_s, *focused, page->objectName());
}

void StoryInspector::inspectClick(QAbstractButton &button, const QMouseEvent &event)
{
    const auto *tool = qobject_cast<QToolButton *>(&button);
    const auto *push = qobject_cast<QPushButton *>(&button);
    const bool opensMenu = (tool && tool->popupMode() == QToolButton::InstantPopup)
        || (push && push->menu());
    if (event.button() == Qt::LeftButton && button.isEnabled() && !button.isDown() && !opensMenu)
        report(u"click without effect"_s, button, button.text());
}

void StoryInspector::inspectNotice(const MessageBar &notice)
{
    const auto placeOf = [](const QWidget &widget) {
        return widget.visibleRegion().translated(widget.mapTo(widget.window(), QPoint()));
    };
    const QRect covered(notice.mapTo(notice.window(), QPoint()), notice.size());
    for (const QWidget *control : notice.window()->findChildren<QWidget *>()) {
        if (control->isVisible() && control->focusPolicy() != Qt::NoFocus
            && control->window() == notice.window() && !notice.isAncestorOf(control)
            && !control->isAncestorOf(&notice) && placeOf(*control).intersects(covered))
            report(u"under a notice"_s, *control, notice.text());
    }
}

// Called before `widget` gets a click or a key.
void StoryInspector::watchFields(QWidget *widget)
{
    while (widget && !widget->objectName().startsWith(u"field."))
        widget = widget->parentWidget();
    if (!widget || std::exchange(m_editedField, widget) == widget)
        return;
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    m_fieldPlaces.emplace(*widget);
}

void StoryInspector::inspectNames(const QWidget &widget, const QString &text)
{
    static const QRegularExpression stored(
        uR"(\bDEFAULT_[A-Z]+|\bmillrace\.[A-Z]|\bcom\.mirth\.|\w+Properties/\w|\bpathMappings)"_s);
    // Scripts and templates have such names too, but with punctuation around them.
    static const QRegularExpression identifier(
        uR"((^| )([a-z]{2,}[A-Z][a-z]\w+|[A-Z]+_[A-Z_]+)[.,]?( |$))"_s);
    if (text.contains(stored)
        || (QString(text).remove(u"mirthSync"_s).contains(identifier) && m_ownWords.contains(text)))
        report(u"internal name"_s, widget, text);
}

void StoryInspector::inspectOrder(const QPushButton &button)
{
    if (const QString text = button.text().remove(u'&'); text != u"Cancel" && text != u"Close")
        return;
    if (button.objectName() == u"formCancel") // A page's header ends with its main button.
        return;
    const QPoint beside(button.geometry().right() + 24, button.geometry().center().y());
    if (const auto *next = qobject_cast<QPushButton *>(button.parentWidget()->childAt(beside)))
        report(u"order of buttons"_s, button, next->text());
}

// Adjacent choices that begin alike, such as Take the first and Take all, exclude each other.
void StoryInspector::inspectMenu(const QMenu &menu)
{
    const QStringList independent{u"Show"_s, u"Last"_s};
    QString previous;
    for (const QAction *action : menu.actions()) {
        const QString text = action->text().remove(u'&');
        inspectNames(menu, text);
        const bool isCheckBox = action->isCheckable() && !action->actionGroup();
        const QString start = isCheckBox && m_ownWords.contains(text) ? text.section(u' ', 0, 0)
                                                                      : QString();
        if (std::exchange(previous, start) == start && !start.isEmpty()
            && !independent.contains(start))
            report(u"exclusive check box"_s, menu, text);
    }
}

// Qt's own delegate does not elide through QFontMetrics.
void StoryInspector::inspectCells(const QAbstractItemView &view)
{
    for (int y = 10; y < view.viewport()->height(); y += 22) {
        const QModelIndex row = view.indexAt({view.viewport()->width() / 2, y});
        for (int column = 0; row.isValid() && column < row.model()->columnCount(row.parent());
             ++column) {
            const QModelIndex index = row.siblingAtColumn(column);
            const QAbstractItemDelegate &delegate = *view.itemDelegateForIndex(index);
            const QString text = index.data().toString();
            const int width = view.visualRect(index).width();
            if (typeid(delegate) == typeid(QStyledItemDelegate) && width > 0
                && m_ownWords.contains(text) && view.sizeHintForIndex(index).width() > width)
                report(u"cut"_s, view, text);
        }
    }
}

// The first column may be indented, or have a mark that the model does not tell of.
void StoryInspector::inspectAlignment(const QHeaderView &header)
{
    const auto *view = qobject_cast<QAbstractItemView *>(header.parentWidget());
    if (!view || header.orientation() != Qt::Horizontal)
        return;

    const QModelIndex row = view->indexAt({view->viewport()->width() / 2, 10});
    for (int column = 1; row.isValid() && column < header.count(); ++column) {
        const QModelIndex index = row.siblingAtColumn(column);
        const QString title = header.model()->headerData(column, Qt::Horizontal).toString();
        const QString key = identify(view) + title;
        const QRect cell = view->visualRect(index);
        const bool isLeftText = !index.data().toString().isEmpty()
            && !(index.data(Qt::TextAlignmentRole).toInt() & (Qt::AlignRight | Qt::AlignHCenter));
        // In a row that spans all columns, each index has the rectangle of the first.
        const bool isInColumn = cell.x() >= header.sectionViewportPosition(column);
        if (!isLeftText || !isInColumn || cell.width() < 20
            || !view->viewport()->rect().contains(cell) || m_measuredColumns.contains(key))
            continue;

        m_measuredColumns << key;
        const int ofTitle = indentIn(*header.viewport(),
                                     {cell.x(), 0, cell.width(), header.height()});
        const int ofCell = indentIn(*view->viewport(), cell);
        // What is further in has been centered or aligned to the right by its delegate.
        const bool areAtLeft = std::min(ofTitle, ofCell) >= 0 && std::max(ofTitle, ofCell) < 28;
        if (areAtLeft && std::abs(ofTitle - ofCell) > 3)
            report(u"cell at %1, title at %2"_s.arg(ofCell).arg(ofTitle), *view, title);
    }
}

void StoryInspector::report(const QString &rule, const QWidget &widget, const QString &text)
{
    m_flaws << u"%1: “%2” in %3"_s.arg(rule, text.left(200), identify(&widget));
}

} // namespace

// The linker sends the program's calls of QFontMetrics::elidedText() here, so that widgets and
// delegates that paint their own text are checked too.
#define ELIDED_TEXT "_ZNK12QFontMetrics10elidedTextERK7QStringN2Qt13TextElideModeEii"
QString realElidedText(const QFontMetrics *, const QString &, Qt::TextElideMode, int,
                       int) asm("__real_" ELIDED_TEXT);
QString watchedElidedText(const QFontMetrics *, const QString &, Qt::TextElideMode, int,
                          int) asm("__wrap_" ELIDED_TEXT);

QString watchedElidedText(const QFontMetrics *metrics, const QString &text, Qt::TextElideMode mode,
                          int width, int flags)
{
    const QString shown = realElidedText(metrics, text, mode, width, flags);
    if (shown != text && StoryInspector::instance)
        StoryInspector::instance->noteElided(text);
    return shown;
}

void startStoryInspector()
{
    StoryInspector::instance = new StoryInspector;
}

QStringList takeStoryFlaws()
{
    return StoryInspector::instance->takeFlaws();
}

void inspectStory()
{
    if (!QTest::testObject() || !StoryInspector::instance->hasUserActed())
        return;

    // These are not stories. They act at random, or make texts too long on purpose.
    const QByteArray test = QTest::testObject()->metaObject()->className();
    for (const char *other :
         {"tst_monkey", "tst_browse_at_random", "tst_every_page_fits", "tst_thirty_hours"}) {
        if (test.startsWith(other))
            return;
    }

    for (const QString &flaw : takeStoryFlaws())
        QTest::qFail(qPrintable(flaw), __FILE__, __LINE__);
}

} // namespace millrace::ui::test
