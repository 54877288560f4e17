// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_text.h"

#include "engine/base/literals.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/text/value_wrap.h"
#include "ui/common/viewer/text/x12_names.h"

#include <QApplication>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTimer>
#include <QToolTip>

namespace millrace::ui {

namespace {

constexpr qsizetype sliceSize = 64 << 10; // Characters inserted at a time.

class Gutter : public QWidget
{
public:
    explicit Gutter(ContentText *text) : QWidget(text), m_text(text)
    {
        setAttribute(Qt::WA_OpaquePaintEvent);
    }
    QSize sizeHint() const override { return {m_text->gutterWidth(), 0}; }

protected:
    void paintEvent(QPaintEvent *event) override { m_text->paintGutter(event); }

private:
    ContentText *m_text;
};

// Adds line spacing beyond the font's own height, and wraps lines between their values.
class SpacedLayout : public QPlainTextDocumentLayout
{
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    double gap = 0;
    TextKind kind = TextKind::Plain;
    QString delimiters;
    std::function<double(int line)> paddingBelow;

    QRectF blockBoundingRect(const QTextBlock &block) const override
    {
        const QRectF rect = unpaddedRect(block);
        return paddingBelow && block.isValid()
            ? rect.adjusted(0, 0, 0, paddingBelow(block.blockNumber()))
            : rect;
    }

    QRectF unpaddedRect(const QTextBlock &block) const
    {
        // The base class has no hook for wrapping, but every layout is followed by this call. Its
        // own rows can be told from those of wrap() because they are not indented.
        ensureBlockLayout(block);
        const QTextLayout *rows = block.isValid() ? block.layout() : nullptr;
        const bool isTooLong = block.length() > sliceSize; // Only an editor has such lines.
        if (rows && !isTooLong && rows->lineCount() > 1
            && rows->lineAt(1).x() == rows->lineAt(0).x())
            wrap(block);
        QRectF rect = QPlainTextDocumentLayout::blockBoundingRect(block);
        if (!rect.isEmpty())
            rect.setHeight(rect.height() + gap);
        return rect;
    }

private:
    void wrap(QTextBlock block) const
    {
        QTextLayout *rows = block.layout();
        const QString text = block.text();
        const double left = rows->lineAt(0).x();
        const double width = rows->lineAt(0).width();
        const double column = QFontMetricsF(document()->defaultFont()).horizontalAdvance(u' ');
        const auto spaces = std::ranges::find_if_not(text, [](QChar c) { return c == u' '; })
            - text.begin();
        const double hanging = std::max(1.0, std::min(double(spaces + 2) * column, width / 2));
        double top = 0;
        rows->beginLayout();
        for (QTextLine row = rows->createLine(); row.isValid(); row = rows->createLine()) {
            const double indent = row.lineNumber() > 0 ? hanging : 0;
            row.setLeadingIncluded(true);
            row.setLineWidth(width - indent);
            const int limit = row.textStart() + row.textLength();
            const int end = limit < text.size()
                ? wrapPosition(text, row.textStart(), limit, kind, delimiters)
                : limit;
            if (end < limit)
                row.setLineWidth(row.cursorToX(end) - row.cursorToX(row.textStart()) + column / 2);
            row.setPosition({left + indent, top});
            top += row.height() + gap;
        }

        rows->endLayout();
        const bool hasOtherCount = block.lineCount() != rows->lineCount();
        block.setLineCount(rows->lineCount());
        if (hasOtherCount)
            Q_EMIT const_cast<SpacedLayout *>(this)->documentSizeChanged(documentSize());
    }
};

// Builds the text only when it is pasted or dropped, because every mouse selection is offered to
// the clipboard and may be large.
class SelectedText : public QMimeData
{
public:
    SelectedText(DisplayText content, int start, int end)
        : m_content(std::move(content)), m_start(start), m_end(end)
    {}

