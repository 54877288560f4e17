// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/send/send_dialog.h"

#include "engine/authoring/connector_forms.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/source_map_editor.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_menu.h"
#include "ui/editor/send/send_options.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QEvent>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShortcut>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

// A button takes a double click for two clicks, and a message is sent sooner than the second comes.
class DoubleClickFilter : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *, QEvent *event) override
    {
        return event->type() == QEvent::MouseButtonDblClick;
    }
};

// Returns one line for the first connector that failed, or an empty string.
QString firstFailure(const Message &message)
{
    for (const ConnectorMessage &connector : message.connectorMessages) {
        if (connector.status != MessageStatus::Error && connector.postprocessorError.isEmpty())
            continue;
        QStringList errors{connector.processingError, connector.responseError,
                           connector.postprocessorError};
        if (connector.response)
            errors << connector.response->error << connector.response->statusMessage;
        errors.removeAll(QString());
        return connectorLabel(connector.metaDataId, connector.connectorName) + u": "_s
            + errorReason(errors.value(0, messageStatusLabel(connector.status)));
    }
    return {};
}

// Returns one line on why a message is not delivered, or an empty string.
QString explanationOf(const Message &message)
{
    const Continuation *next = decidingContinuation(message.outcome(), message.continuations);
    if (next && std::ranges::none_of(message.connectorMessages, isOpenFailure<ConnectorMessage>)) {
        const QString reason = errorReason(next->place.error);
        return (reason.isEmpty() ? QString() : reason + u" · "_s) + continuationText(*next);
    }
    if (const QString failure = firstFailure(message); !failure.isEmpty())
        return failure;
    if (message.outcome() == MessageOutcome::Unconfirmed)
        return unconfirmedReasonText(unconfirmedReasonOf(message.connectorMessages, {}));
    const auto queued = std::ranges::find(message.connectorMessages, MessageStatus::Queued,
                                          &ConnectorMessage::status);
    if (queued == message.connectorMessages.end())
        return {};
    return queued->connectorName + u": "_s + messageStatusLabel(queued->status);
}

bool hasSameTexts(const ValueMap &a, const ValueMap &b)
{
    return a.keys() == b.keys() && std::ranges::equal(a, b, {}, &Value::toText, &Value::toText);
}

// These would tie a new message to the batch, the sender or the repair of a stored one.
ValueMap withoutTies(ValueMap sourceMap)
{
    sourceMap.removeIf([](const ValueMap::iterator &entry) {
        const QString &key = entry.key();
        return key.startsWith(u"batch") || key.startsWith(u"sourceChannelId")
            || key.startsWith(MapKey::sourceMessageId) || key == MapKey::destinationSet
            || key == MapKey::reprocessed || key == MapKey::replaced || key == MapKey::alertId;
    });
    return sourceMap;
}

QString risksOfSendingAgain(const ChannelConfig &channel)
{
    const QString twice = SendDialog::tr("If you send it, its receivers may get it twice.");
    if (!SourceSettings::from(channel.source.properties).processBatch)
        return twice;
    return twice + u' '
        + SendDialog::tr("The source will split it as a new batch, and skip any header records. "
                         "Reprocess sends it whole.");
}

} // namespace

