// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/sample_chooser.h"

#include "engine/base/when_ready.h"
#include "ui/commands/channel_template.h"
#include "ui/core/message_text.h"
#include "ui/preview/preview_session.h"
#include "ui/preview/previews.h"
#include "ui/preview/sample_menu.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/viewer/patient_mask.h"
#include "ui/widgets/drop_down_button.h"
#include "ui/widgets/mask_switch.h"

#include <QHBoxLayout>
#include <QInputDialog>
#include <QLabel>
#include <QPainter>
#include <QPlainTextEdit>

namespace millrace::ui {

namespace {

bool hasInboundTemplate(const ChannelConfig &channel, MetaDataId id)
{
    const ConnectorConfig *connector = channel.connector(id);
    return connector && !connector->transformer.inboundTemplate.trimmed().isEmpty();
}

// Returns the source's template, if there is one, and the synthetic messages.
std::vector<PreviewSample> builtInSamples(const ChannelConfig &channel)
{
    std::vector<PreviewSample> samples(hasInboundTemplate(channel, sourceMetaDataId) ? 1 : 0);
    for (const SampleMessage &sample : syntheticSamples(channel.source.transformer.inbound.name))
        samples.push_back({.kind = PreviewSample::Kind::Content,
                           .name = syntheticSampleLabel(sample.name),
                           .content = sample.content});
    return samples;
}

} // namespace

SampleChooser::SampleChooser(Previews &previews, QWidget *parent)
    : QWidget(parent), m_previews(previews), m_menu(new SampleMenu(previews, this)),
      m_previous(makeArrow(-1)), m_name(new DropDownButton(tr("Sample"), m_menu, this)),
      m_next(makeArrow(+1))
{
    setObjectName(u"sampleChooser"_s);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setEnabled(false);
    m_name->setObjectName(u"previewSample"_s);
    m_menu->storedMenu()->setObjectName(u"sampleStored"_s);
    auto *label = new QLabel(tr("Sample"), this);
    label->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(label);
    layout->addSpacing(scaled(8, this));
    layout->addWidget(m_previous);
    layout->addWidget(m_name);
    layout->addWidget(m_next);
    fillMenu();
    connect(&previews, &Previews::optionsChanged, this, &SampleChooser::refresh);
}

QToolButton *SampleChooser::makeArrow(int direction)
{
    auto *arrow = new QToolButton(this);
    arrow->setObjectName(direction < 0 ? u"previousSample"_s : u"nextSample"_s);
    arrow->setIcon(icon(direction < 0 ? u"chevron-left"_s : u"chevron-right"_s));
    arrow->setToolTip(direction < 0 ? tr("Previous sample") : tr("Next sample"));
    arrow->setAccessibleName(arrow->toolTip());
    arrow->setFocusPolicy(Qt::TabFocus);
    arrow->setFixedSize(scaled(20, this), scaled(26, this));
    connect(arrow, &QToolButton::clicked, this, [this, direction] { step(direction); });
    return arrow;
}

void SampleChooser::fillMenu()
{
    auto *ofSource = new QAction(tr("The inbound template of the source"), this);
    auto *ofDestination = new QAction(
        tr("The inbound template of the destination, skipping the source"), this);
    m_menu->insertActions(m_menu->actions().front(), {ofSource, ofDestination});
    m_menu->addAction(tr("Typed text…"), this, &SampleChooser::typeSample);
    connect(m_menu, &QMenu::aboutToShow, this, [=, this] {
        const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
        ofSource->setEnabled(hasInboundTemplate(channel, sourceMetaDataId));
        ofDestination->setVisible(m_session->connector() != sourceMetaDataId);
        ofDestination->setEnabled(hasInboundTemplate(channel, m_session->connector()));
    });
    connect(ofSource, &QAction::triggered, this, [this] { m_session->setSample({}); });
    connect(ofDestination, &QAction::triggered, this,
            [this] { m_session->setSample({.connector = m_session->connector()}); });
    connect(m_menu, &SampleMenu::messageChosen, this,
            [this](MessageId id) { m_session->loadSample(id); });
    connect(m_menu, &SampleMenu::contentChosen, this,
            [this](const PreviewSample &sample) { m_session->setSample(sample); });
    connect(m_menu, &SampleMenu::readFailed, this,
            [this](const QString &fileName, const QString &reason) {
                m_session->fail(tr("%1 can't be read: %2").arg(fileName, reason));
            });
}

void SampleChooser::setSession(PreviewSession *session)
{
    if (session == m_session)
        return;
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    setEnabled(session);
    if (session)
        connect(session, &PreviewSession::stateChanged, this, &SampleChooser::refresh);
    refresh();
}

void SampleChooser::refresh()
{
    if (!m_session || !isVisible())
        return;
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    m_menu->setChannel(m_session->channelId(), channel.source.transformer.inbound.name);
    const PreviewSample &sample = m_session->sample();
    const auto input = previewInput(channel, sample, m_session->connector());
    QString name = input ? input->name : tr("Choose a sample");
    // A file or a test may be named after its patient.
    if (isMaskOn() && sample.kind == PreviewSample::Kind::Content && name != tr("Typed text")
        && std::ranges::count(builtInSamples(channel), name, &PreviewSample::name) == 0)
        name = masked(name);
    m_name->setChoice(name);
}

void SampleChooser::step(int direction)
{
    if (m_session->sample().kind == PreviewSample::Kind::Stored)
        return loadAdjacentMessage(m_previews, *m_session, direction);
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const std::vector<PreviewSample> samples = builtInSamples(channel);
    if (samples.empty())
        return;
    const auto nameOf = [&](const PreviewSample &sample) {
        return previewInput(channel, sample, m_session->connector())->name;
    };
    const auto current = std::ranges::find(samples, nameOf(m_session->sample()), nameOf);
    const qsizetype count = std::ssize(samples);
    const qsizetype next = current == samples.end()
        ? 0
        : (current - samples.begin() + direction + count) % count;
    m_session->setSample(samples[size_t(next)]);
}

void SampleChooser::typeSample()
{
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const auto input = previewInput(channel, m_session->sample(), sourceMetaDataId);
    const bool isText = input && input->message.form == ContentForm::Text;
    askForContent(this, tr("Sample"), isText ? input->message.content : QByteArray(),
                  channel.source.transformer.inbound.name,
                  [session = m_session](const QByteArray &content) {
                      session->setSample({.kind = PreviewSample::Kind::Content,
                                          .name = tr("Typed text"),
                                          .content = content});
                  });
}

void SampleChooser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    refresh();
}

