// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/filter_line.h"

#include "engine/base/literals.h"
#include "ui/common/message_filter/chip_editor.h"
#include "ui/common/message_filter/chip_strip.h"
#include "ui/common/message_filter/search_completer.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/popups.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QStyle>
#include <QTextCharFormat>

namespace millrace::ui {

namespace {

constexpr int clearButtonWidth = 30;

bool typesText(const QKeyEvent &event)
{
    return !event.text().isEmpty() && event.text().front().isPrint()
        && (event.modifiers() & (Qt::ControlModifier | Qt::AltModifier)) != Qt::ControlModifier;
}

} // namespace

FilterLine::FilterLine(QWidget *parent)
    : QLineEdit(parent), m_row(new ChipStrip(this)), m_status(new QHBoxLayout(this)),
      m_clear(addAction(icon(u"close"_s, Token::Text2), TrailingPosition)),
      m_rowHeight(sizeHint().height())
{
    setObjectName(u"filterLine"_s);
    setProperty("helpKeyword", u"Searching messages"_s);
    setAccessibleName(tr("Filter the messages"));
    setMaxLength(std::numeric_limits<int>::max()); // A pasted list must not be cut.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // Chips must not widen the window.
    setMinimumWidth(scaled(160, this));
    m_status->setSpacing(scaled(6, this));
    m_status->setSizeConstraint(QLayout::SetNoConstraint);
    m_status->addStretch();
    m_clear->setToolTip(tr("Clear (Esc)"));
    findChildren<QAbstractButton *>().last()->setAccessibleName(m_clear->toolTip());
    connect(m_clear, &QAction::triggered, this, [this] { runSearch({}); });

    connect(this, &QLineEdit::textChanged, this, &FilterLine::read);
    connect(this, &QLineEdit::textEdited, this, &FilterLine::followEdit);
    m_completer = new SearchCompleter(this, m_source, [this] {
        // The label of the last chip may precede the text.
        const QString context = m_chips.inContext(text());
        return context.size() == text().size() ? completionPoint(context, m_source.channel)
                                               : CompletionPoint();
    });
    connect(m_completer, &SearchCompleter::chosen, this, &FilterLine::takeChoice);
    connectChips();
    hideWhileMasked(this, [this] {
        return !typedFilter().isValid()
            || std::ranges::any_of(
                splitSearch(m_chips.inContext(text()), m_source.channel),
                [this](const SearchTerm &term) { return isHiddenBy(term, m_source.valueMask()); });
    });
    setChips({});
}

void FilterLine::connectChips()
{
    connect(m_row, &ChipStrip::editRequested, this, &FilterLine::editChip);
    connect(m_row, &ChipStrip::menuRequested, this, &FilterLine::showChipMenu);
    connect(m_row, &ChipStrip::removalRequested, this,
            [this](int index) { replaceChip(index, {}); });
    onMaskChanged(this, [this] {
        showChips();
        read();
    });
}

void FilterLine::setChannel(const ChannelConfig &channel)
{
    m_source.channel = channel;
    const int count = m_chips.count();
    m_chips = {m_chips.line(), channel};
    if (m_editor && m_chips.count() != count) // A new column has made a condition of some words.
        m_editor->close();
    showChips();
    const bool showsRefusal = m_wasRefused && search() == m_entered;
    if (showsRefusal && filter().isValid()) // It names a column or connector of this channel.
        setSearch(m_entered);
    read();
}

void FilterLine::setSources(Completion complete,
                            std::function<QStringList(const QString &)> columnValues,
                            ValueMask mask)
{
    m_complete = std::move(complete);
    m_source.complete = [this](CompletionRequest request) {
        return m_complete(m_chips.line(), std::move(request));
    };
    m_source.columnValues = std::move(columnValues);
    m_source.mask = std::move(mask);
}

QString FilterLine::shownChip(const SearchChips &chips, int index) const
{
    const SearchTerm &term = chips.terms()[size_t(index)];
    if (term.problem.message.isEmpty())
        return chipText(isMaskOn() ? maskedTerm(term, m_source.valueMask()) : term);
    const QString typed = chips.line().mid(term.start, term.length);
    return isMaskOn() ? m_source.valueMask()({}, typed) : typed;
}

QString FilterLine::shownChips(const SearchChips &chips) const
{
    QStringList texts;
    for (int index = 0; index < chips.count(); ++index)
        texts += shownChip(chips, index);
    return texts.join(u" and "_s);
}

QString FilterLine::search() const
{
    return m_chips.withTyped(text());
}

MessageFilter FilterLine::typedFilter() const
{
    return parseMessageFilter(m_chips.inContext(text()), m_source.channel);
}

MessageFilter FilterLine::filter() const
{
    const MessageFilter typed = typedFilter();
    return typed.isValid() ? parseMessageFilter(search(), m_source.channel) : typed;
}

void FilterLine::setSearch(const QString &line)
{
    const QString wanted = line.trimmed(); // `line` may be that of the chips.
    const bool isValid = parseMessageFilter(wanted, m_source.channel).isValid();
    m_completer->close();
    m_entered = wanted;
    m_isTakenBack = false;
    setText({});
    setChips(isValid ? wanted : QString());
    m_wasRefused = !isValid;
    setText(isValid ? QString() : wanted);
}

void FilterLine::runSearch(const QString &line)
{
    setSearch(line);
    Q_EMIT run();
}

void FilterLine::runWithChips(const QString &line)
{
    runSearch(SearchChips(line, m_source.channel).withTyped(text()));
}

void FilterLine::addTerms(const QString &terms)
{
    runWithChips(withFilterTerms(m_chips.line(), terms, m_source.channel));
}

void FilterLine::setChips(const QString &line)
{
    if (m_editor) // It knows its chip by the index.
        m_editor->close();
    m_chips = {line, m_source.channel};
    m_selection = Selection::None;
    showChips();
    read();
}

void FilterLine::replaceChip(int index, const QString &terms)
{
    const QString typed = text();
    runSearch(m_chips.replaced(index, terms));
    if (text().isEmpty())
        setText(typed);
}

void FilterLine::editChip(int index)
{
    const SearchTerm &term = m_chips.terms()[size_t(index)];
    if (isMaskOn() && isHiddenBy(term, m_source.valueMask())) {
        const QWidget *button = m_row->buttonOf(index);
        showChipMenu(index, button->mapToGlobal(button->rect().bottomLeft()));
        return;
    }

    // The chip itself would hide all other values.
    CompletionSource source = m_source;
    if (m_complete)
        source.complete = std::bind_front(m_complete, m_chips.replaced(index, {}));
    auto *editor = new ChipEditor(term, source, this);
    m_editor = editor;
    connect(editor, &ChipEditor::replaced, this,
            [this, index](const QString &terms) { replaceChip(index, terms); });
    editor->showBelow(m_row->buttonOf(index));
}

void FilterLine::showChipMenu(int index, const QPoint &position)
{
    const SearchTerm &term = m_chips.terms()[size_t(index)];
    QMenu *menu = newContextMenu(this);
    connect(this, &FilterLine::searchChanged, menu, &QWidget::close);
    const bool isHidden = isMaskOn() && isHiddenBy(term, m_source.valueMask());
    menu->addAction(isHidden ? tr("Edit (hidden while Mask is on)") : tr("Edit…"), this,
                    [this, index] { editChip(index); })
        ->setEnabled(!isHidden);
    if (!term.condition.where.empty()) {
        menu->addAction(tr("Split into separate conditions"), this,
                        [this, index] { runSearch(m_chips.separated(index)); });
    }
    menu->addAction(tr("Remove"), this, [this, index] { replaceChip(index, {}); });
    menu->addSeparator();
    menu->addAction(tr("Copy the search"), this, &FilterLine::copySearch);
    menu->popup(position);
}

void FilterLine::showChips()
{
    using Look = ChipStrip::Chip::Look;
    std::vector<ChipStrip::Chip> chips;
    const bool isValid = parseMessageFilter(m_chips.line(), m_source.channel).isValid();
    for (const SearchTerm &term : m_chips.terms()) {
        ChipStrip::Chip chip{shownChip(m_chips, int(chips.size()))};
        const QString spelling = m_chips.line().mid(term.start, term.length);
        if (m_selection == Selection::All && !choosesConnector(term))
            chip.look = Look::Selected;
        else if (!isValid && !parseMessageFilter(spelling, m_source.channel).isValid())
            chip.look = Look::Invalid; // The channel has lost its column or connector.
        chips.push_back(chip);
    }
    m_row->setChips(chips);
    setPlaceholderText(chips.empty() ? tr("Type a value, a field or a patient; Down lists fields")
                                     : QString());
    arrange();
}

void FilterLine::addStatusWidget(QWidget *widget)
{
    m_status->addWidget(widget);
}

void FilterLine::arrange()
{
    int status = 0;
    for (int index = 0; index < m_status->count(); ++index) {
        if (const QLayoutItem *item = m_status->itemAt(index); !item->isEmpty())
            status += item->sizeHint().width() + m_status->spacing();
    }

    // The room for typing and for the count is constant, so that the chips do not jump.
    const int chipHeight = scaled(20, this);
    const int margin = (m_rowHeight - chipHeight) / 2;
    const int right = scaled(clearButtonWidth, this);
    const QPoint end = m_row->arrange({margin, margin, width() - margin - right, chipHeight},
                                      scaled(170, this));
    setFixedHeight(m_rowHeight + end.y());
    setTextMargins(end.x(), end.y(), status, 0);
    m_status->setContentsMargins(0, end.y(), right, 0);
}

void FilterLine::selectSearch()
{
    selectAll();
    setSelection(Selection::All);
}

void FilterLine::setSelection(Selection selection)
{
    if (m_chips.count() > 0 && std::exchange(m_selection, selection) != selection)
        showChips();
}

void FilterLine::removeSelectedChips()
{
    if (m_selection == Selection::All)
        setChips(m_chips.only(choosesConnector));
}

// Returns whether the key has been used up.
bool FilterLine::takeSelectionKey(QKeyEvent *event)
{
    if (event == QKeySequence::SelectAll) {
        selectSearch();
        return true;
    }
    if (m_selection == Selection::None || isModifierKey(event->key()))
        return false;
    if (event == QKeySequence::Copy || event == QKeySequence::Cut)
        copySearch();
    if (event == QKeySequence::Copy)
        return true;

    const bool deletes = event == QKeySequence::Cut || event->key() == Qt::Key_Backspace
        || event->key() == Qt::Key_Delete;
    if (deletes)
        runSearch(m_chips.only(choosesConnector));
    else if (typesText(*event) || event == QKeySequence::Paste)
        removeSelectedChips();
    else
        setSelection(Selection::None);
    return deletes;
}

void FilterLine::copySearch() const
{
    const bool isValid = filter().isValid();
    std::vector<SearchTerm> terms = splitSearch(search(), m_source.channel);
    for (SearchTerm &term : terms)
        term = isMaskOn() ? maskedTerm(term, m_source.valueMask()) : term;
    const QString asTyped = isMaskOn() ? m_source.valueMask()({}, search()) : search();
    QGuiApplication::clipboard()->setText(isValid ? searchLabel(terms) : asTyped);
}

void FilterLine::takeBackLastChip()
{
    const QString label = searchLabel(m_chips.terms().back());
    const QString typed = text();
    m_completer->close();
    setChips(m_chips.replaced(m_chips.count() - 1, {}));
    setText(typed.isEmpty() ? label : label + u" and "_s + typed);
    setCursorPosition(int(label.size()));
    m_isTakenBack = true;
}

void FilterLine::commit()
{
    if (filter().isValid()) {
        runSearch(m_isTakenBack ? search() : m_chips.withMerged(text()));
        return;
    }
    m_wasRefused = true;
    m_entered = search();
    read();
    Q_EMIT run();
}

void FilterLine::takeChoice(const CompletionPoint &point, const FilterChoice &choice)
{
    setText(completedSearch(text(), point, choice, m_source.channel));
    if (choice.kind == FilterChoice::Kind::Subject)
        m_completer->open();
    else if (filter().isValid()) // A parenthesis may still be open.
        commit();
}

void FilterLine::followEdit()
{
    removeSelectedChips(); // The text may come from an input method or the mouse.
    listPastedValues();
    if (text().isEmpty() && m_chips.line() != m_entered)
        runSearch(m_chips.line());
}

// QLineEdit has no hook for pasting, so this recognizes what it has just inserted.
void FilterLine::listPastedValues()
{
    const QString head = text().first(cursorPosition());
    if (!head.contains(u'\n') && !head.contains(u'\r') && !head.contains(u'\t'))
        return;

    for (const QClipboard::Mode mode : {QClipboard::Clipboard, QClipboard::Selection}) {
        const QString pasted = QGuiApplication::clipboard()->text(mode);
        if (pasted.isEmpty() || !head.endsWith(pasted))
            continue;
        const QString before = head.chopped(pasted.size());
        const QString listed = before + pastedFilterText(before, pasted);
        setText(listed + text().sliced(head.size()));
        setCursorPosition(int(listed.size()));
        return;
    }
}

void FilterLine::read()
{
    const int context = int(m_chips.inContext(text()).size() - text().size());
    m_words = typedFilter().words;
    std::erase_if(
        m_words, [context](const FilterWord &word) { return word.start + word.length <= context; });
    for (FilterWord &word : m_words) {
        word.length -= std::max(0, context - word.start);
        word.start = std::max(0, word.start - context);
    }

    QString problem = filter().problem();
    if (isMaskOn() && !problem.isEmpty()) // It may quote what has been typed.
        problem = tr("This search cannot be read. Turn Mask off to see why.");
    m_wasRefused = !problem.isEmpty() && (m_wasRefused || text().isEmpty());
    const QString before = std::exchange(m_problem, m_wasRefused ? problem : QString());
    setProperty("invalid", m_wasRefused);
    setAccessibleDescription(m_wasRefused ? m_problem : shownChips(m_chips));
    m_clear->setVisible(!text().isEmpty() || m_chips.count() > 0);
    style()->polish(this);
    update();
    highlight();
    if (m_problem != before)
        Q_EMIT problemChanged(m_problem);
    Q_EMIT searchChanged();
}

void FilterLine::highlight()
{
    // QLineEdit does not expose its layout, so formats are sent as input method attributes.
    const Tokens &tokens = Tokens::of(palette());
    QList<QInputMethodEvent::Attribute> attributes;
    for (const FilterWord &word : m_words) {
        QTextCharFormat format;
        format.setFont(font());
        switch (word.kind) {
        case FilterWord::Kind::Key:
            format.setForeground(tokens[Token::CodeKeyword]);
            format.setFontWeight(QFont::DemiBold);
            break;
        case FilterWord::Kind::Value: format.setForeground(tokens[Token::CodeString]); break;
        case FilterWord::Kind::Text: format.setForeground(tokens[Token::Text]); break;
        }
        if (!word.problem.isEmpty() && m_wasRefused) {
            format.setForeground(tokens[Token::Error]);
            format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
            format.setUnderlineColor(tokens[Token::Error]);
        }
        attributes.append(
            {QInputMethodEvent::TextFormat, word.start - cursorPosition(), word.length, format});
    }

    QInputMethodEvent event(QString(), attributes);
    QCoreApplication::sendEvent(this, &event);
}

void FilterLine::keyPressEvent(QKeyEvent *event)
{
    if (!hasFocus() && typesText(*event) && isAncestorOf(focusWidget())) // It comes from a chip.
        setFocus(Qt::OtherFocusReason);
    if (takeSelectionKey(event))
        return;

    const int key = event->key();
    const bool isAfterChip = m_chips.count() > 0 && cursorPosition() == 0 && !hasSelectedText();
    if (key == Qt::Key_Return || key == Qt::Key_Enter)
        commit();
    else if (key == Qt::Key_Escape && !text().isEmpty())
        runSearch(m_chips.line());
    else if (key == Qt::Key_Escape && m_chips.count() > 0)
        runSearch({});
    else if (key == Qt::Key_Backspace && isAfterChip)
        takeBackLastChip();
    else if (key == Qt::Key_Left && isAfterChip)
        m_row->focusChip(m_chips.count() - 1);
    else
        QLineEdit::keyPressEvent(event);
}

void FilterLine::contextMenuEvent(QContextMenuEvent *event)
{
    QMenu *menu = createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addSeparator();
    menu->addAction(tr("Copy the search"), this, &FilterLine::copySearch)
        ->setEnabled(!search().isEmpty());
    menu->popup(event->globalPos());
}

bool FilterLine::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::FocusOut || type == QEvent::MouseButtonPress)
        setSelection(Selection::None);
    const bool isHandled = QLineEdit::event(event);
    if (type == QEvent::Resize)
        arrange();
    else if (type == QEvent::PaletteChange || type == QEvent::FontChange)
        highlight();
    return isHandled;
}

} // namespace millrace::ui

#include "moc_filter_line.cpp"