SendDialog::SendDialog(ChannelService &channelService, MessageService &messageService,
                       const ChannelList &channels, QWidget *parent)
    : Dialog(parent), m_channelService(channelService), m_messageService(messageService),
      m_channels(channels), m_channel(new QComboBox(this)), m_editor(new QPlainTextEdit(this)),
      m_carriageReturns(new QCheckBox(tr("Send line breaks as CR, as HL7 v2 requires"), this)),
      m_description(new QLabel(this)),
      m_send(new QPushButton(icon(u"send"_s, Token::OnAccent), tr("Send"), this)),
      m_outcome(new MessageBar(this)), m_response(new QPlainTextEdit(this)),
      m_options(new SendOptions(this))
{
    setWindowTitle(tr("Send message"));
    setObjectName(u"sendDialog"_s);
    m_channel->setObjectName(u"sendChannel"_s);
    m_channel->setAccessibleName(tr("Channel"));
    m_channel->setMinimumWidth(scaled(240, this));
    m_editor->setObjectName(u"sendText"_s);
    m_editor->setAccessibleName(tr("Message"));
    showAsContent(*m_editor);
    m_editor->setPlaceholderText(tr("Paste a message, open a file or choose a sample"));
    m_carriageReturns->setObjectName(u"sendCarriageReturns"_s);
    m_carriageReturns->setChecked(true);
    m_description->setForegroundRole(QPalette::PlaceholderText);
    m_description->setObjectName(u"sendWhat"_s);
    m_send->setObjectName(u"sendButton"_s);
    m_send->setAccessibleName(tr("Send"));
    m_send->setProperty("primary", true);
    m_send->setToolTip(tr("Send (Ctrl+Enter)"));
    m_send->setAutoDefault(false);
    m_send->installEventFilter(new DoubleClickFilter(m_send));
    m_response->setObjectName(u"sendResponse"_s);
    m_response->setAccessibleName(tr("Response"));
    m_response->setReadOnly(true);
    showAsContent(*m_response);
    m_response->setFixedHeight(scaled(96, this));
    m_response->hide();
    m_outcome->setObjectName(u"sendOutcome"_s);

    auto *options = new QHBoxLayout;
    options->addWidget(m_carriageReturns);
    options->addStretch();
    options->addWidget(m_description);
    auto *buttons = new QDialogButtonBox(this);
    auto *close = new QPushButton(tr("Close"), this);
    close->setObjectName(u"sendClose"_s);
    close->setAutoDefault(false);
    buttons->addButton(m_send, QDialogButtonBox::AcceptRole);
    buttons->addButton(close, QDialogButtonBox::RejectRole);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(makeEditorHeader());
    auto *message = new QWidget(this);
    auto *body = new QHBoxLayout(message);
    body->setContentsMargins(0, 0, 0, 0);
    body->addWidget(m_editor, 1);
    body->addWidget(m_options);
    layout->addWidget(coveredWhileMasked(message), 1);
    layout->addLayout(options);
    m_outcome->setRole(MessageBar::Role::Content);
    layout->addWidget(m_outcome);
    layout->addWidget(m_response);
    layout->addWidget(buttons);
    resize(scaled(940, this), scaled(540, this));

    auto *key = new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_Return), this);
    connect(key, &QShortcut::activated, m_send, &QPushButton::click);
    onMaskChanged(this, [this] { clearOutcome(); });
    connect(m_send, &QPushButton::clicked, this, &SendDialog::send);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_editor->document(), &QTextDocument::contentsChange, this,
            [this](int from, int removed) {
                if (from == 0 && removed >= m_length) { // The whole text was replaced.
                    m_lineEnds = {};
                    if (std::exchange(m_hasLoadedMap, false))
                        m_options->mapEditor()->setSourceMap(m_defaultMap);
                }
                m_length = m_editor->document()->characterCount() - 1;
            });
    connect(m_editor, &QPlainTextEdit::textChanged, this, &SendDialog::edited);
    connect(m_carriageReturns, &QCheckBox::toggled, this, &SendDialog::describe);
    connect(&channels, &ChannelList::listChanged, this, &SendDialog::fillChannels);
    connect(m_channel, &QComboBox::currentIndexChanged, this, &SendDialog::channelChanged);
    connect(m_options->mapEditor(), &SourceMapEditor::sourceMapChanged, this,
            &SendDialog::describe);
    fillChannels();
    describe();
    m_editor->setFocus();
}