void SampleChooser::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(tokens[Token::Control]);
    painter.setBrush(tokens[Token::Base]);
    const QRectF box = m_previous->geometry() | m_next->geometry();
    painter.drawRoundedRect(box.adjusted(-0.5, -0.5, 0.5, 0.5), 4, 4);
}

void loadAdjacentMessage(Previews &previews, PreviewSession &session, int direction)
{
    MessageService &messages = previews.services().messages;
    const MessageId current = session.sample().message.messageId; // 0 for other samples.
    if (direction > 0 && current > 0) {
        whenReady(&session, messages.messageIds(session.channelId(), current + 1, 1),
                  [&session](const Result<std::vector<MessageId>> &ids) {
                      if (!ids)
                          session.fail(ids.error().message);
                      else if (!ids->empty())
                          session.loadSample(ids->front());
                  });
        return;
    }
    MessageQuery query;
    query.channelId = session.channelId();
    query.limit = 1;
    if (current > 0)
        query.before = current;
    whenReady(&session, messages.findMessages(query), [&session](const Result<MessagePage> &page) {
        if (!page)
            session.fail(page.error().message);
        else if (!page->messages.empty())
            session.loadSample(page->messages.front().messageId);
    });
}

void askForContent(QWidget *parent, const QString &title, const QByteArray &content,
                   const QString &dataType, const std::function<void(const QByteArray &)> &accept)
{
    constexpr qsizetype maxEditedBytes = 256 << 10;
    const QByteArray start = isMaskOn() || content.size() > maxEditedBytes ? QByteArray() : content;
    auto *dialog = new QInputDialog(parent);
    dialog->setObjectName(u"previewTextDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setOption(QInputDialog::UsePlainTextEditForTextInput);
    dialog->setWindowTitle(title);
    dialog->setLabelText(
        SampleChooser::tr("Content (%1). It is not saved.").arg(dataTypeLabel(dataType)));
    dialog->setTextValue(editableText(start));
    // The label's buddy remains the hidden line edit.
    if (auto *editor = dialog->findChild<QPlainTextEdit *>())
        editor->setAccessibleName(dialog->labelText());
    dialog->resize(scaled(800, parent), scaled(400, parent));
    QObject::connect(dialog, &QInputDialog::textValueSelected, parent,
                     [=](const QString &text) { accept(editedContent(text, start, dataType)); });
    dialog->open();
}

} // namespace millrace::ui

#include "moc_sample_chooser.cpp"