    QStringList formats() const override { return {u"text/plain"_s}; }
    bool hasFormat(const QString &type) const override { return formats().contains(type); }

protected:
    QVariant retrieveData(const QString &type, QMetaType) const override
    {
        return hasFormat(type) ? QVariant(originalText(m_content, m_start, m_end)) : QVariant();
    }

private:
    const DisplayText m_content;
    const int m_start;
    const int m_end;
};

QString lineEndMark(LineEnd end)
{
    switch (end) {
    case LineEnd::Cr: return u"CR"_s;
    case LineEnd::Lf: return u"LF"_s;
    case LineEnd::CrLf: return u"CRLF"_s;
    case LineEnd::Broken: return u"↩"_s;
    case LineEnd::Layout:
    case LineEnd::Segment:
    case LineEnd::Filler:
    case LineEnd::None: break;
    }
    return {};
}

struct LineLook
{
    Token fill;
    QChar sign;
};

LineLook lookOf(LineChange change)
{
    if (change == LineChange::Moved)
        return {Token::QuietSelection, u'↕'};
    return change == LineChange::Added ? LineLook{Token::GoodFill, u'+'}
                                       : LineLook{Token::ErrorFill, u'−'};
}

} // namespace

ContentText::ContentText(QWidget *parent) : QPlainTextEdit(parent), m_gutter(new Gutter(this))
{
    auto *spaced = new QTextDocument(this);
    spaced->setDocumentLayout(new SpacedLayout(spaced));
    setDocument(spaced);
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setLineWrapMode(NoWrap);
    setWordWrapMode(QTextOption::WrapAnywhere);
    setUndoRedoEnabled(false);
    setFrameShape(NoFrame);
    setTabChangesFocus(true);
    auto *corner = new QWidget;
    corner->setBackgroundRole(QPalette::Base);
    corner->setAutoFillBackground(true);
    setCornerWidget(corner);
    document()->setDocumentMargin(4);
    applyFont();
    connect(this, &QPlainTextEdit::updateRequest, this, [this](const QRect &rect, int dy) {
        if (dy)
            m_gutter->scroll(0, dy);
        else
            m_gutter->update(0, rect.y(), m_gutter->width(), rect.height());
        highlightVisibleLines();
    });

    // Scrolling would move the pinned names along.
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, viewport(),
            qOverload<>(&QWidget::update));
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] {
        verticalScrollBar()->setValue(verticalScrollBar()->sliderPosition());
        Q_EMIT scrolled();
    });

    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (m_isFilling)
            return;
        updateSelections();
        Q_EMIT caretMoved();
    });
}

void wrapBetweenValues(QPlainTextEdit &editor, TextKind kind, const QString &delimiters)
{
    auto *document = new QTextDocument(&editor);
    auto *layout = new SpacedLayout(document);
    document->setDocumentLayout(layout);
    document->setDefaultFont(editor.font());
    setWrapPlaces(*document, kind, delimiters);
    editor.setDocument(document);
    editor.setWordWrapMode(QTextOption::WrapAnywhere);
}

void setWrapPlaces(QTextDocument &document, TextKind kind, const QString &delimiters)
{
    if (auto *layout = dynamic_cast<SpacedLayout *>(document.documentLayout())) {
        layout->kind = kind;
        layout->delimiters = delimiters;
    }
}

PreparedText PreparedText::of(DisplayText text, const TextFormat &format)
{
    auto fields = shareWithAsyncDelete(FieldMap(text, format));
    std::vector<LineState> states = lineStates(text, format.kind);
    return {std::move(text), format, std::move(fields), std::move(states)};
}

void ContentText::setContent(PreparedText text)
{
    if (m_levelWith)
        m_levelWith->setLevelWith(nullptr);
    setLevelWith(nullptr);

    m_content = std::move(text.text);
    m_format = std::move(text.format);
    m_fields = std::move(text.fields);
    m_states = std::move(text.states);
    auto *wrapping = static_cast<SpacedLayout *>(document()->documentLayout());
    wrapping->kind = kind();
    wrapping->delimiters = withVisibleSymbols(valueDelimiters(m_content, m_format));
    m_delimiters = kind() == TextKind::Records
        ? Hl7Delimiters{wrapping->delimiters}
        : Hl7Delimiters::of(QStringView(m_content.text).left(65536));
    m_highlighted.assign(m_content.ends.size(), false);
    m_numbers.clear();
    m_numbers.reserve(m_content.ends.size());
    int number = 0;
    LineEnd before = LineEnd::Lf;
    for (const LineEnd end : m_content.ends) {
        m_numbers.push_back(before == LineEnd::Broken || end == LineEnd::Filler ? 0 : ++number);
        before = end;
    }

    if (m_content.ends.size() > 1 && m_content.text.endsWith(QLatin1Char('\n')))
        m_numbers.back() = 0; // The empty block after the last line ending has no number.
    m_marks.clear();
    m_lineChanges.clear();
    setNote({}, {});
    m_differences.clear();
    m_hits.clear();
    m_toBeSeen.reset();
    m_isFilling = true;
    setPlainText({});
    m_nextSlice = 0;
    appendSlice();
    m_isFilling = false;
    setLineNumbers(m_lineNumbers);
    verticalScrollBar()->setValue(0);
    horizontalScrollBar()->setValue(0);
    updateSelections();
    highlightVisibleLines();
}