QWidget *SendDialog::makeEditorHeader()
{
    auto *header = new QWidget(this);
    auto *label = new QLabel(tr("&Channel"), header);
    label->setBuddy(m_channel);
    auto *open = new QToolButton(header);
    open->setObjectName(u"sendOpen"_s);
    open->setText(tr("Open file…"));
    open->setIcon(icon(u"file"_s));
    open->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    open->setToolTip(tr("Load a message from a file (Ctrl+O)"));
    open->setShortcut(QKeySequence::Open);
    open->setFocusPolicy(Qt::TabFocus);
    auto *samples = new QToolButton(header);
    samples->setObjectName(u"sendSamples"_s);
    samples->setText(tr("Samples"));
    samples->setIcon(icon(u"flask"_s));
    samples->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    samples->setToolTip(tr("The channel's samples and synthetic messages"));
    samples->setPopupMode(QToolButton::InstantPopup);
    samples->setFocusPolicy(Qt::TabFocus);
    auto *menu = new QMenu(samples);
    fillSamples(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillSamples(menu); });
    samples->setMenu(menu);
    auto *layout = new QHBoxLayout(header);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(label);
    layout->addWidget(m_channel);
    layout->addStretch();
    layout->addWidget(samples);
    layout->addWidget(open);
    connect(open, &QToolButton::clicked, this, &SendDialog::openFile);
    return header;
}

void SendDialog::fillSamples(QMenu *menu)
{
    menu->clear();
    for (QMenu *earlier : menu->findChildren<QMenu *>(Qt::FindDirectChildrenOnly))
        earlier->deleteLater();
    const Result<ChannelConfig> channel = m_channelService.channelConfig(m_channelId);
    std::vector<SampleMessage> samples = syntheticSamples(
        channel ? channel->source.transformer.inbound.name : u"HL7V2"_s);
    if (channel && !channel->source.transformer.inboundTemplate.trimmed().isEmpty())
        samples.insert(
            samples.begin(),
            {tr("Inbound message template"), channel->source.transformer.inboundTemplate});
    const PreviewSample previewed = channel && m_previews
        ? m_previews->session(m_channelId).sample()
        : PreviewSample();
    if (previewed.kind != PreviewSample::Kind::Template && !isMaskOn()) {
        const PreviewInput input = *previewInput(*channel, previewed, sourceMetaDataId);
        samples.insert(
            samples.begin(),
            {tr("The sample of the preview: %1").arg(input.name), input.message.content});
    }

    for (const SampleMessage &sample : samples) {
        menu->addAction(syntheticSampleLabel(sample.name), this,
                        [this, sample] { setContent(sample.content, sample.name); });
    }
    if (channel && m_previews)
        addEditorSamples(menu, *channel);
}

void SendDialog::addEditorSamples(QMenu *menu, const ChannelConfig &channel)
{
    menu->addSeparator();
    for (const SampleEntry &entry : m_previews->session(m_channelId).samples().entries()) {
        const PreviewSample &sample = entry.sample;
        if (sample.kind == PreviewSample::Kind::Content && !sample.test
            && entry.loadError.isEmpty())
            menu->addAction(entry.name(channel).replace(u'&', u"&&"_s), this,
                            [this, channel, sample] { takeSample(channel, sample); });
    }

    auto *saved = new SampleMenu(*m_previews, menu);
    saved->setChannel(m_channelId, {});
    menu->addMenu(saved->storedMenu());
    menu->addMenu(saved->testMenu());
    connect(saved, &SampleMenu::messageChosen, this, &SendDialog::takeStoredMessage);
    connect(saved, &SampleMenu::contentChosen, this,
            [this, channel](const PreviewSample &sample) { takeSample(channel, sample); });

    if (const ValueMap usual = sourceMapOfConnector(); !usual.isEmpty()) {
        menu->addAction(
            tr("Source map variables as the %1 sets them").arg(channel.source.transportName), this,
            [this, usual] { m_options->mapEditor()->setSourceMap(usual); });
    }
}

void SendDialog::takeSample(const ChannelConfig &channel, const PreviewSample &sample)
{
    const PreviewInput input = *previewInput(channel, sample, sourceMetaDataId);
    setContent(input.message.content, isMaskOn() ? tr("the sample") : input.name,
               withoutTies(input.message.sourceMap));
}

