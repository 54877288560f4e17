// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/channel_header.h"

#include "engine/base/literals.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/history_target.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/style.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/revision_text.h"
#include "ui/common/widgets/text.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace millrace::ui {

namespace {

constexpr double headerHeight = 38;

// A word with an arrow that opens a list, such as the channel's name. It shortens its text if it
// must, but is at least `narrowest` wide.
class DropDownLabel : public QToolButton
{
public:
    DropDownLabel(double narrowest, QWidget *parent) : QToolButton(parent), m_narrowest(narrowest)
    {
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override
    {
        return {textLeft() + fontMetrics().horizontalAdvance(text()) + arrowWidth(),
                scaled(28, parentWidget())};
    }
    QSize minimumSizeHint() const override
    {
        return sizeHint().boundedTo({scaled(m_narrowest, parentWidget()), QWIDGETSIZE_MAX});
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        const Tokens &tokens = Tokens::of(palette());
        if (underMouse() || isDown())
            painter.fillRect(rect(), tokens[Token::Faint]);
        icon().paint(&painter, QRect(0, 0, textLeft(), height()));
        const QRect room = rect().adjusted(textLeft(), 0, -arrowWidth(), 0);
        painter.setPen(tokens[Token::Text]);
        painter.drawText(room, Qt::AlignVCenter | Qt::TextDontClip,
                         fontMetrics().elidedText(text(), Qt::ElideRight, room.width() + 1));
        const int side = scaled(14, parentWidget());
        paintIcon(&painter,
                  QRect(room.right() + scaled(4, this), (height() - side) / 2, side, side),
                  u"chevron-down"_s, tokens[Token::Text2]);
        if (showsFocus(this))
            paintFocusRing(&painter, rect(), tokens[Token::Accent], 3);
    }

private:
    int textLeft() const { return scaled(icon().isNull() ? 4 : 22, parentWidget()); }
    int arrowWidth() const { return scaled(20, parentWidget()); }

    const double m_narrowest;
};

} // namespace

QIcon channelStateIcon(ChannelState state, const QWidget &widget)
{
    const QSize size(scaled(16, &widget), scaled(16, &widget));
    QPixmap pixmap(size * widget.devicePixelRatio());
    pixmap.setDevicePixelRatio(widget.devicePixelRatio());
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    paintChannelStateGlyph(&painter, QRect({}, size), state, widget.font(),
                           Tokens::of(widget.palette()));
    painter.end();
    QIcon symbol(pixmap);
    symbol.addPixmap(pixmap, QIcon::Selected);
    return symbol;
}

ChannelHeader::ChannelHeader(const EditedChannel::Sources &sources, ChannelCommands &commands,
                             const ChannelId &channel, QWidget *parent)
    : CompactRow(parent), m_channel(sources, channel), m_layout(new QHBoxLayout(this)),
      m_name(new DropDownLabel(120, this)), m_state(new DropDownLabel(200, this)),
      m_edited(new ElidedLabel(this)), m_discard(new LinkButton(tr("Discard…"), this)),
      m_send(new QPushButton(icon(u"send"_s), tr("Send"), this)),
      m_save(new QPushButton(tr("Save"), this)),
      m_deploy(new QPushButton(tr("Save and deploy"), this)),
      m_push(new QPushButton(tr("Push…"), this))
{
    setObjectName(u"channelHeader"_s);
    setFixedHeight(scaled(headerHeight, this));
    m_name->setObjectName(u"channelName"_s);
    m_name->setFont(titleFont(font()));
    m_name->setToolTip(tr("Switch to another channel"));
    m_state->setObjectName(u"channelState"_s);
    m_state->setToolTip(tr("Start, stop or deploy the channel"));
    // Both have no text until the channel is listed.
    m_name->setAccessibleName(m_name->toolTip());
    m_state->setAccessibleName(m_state->toolTip());
    m_state->setPopupMode(QToolButton::InstantPopup);
    m_state->setMenu(new QMenu(m_state));
    m_edited->setObjectName(u"editedSinceDeployment"_s);
    m_edited->setForegroundRole(QPalette::PlaceholderText);
    m_edited->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_discard->setObjectName(u"editorDiscard"_s);
    m_discard->setToolTip(tr("Discard the unsaved edits of the channel"));
    m_discard->hide();
    m_deploy->setIcon(icon(u"deploy"_s, Token::OnAccent));
    m_deploy->setProperty("primary", true);
    m_send->setObjectName(u"editorSend"_s);
    m_typing = new CellTyping(this, [this] { refresh(); });
    m_save->setObjectName(u"editorSave"_s);
    m_save->setToolTip(
        withKey(tr("Save the channel"),
                QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)));
    m_deploy->setObjectName(u"saveAndDeploy"_s);
    m_push->setObjectName(u"saveAndPush"_s);
    m_push->setProperty("primary", true);
    m_push->setToolTip(tr("Save the channel, and review a push to its server"));
    m_push->hide();
    m_layout->setContentsMargins(scaled(6, this), 0, scaled(10, this), 1);
    m_layout->setSpacing(scaled(8, this));
    m_layout->addWidget(m_name);
    m_layout->addWidget(m_state);
    m_layout->addWidget(m_edited, 1);
    m_layout->addWidget(m_discard);
    m_layout->addStretch();
    for (QPushButton *button : {m_send, m_save, m_deploy, m_push}) {
        button->setAccessibleName(button->text());
        m_layout->addWidget(button);
    }
    addCompactable(m_send);
    addCompactable(m_deploy);
    addCompactSteps();

