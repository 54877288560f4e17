// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/script_editor.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "ui/common/code_editor/call_tip.h"
#include "ui/common/code_editor/code_area.h"
#include "ui/common/code_editor/completion_popup.h"
#include "ui/common/code_editor/find_bar.h"
#include "ui/common/code_editor/line_overlay.h"
#include "ui/common/code_editor/line_shift.h"
#include "ui/common/code_editor/rename_bar.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QAction>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QPromise>
#include <QSet>
#include <QThreadPool>

#include <algorithm>
#include <utility>

namespace millrace::ui {

namespace {

constexpr int checkDelay = 300; // ms after the last key press
constexpr int pauseDelay = 1000; // ms after the last key press
constexpr int occurrenceDelay = 150; // ms after the last caret move
constexpr int largeText = 1 << 20; // Bytes. Larger texts are only partly searched for words.
constexpr int shownOccurrences = 2000;

QFuture<std::optional<ScriptProblem>> checkLater(const QString &script)
{
    auto promise = std::make_shared<QPromise<std::optional<ScriptProblem>>>();
    promise->start();
    QThreadPool::globalInstance()->start([promise, script] {
        promise->addResult(authoring::checkScript(script));
        promise->finish();
    });
    return promise->future();
}

bool isWordByte(char c)
{
    return QChar::isLetterOrNumber(uchar(c)) || c == '_' || c == '$' || uchar(c) >= 0x80;
}

// The strip shows the first of the most severe problems, which should be the one at the caret.
std::vector<CodeProblem> startingAtLine(const std::vector<CodeProblem> &problems, int line)
{
    std::vector<CodeProblem> ordered;
    const auto isAtLine = [line](const CodeProblem &problem) { return problem.line == line; };
    std::ranges::copy_if(problems, std::back_inserter(ordered), isAtLine);
    std::ranges::remove_copy_if(problems, std::back_inserter(ordered), isAtLine);
    return ordered;
}

} // namespace

ScriptEditor::ScriptEditor(QWidget *parent)
    : QWidget(parent), m_area(new CodeArea(this)), m_overlay(new LineOverlay(*m_area)),
      m_strip(new ProblemStrip(this)), m_findBar(new FindBar(*m_area, this)),
      m_renameBar(new RenameBar(*m_area, this)), m_popup(new CompletionPopup(this)),
      m_callTip(new CallTip(this))
{
    m_area->setObjectName(u"scriptArea"_s);
    setLabel(tr("Script"));
    setFocusProxy(m_area);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, scaled(2, this), 0, 0); // Space for the focus indicator.
    layout->setSpacing(0);
    layout->addWidget(m_area, 1);
    layout->addWidget(m_strip);
    layout->addWidget(m_findBar);
    layout->addWidget(m_renameBar);
    connectArea();
    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(checkDelay);
    m_pauseTimer.setSingleShot(true);
    m_pauseTimer.setInterval(pauseDelay);
    m_occurrenceTimer.setSingleShot(true);
    m_occurrenceTimer.setInterval(occurrenceDelay);
    connect(&m_checkTimer, &QTimer::timeout, this, &ScriptEditor::check);
    connect(&m_check, &QFutureWatcherBase::finished, this, &ScriptEditor::checked);
    connect(&m_pauseTimer, &QTimer::timeout, this, &ScriptEditor::typingPaused);
    connect(&m_occurrenceTimer, &QTimer::timeout, this, &ScriptEditor::markOccurrences);
    connect(m_strip, &ProblemStrip::clicked, this, &ScriptEditor::goToFirstProblem);
    connect(m_strip, &ProblemStrip::correctionRequested, this, &ScriptEditor::applyCorrection);
    connect(m_popup, &CompletionPopup::chosen, this, &ScriptEditor::acceptCompletion);
}

// The child CodeArea is destroyed later and emits signals when it loses focus.
ScriptEditor::~ScriptEditor()
{
    m_area->disconnect(this);
}

