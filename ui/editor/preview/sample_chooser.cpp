// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_chooser.h"

#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_list.h"

#include <QHBoxLayout>
#include <QInputDialog>
#include <QLabel>
#include <QPainter>
#include <QPlainTextEdit>

namespace millrace::ui {

SampleChooser::SampleChooser(Previews &previews, QWidget *parent)
    : QWidget(parent), m_previews(previews), m_name(new DropDownButton(tr("Sample"), nullptr, this))
{
    setObjectName(u"sampleChooser"_s);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setEnabled(false);
    m_name->setObjectName(u"previewSample"_s);
    auto *label = new QLabel(tr("Sample"), this);
    label->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(label);
    layout->addSpacing(scaled(8, this));
    layout->addWidget(m_name);
    m_name->setMinimumHeight(scaled(26, this));
    connect(m_name, &QToolButton::clicked, this, [this] { new SampleList(*m_session, this); });
    connect(&previews, &Previews::optionsChanged, this, &SampleChooser::refresh);
}

SampleChooser::~SampleChooser()
{
    setViewed(nullptr);
}

void SampleChooser::setViewed(PreviewSession *session)
{
    if (session)
        session->samples().addView();
    if (m_viewed)
        m_viewed->samples().removeView();
    m_viewed = session;
}

void SampleChooser::setSession(PreviewSession *session)
{
    if (session == m_session)
        return;
    if (m_session)
        m_session->disconnect(this);
    m_session = session;
    setEnabled(session);
    setViewed(isVisible() ? session : nullptr);
    if (session)
        connect(session, &PreviewSession::stateChanged, this, &SampleChooser::refresh);
    refresh();
}

void SampleChooser::refresh()
{
    if (!m_session || !isVisible())
        return;
    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    const PreviewSample &sample = m_session->sample();
    m_name->setChoice(sample.original ? sample.name
                                      : m_session->samples().shownEntry().name(channel));
}

void SampleChooser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    setViewed(m_session);
    refresh();
}

void SampleChooser::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    setViewed(nullptr);
}

void SampleChooser::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(tokens[Token::Control]);
    painter.setBrush(tokens[Token::Base]);
    const QRectF box = m_name->geometry();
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
    dialog->setLabelText(SampleChooser::tr("Content (%1). It does not become part of the channel.")
                             .arg(dataTypeLabel(dataType)));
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