void SendDialog::takeStoredMessage(MessageId id)
{
    const auto take = [this, id, channelId = m_channelId](const Result<Message> &message) {
        const Result<ChannelConfig> channel = m_channelService.channelConfig(channelId);
        if (channelId != m_channelId || !channel)
            return;
        const QString failure = tr("Message %1 cannot be loaded.").arg(grouped(id));
        if (!message)
            return m_outcome->show(MessageBar::Kind::Error, failure, message.error().message);

        const PreviewSample sample{.kind = PreviewSample::Kind::Stored, .message = *message};
        const std::vector<ConnectorMessage> &rows = message->connectorMessages;
        if (rows.empty() || !rows.front().isSource() || !rows.front().raw)
            return m_outcome->show(MessageBar::Kind::Error, failure,
                                   tr("Its Raw content is not stored."));
        if (sample.lacksAttachments())
            return m_outcome->show(MessageBar::Kind::Error, failure,
                                   tr("It has attachments. Use Reprocess to send it again."));

        takeSample(*channel, sample);
        if (!isInIsolatedWindow(*this))
            m_outcome->show(MessageBar::Kind::Warning,
                            tr("This is the stored message %1.").arg(grouped(id)),
                            risksOfSendingAgain(*channel));
    };
    whenReady(this, m_messageService.loadMessage(m_channelId, id), take);
}

ValueMap SendDialog::sourceMapOfConnector() const
{
    const Result<ChannelConfig> channel = m_channelService.channelConfig(m_channelId);
    return channel ? authoring::sampleSourceMap(channel->source) : ValueMap();
}

void SendDialog::fillChannels()
{
    {
        const QSignalBlocker blocker(m_channel);
        m_channel->clear();
        for (const ChannelSnapshot &channel : m_channels.all())
            m_channel->addItem(channel.name, channel.id);
        if (const int at = m_channel->findData(m_channelId); at >= 0)
            m_channel->setCurrentIndex(at);
    }
    channelChanged();
}

void SendDialog::channelChanged()
{
    const ChannelId id = m_channel->currentData().toString();
    if (std::exchange(m_channelId, id) != id) {
        m_options->setChannel(nullptr);
        clearOutcome();
        if (const Result<ChannelConfig> channel = m_channelService.channelConfig(id);
            channel && m_editor->document()->isEmpty()) {
            const QString &dataType = channel->source.transformer.inbound.name;
            m_carriageReturns->setChecked(dataType == u"HL7V2" || dataType == u"RAW");
        }

        // In an ordinary workspace, an invented file name or address would reach real receivers.
        SourceMapEditor *map = m_options->mapEditor();
        const bool isUntouched = hasSameTexts(map->sourceMap(), m_defaultMap);
        m_defaultMap = isInIsolatedWindow(*this) ? sourceMapOfConnector() : ValueMap();
        if (isUntouched)
            map->setSourceMap(m_defaultMap);
    }
    m_options->setChannel(m_channels.find(id));
    describe();
}

void SendDialog::clearOutcome()
{
    m_latest.discard();
    m_outcome->dismiss();
    m_response->hide();
}

void SendDialog::setChannel(const ChannelId &id)
{
    m_editor->setFocus(Qt::OtherFocusReason);
    const int at = m_channel->findData(id);
    if (at < 0 || at == m_channel->currentIndex())
        return;
    m_channel->setCurrentIndex(at);
    m_editor->selectAll(); // Typing replaces the previous channel's message.
}

