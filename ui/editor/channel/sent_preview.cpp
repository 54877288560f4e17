// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/sent_preview.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/sent_request.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/viewer/text/code_spans.h"
#include "ui/common/viewer/text/value_wrap.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_bar.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/request_head.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSettings>
#include <QSyntaxHighlighter>

namespace millrace::ui {

// Colors the content as the Message Browser does, and the names in the lines above it.
class RequestHighlighter : public QSyntaxHighlighter
{
public:
    explicit RequestHighlighter(QPlainTextEdit &view) : QSyntaxHighlighter(&view), m_view(view)
    {
        wrapBetweenValues(view, TextKind::Plain, {});
        setDocument(view.document());
    }

    void setNotice()
    {
        m_isNotice = true;
        setWrapPlaces(*document(), TextKind::Plain, {});
    }
    void setRequest(int headLines, const PreparedText &content)
    {
        m_isNotice = false;
        m_headLines = headLines;
        m_kind = content.format.kind;
        m_states = content.states;
        m_delimiters = Hl7Delimiters::of(content.text.text);
        setWrapPlaces(*document(), m_kind, valueDelimiters(content.text, content.format));
    }

protected:
    void highlightBlock(const QString &line) override
    {
        const Tokens &tokens = Tokens::of(m_view.palette());
        if (m_isNotice)
            return setFormat(0, int(line.size()), tokens[Token::Text2]);
        const int number = currentBlock().blockNumber() - m_headLines;
        if (number < 0)
            return setFormat(0, int(line.indexOf(": "_L1)) + 1, tokens[Token::Text2]);
        if (size_t(number) >= m_states.size())
            return;
        std::vector<SyntaxSpan> spans;
        authoring::syntaxSpans(line, m_kind, m_states[size_t(number)], m_delimiters, &spans);
        for (const SyntaxSpan &span : spans)
            setFormat(span.start, span.length, spanFormat(span, tokens));
    }

private:
    QPlainTextEdit &m_view;
    bool m_isNotice = false;
    int m_headLines = 0;
    TextKind m_kind = TextKind::Plain;
    std::vector<LineState> m_states;
    Hl7Delimiters m_delimiters;
};

namespace {

const QString sentPreviewKey = u"destinations/showSent"_s;
constexpr double minSentHeight = 104;
constexpr qsizetype maxShownBytes = 64 << 10;

struct PreparedRequest
{
    authoring::SentRequest request;
    PreparedText content; ///< Masked if need be.
    QString remark; ///< Says what of the content is not shown.
};

// `mask` is null if Mask is off.
PreparedRequest prepareRequest(const ConnectorMessage &message, const PatientMask *mask)
{
    PreparedRequest prepared{authoring::sentRequest(message), {}, {}};
    const qsizetype size = prepared.request.content.size();
    QByteArray shown = startOfText(prepared.request.content, maxShownBytes).toByteArray();
    if (!isReadableText(shown)) {
        prepared.remark = SentPreview::tr("Binary content, %1.").arg(byteCount(size));
        shown.clear();
    } else if (size > maxShownBytes) {
        prepared.remark =
            SentPreview::tr("First %1 of %2 shown").arg(byteSize(maxShownBytes), byteSize(size));
    }
    prepared.content = preparedContent({shown, message.sent->dataType});
    const TextKind kind = prepared.content.format.kind;
    const bool isIndented = (kind == TextKind::Json || kind == TextKind::Xml)
        && prepared.content.text.text.count(u'\n') > shown.count('\n');
    if (isIndented && prepared.remark.isEmpty())
        prepared.remark = SentPreview::tr("for this sample, indented for reading");
    if (mask)
        mask->hide(prepared.content.text, kind);
    return prepared;
}

// Returns a warning if the reply is that of a destination which some messages do not reach.
QString whenReplyIsMissing(const ChannelConfig &channel)
{
    const QString response = channel.source.properties.string(
        "sourceConnectorProperties/responseVariable");
    for (const ConnectorConfig &destination : channel.destinations) {
        if (response != connectorPart(destination.metaDataId))
            continue;
        if (channel.source.filter.hasEnabledRule() || destination.filter.hasEnabledRule())
            return SentPreview::tr("A message that is filtered gets no reply, or an empty one.");
    }
    return {};
}

QString noReplyNotice(const ConnectorConfig &source)
{
    const QString notice = SentPreview::tr("The channel would not reply.");
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      source.transportName, source.mode);
    if (!type || type->noReplyHelp.isEmpty())
        return notice;
    return notice + u' ' + specText(type->noReplyHelp);
}

// Returns why there is no result to show, or an empty string.
QString whyNoResult(const PreviewSession &session)
{
    if (session.state() == PreviewSession::State::Outdated && !session.runsAutomatically())
        return SentPreview::tr(
            "The preview does not run automatically. Run it in the transformer.");
    if (session.obstacle() == PreviewSession::Obstacle::Failure)
        return session.failure();
    if (!session.problems().empty())
        return SentPreview::tr("The channel cannot run: %1")
            .arg(session.problems().front().sentence());
    if (session.obstacle() != PreviewSession::Obstacle::None || !session.lastRun())
        return SentPreview::tr("The preview has not run yet.");
    return session.lastRun()->messages().empty()
        ? SentPreview::tr("The sample produced no message.")
        : QString();
}

} // namespace

