// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/stage_view.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/documents/readable_tables.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/content_changes.h"
#include "ui/editor/preview/field_ranges.h"

#include <QPlainTextEdit>
#include <QScrollBar>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr qsizetype maxStageBytes = 256 << 10;
constexpr qsizetype maxHeadLines = 5; // More are reached by scrolling.

struct PreparedStage
{
    QStringList caption;
    QString notice; ///< If set, there is no text.
    PreparedText text;
    std::vector<TextRange> changes;
};

// Turns a DICOM file into a line for each element. Leaves any other content as it is.
void listDicomElements(Content &content, const PatientMask *mask)
{
    if (content.dataType != authoring::dicomTypeName)
        return;
    const auto listing = authoring::listDicom(authoring::dicomFileOf(content.data));
    if (!listing || listing->rows.empty())
        return;
    QString text;
    for (const ReadableTable::Row &row : dicomTable(listing, mask).rows) {
        const QString &name = row.cells[0];
        const QString &tag = row.cells[2];
        const QString line = u"%1 %2  %3"_s.arg(tag, name == tag ? QString() : name, row.cells[1]);
        text += QString(2 * row.depth, u' ') + line.trimmed() + u'\n';
    }
    content.data = text.toUtf8();
    content.dataType = u"RAW"_s;
}

PreparedStage prepareStage(Content content, ContentType type, std::optional<Content> input,
                           const PatientMask *mask)
{
    if (type != ContentType::Sent)
        listDicomElements(content, mask);
    if (input)
        listDicomElements(*input, mask);

    PreparedStage stage;
    if (const auto sent = type == ContentType::Sent ? readSentProperties(content.data)
                                                    : std::nullopt) {
        if (!sent->payloadName.isEmpty())
            content.data = sent->isPayloadSent ? sent->payload : QByteArray();
    }

    const qsizetype size = content.data.size();
    content.data = startOfText(content.data, maxStageBytes).toByteArray();
    if (size == 0)
        stage.notice = StageView::tr("The content is empty.");
    else if (!isMostlyText(content.data))
        stage.notice = StageView::tr("Binary content, %1.").arg(byteCount(size));
    if (!stage.notice.isEmpty())
        return stage;

    stage.text = preparedContent(content);
    if (size > maxStageBytes) {
        stage.caption
            << StageView::tr("First %1 of %2 shown").arg(byteSize(maxStageBytes), byteSize(size));
    } else if (input && input->data.size() <= maxStageBytes) {
        for (const ContentChange &change : contentChanges(preparedContent(*input), stage.text)) {
            if (change.range)
                stage.changes.push_back(*change.range);
        }
    }

    if (mask)
        mask->hide(stage.text.text, stage.text.format.kind);
    return stage;
}

} // namespace

StageView::StageView(QWidget *parent)
    : QWidget(parent), m_caption(new ElidedLabel(this)), m_head(new QPlainTextEdit(this)),
      m_text(new ContentText(this)), m_notice(new ColorLabel(Token::Text2, this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_caption->setObjectName(u"previewCaption"_s);
    m_caption->setForegroundRole(QPalette::PlaceholderText);
    m_caption->setContentsMargins(scaled(12, this), scaled(4, this), scaled(12, this), 0);
    m_head->setObjectName(u"previewRequestHead"_s);
    m_head->setAccessibleName(tr("Address and fields of the request"));
    m_head->setReadOnly(true);
    m_head->setTabChangesFocus(true);
    m_head->setFrameShape(QFrame::NoFrame);
    m_head->setFont(editorFont());
    m_text->setObjectName(u"previewText"_s);
    m_text->setAccessibleName(tr("Content in the preview"));
    m_notice->setObjectName(u"previewNotice"_s);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_notice->setWordWrap(true);
    m_notice->setContentsMargins(scaled(12, this), scaled(8, this), scaled(12, this), 0);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_caption);
    layout->addWidget(m_head);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_notice, 1);
    setNotice({});
}

void StageView::setNotice(const QString &text, Token color)
{
    m_latest.discard();
    m_caption->hide();
    m_head->hide();
    m_head->clear();
    m_text->hide();
    m_text->setEmpty();
    m_notice->setText(text);
    m_notice->setColorToken(color);
    m_notice->show();
}

void StageView::markTarget(const authoring::mapping::Path &target,
                           const authoring::mapping::Format &format, MarkedValues values)
{
    if (target == m_target && format == m_targetFormat && values == m_markedValues)
        return;
    m_target = target;
    m_targetFormat = format;
    m_markedValues = values;
    showTarget();
}

void StageView::showTarget()
{
    std::vector<TextRange> ranges;
    if (m_isOutput)
        ranges = rangesOfTarget(*m_text, m_target, m_targetFormat);
    if (m_markedValues == MarkedValues::Changed) {
        std::erase_if(ranges, [this](const TextRange &range) {
            return std::ranges::none_of(m_changes, [&range](const TextRange &change) {
                return change.start < range.end && range.start < change.end;
            });
        });
    }
    m_text->setHits(ranges);
}

void StageView::setStage(const StageContent &stage, ContentType type,
                         const std::optional<Content> &input,
                         const std::shared_ptr<const PatientMask> &mask, const QStringList &head)
{
    const auto hidden = [mask](const QString &text) { return mask ? mask->hidden(text) : text; };
    if (!stage.content) {
        setNotice(stage.maskedReason(mask.get()));
        return;
    }

    QStringList status;
    if (stage.response)
        status << messageStatusLabel(stage.response->status) << stage.response->statusMessage;
    const auto present = m_latest.start().guard([=, this](const PreparedStage &prepared) {
        if (prepared.notice.isEmpty()) {
            const int x = m_text->horizontalScrollBar()->value();
            const int y = m_text->verticalScrollBar()->value();
            m_notice->hide();
            m_text->show();
            m_text->setContent(prepared.text);
            m_text->setDifferences(prepared.changes);
            m_changes = prepared.changes;
            m_text->horizontalScrollBar()->setValue(x);
            m_text->verticalScrollBar()->setValue(y);
            m_isOutput = type == ContentType::Encoded || type == ContentType::ProcessedResponse;
            showTarget();
        } else {
            setNotice(prepared.notice);
        }
        const int lines = int(std::min<qsizetype>(head.size(), maxHeadLines));
        m_head->setPlainText(head.join(u'\n'));
        m_head->setFixedHeight(lines * m_head->fontMetrics().lineSpacing() + scaled(10, this));
        m_head->setVisible(!head.isEmpty());
        QStringList parts = status + prepared.caption;
        parts.removeAll(QString());
        m_caption->setText(hidden(parts.join(u" · "_s)).simplified());
        m_caption->setVisible(!parts.isEmpty());
    });

    runInlineOrAsync(
        this, stage.content->data.size() + (input ? input->data.size() : 0),
        [content = *stage.content, type, input, mask] {
            return prepareStage(content, type, input, mask.get());
        },
        present);
}

} // namespace millrace::ui

#include "moc_stage_view.cpp"