void ContentText::appendSlice()
{
    qsizetype end = std::min(m_nextSlice + sliceSize, m_content.text.size());
    if (end < m_content.text.size()) {
        const qsizetype newLine = m_content.text.indexOf(QLatin1Char('\n'), end);
        end = newLine < 0 ? m_content.text.size() : newLine + 1;
    }

    const QString slice = withVisibleSymbols(m_content.text.mid(m_nextSlice, end - m_nextSlice));
    const bool wasFilling = std::exchange(m_isFilling, true);
    if (m_nextSlice == 0) {
        setPlainText(slice);
    } else {
        QTextCursor cursor(document());
        cursor.movePosition(QTextCursor::End);
        cursor.insertText(slice);
    }

    m_isFilling = wasFilling;
    m_nextSlice = end;
    bringPendingIntoView();
    if (m_nextSlice < m_content.text.size())
        QTimer::singleShot(0, this, [this, text = m_content.text.constData()] {
            if (text == m_content.text.constData())
                appendSlice();
        });
}

void ContentText::setLineEnds(LineEnds lineEnds)
{
    m_lineEnds = lineEnds;
    viewport()->update();
}

void ContentText::setLineNumbers(LineNumbers numbers)
{
    m_lineNumbers = numbers;
    setViewportMargins(gutterWidth(), 0, 0, 0);
    m_gutter->resize(gutterWidth(), m_gutter->height());
}

void ContentText::setWrap(Wrap wrap)
{
    setLineWrapMode(wrap == Wrap::On ? WidgetWidth : NoWrap);
}

void ContentText::setLevelWith(ContentText *other)
{
    if (m_levelWith == other)
        return;

    m_levelWith = other;
    static_cast<SpacedLayout *>(document()->documentLayout())->paddingBelow = [this](int line) {
        if (!m_levelWith || !m_levelWith->isVisible() || !isVisible())
            return 0.0;
        return std::max(0.0, m_levelWith->remainingHeight(line) - remainingHeight(line));
    };
    updateLevel();
}

// The heights of the lines depend on the other view, of which the layout knows nothing.
void ContentText::updateLevel()
{
    QAbstractTextDocumentLayout *lines = document()->documentLayout();
    Q_EMIT lines->documentSizeChanged(lines->documentSize());
    Q_EMIT lines->update();
}

std::pair<int, int> ContentText::topRow() const
{
    const int row = verticalScrollBar()->value();
    const QTextBlock block = document()->findBlockByLineNumber(row);
    return {block.blockNumber(), row - block.firstLineNumber()};
}

// Leaves out the rows that are scrolled away. A view cannot scroll into padding, so the shorter of
// two lines keeps its last row at the top while its padding shrinks.
double ContentText::remainingHeight(int line) const
{
    const QTextBlock block = document()->findBlockByNumber(line);
    if (!block.isValid())
        return 0;

    const double height =
        static_cast<SpacedLayout *>(document()->documentLayout())->unpaddedRect(block).height();
    const auto [topLine, rowsAbove] = topRow();
    if (line != topLine || rowsAbove <= 0 || rowsAbove > block.layout()->lineCount())
        return height;
    return height - block.layout()->lineAt(rowsAbove - 1).naturalTextRect().bottom();
}

bool ContentText::scrollLevelWith(const ContentText &leader)
{
    const auto [line, row] = leader.topRow();
    const QTextBlock block = document()->findBlockByNumber(line);
    if (!block.isValid())
        return true; // Its slice is not inserted yet.

    blockBoundingRect(block); // Lays it out.
    const bool isLastRow = row + 1 == leader.document()->findBlockByNumber(line).lineCount();
    const bool isBesidePadding = isLastRow && topRow().first == line && topRow().second > row;
    if (!isBesidePadding)
        verticalScrollBar()->setValue(block.firstLineNumber()
                                      + std::min(row, block.lineCount() - 1));

    for (const ContentText *each : {&leader, static_cast<const ContentText *>(this)}) {
        each->viewport()->update();
        each->m_gutter->update();
    }
    return topRow().first == line;
}

const FieldRange *ContentText::fieldAtCaret() const
{
    return fields().at(textCursor().position());
}

Hl7Element ContentText::elementAt(const FieldRange &range) const
{
    const FieldPath &path = range.path;
    const bool isTyped = path.segment == QLatin1String("OBX") && path.field == 5; // by OBX-2
    const FieldRange *type = isTyped ? fields().find({path.segment, path.occurrence, 2}) : nullptr;
    const QString valueType = type ? m_content.text.mid(type->start, type->end - type->start)
                                   : QString();
    return Hl7Names::ofMessage(m_content.text)
        .element(path.segment, path.field, range.hasComponents ? path.component : 0,
                 range.hasSubcomponents ? path.subcomponent : 0, valueType);
}