    connect(m_name, &QToolButton::clicked, this, [this] {
        Q_EMIT channelListRequested(m_name->mapToGlobal(QPoint(0, m_name->height())));
    });
    commands.addStateCommandsTo(m_state->menu());
    connect(m_state->menu(), &QMenu::aboutToShow, &commands, [this, &commands, channel] {
        // In a split view, the focus would otherwise return to the other side before the
        // chosen command runs, and the command would act on that side's channel.
        m_state->setFocus(Qt::PopupFocusReason);
        commands.setSelection({channel});
    });
    connect(m_send, &QPushButton::clicked, &commands,
            [&commands, channel] { Q_EMIT commands.sendRequested(channel); });
    connect(m_save, &QPushButton::clicked, this, [this] {
        if (!commitEditedCell())
            return;
        if (ChannelDocument *document = m_channel.document())
            document->save();
    });
    connect(m_deploy, &QPushButton::clicked, &commands, [&commands, channel] {
        if (commitEditedCell())
            commands.saveAndDeploy(channel);
    });
    connect(m_push, &QPushButton::clicked, this, &ChannelHeader::saveAndPush);
    connect(m_discard, &LinkButton::clicked, &commands,
            [&commands, channel] { Q_EMIT commands.discardRequested(channel); });
    connect(&m_channel, &EditedChannel::changed, this, &ChannelHeader::refresh);
    addConflictNotice(commands);
}

// In half of a window, what the outline and the File menu also offer gives way.
void ChannelHeader::addCompactSteps()
{
    addCompactStep([this](Room room) {
        m_roomForDiscard = room;
        refresh();
    });
    addCompactStep([this](Room room) {
        m_roomForStatus = room;
        refresh();
    });
    addCompactStep([this](Room room) {
        m_name->setMinimumWidth(room == Room::Short ? scaled(64, this) : 0);
        m_state->setMinimumWidth(room == Room::Short ? scaled(44, this) : 0);
    });
}

void ChannelHeader::addConflictNotice(ChannelCommands &commands)
{
    const auto withDocument = [this](void (ChannelDocument::*action)()) {
        return [this, action] {
            if (ChannelDocument *document = m_channel.document(); document && commitEditedCell())
                std::invoke(action, document);
        };
    };
    const auto compare = [this, &commands] {
        Q_EMIT commands.navigationRequested(targetForHistory(
            {HistorySubject::Kind::Channel, m_channel.id()}, HistoryComparison::Editor));
    };
    auto *notice = new ConflictNotice(tr("The channel was changed elsewhere."),
                                      {withDocument(&ChannelDocument::reload),
                                       withDocument(&ChannelDocument::overwrite), compare},
                                      this);

    const auto follow = [this, notice] {
        const ChannelDocument *document = m_channel.document();
        const bool hasConflict = document && document->hasConflict();
        notice->setConflicts(hasConflict ? QStringList{document->channel().name} : QStringList());
    };
    connect(&m_channel, &EditedChannel::changed, notice, follow);
    connect(&m_channel, &EditedChannel::saveRefused, notice, &ConflictNotice::showRefusal);
    follow();
}

void ChannelHeader::setSampleChooser(QWidget *chooser)
{
    m_sampleChooser = chooser;
    m_layout->insertWidget(m_layout->indexOf(m_send), chooser);
}