void ScriptEditor::connectArea()
{
    m_area->installEventFilter(this);
    m_area->viewport()->installEventFilter(this);
    connect(m_area, &QsciScintilla::textChanged, this, &ScriptEditor::textChanged);

    // Also emitted when the caret returns to its previous position.
    connect(m_area, &QsciScintillaBase::SCN_UPDATEUI, this, &ScriptEditor::caretMoved);
    connect(m_area, &QsciScintillaBase::SCN_CHARADDED, this, &ScriptEditor::characterAdded);
    connect(m_area, &CodeArea::renameRequested, this, &ScriptEditor::rename);
    connect(m_renameBar, &RenameBar::renamed, this, &ScriptEditor::typingPaused);
    connect(m_area, &CodeArea::typedOver, this, [this](char character) {
        m_popup->hide();
        if (character == ')')
            m_callTip->hide();
    });

    connect(m_area, &CodeArea::focusChanged, this, [this] {
        update();
        if (!m_area->hasFocus()) {
            // Queued, because the editor also loses the focus while its owner is destroyed.
            QMetaObject::invokeMethod(this, &ScriptEditor::finishLine, Qt::QueuedConnection);
            m_popup->hide();
            m_callTip->hide();
        }
    });
}

QString ScriptEditor::text() const
{
    return m_area->text();
}

void ScriptEditor::setText(const QString &text)
{
    if (text == m_area->text())
        return;
    const bool isReadOnly = m_area->isReadOnly();
    finishLine();
    m_isLoading = true;
    m_area->setReadOnly(false);
    m_area->replaceText(text);
    if (!m_area->hasFocus()
        || text.isEmpty()) { // Scintilla would keep the width of the last script.
        m_area->setScrollWidth(1);
        m_area->send(CodeArea::SCI_SETXOFFSET, 0);
    }
    m_area->send(CodeArea::SCI_EMPTYUNDOBUFFER);
    m_area->setReadOnly(isReadOnly);
    m_isLoading = false;
    m_checkTimer.stop();
    check();
}

void ScriptEditor::setUndo(Undo undo)
{
    m_area->send(CodeArea::SCI_SETUNDOCOLLECTION, undo == Undo::Own ? 1 : 0);
    m_area->send(CodeArea::SCI_EMPTYUNDOBUFFER);
}

void ScriptEditor::setReadOnly(bool readOnly)
{
    m_area->setReadOnly(readOnly);
    m_area->setCaretLineVisible(!readOnly);
}

void ScriptEditor::setLabel(const QString &accessibleName)
{
    setAccessibleName(accessibleName);
    m_area->setAccessibleName(accessibleName);
}

void ScriptEditor::textChanged()
{
    m_occurrenceTimer.start();
    if (m_isLoading)
        return;
    m_checkTimer.start();
    m_pauseTimer.start();
    Q_EMIT textEdited();
}

// Problems

void ScriptEditor::finishLine()
{
    if (std::exchange(m_typedLine, 0) == 0)
        return;
    showProblems();
    Q_EMIT lineFinished();
}

void ScriptEditor::check()
{
    if (m_syntaxCheck == SyntaxCheck::On)
        m_check.setFuture(checkLater(text())); // Discards the result of any earlier check.
}

void ScriptEditor::setSyntaxCheck(SyntaxCheck check)
{
    if (check == std::exchange(m_syntaxCheck, check))
        return;
    if (check == SyntaxCheck::Off) {
        m_syntaxProblem.reset();
        showProblems();
    } else {
        this->check();
    }
}

void ScriptEditor::checked()
{
    if (m_syntaxCheck == SyntaxCheck::Off)
        return;
    const std::optional<ScriptProblem> found = m_check.result();
    m_syntaxProblem = found ? std::optional(CodeProblem{found->line, found->column, found->text})
                            : std::nullopt;
    showProblems();
}

void ScriptEditor::setProblems(std::vector<CodeProblem> problems)
{
    m_externalProblems = std::move(problems);
    m_problemText = text();
    showProblems();
}

void ScriptEditor::shiftProblems()
{
    if (m_externalProblems.empty() || m_problemText == text())
        return;
    const QStringList linesBefore = m_problemText.split(u'\n');
    const QStringList linesNow = text().split(u'\n');
    const LineShift shift(std::exchange(m_problemText, text()), text());
    for (CodeProblem &problem : m_externalProblems) {
        const int before = std::exchange(problem.line, shift(problem.line));
        // The user may have corrected it already, by adding something after the excerpt.
        if (linesBefore.value(before - 1) != linesNow.value(problem.line - 1))
            problem.excerpt.correction.clear();
    }
    std::erase_if(m_externalProblems, [](const CodeProblem &problem) { return problem.line == 0; });
}

std::vector<CodeProblem> ScriptEditor::problems() const
{
    std::vector<CodeProblem> all;
    if (m_syntaxProblem)
        all.push_back(*m_syntaxProblem);
    all.insert(all.end(), m_externalProblems.begin(), m_externalProblems.end());
    return all;
}