void ContentText::setMarks(std::vector<TextRange> ranges, FieldMark mark)
{
    const bool isNew = ranges != m_marks;
    m_marks = std::move(ranges);
    m_mark = mark;
    updateSelections();
    if (isNew && hasMark() && mark != FieldMark::Own)
        bringIntoView(m_marks.front().start);
    viewport()->update();
}

void ContentText::setLineChanges(std::vector<LineChange> changes)
{
    m_lineChanges = std::move(changes);
    m_gutter->update();
    viewport()->update();
}

void ContentText::setNote(TextRange range, const QString &note)
{
    m_noted = range;
    viewport()->update();
    if (std::exchange(m_note, note) == note)
        return;
    setAccessibleDescription(note);
    Q_EMIT noteChanged();
}

int ContentText::lineNumberAt(int position) const
{
    const int line = std::max(0, document()->findBlock(position).blockNumber());
    const auto end = m_content.ends.begin() + std::min(line, int(m_content.ends.size()));
    return line + 1 - int(std::count(m_content.ends.begin(), end, LineEnd::Filler));
}

QString ContentText::oddCharacterAt(int position) const
{
    for (const QChar character : QStringView(m_content.text).mid(position - 1, 2)) {
        if (character == QChar::ReplacementCharacter)
            return tr("Undecodable character; Hex shows the stored bytes");
        if (!visibleSymbolFor(character).isNull())
            return tr("Invisible character %1")
                .arg(QString::asprintf("U+%04X", character.unicode()));
    }
    return {};
}

QString ContentText::selectedLine() const
{
    const QTextCursor cursor = textCursor();
    return m_content.lineFrom(cursor.selectionStart())
        .left(cursor.selectionEnd() - cursor.selectionStart())
        .toString();
}

void ContentText::bringIntoView(int position)
{
    m_toBeSeen.reset();
    if (position >= document()->characterCount() && !isComplete()) {
        m_toBeSeen = TextRange{position, position};
        return;
    }

    QTextCursor cursor(document());
    cursor.setPosition(std::min(position, int(document()->characterCount()) - 1));
    const QTextBlock block = cursor.block();
    const QRect at = cursorRect(cursor);
    // The rectangle of a block far from the viewport is only an estimate.
    const int rows = viewport()->height() / std::max(1, at.height());
    const bool isNear = std::abs(block.blockNumber() - firstVisibleBlock().blockNumber()) <= rows;
    if (!isNear || at.top() < 0 || at.bottom() > viewport()->height()) {
        // A wrapped block counts as one row until it is laid out.
        int rowsAbove = 0;
        for (QTextBlock above = block.previous(); above.isValid() && rowsAbove < rows / 2;
             above = above.previous()) {
            blockBoundingRect(above);
            rowsAbove += above.lineCount();
        }
        blockBoundingRect(block);
        const QTextLine row = block.layout()->lineForTextPosition(cursor.positionInBlock());
        verticalScrollBar()->setValue(block.firstLineNumber() + row.lineNumber() - rows / 2);
    }
    if (at.left() < pinnedWidth() || at.right() > viewport()->width() - 24)
        horizontalScrollBar()->setValue(
            std::max(0, horizontalScrollBar()->value() + at.left() - viewport()->width() / 3));
}

int ContentText::topPosition() const
{
    const QTextBlock block = firstVisibleBlock();
    const int row = verticalScrollBar()->value() - block.firstLineNumber();
    const bool isWrapped = row > 0 && row < block.layout()->lineCount();
    return block.position() + (isWrapped ? block.layout()->lineAt(row).textStart() : 0);
}

void ContentText::scrollToTop(int position)
{
    const QTextBlock block = document()->findBlock(
        std::min(position, document()->characterCount() - 1));
    blockBoundingRect(block); // Lays it out.
    const QTextLine row = block.layout()->lineForTextPosition(position - block.position());
    verticalScrollBar()->setValue(block.firstLineNumber() + row.lineNumber());
}

void ContentText::showRange(int start, int end)
{
    QTextCursor cursor(document());
    const int last = document()->characterCount() - 1;
    cursor.setPosition(std::min(end, last));
    cursor.setPosition(std::min(start, last), QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    ensureCursorVisible();
    if (const int covered = pinnedWidth() - cursorRect().left(); covered > 0)
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() - covered);
}

void ContentText::updateSelections()
{
    const Tokens &tokens = Tokens::of(palette());
    QList<QTextEdit::ExtraSelection> selections;
    for (const TextRange &range : m_marks) {
        const bool isNoted = !m_note.isEmpty() && range == m_noted && m_mark != FieldMark::Own;
        if (range.end <= range.start || range.end >= document()->characterCount() || isNoted
            || isBlock(range))
            continue;
        QTextEdit::ExtraSelection field;
        field.cursor = QTextCursor(document());
        field.cursor.setPosition(range.start);
        field.cursor.setPosition(range.end, QTextCursor::KeepAnchor);
        field.format.setBackground(
            tokens[m_mark == FieldMark::Own ? Token::Accent : Token::Selection]);
        if (m_mark == FieldMark::Own)
            field.format.setForeground(tokens[Token::OnAccent]);
        selections.append(field);
    }
    setExtraSelections(selections);
}

