// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/hl7_names.h"
#include "ui/common/viewer/changes/field_differences.h"
#include "ui/common/viewer/text/code_spans.h"
#include "ui/common/viewer/text/display_text.h"
#include "ui/common/viewer/text/field_map.h"

#include <QPlainTextEdit>
#include <QPointer>

#include <memory>

namespace millrace::ui {

/// Text together with the indexes that ContentText needs. May be built on any thread.
struct PreparedText
{
    DisplayText text;
    TextFormat format;
    std::shared_ptr<const FieldMap> fields = std::make_shared<const FieldMap>();
    std::vector<LineState> states;

    static PreparedText of(DisplayText text, const TextFormat &format);
};

/// A read-only text view for message content, with line numbers, syntax highlighting, optional line
/// ending marks and HL7 field highlighting.
///
/// Copying yields the original characters and line endings. Invisible ones get a symbol. Large
/// text is inserted in slices to keep the UI responsive. Positions are UTF-16 offsets into
/// content().text. Malformed content is shown as it is; nothing can fail. UI thread only.
class ContentText : public QPlainTextEdit
{
    Q_OBJECT

public:
    /// Whether CR and LF are drawn as marks.
    enum class LineEnds { Hidden, Shown };
    /// Whether lines continue on the next row instead of extending beyond the right edge.
    enum class Wrap { Off, On };
    /// Whether each line has its number beside it.
    enum class LineNumbers { Hidden, Shown };
    /// Whether the highlighted field follows this view's caret (Own) or another pane's (Linked), or
    /// only has the same value as that (Equal).
    enum class FieldMark { Own, Linked, Equal };

    explicit ContentText(QWidget *parent = nullptr);

    /// Replaces the text and clears the field highlight, differences and hits.
    void setContent(PreparedText text);
    void setEmpty() { setContent(PreparedText::of({{}, {LineEnd::None}}, TextKind::Plain)); }
    const DisplayText &content() const { return m_content; }
    const TextFormat &format() const { return m_format; }
    TextKind kind() const { return m_format.kind; }
    void setLineEnds(LineEnds lineEnds);
    void setLineNumbers(LineNumbers numbers);
    /// Wrapping is off by default. Lines wrap as wrapPosition() says, with a hanging indent. It
    /// stays fast because DisplayText limits the length of a line.
    void setWrap(Wrap wrap);
    /// Gives each line at least the height of the same line of `other`, which may be null. This
    /// lasts until setContent().
    void setLevelWith(ContentText *other);
    /// Scrolls to the line that is at the top of `leader`. Returns false if the text ends too
    /// early.
    bool scrollLevelWith(const ContentText &leader);
    /// Returns false while slices of a large text remain to be inserted.
    bool isComplete() const { return m_nextSlice >= m_content.text.size(); }

    const FieldMap &fields() const { return *m_fields; }
    /// Returns fields() in a form that background work can keep.
    std::shared_ptr<const FieldMap> sharedFields() const { return m_fields; }
    /// Returns the HL7 field at the caret, or null. The pointer is valid until setContent().
    const FieldRange *fieldAtCaret() const;
    /// Returns the field's definition in the message's HL7 version.
    Hl7Element elementAt(const FieldRange &range) const;
    /// Highlights sorted `ranges`, and scrolls to the first unless it is this view's own.
    void setMarks(std::vector<TextRange> ranges, FieldMark mark);
    const std::vector<TextRange> &marks() const { return m_marks; }
    bool hasMark() const { return !m_marks.empty(); }
    /// Tints the lines that were added, removed or moved, and puts a sign before them. The signs
    /// get room unless `changes` is empty.
    void setLineChanges(std::vector<LineChange> changes);
    const std::vector<LineChange> &lineChanges() const { return m_lineChanges; }
    /// Frames `range` as the place of a problem, which `note` describes. An empty one clears it.
    void setNote(TextRange range, const QString &note);
    const QString &note() const { return m_note; }
    /// Returns the number of the line at `position`, from 1. Fillers do not count.
    int lineNumberAt(int position) const;
    /// Says which invisible or undecodable character touches `position`, if any does.
    QString oddCharacterAt(int position) const;
    /// Returns the first line of the selection, with its true characters.
    QString selectedLine() const;
    /// Underlines fields that differ from another pane. The ranges must be sorted.
    void setDifferences(std::vector<TextRange> differences);
    const std::vector<TextRange> &differences() const { return m_differences; }
    /// Outlines search hits and scrolls to the first. The ranges must be sorted.
    void setHits(std::vector<TextRange> hits);
    const std::vector<TextRange> &hits() const { return m_hits; }
    /// Selects a range, clamped to the end of the text, and scrolls to it.
    void showRange(int start, int end);
    /// Scrolls, if necessary, to show `position` without moving the caret.
    void bringIntoView(int position);
    /// Returns the position at which the first visible row begins.
    int topPosition() const;
    /// Scrolls so that the row of `position` comes first, as far as the text's length allows.
    void scrollToTop(int position);