SentPreview::SentPreview(Previews &previews, const ChannelId &channel, const ChannelList &channels,
                         QWidget *parent)
    : QWidget(parent), m_channels(channels), m_previews(previews),
      m_session(previews.session(channel)),
      m_header(new PaneHeader(tr("What would be sent"), this)), m_remark(m_header->addText()),
      m_toggle(new LinkButton({}, m_header)), m_bar(new PreviewBar(this)),
      m_text(new QPlainTextEdit(this)), m_highlighter(new RequestHighlighter(*m_text))
{
    setObjectName(u"sentPreview"_s);
    m_remark->setObjectName(u"sentRemark"_s);
    m_toggle->setObjectName(u"sentPreviewToggle"_s);
    m_header->addButton(m_toggle);
    m_text->setObjectName(u"sentRequest"_s);
    m_text->setAccessibleName(m_header->title()->text());
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setFont(editorFont());
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_text->document()->setDocumentMargin(scaled(6, this));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_header);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_bar);
    setFolded(!QSettings().value(sentPreviewKey, true).toBool());
    connect(m_toggle, &LinkButton::clicked, this, [this] {
        QSettings().setValue(sentPreviewKey, m_isFolded);
        setFolded(!m_isFolded);
    });

    connect(&m_session, &PreviewSession::stateChanged, this, &SentPreview::showResult);
    connect(&previews, &Previews::optionsChanged, this, &SentPreview::showResult);
}

SentPreview::~SentPreview()
{
    m_session.disconnect(this);
    if (m_isViewing)
        m_session.removeView();
}

void SentPreview::setDestination(MetaDataId id)
{
    if (std::exchange(m_destination, id) == id)
        return;
    m_header->title()->setText(id == sourceMetaDataId ? tr("What the sender would get")
                                                      : tr("What would be sent"));
    m_text->setAccessibleName(m_header->title()->text());
    showNotice({}); // Also scrolls back to the top.
    updateViewing();
}

void SentPreview::setFolded(bool isFolded)
{
    m_isFolded = isFolded;
    m_toggle->setText(isFolded ? tr("Show") : tr("Hide"));
    m_toggle->setAccessibleName(m_toggle->text());
    m_text->setVisible(!isFolded);
    setMinimumHeight(isFolded ? m_header->height() : scaled(minSentHeight, this));
    setMaximumHeight(isFolded ? m_header->height() : QWIDGETSIZE_MAX);
    updateViewing();
    Q_EMIT foldingChanged();
}

void SentPreview::updateViewing()
{
    const bool isViewing = !m_isFolded && isVisible() && m_destination >= 0;
    if (isViewing)
        m_session.setConnector(m_destination);
    if (std::exchange(m_isViewing, isViewing) != isViewing)
        isViewing ? m_session.addView() : m_session.removeView();
    showResult();
}

void SentPreview::showNotice(const QString &text)
{
    m_highlighter->setNotice();
    m_text->setFont(font());
    m_text->setPlainText(text);
}

void SentPreview::showRemark(const QString &text, Token color)
{
    QPalette colors;
    colors.setColor(QPalette::PlaceholderText, Tokens::of(palette())[color]);
    m_remark->setPalette(colors);
    m_remark->setText(text);
}