void ContentText::highlightVisibleLines()
{
    if (kind() == TextKind::Plain || m_isFilling)
        return;

    const Tokens &tokens = Tokens::of(palette());
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        if (blockBoundingGeometry(block).translated(contentOffset()).top() > viewport()->height())
            return;
        const auto number = size_t(block.blockNumber());
        if (number >= m_highlighted.size() || m_highlighted[number])
            continue;
        m_highlighted[number] = true;
        std::vector<SyntaxSpan> spans;
        // Records are colored like HL7 v2. Only those of EDI begin with a name.
        const bool isRecord = kind() == TextKind::Records;
        const bool isUnnamed = isRecord && m_format.dataType.name != ediTypeName;
        authoring::syntaxSpans(block.text(), isRecord ? TextKind::Hl7 : kind(),
                               isUnnamed ? LineState::Continued : m_states[number], m_delimiters,
                               &spans);
        QList<QTextLayout::FormatRange> formats;
        formats.reserve(qsizetype(spans.size()));
        for (const SyntaxSpan &span : spans)
            formats.append({span.start, span.length, spanFormat(span, tokens)});
        block.layout()->setFormats(formats);
        document()->markContentsDirty(block.position(), block.length());
    }
}

int ContentText::foldAt(int position) const
{
    for (size_t i = 0; i < m_content.folds.size(); ++i) {
        if (position >= m_content.folds[i].start && position <= m_content.folds[i].end)
            return int(i);
    }
    return -1;
}

// The context menu acts on the field at the caret, or on the selection if that was clicked.
void ContentText::mousePressEvent(QMouseEvent *event)
{
    const QTextCursor clicked = cursorForPosition(event->pos());
    const QTextCursor selected = textCursor();
    if (event->button() == Qt::RightButton
        && (clicked.position() < selected.selectionStart()
            || clicked.position() > selected.selectionEnd()))
        setTextCursor(clicked);
    QPlainTextEdit::mousePressEvent(event);
}

void ContentText::mouseReleaseEvent(QMouseEvent *event)
{
    QPlainTextEdit::mouseReleaseEvent(event);
    const int fold = event->button() == Qt::LeftButton && !textCursor().hasSelection()
        ? foldAt(textCursor().position())
        : -1;
    if (fold >= 0)
        Q_EMIT foldChosen(fold);
}

void ContentText::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const int fold = isEnter ? foldAt(textCursor().position()) : -1;
    if (fold >= 0)
        Q_EMIT foldChosen(fold);
    else
        QPlainTextEdit::keyPressEvent(event);
}

QMimeData *ContentText::createMimeDataFromSelection() const
{
    return new SelectedText(m_content, textCursor().selectionStart(), textCursor().selectionEnd());
}

double ContentText::rowHeight() const
{
    return fontMetrics().lineSpacing() + lineGap();
}

int ContentText::signWidth() const
{
    return scaled(8, this); // Also without signs, so that equal lines wrap alike in all panes.
}

int ContentText::gutterWidth() const
{
    if (m_lineNumbers == LineNumbers::Hidden)
        return signWidth();
    int last = 1;
    for (size_t i = m_numbers.size(); i-- > 0;) {
        if (m_numbers[i] > 0) {
            last = m_numbers[i];
            break;
        }
    }
    const qsizetype digits = QString::number(last).size();
    return fontMetrics().horizontalAdvance(QLatin1Char('9')) * int(digits) + scaled(10, this)
        + signWidth();
}

void ContentText::paintGutter(QPaintEvent *event)
{
    QPainter painter(m_gutter);
    const Tokens &tokens = Tokens::of(palette());
    const bool hasNumbers = m_lineNumbers == LineNumbers::Shown;
    painter.fillRect(event->rect(), tokens[hasNumbers ? Token::Alternate : Token::Base]);
    paintLineChanges(painter, m_gutter->width());
    painter.setFont(font());
    painter.setPen(tokens[Token::Text2]);
    const int right = m_gutter->width() - signWidth() - scaled(5, this);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF rect = blockBoundingGeometry(block).translated(contentOffset());
        if (rect.top() > event->rect().bottom())
            break;
        const auto number = size_t(block.blockNumber());
        if (number < m_lineChanges.size() && m_lineChanges[number] != LineChange::None
            && !m_content.isFiller(number))
            painter.drawText(QRectF(0, rect.top(), m_gutter->width(), fontMetrics().height()),
                             Qt::AlignRight | Qt::AlignVCenter, lookOf(m_lineChanges[number]).sign);
        if (hasNumbers && number < m_numbers.size() && m_numbers[number] > 0)
            painter.drawText(QRectF(0, rect.top(), right, fontMetrics().height()),
                             Qt::AlignRight | Qt::AlignVCenter, QString::number(m_numbers[number]));
    }
}