void ScriptEditor::showProblems()
{
    shiftProblems();
    m_area->clearMarks(CodeArea::ErrorMark);
    m_area->clearMarks(CodeArea::WarningMark);
    m_area->markerDeleteAll(CodeArea::ErrorSymbol);
    m_area->markerDeleteAll(CodeArea::WarningSymbol);
    const std::vector<CodeProblem> all = problems();
    for (size_t at = m_syntaxProblem && isLineUnfinished() ? 1 : 0; at < all.size(); ++at)
        markProblem(all[at]);
    m_strip->setProblems(problemsForStrip());
    Q_EMIT problemsChanged();
}

void ScriptEditor::markProblem(const CodeProblem &problem)
{
    const bool isError = problem.severity == CodeProblem::Severity::Error;
    const int line = std::clamp(problem.line, 1, m_area->lines()) - 1;
    m_area->markerAdd(line, isError ? CodeArea::ErrorSymbol : CodeArea::WarningSymbol);
    const int lineStart = m_area->send(CodeArea::SCI_GETLINEINDENTPOSITION, line);
    const int lineEnd = m_area->send(CodeArea::SCI_GETLINEENDPOSITION, line);
    int start = lineStart;
    int end = lineEnd;
    if (const auto range = excerptRange(problem)) {
        std::tie(start, end) = *range;
    } else if (problem.column > 0) {
        start = m_area->send(CodeArea::SCI_POSITIONRELATIVE,
                             m_area->send(CodeArea::SCI_POSITIONFROMLINE, line),
                             problem.column - 1);
        start = std::clamp(start, lineStart, lineEnd);
        if (start == lineEnd && start > lineStart) // Past the end: mark the last character.
            start = m_area->send(CodeArea::SCI_POSITIONBEFORE, start);
        end = isWordByte(m_area->byteAt(start)) ? m_area->wordAt(start).second
                                                : m_area->send(CodeArea::SCI_POSITIONAFTER, start);
    }
    m_area->mark(isError ? CodeArea::ErrorMark : CodeArea::WarningMark, start,
                 std::min(end, lineEnd));
}

std::optional<std::pair<int, int>> ScriptEditor::excerptRange(const CodeProblem &problem) const
{
    if (problem.excerpt.column == 0 || problem.line < 1 || problem.line > m_area->lines())
        return std::nullopt;
    const int start = m_area->send(CodeArea::SCI_POSITIONRELATIVE,
                                   m_area->send(CodeArea::SCI_POSITIONFROMLINE, problem.line - 1),
                                   problem.excerpt.column - 1);
    const int end = start + int(problem.excerpt.code.toUtf8().size());
    const bool isInLine = m_area->lineOf(start) == problem.line - 1 && end <= m_area->length();
    if (!isInLine || m_area->text(start, end) != problem.excerpt.code)
        return std::nullopt;
    return std::pair(start, end);
}

std::vector<CodeProblem> ScriptEditor::problemsForStrip() const
{
    std::vector<CodeProblem> all = startingAtLine(problems(), line());
    for (CodeProblem &problem : all) {
        if (m_area->isReadOnly() || !excerptRange(problem))
            problem.excerpt = {};
    }
    return all;
}

void ScriptEditor::goToFirstProblem()
{
    if (const std::optional<CodeProblem> problem = m_strip->shownProblem())
        goTo(problem->line, std::max({1, problem->column, problem->excerpt.column}));
}

void ScriptEditor::applyCorrection()
{
    showProblems();
    const std::optional<CodeProblem> problem = m_strip->shownProblem();
    if (!problem || problem->excerpt.correction.isEmpty())
        return;

    const auto [start, end] = *excerptRange(*problem);
    Q_EMIT typingPaused(); // The correction is an undo step of its own.
    m_area->replaceRange(start, end, problem->excerpt.correction);
    m_area->setFocus(Qt::OtherFocusReason);
    std::erase(m_externalProblems, *problem);
    showProblems();
    Q_EMIT typingPaused();
}

// A name that other scripts may use is replaced in all of them.
void ScriptEditor::rename()
{
    const authoring::ScriptNeighbors neighbors = m_neighbors ? m_neighbors()
                                                             : authoring::ScriptNeighbors();
    const Result<QString> name = authoring::renamableName(text().toUtf8(), m_area->caret(),
                                                          neighbors);
    QAction *replace = m_area->findCommand(u"edit.replaceUsages"_s);
    if (replace && !name && name.error().code == ErrorCode::Conflict)
        replace->trigger();
    else
        m_renameBar->open(neighbors);
}

