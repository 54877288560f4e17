// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/copy_editor.h"

#include "engine/model/message/run_record.h"
#include "ui/common/core/source_map_editor.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/changes/field_differences.h"
#include "ui/common/viewer/changes/value_origins.h"
#include "ui/common/viewer/content_highlighter.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/viewer/text/named_places.h"
#include "ui/common/viewer/text/value_wrap.h"
#include "ui/common/widgets/link_button.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr qsizetype maxAnalyzedCopyBytes = 256 << 10; // More would stall the window.

class CopyHighlighter : public ContentHighlighter
{
public:
    explicit CopyHighlighter(QPlainTextEdit &editor)
        : ContentHighlighter(editor),
          m_original(editor.document()->toRawText().split(QChar::ParagraphSeparator)),
          m_originalLines(m_original.begin(), m_original.end())
    {}

protected:
    void highlightBlock(const QString &line) override
    {
        ContentHighlighter::highlightBlock(line);
        if (!m_originalLines.contains(line))
            markEdit(line);
    }

private:
    // Marks what lies between the beginning and the end that the line shares with the original one.
    void markEdit(const QString &line)
    {
        const bool hasSameLines = document()->blockCount() == m_original.size();
        const QString before = hasSameLines ? m_original[currentBlock().blockNumber()] : QString();
        qsizetype start = std::ranges::mismatch(line, before).in1 - line.begin();
        qsizetype end = line.size();
        for (qsizetype other = before.size();
             end > start && other > start && line[end - 1] == before[other - 1]; --other)
            --end;
        if (start == end) { // The neighbors stand for deleted text.
            start = std::max<qsizetype>(0, start - 1);
            end = std::min(line.size(), end + 1);
        }

        for (auto at = int(start); at < end; ++at) {
            QTextCharFormat marked = format(at);
            marked.setBackground(Tokens::of(editor().palette())[Token::WarningFill]);
            setFormat(at, 1, marked);
        }
    }

    const QStringList m_original;
    const QSet<QString> m_originalLines;
};

ComparedText comparedStage(const Message &message, const ChannelConfig &channel, StageKey key)
{
    const StageContent stage = stageContent(message, channel, key);
    if (!stage.content || stage.content->data.size() > maxAnalyzedCopyBytes)
        return {};

    const auto sent = key.type == ContentType::Sent ? readSentProperties(stage.content->data)
                                                    : std::nullopt;
    const Content content = sent ? sentMessage(sent->payload, stage.earlier) : *stage.content;
    const TextFormat format = formatOf(content, stage.dataType, key.type);
    return {displayText(QByteArrayView(content.data), format, Indent::Off), format,
            key.type == ContentType::Response};
}

// Returns the characters of Raw before the refused field, and those of the field. The response
// names a place in Sent, where the segments may be in another order.
std::optional<std::pair<QString, QString>> refusedInRaw(const Message &message,
                                                        const ChannelConfig &channel,
                                                        MetaDataId destination)
{
    const ComparedText raw = comparedStage(message, channel, {});
    const PaneComparison stages(
        {raw, comparedStage(message, channel, {destination, ContentType::Sent}),
         comparedStage(message, channel, {destination, ContentType::Response})});
    const std::optional<RefusedPlace> place = refusedPlace(stages.fields(2), stages.fields(1));
    if (!place)
        return std::nullopt;

    // If Sent has another format, only the value leads back to Raw.
    int part = stages.counterpart({1, place->part}, 0);
    if (part <= 0 && !stages.areComparable(0, 1)) {
        const std::vector<int> equal =
            EqualValues(stages.fields(0)).find(stages.fields(1), place->part);
        part = equal.size() == 1 ? equal.front() : -1;
    }
    if (part <= 0)
        return std::nullopt;

    const authoring::ContentPart &field = stages.fields(0).structure().part(part);
    return std::pair(originalText(raw.text, 0, field.start),
                     originalText(raw.text, field.start, field.end));
}

} // namespace