void SendDialog::takeShownSample()
{
    // setChannel() has selected a text that was typed for another channel.
    const bool hasTypedText = !m_fromFile && m_length > 0
        && m_editor->textCursor().selectedText().size() < m_length;
    const ChannelConfig channel = m_previews->editedChannel(m_channelId);
    if (hasTypedText || isMaskOn() || channel.id.isEmpty())
        return;
    PreviewSession &session = m_previews->session(m_channelId);
    const PreviewSample &sample = session.sample();
    const std::optional<PreviewInput> input = previewInput(channel, sample, session.connector());
    if (!session.samples().hasView() || !input || input->skipsSource || sample.lacksAttachments())
        return;

    // A case of a stored message is a real patient with invented data.
    const MessageId stored = sample.message.messageId;
    if (stored > 0 && sample.original)
        return;

    // The source map of a stored message would tie the new one to its batch and its sender.
    setContent(input->message.content, tr("the sample"),
               stored == 0 ? input->message.sourceMap : ValueMap());
    m_editor->selectAll();
    if (stored > 0)
        m_outcome->show(MessageBar::Kind::Warning,
                        tr("This is the stored message %1.").arg(grouped(stored)),
                        risksOfSendingAgain(channel));
}

void SendDialog::openFile()
{
    const QString fileName = QFileDialog::getOpenFileName(this, tr("Open a message"));
    if (fileName.isEmpty())
        return;
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly)) {
        m_outcome->show(MessageBar::Kind::Error,
                        tr("%1 cannot be read.").arg(QFileInfo(fileName).fileName()),
                        file.errorString());
        return;
    }
    setContent(file.readAll(), QFileInfo(fileName).fileName());
}

void SendDialog::setContent(const QByteArray &content, const QString &name,
                            const ValueMap &sourceMap)
{
    const std::optional<QString> text = losslessText(content);
    m_editor->setPlainText(
        text.value_or(tr("%1 is not UTF-8 text. It is sent byte for byte.").arg(name)));
    m_editor->setReadOnly(!text);
    m_fileBytes = content;
    m_fileName = name;
    m_lineEnds = LineEnds(text.value_or(QString()));

    if (!sourceMap.isEmpty() || m_hasLoadedMap) {
        ValueMap completed = m_defaultMap;
        completed.insert(sourceMap);
        m_options->mapEditor()->setSourceMap(completed);
    }
    m_hasLoadedMap = !sourceMap.isEmpty();
    clearOutcome();
    m_fromFile = true;
    m_carriageReturns->setChecked(m_lineEnds.areAllCr());
    describe();
}

void SendDialog::edited()
{
    m_fromFile = false;
    describe();
}

QByteArray SendDialog::content() const
{
    if (m_fromFile)
        return m_fileBytes;
    // toPlainText() would replace no-break spaces.
    const QStringList lines = m_editor->document()->toRawText().split(QChar::ParagraphSeparator);
    return (m_carriageReturns->isChecked() ? lines.join(QLatin1Char('\r')) : m_lineEnds.join(lines))
        .toUtf8();
}

QString SendDialog::lineEndsText() const
{
    const QString end = m_carriageReturns->isChecked() ? u"\r"_s : m_lineEnds.common();
    return end == QLatin1String("\r")  ? tr("line breaks as CR")
        : end == QLatin1String("\n")   ? tr("line breaks as LF")
        : end == QLatin1String("\r\n") ? tr("line breaks as CRLF")
                                       : tr("line breaks as in %1").arg(m_fileName);
}

void SendDialog::describe()
{
    const qint64 size = content().size();
    QString what;
    if (m_fromFile)
        what = tr("%1, exactly as in %2").arg(byteCount(size), m_fileName);
    else if (size > 0)
        what = tr("%1, UTF-8, %2").arg(byteCount(size), lineEndsText());
    if (size > 0 && !m_options->mapEditor()->sourceMap().isEmpty())
        what += tr(", with its source map");
    m_description->setText(what);
    m_carriageReturns->setEnabled(!m_fromFile);
    // An HTTP GET request has no content, only a source map.
    const bool hasSourceMap = !m_options->mapEditor()->sourceMap().isEmpty();
    m_send->setEnabled(m_channel->currentIndex() >= 0 && (size > 0 || hasSourceMap));
}