void ContentText::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    const QRect area = contentsRect();
    m_gutter->setGeometry(QRect(area.left(), area.top(), gutterWidth(), area.height()));
    highlightVisibleLines();
    if (m_levelWith)
        m_levelWith->updateLevel();
}

void ContentText::paintEvent(QPaintEvent *event)
{
    {
        QPainter below(viewport());
        QRectF line = blockBoundingGeometry(textCursor().block()).translated(contentOffset());
        line.setLeft(0);
        line.setRight(viewport()->width());
        if (m_content.ends.size() > 1)
            below.fillRect(line.translated(0, -lineGap() / 2),
                           Tokens::of(palette())[Token::CurrentLine]);
        paintLineChanges(below, viewport()->width());
        paintMarkedBlocks(below);
        paintDifferences(below, Layer::BelowText);
        paintHits(below, Layer::BelowText);
    }

    QPlainTextEdit::paintEvent(event);
    QPainter painter(viewport());
    painter.setFont(font());
    paintDifferences(painter, Layer::AboveText);
    paintHits(painter, Layer::AboveText);
    paintLineEnds(painter);
    paintFolds(painter);
    paintOddCharacters(painter);
    paintMark(painter);
    paintNote(painter);
    paintPinnedNames(painter);
}

int ContentText::pinnedWidth() const
{
    const bool hasSegments = kind() == TextKind::Hl7
        || (kind() == TextKind::Records && m_format.dataType.name == ediTypeName);
    return hasSegments && horizontalScrollBar()->value() > 0
        ? int(document()->documentMargin()) + fontMetrics().horizontalAdvance(u"MSH "_s)
        : 0;
}

void ContentText::paintPinnedNames(QPainter &painter)
{
    const int width = pinnedWidth();
    if (width == 0)
        return;

    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(0, 0, width, viewport()->height(), tokens[Token::Alternate]);
    painter.setFont(font());
    painter.setPen(tokens[Token::CodeKeyword]);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const double top = blockBoundingGeometry(block).translated(contentOffset()).top();
        if (top > viewport()->height())
            return;
        const auto number = size_t(block.blockNumber());
        if (number >= m_numbers.size() || m_numbers[number] == 0)
            continue;
        const QString start = block.text().left(3);
        painter.drawText(QPointF(document()->documentMargin(), top + fontMetrics().ascent()),
                         start.size() > 2 && !start[2].isLetterOrNumber() ? start.left(2) : start);
    }
}

// Draws a button-like frame around each placeholder.
void ContentText::paintFolds(QPainter &painter)
{
    painter.setPen(Tokens::of(palette())[Token::Control]);
    painter.setBrush(Qt::NoBrush);
    for (const TextFold &fold : m_content.folds) {
        if (fold.end >= document()->characterCount())
            return; // Its slice is not inserted yet.
        for (const QRectF &rect :
             rangeInLine(document()->findBlock(fold.start), {fold.start, fold.end}))
            painter.drawRoundedRect(rect.adjusted(-1.5, -0.5, 1.5, 0.5), 3, 3);
    }
}

QString ContentText::segmentNameOf(const QTextBlock &block) const
{
    const auto number = size_t(block.blockNumber());
    if (kind() != TextKind::Records || m_format.dataType.name != ediTypeName
        || number >= m_numbers.size() || m_numbers[number] == 0)
        return {};
    const QString start = block.text().left(4);
    return x12SegmentName(start.left(start.size() > 2 && start[2].isLetterOrNumber() ? 3 : 2));
}

// Paints what stands behind the lines: their endings, and the names of X12 segments that fit.
void ContentText::paintLineEnds(QPainter &painter)
{
    const Tokens &tokens = Tokens::of(palette());
    QFont small = counterFont(QWidget::font());
    small.setPointSizeF(font().pointSizeF() * 0.8);
    painter.setFont(small);
    painter.setPen(tokens[Token::Text2]);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF rect = blockBoundingGeometry(block).translated(contentOffset());
        if (rect.top() > viewport()->height())
            return;
        const auto number = size_t(block.blockNumber());
        const QString mark = m_lineEnds == LineEnds::Shown && number < m_content.ends.size()
            ? lineEndMark(m_content.ends[number])
            : QString();
        const QString name = segmentNameOf(block);
        if ((mark.isEmpty() && name.isEmpty()) || block.layout()->lineCount() == 0)
            continue;
        const QTextLine last = block.layout()->lineAt(block.layout()->lineCount() - 1);
        QRectF rest(rect.left() + last.x() + last.naturalTextWidth() + 2, rect.top() + last.y(), 0,
                    last.height());
        rest.setRight(viewport()->width() - document()->documentMargin());
        painter.drawText(rest, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, mark);
        if (painter.fontMetrics().horizontalAdvance(mark + u"   "_s + name) <= rest.width())
            painter.drawText(rest, Qt::AlignRight | Qt::AlignVCenter, name);
    }
}