CopyEditor::CopyEditor(MessageId original, const ConnectorMessage &source, QWidget *parent)
    : QWidget(parent), m_original(original), m_stored(source.raw->data),
      m_text(new QPlainTextEdit(this)),
      m_carriageReturns(new QCheckBox(tr("Send line breaks as CR"), this)),
      m_sourceMap(new SourceMapEditor(this))
{
    const std::optional<QString> text = losslessText(m_stored);
    m_lineEnds = LineEnds(text.value_or(QString()));
    m_text->setObjectName(u"copyText"_s);
    m_text->setAccessibleName(tr("Raw content"));
    const TextKind kind = authoring::textKindOf(m_stored, source.raw->dataType);
    const QByteArrayView start = startOfText(m_stored, maxAnalyzedCopyBytes);
    wrapBetweenValues(*m_text, kind, {});
    m_text->setFont(editorFont());
    m_text->setTabChangesFocus(true);
    m_text->setPlainText(
        text.value_or(tr("The content is not UTF-8 text. It is sent byte for byte.")));
    m_text->setReadOnly(!text);
    if (text && m_stored.size() <= maxAnalyzedCopyBytes)
        (new CopyHighlighter(*m_text))->setKind(kind);
    setWrapPlaces(*m_text->document(), kind,
                  valueDelimiters(displayText(start, kind, Indent::Off), kind));
    m_text->document()->setModified(false);
    m_carriageReturns->setHidden(m_lineEnds.areAllCr());
    setFocusProxy(m_text);
    connect(m_text, &QPlainTextEdit::textChanged, this, &CopyEditor::textChanged);

    ValueMap sourceMap = source.sourceMap;
    removeRunEntries(sourceMap);
    m_sourceMap->setSourceMap(sourceMap);
    m_sourceMap->hide();
    auto *showMap = new LinkButton(tr("Edit the source map"));
    connect(showMap, &QAbstractButton::clicked, this, [this, showMap] {
        m_sourceMap->show();
        showMap->hide();
    });

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_text, 2);
    column->addWidget(m_carriageReturns);
    column->addWidget(showMap, 0, Qt::AlignLeft);
    column->addWidget(m_sourceMap, 1);
}

void CopyEditor::markRefusedField(const Message &original, const ChannelConfig &channel)
{
    const auto lengthOf = [](QString text) { return int(text.replace(u"\r\n"_s, u"\n"_s).size()); };
    for (const ConnectorMessage &each : original.connectorMessages) {
        const bool isRefused = each.sendResult == SendResult::Refused && !m_text->isReadOnly();
        const auto texts = isRefused ? refusedInRaw(original, channel, each.metaDataId)
                                     : std::nullopt;
        if (!texts)
            continue;

        QTextEdit::ExtraSelection mark{m_text->textCursor(), {}};
        mark.cursor.setPosition(lengthOf(texts->first));
        m_text->setTextCursor(mark.cursor);
        mark.cursor.setPosition(mark.cursor.position() + lengthOf(texts->second),
                                QTextCursor::KeepAnchor);
        mark.format.setBackground(Tokens::of(palette())[Token::ErrorFill]);
        mark.format.setForeground(Tokens::of(palette())[Token::Error]);
        mark.format.setFontUnderline(true);
        return m_text->setExtraSelections({mark});
    }
}

RawMessage CopyEditor::message() const
{
    RawMessage copy;
    copy.content = content();
    copy.sourceMap = m_sourceMap->sourceMap();
    copy.reprocessing = Reprocessing{m_original};
    return copy;
}

RawMessage CopyEditor::newBatch() const
{
    RawMessage batch = message();
    batch.reprocessing.reset();
    // These describe the original's place in its batch, and the header of that.
    for (const QString &key : batch.sourceMap.keys()) {
        if (key.startsWith(u"batch"))
            batch.sourceMap.remove(key);
    }
    return batch;
}

QByteArray CopyEditor::content() const
{
    if (!m_text->document()->isModified() && !m_carriageReturns->isChecked())
        return m_stored;

    // toPlainText() would replace no-break spaces.
    const QStringList lines = m_text->document()->toRawText().split(QChar::ParagraphSeparator);
    const bool usesCr = m_carriageReturns->isChecked() || m_lineEnds.areAllCr();
    return (usesCr ? lines.join(u'\r') : m_lineEnds.join(lines)).toUtf8();
}

} // namespace millrace::ui

#include "moc_copy_editor.cpp"