void SentPreview::showResult()
{
    const auto ticket = m_latest.start();
    const std::shared_ptr<const PreviewRun> run = m_session.lastRun();
    const PreviewMask mask{isMaskOn(), run.get()};
    m_bar->refresh(m_isViewing ? &m_session : nullptr, mask);
    m_remark->clear();
    if (!m_isViewing)
        return showNotice({});
    if (const QString why = whyNoResult(m_session); !why.isEmpty())
        return showNotice(mask.sentence(why));

    if (m_destination == sourceMetaDataId)
        return showReply(*run);

    const Message &message = run->messages().front();
    const ConnectorMessage *own = findConnector(message, m_destination);
    if (!own || !own->sent) {
        const ConnectorMessage *last = own ? own : findConnector(message, sourceMetaDataId);
        if (run->gap && run->gap->hasThrown())
            return showNotice(blockedText(*run->gap, mask));
        if (last && !last->processingError.isEmpty())
            return showNotice(mask.sentence(errorReason(last->processingError)).left(1000));
        return showNotice(run->stage(message, {m_destination, ContentType::Sent})
                              .maskedReason(mask.known().get()));
    }

    if (authoring::isWithheld(*own)) {
        const QString reason = mask.sentence(authoring::withheldReason(*own)).left(1000);
        return showNotice(tr("Nothing would be sent: %1").arg(reason));
    }

    const auto present = [this, ticket, run, own, mask](const PreparedRequest &prepared) {
        if (ticket.isStale())
            return;
        const ChannelConfig edited = m_previews.editedChannel(m_session.channelId());
        const ConnectorConfig *destination = edited.connector(m_destination);
        if (destination && !destination->enabled)
            showRemark(tr("if this destination were enabled"), Token::Warning);
        else if (own->status == MessageStatus::Error && !own->processingError.isEmpty())
            showRemark(tr("It would fail: %1")
                           .arg(mask.sentence(errorReason(own->processingError)).left(1000)),
                       Token::Error);
        else if (!own->warnings.isEmpty())
            showRemark(mask.name(textsOf(own->warnings).join(u' ')), Token::Warning);
        else if (const QStringList &found = run->outputProblems.at(own->metaDataId);
                 !found.isEmpty())
            showRemark(found.front(), Token::Warning);
        else if (!prepared.remark.isEmpty())
            showRemark(prepared.remark, Token::Text2);
        else
            showRemark(run->messages().size() > 1 ? tr("for the first message of this sample")
                                                  : tr("for this sample"),
                       Token::Text2);
        if (prepared.request.runsScript)
            return showNotice(tr("The script of this destination decides what is sent."));
        if (!prepared.request.error.isEmpty())
            return showNotice(
                tr("Nothing would be sent: %1").arg(mask.name(prepared.request.error)));
        QStringList lines = requestHead(prepared.request, m_channels.name(prepared.request.address),
                                        mask);
        if (lines.isEmpty() && prepared.request.content.isEmpty())
            return showNotice(tr("The content is empty."));
        if (!lines.isEmpty())
            lines << QString();
        m_highlighter->setRequest(int(lines.size()), prepared.content);
        lines << prepared.content.text.text;
        const int position = m_text->verticalScrollBar()->value();
        m_text->setFont(editorFont());
        m_text->setPlainText(lines.join(u'\n'));
        m_text->verticalScrollBar()->setValue(position);
    };

    runInlineOrAsync(
        this, own->sent->data.size(),
        [run, own, known = mask.known()] { return prepareRequest(*own, known.get()); }, present);
}

void SentPreview::showReply(const PreviewRun &run)
{
    const QString warning = whenReplyIsMissing(run.channel);
    showRemark(warning.isEmpty() ? tr("for this sample") : warning,
               warning.isEmpty() ? Token::Text2 : Token::Warning);
    const std::optional<Response> &reply = run.result.outputs.front().response;
    if (!reply)
        return showNotice(noReplyNotice(run.channel.source));
    if (reply->message.isEmpty())
        return showNotice(tr("The reply would be empty."));

    const QByteArray shown = startOfText(reply->message, maxShownBytes).toByteArray();
    if (!isReadableText(shown))
        return showNotice(tr("Binary content, %1.").arg(byteCount(reply->message.size())));
    PreparedText content = preparedContent({shown, run.channel.source.transformer.inbound.name});
    if (const auto known = PreviewMask{isMaskOn(), &run}.known())
        known->hide(content.text, content.format.kind);
    m_highlighter->setRequest(0, content);
    m_text->setFont(editorFont());
    m_text->setPlainText(content.text.text);
}

void SentPreview::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    updateViewing();
}

void SentPreview::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    updateViewing();
}

void SentPreview::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) // The children get the new colors later.
        QMetaObject::invokeMethod(this, &SentPreview::showResult, Qt::QueuedConnection);
}

} // namespace millrace::ui

#include "moc_sent_preview.cpp"
