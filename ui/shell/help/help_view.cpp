// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help/help_view.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QAbstractTextDocumentLayout>
#include <QDesktopServices>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSvgRenderer>
#include <QTextBlock>
#include <QTextTable>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double maxTextWidth = 880;
constexpr double textMargin = 20;
constexpr qsizetype maxMarks = 500;

bool isWebLink(const QString &reference)
{
    return reference.startsWith(u"https://"_s) || reference.startsWith(u"http://"_s);
}

// Qt's image plugin for SVG is optional.
QPixmap readHelpImage(const QString &path)
{
    if (!path.endsWith(u".svg"))
        return QPixmap(path);
    QSvgRenderer renderer(path);
    QPixmap image(2 * renderer.defaultSize());
    image.fill(Qt::white);
    QPainter painter(&image);
    renderer.render(&painter);
    painter.end();
    return image;
}

void styleTable(QTextTable &table, const QWidget &view)
{
    QTextTableFormat format = table.format();
    format.setBorder(1);
    format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
    format.setBorderBrush(Tokens::of(view.palette())[Token::Line]);
    format.setBorderCollapse(true);
    format.setCellSpacing(0);
    format.setCellPadding(scaled(5, &view));
    format.setTopMargin(scaled(8, &view));
    format.setBottomMargin(scaled(8, &view));
    table.setFormat(format);
}

} // namespace

HelpView::HelpView(const HelpLibrary &library, QWidget *parent)
    : QTextBrowser(parent), m_library(library)
{
    setObjectName(u"helpText"_s);
    setAccessibleName(tr("Documentation"));
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // Saves laying out each topic twice.
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl &url) {
        if (const auto link = m_library.resolve(m_position.file, url.toString()))
            Q_EMIT linkActivated(*link);
        else if (isWebLink(url.toString()))
            QDesktopServices::openUrl(url);
    });
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this,
            [this] { m_followsAnchor = false; });
    // The layout proceeds in steps and changes with the width.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &HelpView::scrollToAnchor,
            Qt::QueuedConnection);
}

void HelpView::showPosition(const HelpLink &position)
{
    if (!m_library.topic(position.file))
        return;
    if (std::exchange(m_position, position).file != position.file)
        load();
    m_followsAnchor = true;
    scrollToAnchor();
}

void HelpView::setMarkedWords(const QStringList &words)
{
    m_words = words;
    markWords();
}

// Formats a new document, because changes to the shown one would each be laid out.
void HelpView::load()
{
    auto *text = new QTextDocument(this);
    text->setUndoRedoEnabled(false);
    text->setDefaultFont(font());
    text->setMarkdown(m_library.topic(m_position.file)->markdown,
                      QTextDocument::MarkdownFeatures(QTextDocument::MarkdownDialectGitHub)
                          | QTextDocument::MarkdownNoHTML);
    text->setDocumentMargin(scaled(textMargin, this));
    text->setIndentWidth(scaled(24, this));
    for (QTextBlock block = text->begin(); block.isValid(); block = block.next())
        styleBlock(block);
    for (QTextFrame *frame : text->rootFrame()->childFrames()) {
        if (auto *table = qobject_cast<QTextTable *>(frame))
            styleTable(*table, *this);
    }

    fitImages(*text);
    setExtraSelections({});
    if (document()->parent() == this)
        document()->deleteLater();
    setDocument(text);
    markWords();
}