std::vector<QRectF> ContentText::rangeInLine(const QTextBlock &block, TextRange range) const
{
    const QRectF rect = blockBoundingGeometry(block).translated(contentOffset());
    const int from = std::max(0, range.start - block.position());
    const int to = std::min(range.end - block.position(), block.length() - 1);
    const QTextLayout *layout = block.layout();
    std::vector<QRectF> rects;
    if (from > to || !block.isVisible() || layout->lineCount() == 0)
        return rects;
    const int lastRow = layout->lineForTextPosition(std::max(from, to - 1)).lineNumber();
    for (int number = layout->lineForTextPosition(from).lineNumber(); number <= lastRow; ++number) {
        const QTextLine row = layout->lineAt(number);
        const double top = rect.top() + row.y();
        if (top + row.height() < 0 || top > viewport()->height())
            continue;
        const double left = row.cursorToX(std::max(from, row.textStart()));
        const double right = row.cursorToX(std::min(to, row.textStart() + row.textLength()));
        rects.emplace_back(rect.left() + left, top, right - left, row.height());
    }
    return rects;
}

std::vector<QRectF> ContentText::visibleRects(const std::vector<TextRange> &ranges) const
{
    std::vector<QRectF> rects;
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        if (blockBoundingGeometry(block).translated(contentOffset()).top() > viewport()->height())
            break;
        const int end = block.position() + block.length() - 1;
        auto range = std::partition_point(
            ranges.begin(), ranges.end(),
            [&block](const TextRange &candidate) { return candidate.end < block.position(); });
        for (; range != ranges.end() && range->start <= end; ++range) {
            for (const QRectF &rect : rangeInLine(block, *range))
                rects.push_back(rect);
        }
    }
    return rects;
}

void ContentText::paintDifferences(QPainter &painter, Layer layer)
{
    const Tokens &tokens = Tokens::of(palette());
    const int thickness = std::max(1, scaled(2, this));
    for (const QRectF &rect : visibleRects(m_differences)) {
        if (layer == Layer::BelowText) {
            painter.fillRect(rect, tokens[Token::WarningFill]);
            continue;
        }

        // A value that was emptied gets a bar on a foot.
        QRectF underline(rect.left(), rect.bottom(), rect.width(), thickness);
        if (rect.width() < thickness) {
            painter.fillRect(rect.adjusted(-thickness / 2.0, 0, thickness / 2.0, 0),
                             tokens[Token::Warning]);
            underline.adjust(-2 * thickness, 0, 2 * thickness, 0);
        }
        painter.fillRect(underline, tokens[Token::Warning]);
    }
}

void ContentText::paintHits(QPainter &painter, Layer layer)
{
    const Tokens &tokens = Tokens::of(palette());
    // Changes are amber, and the selected field is blue.
    QColor fill = tokens[Token::CodeKeyword];
    painter.setPen(fill);
    fill.setAlphaF(0.18f);
    painter.setBrush(Qt::NoBrush);
    for (const QRectF &rect : visibleRects(m_hits)) {
        if (layer == Layer::BelowText)
            painter.fillRect(rect, fill);
        else
            painter.drawRect(
                QRectF(rect.left() - 0.5, rect.top() - 0.5, rect.width(), rect.height() + 1));
    }
}

void ContentText::setHits(std::vector<TextRange> hits)
{
    m_hits = std::move(hits);
    if (!m_hits.empty())
        m_toBeSeen = m_hits.front();
    bringPendingIntoView();
    viewport()->update();
}

void ContentText::bringPendingIntoView()
{
    if (!m_toBeSeen || m_toBeSeen->end >= document()->characterCount())
        return; // Its slice is not inserted yet.
    bringIntoView(std::exchange(m_toBeSeen, std::nullopt)->start);
}

void ContentText::setDifferences(std::vector<TextRange> differences)
{
    m_differences = std::move(differences);
    viewport()->update();
}

bool ContentText::isBlock(TextRange range) const
{
    return QStringView(m_content.text).mid(range.start, range.end - range.start).contains(u'\n');
}