void ScriptEditor::pointAt(const QHelpEvent &event)
{
    const int position = m_area->send(CodeArea::SCI_CHARPOSITIONFROMPOINTCLOSE, event.x(),
                                      event.y());
    if (position < 0 || m_area->styleAt(position) != ScriptStyle::Text)
        return;
    int start = position;
    int end = position;
    while (start > 0 && isWordByte(m_area->byteAt(start - 1)))
        --start;
    while (isWordByte(m_area->byteAt(end)))
        ++end;
    const bool isMember = start > 0 && m_area->byteAt(start - 1) == '.';
    if (end > position && !isMember && m_area->byteAt(end) != '(')
        Q_EMIT variablePointedAt(m_area->text(start, end), event.globalPos());
}

// Caret

void ScriptEditor::goTo(int line, int column)
{
    const int at = std::clamp(line, 1, m_area->lines()) - 1;
    const int start = m_area->send(CodeArea::SCI_POSITIONFROMLINE, at);
    const int position = m_area->send(CodeArea::SCI_POSITIONRELATIVE, start,
                                      std::max(1, column) - 1);
    const int end = m_area->send(CodeArea::SCI_GETLINEENDPOSITION, at);
    const int target = position >= start ? std::min(position, end) : end;
    m_area->select(target, target);
    m_area->setFocus(Qt::OtherFocusReason);
}

int ScriptEditor::line() const
{
    return m_area->lineOf(m_area->caret()) + 1;
}

int ScriptEditor::column() const
{
    const int caret = m_area->caret();
    return m_area->send(CodeArea::SCI_COUNTCHARACTERS,
                        m_area->send(CodeArea::SCI_POSITIONFROMLINE, m_area->lineOf(caret)), caret)
        + 1;
}

void ScriptEditor::insertAtCaret(const QString &text)
{
    if (m_area->isReadOnly())
        return;
    m_area->replaceRange(m_area->send(CodeArea::SCI_GETSELECTIONSTART),
                         m_area->send(CodeArea::SCI_GETSELECTIONEND), text);
}

void ScriptEditor::insertLines(const QString &lines)
{
    if (m_area->isReadOnly())
        return;
    const int line = m_area->lineOf(m_area->caret());
    const int start = m_area->send(CodeArea::SCI_POSITIONFROMLINE, line);
    const int codeStart = m_area->send(CodeArea::SCI_GETLINEINDENTPOSITION, line);
    const int end = m_area->send(CodeArea::SCI_GETLINEENDPOSITION, line);
    const QString lineBreak = (m_area->eolMode() == CodeArea::EolWindows ? u"\r\n"_s : u"\n"_s)
        + m_area->text(start, codeStart);
    const QString code = lines.trimmed().replace(u'\n', lineBreak);
    if (m_area->caret() <= codeStart)
        m_area->replaceRange(codeStart, codeStart, code + lineBreak);
    else
        m_area->replaceRange(end, end, lineBreak + code);
}

void ScriptEditor::editText(const QString &text)
{
    m_area->replaceText(text);
}

void ScriptEditor::caretMoved()
{
    if (m_popup->isVisible())
        refreshCompletion();
    if (m_callTip->isVisible())
        showCallTip();
    if (line() != m_typedLine)
        finishLine();
    const std::pair<int, int> place(line(), column());
    if (place == std::exchange(m_caretPosition, place))
        return;
    m_strip->setProblems(problemsForStrip());
    m_occurrenceTimer.start();
    Q_EMIT cursorMoved(place.first, place.second);
}

void ScriptEditor::markOccurrences()
{
    m_area->clearMarks(CodeArea::OccurrenceMark);
    if (m_area->length() > largeText || !m_area->hasFocus())
        return;
    const auto [start, end] = m_area->wordAt(m_area->caret());
    const QString word = m_area->text(start, end);
    if (word.size() < 2 || isScriptKeyword(word.toUtf8()) || word.front().isDigit())
        return;
    const auto expression = searchExpression(word,
                                             SearchOption::CaseSensitive | SearchOption::WholeWord);
    if (!expression)
        return;
    const std::vector<TextMatch> found = findAll(m_area->text(), *expression, shownOccurrences);
    if (found.size() < 2)
        return;
    for (const TextMatch &match : found)
        m_area->mark(CodeArea::OccurrenceMark, match.start, match.end);
}

// Completion and call tips