void SendDialog::send()
{
    m_send->setFocus(); // Commits a cell of the source map that is being edited.
    RawMessage message;
    message.content = content();
    message.sourceMap = m_options->mapEditor()->sourceMap();
    message.destinationIds = m_options->destinations();

    m_editor->setFocus();
    m_send->setEnabled(false);
    clearOutcome();
    m_outcome->show(MessageBar::Kind::Info, tr("Sending…"));
    whenReady(
        this, m_messageService.send(m_channelId, message),
        [this, id = m_channelId, ticket = m_latest.current()](const Result<SendOutcome> &result) {
            describe();
            if (ticket.isStale())
                return;
            if (!result)
                m_outcome->show(MessageBar::Kind::Error, tr("Not sent."), result.error().message);
            else if (result->messageId == 0)
                m_outcome->show(MessageBar::Kind::Error, tr("Not sent."),
                                tr("The source has split the content as a batch, and found no "
                                   "message after any header records."));
            else
                explain(id, *result, std::chrono::milliseconds(250));
        });
}

// The response does not say what has become of the message, but the stored message does. While it
// is waiting, it is read again after `pause`, which doubles each time.
void SendDialog::explain(const ChannelId &id, const SendOutcome &outcome,
                         std::chrono::milliseconds pause)
{
    const auto ticket = m_latest.current();
    whenReady(this, m_messageService.loadMessage(id, outcome.messageId),
              [=, this](const Result<Message> &message) {
                  if (ticket.isStale())
                      return;
                  showOutcome(id, outcome, message ? &*message : nullptr);
                  if (!message || message->outcome() != MessageOutcome::Waiting)
                      return;
                  QTimer::singleShot(pause, this, [=, this] {
                      if (!ticket.isStale() && isVisible())
                          explain(id, outcome, 2 * pause);
                  });
              });
}

// A channel that stores no messages has no outcome, so only its source's status can be shown.
void SendDialog::showOutcome(const ChannelId &id, const SendOutcome &outcome, const Message *stored)
{
    using enum MessageOutcome;
    const MessageId messageId = outcome.messageId;
    const std::optional<MessageOutcome> result = stored ? std::optional(stored->outcome())
                                                        : std::nullopt;
    const QString error = stored ? explanationOf(*stored) : QString();
    const bool failed = result == Failed || outcome.status == MessageStatus::Error
        || (stored && !firstFailure(*stored).isEmpty());
    const bool isDiscarded = stored
        && std::ranges::any_of(stored->continuations, &Continuation::isDiscardedDocument);
    const MessageBar::Kind kind = failed   ? MessageBar::Kind::Error
        : result == Waiting || isDiscarded ? MessageBar::Kind::Warning
        : result == Delivered              ? MessageBar::Kind::Good
                                           : MessageBar::Kind::Info;
    const QString lead = tr("Message %1: %2.")
                             .arg(QString::number(messageId),
                                  stored ? outcomeLabel(*stored)
                                         : messageStatusLabel(outcome.status));
    QString text = tr("The channel does not reply.");
    if (outcome.response) {
        const bool hasLeftQueue = outcome.response->status == MessageStatus::Queued
            && result == Delivered;
        text = hasLeftQueue ? tr("It was still queued when the channel responded.")
                            : tr("Response: %1.").arg(messageStatusLabel(outcome.response->status));
        if (!outcome.response->statusMessage.isEmpty() && !isMaskOn())
            text += QLatin1Char(' ') + outcome.response->statusMessage;
    }

    const auto showMessage = [this, id, messageId] {
        hide(); // The dialog would cover the message. It keeps its content.
        Q_EMIT messageRequested(id, messageId);
    };

    m_outcome->show(kind, lead, error.isEmpty() || isMaskOn() ? text : error + u'\n' + text,
                    {{tr("Show message"), showMessage}});
    const QByteArray response = outcome.response ? outcome.response->message : QByteArray();
    m_response->setPlainText(QString::fromUtf8(response));
    m_response->setVisible(!response.isEmpty() && !isMaskOn());
}

} // namespace millrace::ui

#include "moc_send_dialog.cpp"