void HelpView::styleBlock(const QTextBlock &block) const
{
    const Tokens &tokens = Tokens::of(palette());
    QTextCursor cursor(block);
    QTextBlockFormat format = block.blockFormat();
    const bool isCode = format.hasProperty(QTextFormat::BlockCodeLanguage);
    if (isCode) {
        format.setBackground(tokens[Token::Faint]);
        format.setNonBreakableLines(false);
    } else if (format.headingLevel() > 0) {
        format.setTopMargin(scaled(20, this));
        format.setBottomMargin(scaled(8, this));
    } else if (!cursor.currentTable()
               && !block.text().contains(QChar::ObjectReplacementCharacter)) {
        format.setLineHeight(120, QTextBlockFormat::ProportionalHeight);
    }
    cursor.setBlockFormat(format);

    const QFont codeFont = editorFont();
    for (const QTextLayout::FormatRange &range : block.textFormats()) {
        QTextCharFormat style = range.format;
        const QString reference = style.anchorHref();
        if (style.isAnchor() && !isWebLink(reference)
            && !m_library.resolve(m_position.file, reference)) {
            style.setAnchor(false);
            style.clearProperty(QTextFormat::AnchorHref);
            style.clearForeground();
            style.setFontUnderline(false);
        }
        if (isCode || style.fontFixedPitch() || style.hasProperty(QTextFormat::FontFamilies)) {
            style.setFontFamilies({codeFont.family()});
            style.setFontStyleStrategy(codeFont.styleStrategy()); // It turns off ligatures.
            style.clearProperty(QTextFormat::FontPointSize);
            style.clearProperty(QTextFormat::FontPixelSize);
        }
        cursor.setPosition(block.position() + range.start);
        cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
        if (style != range.format)
            cursor.setCharFormat(style);
    }
}

// Changes in steps, so that resizing the window does not scale the images for each pixel.
int HelpView::imageWidth() const
{
    constexpr int step = 40;
    const int width = std::min(viewport()->width(), scaled(maxTextWidth, this))
        - 2 * scaled(textMargin, this);
    return std::max(width / step, 1) * step;
}

// QTextDocument would scale them without smoothing, which makes a screenshot unreadable.
void HelpView::fitImages(QTextDocument &text)
{
    m_imageWidth = imageWidth();
    for (QTextBlock block = text.begin(); block.isValid(); block = block.next()) {
        for (const QTextLayout::FormatRange &range : block.textFormats()) {
            if (!range.format.isImageFormat())
                continue;
            QTextImageFormat format = range.format.toImageFormat();
            const QPixmap image = readHelpImage(
                m_library.imagePath(m_position.file, format.name()));
            format.setWidth(std::min(m_imageWidth, image.width()));
            text.addResource(QTextDocument::ImageResource, QUrl(format.name()),
                             image.scaledToWidth(qRound(format.width() * devicePixelRatio()),
                                                 Qt::SmoothTransformation));
            QTextCursor cursor(block);
            cursor.setPosition(block.position() + range.start);
            cursor.setPosition(cursor.position() + range.length, QTextCursor::KeepAnchor);
            cursor.setCharFormat(format);
        }
    }
}

void HelpView::markWords()
{
    QTextCharFormat mark;
    mark.setBackground(Tokens::of(palette())[Token::WarningFill]);
    mark.setForeground(Tokens::of(palette())[Token::Warning]);
    QList<ExtraSelection> marks;
    for (const QString &word : std::as_const(m_words)) {
        // Only the start of a word counts, or "old" would be marked in "folder".
        const QRegularExpression start(uR"((?<![\p{L}\d]))"_s + QRegularExpression::escape(word),
                                       QRegularExpression::CaseInsensitiveOption);
        for (QTextCursor hit = document()->find(start); !hit.isNull() && marks.size() < maxMarks;
             hit = document()->find(start, hit))
            marks.append({hit, mark});
    }
    setExtraSelections(marks);
}

void HelpView::scrollToAnchor()
{
    if (!m_followsAnchor)
        return;
    int top = 0;
    for (QTextBlock block = document()->begin(); block.isValid() && !m_position.anchor.isEmpty();
         block = block.next()) {
        if (block.blockFormat().headingLevel() > 0
            && headingAnchor(block.text()) == m_position.anchor) {
            top = int(document()->documentLayout()->blockBoundingRect(block).top());
            break;
        }
    }
    verticalScrollBar()->setValue(top - scaled(8, this));
}

// Long lines are hard to read.
void HelpView::resizeEvent(QResizeEvent *event)
{
    const int limit = scaled(maxTextWidth, this);
    const LineWrapMode mode = viewport()->width() > limit ? FixedPixelWidth : WidgetWidth;
    if (mode != lineWrapMode()) {
        setLineWrapColumnOrWidth(limit);
        setLineWrapMode(mode);
    }
    if (imageWidth() != m_imageWidth)
        fitImages(*document());
    QTextBrowser::resizeEvent(event);
}

void HelpView::changeEvent(QEvent *event)
{
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && !m_position.file.isEmpty())
        load();
}

} // namespace millrace::ui

#include "moc_help_view.cpp"