QStringList ScriptEditor::ownWords(const QString &without) const
{
    if (m_area->length() > largeText)
        return {};
    static const QRegularExpression word(u"(?<![\\w$.@])[A-Za-z_$][\\w$]{2,}"_s);
    QStringList words;
    QSet<QString> seen{without};
    const QString text = m_area->text();
    for (auto matches = word.globalMatch(text); matches.hasNext();) {
        const QString found = matches.next().captured();
        if (!seen.contains(found)) {
            seen.insert(found);
            words << found;
        }
    }
    return words;
}

QString ScriptEditor::textBefore(int position) const
{
    return m_area->length() > largeText ? m_area->lineBefore(position) : m_area->text(0, position);
}

void ScriptEditor::complete(Trigger trigger)
{
    if (m_area->send(CodeArea::SCI_GETSELECTIONS) > 1)
        return; // It would complete only one of them.

    const int caret = m_area->caret();
    m_query = completionQuery(m_area->lineBefore(caret));
    if (!m_query.receiver.isEmpty())
        m_query.script = textBefore(caret);
    const bool isQuoted = m_query.kind == CompletionQuery::Kind::Key
        || m_query.kind == CompletionQuery::Kind::Field;
    if (!isQuoted && caret > 0 && m_area->isInStringOrComment(caret - 1))
        m_query.kind = CompletionQuery::Kind::None;
    if (trigger == Trigger::ByTyping && m_query.kind == CompletionQuery::Kind::Word
        && m_query.prefix.size() < 2)
        m_query.kind = CompletionQuery::Kind::None;
    std::vector<CompletionItem> items = m_completion.items(
        m_query,
        m_query.kind == CompletionQuery::Kind::Word ? ownWords(m_query.prefix) : QStringList());
    // Do not offer a word that is already complete.
    if (trigger == Trigger::ByTyping && !items.empty()
        && items.front().insertion() == m_query.prefix)
        items.clear();
    m_completionStart = caret - int(m_query.prefix.toUtf8().size());
    m_popup->open(std::move(items), m_area->mapToGlobal(m_area->pointAt(m_completionStart)),
                  m_area->send(CodeArea::SCI_TEXTHEIGHT));
}

void ScriptEditor::refreshCompletion()
{
    const CompletionQuery query = completionQuery(m_area->lineBefore(m_area->caret()));
    const int start = m_area->caret() - int(query.prefix.toUtf8().size());
    const bool isLeft = query.kind == CompletionQuery::Kind::Word && query.prefix.isEmpty()
        && !m_query.prefix.isEmpty();
    if (query.kind != m_query.kind || start != m_completionStart || isLeft) {
        m_popup->hide();
        return;
    }
    if (query.prefix != m_query.prefix)
        complete(query.prefix.isEmpty() || query.prefix.size() == 1 ? Trigger::ByKey
                                                                    : Trigger::ByTyping);
}

void ScriptEditor::acceptCompletion()
{
    const CompletionItem *chosen = m_popup->current();
    if (!chosen || m_area->isReadOnly())
        return;

    const CompletionItem item = *chosen;
    m_popup->hide();
    const int caret = m_area->caret();
    const bool takesArguments = item.kind == CompletionItem::Kind::Function
        && m_area->byteAt(caret) != '(';
    QString brackets = takesArguments ? u"()"_s : QString();
    if (m_query.kind == CompletionQuery::Kind::Field) {
        const char quote = m_area->byteAt(m_completionStart - 1);
        if (m_area->byteAt(caret) != quote)
            brackets = QLatin1Char(quote) + u"]"_s;
    }

    // The editor may have closed the string and its bracket already. Move past them.
    int end = caret;
    const auto isAdded = [this](int at) {
        return m_area->send(CodeArea::SCI_INDICATORVALUEAT, CodeArea::AutoBracketMark, at);
    };

    if (m_query.kind == CompletionQuery::Kind::Field && brackets.isEmpty() && isAdded(caret)
        && m_area->byteAt(caret + 1) == ']') {
        end += 2;
        brackets = m_area->text(caret, end);
    }

    m_area->replaceRange(m_completionStart, end, item.insertion() + brackets);
    if (takesArguments && item.signature != QLatin1String("()")) {
        m_area->mark(CodeArea::AutoBracketMark, m_area->caret() - 1, m_area->caret());
        m_area->send(CodeArea::SCI_GOTOPOS, m_area->caret() - 1); // Between the parentheses.
        showCallTip();
    }
}