    /// Returns the distance between two rows in pixels.
    double rowHeight() const;
    /// Returns the width of the line number area in pixels.
    int gutterWidth() const;
    /// Paints the line number area. Called by that child widget.
    void paintGutter(QPaintEvent *event);

Q_SIGNALS:
    void noteChanged();
    /// The user activated a Base64 placeholder. `fold` is an index of content().folds.
    void foldChosen(int fold);
    /// The caret moved for a reason other than setContent().
    void caretMoved();
    /// The user has scrolled vertically, with the wheel or the scroll bar.
    void scrolled();

protected:
    QMimeData *createMimeDataFromSelection() const override;
    void resizeEvent(QResizeEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void appendSlice();
    /// Returns the number of the first visible line, and how many of its rows are above the view.
    std::pair<int, int> topRow() const;
    double remainingHeight(int line) const;
    void updateLevel();
    void highlightVisibleLines();
    void updateSelections();
    void applyFont();
    double lineGap() const;
    void paintLineEnds(QPainter &painter);
    QString segmentNameOf(const QTextBlock &block) const;
    void paintLineChanges(QPainter &painter, int width);
    void paintOddCharacters(QPainter &painter);
    void paintNote(QPainter &painter);
    int signWidth() const;
    bool isBlock(TextRange range) const; ///< Returns whether it has several lines.
    void paintMarkedBlocks(QPainter &painter);
    void paintMark(QPainter &painter);
    void paintFolds(QPainter &painter);
    /// Returns how much of the left edge is covered by segment names that have scrolled away.
    int pinnedWidth() const;
    void paintPinnedNames(QPainter &painter);
    int foldAt(int position) const; ///< Returns -1 if there is none.
    enum class Layer { BelowText, AboveText };
    void paintDifferences(QPainter &painter, Layer layer);
    void paintHits(QPainter &painter, Layer layer);
    /// Returns the viewport rectangles of the visible ones among the sorted `ranges`.
    std::vector<QRectF> visibleRects(const std::vector<TextRange> &ranges) const;
    void bringPendingIntoView();
    /// Returns a viewport rectangle for each visible row of `block` that `range` covers.
    std::vector<QRectF> rangeInLine(const QTextBlock &block, TextRange range) const;

    DisplayText m_content;
    TextFormat m_format;
    Hl7Delimiters m_delimiters;
    LineEnds m_lineEnds = LineEnds::Hidden;
    LineNumbers m_lineNumbers = LineNumbers::Shown;
    std::vector<LineState> m_states;
    std::vector<int> m_numbers; ///< The line number of each block; 0 for a continuation.
    std::vector<bool> m_highlighted;
    qsizetype m_nextSlice = 0;
    std::shared_ptr<const FieldMap> m_fields = std::make_shared<const FieldMap>();
    std::vector<TextRange> m_marks;
    std::vector<LineChange> m_lineChanges;
    TextRange m_noted;
    QString m_note;
    FieldMark m_mark = FieldMark::Linked;
    std::vector<TextRange> m_differences;
    std::vector<TextRange> m_hits;
    std::optional<TextRange> m_toBeSeen; ///< Scrolled to once its slice is inserted.
    bool m_isFilling = false;
    QPointer<ContentText> m_levelWith;
    QWidget *m_gutter;
};

/// Gives `editor` a new, empty document whose lines wrap as those of a ContentText do. See
/// valueDelimiters() for `delimiters`.
void wrapBetweenValues(QPlainTextEdit &editor, TextKind kind, const QString &delimiters);
/// Changes the arguments of wrapBetweenValues() for its document. Does nothing to another one.
void setWrapPlaces(QTextDocument &document, TextKind kind, const QString &delimiters);

} // namespace millrace::ui
