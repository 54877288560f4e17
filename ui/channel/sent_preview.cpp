// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/channel/sent_preview.h"

#include "engine/model/error_text.h"
#include "ui/preview/preview_bar.h"
#include "ui/preview/preview_session.h"
#include "ui/preview/previews.h"
#include "ui/preview/stage_view.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/mask_switch.h"

#include <QBoxLayout>
#include <QPainter>
#include <QSettings>
#include <QToolButton>

namespace millrace::ui {

namespace {

const QString sentPreviewKey = u"destinations/showSent"_s;
constexpr double sentHeight = 140;
constexpr double unfoldedFromWindowHeight = 800;

// Returns why there is no result to show, or an empty string.
QString whyNoResult(const PreviewSession &session)
{
    if (session.state() == PreviewSession::State::Outdated && !session.runsAutomatically())
        return SentPreview::tr(
            "The preview does not run automatically. Run it in the transformer.");
    if (session.obstacle() == PreviewSession::Obstacle::Failure)
        return session.failure();
    if (!session.problems().empty())
        return SentPreview::tr("The channel can't run: %1")
            .arg(session.problems().front().sentence());
    if (session.obstacle() != PreviewSession::Obstacle::None || !session.lastRun())
        return SentPreview::tr("The preview has not run yet.");
    return session.lastRun()->messages().empty() ? SentPreview::tr("The sample gave no message.")
                                                 : QString();
}

} // namespace

SentPreview::SentPreview(Previews &previews, const ChannelId &channel, QWidget *parent)
    : QWidget(parent), m_previews(previews), m_session(previews.session(channel)),
      m_toggle(new QToolButton(this)), m_sample(new ElidedLabel(this)), m_bar(new PreviewBar(this)),
      m_stage(new StageView(this))
{
    setObjectName(u"sentPreview"_s);
    m_toggle->setObjectName(u"sentPreviewToggle"_s);
    m_toggle->setText(tr("What would be sent"));
    m_toggle->setAccessibleName(m_toggle->text());
    m_toggle->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_toggle->setCheckable(true);
    m_toggle->setFocusPolicy(Qt::TabFocus);
    m_sample->setForegroundRole(QPalette::PlaceholderText);
    m_stage->setFixedHeight(scaled(sentHeight, this));
    m_stage->hide();
    auto *header = new QHBoxLayout;
    header->setContentsMargins(scaled(4, this), 1, scaled(12, this), 0);
    header->setSpacing(scaled(8, this));
    header->addWidget(m_toggle);
    header->addWidget(m_sample, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(header);
    layout->addWidget(m_bar);
    layout->addWidget(m_stage);
    connect(m_toggle, &QToolButton::clicked, this, [this](bool isOn) {
        QSettings().setValue(sentPreviewKey, isOn);
        updateViewing();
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
    if (std::exchange(m_destination, id) != id)
        updateViewing();
}

void SentPreview::updateViewing()
{
    const bool isOpen = m_toggle->isChecked();
    m_toggle->setIcon(icon(isOpen ? u"chevron-down"_s : u"chevron-right"_s));
    m_stage->setVisible(isOpen);
    const bool isViewing = isOpen && isVisible() && m_destination >= 0;
    if (isViewing)
        m_session.setConnector(m_destination);
    if (std::exchange(m_isViewing, isViewing) != isViewing)
        isViewing ? m_session.addView() : m_session.removeView();
    showResult();
}

void SentPreview::showResult()
{
    const PreviewRun *run = m_session.lastRun().get();
    const PreviewMask mask{isMaskOn(), run};
    m_bar->refresh(m_isViewing ? &m_session : nullptr, mask);
    m_sample->clear();
    if (!m_isViewing)
        return;
    if (const QString why = whyNoResult(m_session); !why.isEmpty())
        return m_stage->setNotice(mask.sentence(why));
    if (const auto input = previewInput(run->channel, m_session.sample(), m_destination))
        m_sample->setText(tr("for %1").arg(input->name));
    const Message &message = run->messages().front();
    const StageContent sent = stageContent(message, run->channel,
                                           {m_destination, ContentType::Sent});
    const ConnectorMessage *own = findConnector(message, m_destination);
    const ConnectorMessage *last = own ? own : findConnector(message, sourceMetaDataId);
    if (!sent.content && last && !last->processingError.isEmpty())
        return m_stage->setNotice(mask.sentence(errorSummary(last->processingError)).left(1000));
    m_stage->setStage(sent, ContentType::Sent, std::nullopt, mask.known());
}

void SentPreview::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    const bool hasRoom = window()->height() >= scaled(unfoldedFromWindowHeight, this);
    m_toggle->setChecked(QSettings().value(sentPreviewKey, hasRoom).toBool());
    updateViewing();
}

void SentPreview::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    updateViewing();
}

void SentPreview::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Window]);
    painter.fillRect(QRect(0, 0, width(), 1), tokens[Token::Line]);
}

} // namespace millrace::ui

#include "moc_sent_preview.cpp"
