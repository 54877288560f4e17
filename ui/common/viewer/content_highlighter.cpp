// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_highlighter.h"

#include "engine/authoring/content/outline.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/text/value_wrap.h"

#include <QEvent>
#include <QPlainTextEdit>

namespace millrace::ui {

namespace {

constexpr int maxHighlightedLength = 256 << 10; // More would stall the window.
constexpr int beforeContent = -1; // The state of a line that precedes the message.
constexpr int lineStateCount = 8;

} // namespace

ContentHighlighter::ContentHighlighter(QPlainTextEdit &editor)
    : QSyntaxHighlighter(editor.document()), m_editor(editor)
{
    editor.installEventFilter(this);
    renew(); // Otherwise it would run later, and be reported as an edit.
}

void ContentHighlighter::setKind(TextKind kind)
{
    if (std::exchange(m_chosenKind, kind) != kind)
        renew();
}

// The document would report new colors as a change of its text.
void ContentHighlighter::renew()
{
    const QSignalBlocker quiet(document());
    rehighlight();
}

bool ContentHighlighter::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        renew();
    return QSyntaxHighlighter::eventFilter(watched, event);
}

void ContentHighlighter::begin(const QString &line)
{
    const QString start = line.left(200);
    m_kind = m_chosenKind.value_or(authoring::textKindOf(start.toUtf8(), {}));
    m_delimiters = Hl7Delimiters::of(start);
    if (!m_chosenKind)
        setWrapPlaces(*document(), m_kind, valueDelimiters({start, {LineEnd::None}}, m_kind));
}

void ContentHighlighter::highlightBlock(const QString &line)
{
    setCurrentBlockState(beforeContent);
    if (document()->characterCount() > maxHighlightedLength)
        return;

    const bool isFirst = previousBlockState() == beforeContent;
    if (isFirst) {
        if (line.isEmpty() || !currentBlock().previous().text().isEmpty())
            return;
        begin(line);
        if (m_kind == TextKind::Plain)
            return;
    }

    std::vector<SyntaxSpan> spans;
    const auto before = isFirst ? LineState::Normal
                                : LineState(previousBlockState() % lineStateCount);
    const LineState after = authoring::syntaxSpans(line, m_kind, before, m_delimiters, &spans);
    for (const SyntaxSpan &span : spans)
        setFormat(span.start, span.length, spanFormat(span, Tokens::of(m_editor.palette())));

    // The following lines are colored again only if this state changes, so it includes the syntax.
    const int syntax = int(qHashMulti(0, int(m_kind), m_delimiters.characters) % 0x100000);
    setCurrentBlockState(syntax * lineStateCount + int(after));
}

} // namespace millrace::ui