void ContentText::paintMarkedBlocks(QPainter &painter)
{
    for (const TextRange &range : m_marks) {
        const std::vector<QRectF> rows = isBlock(range) ? visibleRects({range})
                                                        : std::vector<QRectF>();
        for (const QRectF &row : rows)
            painter.fillRect(row.adjusted(0, -lineGap() / 2, 0, lineGap() / 2),
                             Tokens::of(palette())[Token::Selection]);
    }
}

void ContentText::paintMark(QPainter &painter)
{
    std::vector<TextRange> framed = m_marks;
    std::erase_if(framed, [this](TextRange range) { return isBlock(range); });

    // An empty field gets a narrow frame.
    painter.setPen(QPen(Tokens::of(palette())[Token::Accent], 1,
                        m_mark == FieldMark::Equal ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(Qt::NoBrush);
    for (const QRectF &rect : visibleRects(framed))
        painter.drawRect(QRectF(rect.left() - 0.5, rect.top() - 0.5, std::max(3.0, rect.width()),
                                rect.height() + 1));
}

void ContentText::paintLineChanges(QPainter &painter, int width)
{
    const Tokens &tokens = Tokens::of(palette());
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF rect = blockBoundingGeometry(block).translated(contentOffset());
        if (rect.top() > viewport()->height())
            return;

        const auto line = size_t(block.blockNumber());
        const QRectF band(0, rect.top() - lineGap() / 2, width, rect.height());
        if (m_content.isFiller(line))
            painter.fillRect(band, tokens[Token::Window]);
        else if (line < m_lineChanges.size() && m_lineChanges[line] != LineChange::None)
            painter.fillRect(band, tokens[lookOf(m_lineChanges[line]).fill]);
    }
}

void ContentText::paintOddCharacters(QPainter &painter)
{
    const QString &delimiters =
        static_cast<SpacedLayout *>(document()->documentLayout())->delimiters;
    const int end = std::min(int(m_content.text.size()),
                             cursorForPosition(viewport()->rect().bottomRight()).position() + 1);
    std::vector<TextRange> odd;
    for (int at = topPosition(); at < end; ++at) {
        const QChar symbol = visibleSymbolFor(m_content.text.at(at));
        if (!symbol.isNull() && !delimiters.contains(symbol))
            odd.push_back({at, at + 1});
    }

    painter.setPen(Tokens::of(palette())[Token::Error]);
    painter.setBrush(Qt::NoBrush);
    for (const QRectF &rect : visibleRects(odd))
        painter.drawRect(rect.adjusted(0, 1, -1, -1));
}

void ContentText::paintNote(QPainter &painter)
{
    const std::vector<QRectF> rects = visibleRects({m_noted});
    if (m_note.isEmpty() || rects.empty())
        return;

    QRectF frame;
    for (const QRectF &rect : rects)
        frame |= rect.adjusted(-1.5, -0.5, 1.5, 0.5);
    painter.setPen(QPen(Tokens::of(palette())[Token::Error], 1.5));
    painter.setBrush(Qt::NoBrush);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.drawRoundedRect(frame, 3, 3);
}

void ContentText::applyFont()
{
    setFont(editorFont());
    static_cast<SpacedLayout *>(document()->documentLayout())->gap = lineGap();
    setTabStopDistance(4 * fontMetrics().horizontalAdvance(QLatin1Char(' ')));
    setCursorWidth(std::max(1, scaled(1.5, this)));
}

double ContentText::lineGap() const
{
    return std::max(0, scaled(17, QApplication::font()) - fontMetrics().height());
}

bool ContentText::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QPlainTextEdit::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const QTextCursor under = cursorForPosition(help->pos());
    const QRect character = cursorRect(under).adjusted(-fontMetrics().maxWidth(), 0,
                                                       fontMetrics().maxWidth(), 0);
    const FieldRange *range = character.contains(help->pos()) ? fields().at(under.position())
                                                              : nullptr;
    QString description = range ? elementAt(*range).description() : segmentNameOf(under.block());
    if (!m_note.isEmpty() && under.block().contains(m_noted.start) && !range)
        description = Qt::convertFromPlainText(m_note, Qt::WhiteSpaceNormal);
    if (const QString odd = oddCharacterAt(under.position()); !odd.isEmpty())
        description = odd;
    if (description.isEmpty())
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(),
                           range ? range->name() + u"  "_s + description : description, viewport());
    return true;
}

void ContentText::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange
        || event->type() == QEvent::ApplicationPaletteChange) {
        m_highlighted.assign(m_content.ends.size(), false);
        updateSelections();
        highlightVisibleLines();
    }
}

} // namespace millrace::ui

#include "moc_content_text.cpp"