void ScriptEditor::characterAdded(int character)
{
    if (m_area->isReadOnly())
        return;
    if (character == '\n')
        Q_EMIT typingPaused();
    else if (m_area->hasFocus())
        m_typedLine = line();
    if (character == '(' || character == ',')
        showCallTip();
    else if (character == ')')
        m_callTip->hide();
    if (m_popup->isVisible())
        refreshCompletion();
    else if (character == '.' || character == '\'' || character == '"'
             || isWordByte(char(character)))
        complete(Trigger::ByTyping);
}

void ScriptEditor::showCallTip()
{
    const int caret = m_area->caret();
    const auto call = m_area->callAt(caret);
    std::optional<ScriptFunction> function;
    if (call) {
        static const QRegularExpression name(
            u"([A-Za-z_$][\\w$]*(?:\\[[^\\[\\]]*\\]|\\.[A-Za-z_$][\\w$]*)*)\\s*$"_s);
        function = m_completion.function(name.match(m_area->lineBefore(call->open)).captured(1),
                                         textBefore(call->open));
    }
    if (!function) {
        m_callTip->hide();
        return;
    }
    m_callTip->open(*function, call->argument, m_area->mapToGlobal(m_area->pointAt(call->open)),
                    m_area->send(CodeArea::SCI_TEXTHEIGHT));
}

// Keys

bool ScriptEditor::takesKey(const QKeyEvent &event) const
{
    const bool hasControl = event.modifiers() & Qt::ControlModifier;
    const int key = event.key();
    if (key == Qt::Key_Escape)
        return m_popup->isVisible() || m_callTip->isVisible() || m_findBar->isVisible()
            || m_renameBar->isVisible();
    if (m_popup->isVisible()
        && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab))
        return !event.modifiers();
    return (hasControl && (key == Qt::Key_F || key == Qt::Key_H || key == Qt::Key_Period)
            && event.modifiers() == Qt::ControlModifier)
        || key == Qt::Key_F3 || (hasControl && key == Qt::Key_Space);
}

bool ScriptEditor::keyPressed(QKeyEvent &event)
{
    if (m_popup->isVisible() && m_popup->moveBy(event))
        return true;
    if (!takesKey(event))
        return false;

    const bool hasShift = event.modifiers() & Qt::ShiftModifier;
    switch (event.key()) {
    case Qt::Key_Escape:
        if (m_popup->isVisible())
            m_popup->hide();
        else if (m_callTip->isVisible())
            m_callTip->hide();
        else if (m_renameBar->isVisible())
            m_renameBar->hide();
        else
            m_findBar->close();
        break;
    case Qt::Key_F: m_findBar->open(FindBar::Mode::Find); break;
    case Qt::Key_H: m_findBar->open(FindBar::Mode::Replace); break;
    case Qt::Key_Period: applyCorrection(); break;
    case Qt::Key_F3: m_findBar->findNext(hasShift ? -1 : +1); break;
    case Qt::Key_Space:
        if (hasShift)
            showCallTip();
        else if (!m_area->isReadOnly())
            complete(Trigger::ByKey);
        break;
    default: acceptCompletion(); break;
    }
    return true;
}

bool ScriptEditor::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::ShortcutOverride:
        if (watched == m_area && takesKey(*static_cast<QKeyEvent *>(event))) {
            event->accept();
            return true;
        }
        break;
    case QEvent::KeyPress:
        if (watched == m_area && keyPressed(*static_cast<QKeyEvent *>(event)))
            return true;
        break;
    case QEvent::FocusOut:
        if (watched == m_area
            && static_cast<QFocusEvent *>(event)->reason() != Qt::PopupFocusReason)
            Q_EMIT typingPaused();
        break;
    case QEvent::ToolTip:
        if (watched == m_area->viewport())
            pointAt(*static_cast<QHelpEvent *>(event));
        break;
    case QEvent::Wheel:
    case QEvent::MouseButtonPress:
        m_popup->hide();
        m_callTip->hide();
        break;
    default: break;
    }
    return QWidget::eventFilter(watched, event);
}

void ScriptEditor::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = Tokens::of(palette());
    QPainter painter(this);
    painter.fillRect(0, 0, width(), m_area->y(),
                     tokens[m_area->hasFocus() ? Token::Accent : Token::Base]);
}

void ScriptEditor::hideEvent(QHideEvent *event)
{
    m_popup->hide();
    m_callTip->hide();
    QWidget::hideEvent(event);
}

} // namespace millrace::ui

#include "moc_script_editor.cpp"