void ChannelHeader::setSampleStatus(QWidget *status)
{
    m_sampleStatus = status;
    // Next to the free space, it moves no button when a result changes its width.
    // With a stretch factor, it is also the first to give way in a narrow header.
    status->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    m_layout->insertWidget(m_layout->indexOf(m_discard) + 2, status, 1);
}

void ChannelHeader::setOrigin(Origin origin)
{
    m_origin = origin;
    refresh();
}

void ChannelHeader::saveAndPush()
{
    if (!commitEditedCell())
        return;
    ChannelDocument *document = m_channel.document();
    if (document)
        document->flush();
    if (!document || !document->isModified()) {
        Q_EMIT pushRequested();
        return;
    }
    auto *turn = new QObject(this);
    connect(document, &ChannelDocument::saveFailed, turn, &QObject::deleteLater);
    connect(document, &ChannelDocument::saved, turn, [this, turn] {
        turn->deleteLater();
        Q_EMIT pushRequested();
    });
    document->save();
}

void ChannelHeader::setPage(PageId page)
{
    // Above stored messages, Send would seem to mean the selected one.
    const bool showsMessages = page == PageId::Messages || page == PageId::Trace;
    m_send->setVisible(!showsMessages);
    if (m_sampleChooser)
        m_sampleChooser->setVisible(!showsMessages);
    m_showsMessages = showsMessages;
    refresh();
}

void ChannelHeader::showEvent(QShowEvent *event)
{
    CompactRow::showEvent(event);
    refresh();
    Q_EMIT appeared();
}

void ChannelHeader::changeEvent(QEvent *event)
{
    CompactRow::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        refresh();
}

void ChannelHeader::refresh()
{
    if (m_sampleStatus)
        m_sampleStatus->setVisible(!m_showsMessages && m_roomForStatus == Room::Enough);
    const ChannelSnapshot *snapshot = m_channel.snapshot();
    if (!isVisible() || !snapshot)
        return;
    m_name->setText(m_channel.config().name);
    m_name->setAccessibleName(m_name->text().isEmpty() ? m_name->toolTip() : m_name->text());
    showState(*snapshot);
    m_save->setEnabled(m_channel.document()
                       && (m_channel.document()->isModified() || m_typing->isActive()));
    const bool isBusy = snapshot->state == ChannelState::Deploying
        || snapshot->state == ChannelState::Undeploying;
    const QString why = isBusy ? channelStateLabel(snapshot->state)
                               : m_channel.problems().blockingReason;
    const bool pushes = m_origin == Origin::Server && snapshot->state == ChannelState::Undeployed;
    // Above stored messages, this button is where the main Messages page has Reprocess.
    const bool hasEdits = m_save->isEnabled() || snapshot->isChangedSinceDeployed();
    m_push->setVisible(pushes);
    m_deploy->setVisible(!pushes && (!m_showsMessages || hasEdits));
    m_deploy->setEnabled(why.isEmpty());
    m_deploy->setIcon(icon(u"deploy"_s, why.isEmpty() ? Token::OnAccent : Token::Disabled));
    m_deploy->setToolTip(why.isEmpty() ? tr("Save and deploy the channel") : why);
    m_deploy->setAccessibleDescription(m_deploy->toolTip());
}

void ChannelHeader::showState(const ChannelSnapshot &snapshot)
{
    m_state->setText(channelStateLabel(snapshot.state));
    m_state->setAccessibleName(m_state->text());
    m_state->setIcon(channelStateIcon(snapshot.state, *this));
    const bool isModified = m_channel.document() && m_channel.document()->isModified();
    const bool isEdited = snapshot.isEditedSinceDeployed() || isModified;
    m_discard->setVisible(isModified && m_roomForDiscard == Room::Enough);
    // The count of the edit's effect needs the room.
    const bool isBrief = m_sampleStatus && !m_showsMessages;
    if (snapshot.deployedRevision > 0 && isEdited)
        m_edited->setText(isBrief ? tr("Edited") : tr("Edited since deployment"));
    else if (snapshot.isChangedSinceDeployed() && isBrief)
        m_edited->setText(tr("Code changed"));
    else if (snapshot.isChangedSinceDeployed())
        m_edited->setText(tr("Code changed since deployment: %1", "names of code templates")
                              .arg(snapshot.changedCode.join(u", "_s)));
    else
        m_edited->clear();
    m_edited->setMinimumWidth(isBrief ? m_edited->sizeHint().width() : 0);
    m_edited->setMaximumWidth(m_edited->sizeHint().width()); // Discard stays beside it.
    m_edited->setToolTip(changeText(snapshot));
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
