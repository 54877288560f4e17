// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/search_completer.h"

#include "engine/base/when_ready.h"
#include "ui/common/message_filter/choice_list.h"
#include "ui/common/widgets/mask_switch.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace millrace::ui {

SearchCompleter::SearchCompleter(QLineEdit *field, const CompletionSource &source,
                                 std::function<CompletionPoint()> point)
    : QObject(field), m_field(field), m_source(source), m_readPoint(std::move(point)),
      m_list(new ChoiceList(field)), m_pause(this)
{
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(80));
    connect(&m_pause, &QTimer::timeout, this, [this] { ask(CountingEffort::Quick); });
    connect(field, &QLineEdit::textEdited, this, &SearchCompleter::followTyping);
    connect(m_list, &QAbstractItemView::clicked, this,
            [this](const QModelIndex &index) { choose(index.row()); });
    onMaskChanged(this, [this] { close(); });
    field->installEventFilter(this);
    m_list->installEventFilter(this);
}

SearchCompleter::~SearchCompleter()
{
    m_request.cancel();
}

void SearchCompleter::followTyping()
{
    const CompletionPoint point = m_readPoint();
    const bool hasBegun = !point.typed.isEmpty()
        || (point.wanted == CompletionPoint::Wanted::Values && !m_field->text().isEmpty());
    if (hasBegun && m_field->cursorPosition() == m_field->text().size())
        open();
    else
        close();
}

void SearchCompleter::open()
{
    const CompletionPoint before = std::exchange(m_point, m_readPoint());
    abandon();

    // The rows that still fit stay until the answer comes, so that the list does not flicker.
    const bool isSamePlace = before.wanted == m_point.wanted && before.subject == m_point.subject;
    std::erase_if(m_found.completions, [&](const SearchCompletion &each) {
        return !isSamePlace
            || !(each.text + u' ' + each.place).contains(m_point.typed, Qt::CaseInsensitive);
    });
    m_list->setCurrentIndex({});
    showChoices();
    if (m_source.complete)
        m_pause.start();
}

void SearchCompleter::close()
{
    abandon();
    m_found = {};
    m_list->hide();
    m_list->setChoices({});
}

void SearchCompleter::abandon()
{
    m_pause.stop();
    m_request.cancel();
    m_latest.discard();
}

void SearchCompleter::ask(CountingEffort effort)
{
    std::optional<CompletionRequest> request = completionRequest(m_point, m_source.channel);
    if (!request)
        return;

    request->effort = effort;
    const auto answer = m_source.complete(*request);
    m_request = QFuture<void>(answer);
    const auto take = [this, effort](const Result<SearchCompletions> &found) {
        if (found || effort == CountingEffort::Quick)
            m_found = found ? *found : SearchCompletions();
        showChoices();
        if (m_found.isPartial && effort == CountingEffort::Quick)
            ask(CountingEffort::Thorough);
    };
    whenReady(this, answer, m_latest.start().guard(take));
}

void SearchCompleter::showChoices()
{
    m_list->setChoices(filterChoices(m_point, m_source, m_found));
    if (m_list->choices().empty() || !m_field->hasFocus()) {
        m_list->removeEventFilter(this); // The answer is still wanted.
        m_list->hide();
        m_list->installEventFilter(this);
        return;
    }
    const QString rest = m_field->displayText().mid(m_point.start);
    const int caret = m_field->inputMethodQuery(Qt::ImCursorRectangle).toRect().left();
    m_list->showBelowField(caret - m_field->fontMetrics().horizontalAdvance(rest));
}

void SearchCompleter::choose(int row)
{
    const FilterChoice choice = m_list->choices()[size_t(row)];
    if (choice.kind == FilterChoice::Kind::Heading)
        return;
    close();
    Q_EMIT chosen(CompletionPoint(m_point), choice);
}

// Returns whether the key was meant for the list.
bool SearchCompleter::takeKey(const QKeyEvent &event)
{
    const int key = event.key();
    const bool isDown = key == Qt::Key_Down && !(event.modifiers() & ~Qt::KeypadModifier);
    const bool confirms = key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab;
    if (m_list->isHidden()) {
        const bool asks = isDown
            || (key == Qt::Key_Space && event.modifiers() == Qt::ControlModifier);
        if (asks) {
            m_field->end(false);
            open();
        } else if (confirms || key == Qt::Key_Escape) {
            close();
        }
        return asks;
    }

    if (isDown || key == Qt::Key_Up) {
        m_list->moveCurrent(isDown ? 1 : -1);
        return true;
    }
    if (confirms && m_list->currentIndex().isValid()) {
        choose(m_list->currentIndex().row());
        return true;
    }
    const bool leavesEnd = key == Qt::Key_Left || key == Qt::Key_Home || key == Qt::Key_Backtab;
    if (confirms || leavesEnd || key == Qt::Key_Escape)
        close();
    return key == Qt::Key_Escape;
}

bool SearchCompleter::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (watched == m_field) {
        if (type == QEvent::Hide)
            close();
        // The caret stays in the field while the list is open.
        return (type == QEvent::FocusOut && m_list->isVisible()
                && static_cast<QFocusEvent *>(event)->reason() == Qt::PopupFocusReason)
            || (type == QEvent::KeyPress && takeKey(*static_cast<QKeyEvent *>(event)));
    }

    if (type == QEvent::Hide)
        abandon();
    if (type == QEvent::MouseButtonPress
        && !m_list->rect().contains(static_cast<QMouseEvent *>(event)->position().toPoint())) {
        close();
        return true;
    }
    const bool isTyping = type == QEvent::KeyPress || type == QEvent::ShortcutOverride
        || type == QEvent::InputMethod;
    if (isTyping)
        QCoreApplication::sendEvent(m_field, event);
    return isTyping;
}

} // namespace millrace::ui

#include "moc_search_completer.cpp"
