// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/channel/channel_header.h"

#include "engine/base/literals.h"
#include "ui/channel/outline_rows.h"
#include "ui/commands/channel_commands.h"
#include "ui/core/page.h"
#include "ui/document/channel_document.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/status_chip.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/revision_text.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double headerHeight = 40;

// Shows the channel's state with its icon.
class StateLabel : public QLabel
{
public:
    using QLabel::QLabel;
    void setState(ChannelState state)
    {
        m_state = state;
        setText(channelStateLabel(state));
        setIndent(scaled(18, this));
        update();
    }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QLabel::paintEvent(event);
        QPainter painter(this);
        const int side = scaled(14, this);
        paintChannelStateGlyph(&painter, QRect(0, (height() - side) / 2 + 1, side, side), m_state,
                               font(), Tokens::of(palette()));
    }

private:
    ChannelState m_state = ChannelState::Undeployed;
};

// Shows that the saved and deployed revisions differ.
class TagLabel : public QLabel
{
public:
    using QLabel::QLabel;
    QSize sizeHint() const override { return tagSize(text(), font()); }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        QRect box({0, 0}, sizeHint());
        box.moveCenter(rect().center());
        paintTag(&painter, box, text(), font(), Tokens::of(palette()));
    }
};

} // namespace

ChannelHeader::ChannelHeader(const EditedChannel::Sources &sources, ChannelCommands &commands,
                             Page *page)
    : CompactRow(page), m_page(*page), m_channel(sources, page->location().subject),
      m_name(new ElidedLabel(this)), m_section(new ElidedLabel(this)),
      m_state(new StateLabel(this)), m_tag(new TagLabel(this)), m_running(new ElidedLabel(this)),
      m_send(new QPushButton(icon(u"send"_s), tr("Send message"), this)),
      m_save(new QPushButton(tr("Save"), this)),
      m_deploy(new QPushButton(tr("Save and deploy"), this))
{
    setFixedHeight(scaled(headerHeight, this));
    m_name->setObjectName(u"channelName"_s);
    m_name->setFont(titleFont(font()));
    m_name->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_section->setObjectName(u"channelSection"_s);
    m_section->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    m_state->setObjectName(u"channelState"_s);
    m_tag->setObjectName(u"revisionTag"_s);
    m_running->setForegroundRole(QPalette::PlaceholderText);
    m_deploy->setIcon(icon(u"deploy"_s, Token::OnAccent));
    m_deploy->setProperty("primary", true);
    m_send->setObjectName(u"editorSend"_s);
    m_save->setObjectName(u"editorSave"_s);
    m_save->setToolTip(
        withKey(tr("Save the channel"),
                QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_deploy->setObjectName(u"saveAndDeploy"_s);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(12, this), 0, scaled(12, this), 0);
    layout->setSpacing(scaled(8, this));
    layout->addWidget(m_name);
    layout->addWidget(m_section);
    layout->addSpacing(scaled(4, this));
    layout->addWidget(m_state);
    layout->addWidget(m_tag);
    layout->addWidget(m_running, 100);
    layout->addStretch(1);
    for (QPushButton *button : {m_send, m_save, m_deploy}) {
        button->setAccessibleName(button->text());
        layout->addWidget(button);
    }
    addCompactable(m_send);
    addCompactable(m_deploy);
    page->layout()->setMenuBar(this);

    const ChannelId id = m_channel.id();
    connect(m_send, &QPushButton::clicked, &commands,
            [&commands, id] { Q_EMIT commands.sendRequested(id); });
    connect(m_save, &QPushButton::clicked, this, [this] {
        if (ChannelDocument *document = m_channel.document())
            document->save();
    });
    connect(m_deploy, &QPushButton::clicked, &commands,
            [&commands, id] { commands.run(ChannelCommands::Command::Deploy, id); });
    // Queued, because the page may still be following the same change, or be destroyed.
    connect(&m_channel, &EditedChannel::changed, this, &ChannelHeader::showName,
            Qt::QueuedConnection);
    connect(page, &Page::moved, this, &ChannelHeader::showName, Qt::QueuedConnection);
    connect(&m_channel, &EditedChannel::changed, this, &ChannelHeader::refresh);
}

void ChannelHeader::addStatus(QWidget *widget)
{
    auto *row = static_cast<QHBoxLayout *>(layout());
    row->insertWidget(row->indexOf(m_save), widget);
    setTabOrder(m_send, widget);
}

void ChannelHeader::showEvent(QShowEvent *event)
{
    CompactRow::showEvent(event);
    refresh();
    showName();
}

void ChannelHeader::showName()
{
    if (!isVisible())
        return;
    const QString &name = m_channel.config().name;
    m_name->setText(fontMetrics().elidedText(name, Qt::ElideRight, scaled(320, this)));
    m_name->setToolTip(name);
    m_name->setMinimumWidth(std::min(m_name->sizeHint().width(), scaled(100, this)));
    const std::vector<OutlineRow> rows = outlineRows(m_channel.config(), {});
    QStringList section;
    for (const size_t at : outlinePath(rows, m_page.location())) {
        if (rows[at].depth == 1 && rows[at].target.page == PageId::Channel)
            section.clear(); // A destination's label says what it is.
        section << u"› "_s + rows[at].text;
    }
    m_section->setText(section.join(u' '));
}

void ChannelHeader::refresh()
{
    const ChannelSnapshot *snapshot = m_channel.snapshot();
    if (!isVisible() || !snapshot)
        return;
    showState(*snapshot);
    m_save->setEnabled(m_channel.document() && m_channel.document()->isModified());
    const bool isBusy = snapshot->state == ChannelState::Deploying
        || snapshot->state == ChannelState::Undeploying;
    const QString why = isBusy ? channelStateLabel(snapshot->state)
                               : m_channel.problems().blockingReason;
    m_deploy->setEnabled(why.isEmpty());
    m_deploy->setIcon(icon(u"deploy"_s, why.isEmpty() ? Token::OnAccent : Token::Disabled));
    m_deploy->setToolTip(why.isEmpty() ? tr("Save and deploy the channel") : why);
    m_deploy->setAccessibleDescription(m_deploy->toolTip());
}

void ChannelHeader::showState(const ChannelSnapshot &snapshot)
{
    static_cast<StateLabel *>(m_state)->setState(snapshot.state);
    const bool differs = snapshot.isChangedSinceDeployed();
    m_tag->setText(differs ? changeTag(snapshot) : QString());
    m_tag->setToolTip(differs ? changeText(snapshot) : QString());
    m_tag->setAccessibleName(m_tag->toolTip());
    m_tag->setVisible(differs);
    m_tag->updateGeometry();
    m_running->setToolTip(m_tag->toolTip());
    if (!differs)
        m_running->clear();
    else if (snapshot.revision != snapshot.deployedRevision)
        m_running->setText(tr("revision %1 is running").arg(snapshot.deployedRevision));
    else
        m_running->setText(tr("%1 changed since it was deployed", "names of code templates")
                               .arg(snapshot.changedCode.join(u", "_s)));
    m_send->setEnabled(snapshot.state == ChannelState::Started
                       || snapshot.state == ChannelState::Paused);
    m_send->setToolTip(m_send->isEnabled() ? tr("Send a message to the channel")
                                           : tr("The channel is not started"));
}

void ChannelHeader::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    painter.fillRect(QRect(0, height() - 1, width(), 1), tokens[Token::Line]);
}

} // namespace millrace::ui

#include "moc_channel_header.cpp"
