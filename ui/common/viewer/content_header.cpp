// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_header.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/theme/tool_tips.h"
#include "ui/common/viewer/pane_panels.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/exclusive_choice.h"

#include <QActionGroup>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

namespace millrace::ui {

ContentHeader::ContentHeader(QWidget *parent)
    : PaneHeader({}, parent), m_owner(new ElidedLabel(this)), m_status(new ChipLabel(this)),
      m_views(new QActionGroup(this)), m_menu(createMoreButton(u"paneMenu"_s, {}))
{
    setFixedHeight(scaled(24, this));
    title()->setObjectName(u"stageTitle"_s);
    title()->show();
    m_owner->setObjectName(u"stageOwner"_s);
    m_owner->setForegroundRole(QPalette::PlaceholderText);
    m_owner->setContentsMargins(scaled(8, this), 0, scaled(4, this), 0);
    m_owner->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred); // Before the description.
    addButton(m_owner);
    addButton(m_status);
    m_status->setFixedSize(m_status->sizeHint());
    m_status->hide();
    m_type = addText();
    m_type->setObjectName(u"contentType"_s);
    m_type->setFont(secondaryFont(font()));
    addButton(m_menu);
    m_menu->setFixedSize(scaled(22, this), scaled(22, this));
    connect(m_menu->menu(), &QMenu::aboutToShow, this, &ContentHeader::fillMenu);
    for (const QString &name : {tr("Text"), tr("Tree"), tr("Hex"), tr("Table")})
        m_views->addAction(name)->setCheckable(true);
    m_views->actions().last()->setToolTip(
        tr("Observations, HTTP headers, FHIR problems or DICOM tags"));
    m_menu->menu()->setToolTipsVisible(true);
}

void ContentHeader::setChannel(const ChannelConfig &channel)
{
    m_channel = channel;
    showTitle();
}

void ContentHeader::setTitle(const QString &title)
{
    m_ownTitle = title;
    showTitle();
}

void ContentHeader::setNumber(int number)
{
    m_number = number;
    showTitle();
}

void ContentHeader::setStage(StageKey stage)
{
    m_stage = stage;
    showTitle();
}

void ContentHeader::setConnectorName(const QString &name)
{
    m_connectorName = name;
    showTitle();
}

void ContentHeader::setTime(Timestamp time)
{
    m_time = time;
    showTitle();
}

void ContentHeader::showTitle()
{
    const bool isStage = m_ownTitle.isEmpty();
    const ConnectorConfig *config = m_channel ? m_channel->connector(m_stage.connector) : nullptr;
    title()->setText(isStage ? u"%1 %2"_s.arg(m_number).arg(contentLabel(m_stage.type))
                             : m_ownTitle);
    title()->setToolTip(isStage ? tr("Pane %1 (Ctrl+%1)").arg(m_number) : QString());
    const QString name = m_connectorName.isEmpty() && config ? config->name : m_connectorName;
    const QString time = shortTime(m_time).section(u'.', 0, 0);
    const QString connector = connectorLabel(m_stage.connector, name);
    // The path and the title of the response name the destination too.
    const bool needsRoomForAddress = m_stage.type == ContentType::Sent && !m_detail.isEmpty()
        && width() < scaled(520, this);
    if (m_stage == StageKey())
        m_owner->setText(time.isEmpty() ? tr("as received") : tr("received %1").arg(time));
    else if (needsRoomForAddress && !time.isEmpty())
        m_owner->setText(time);
    else
        m_owner->setText(time.isEmpty() ? connector : u"%1, %2"_s.arg(time, connector));
    m_owner->setVisible(isStage && width() >= scaled(240, this));
    m_menu->setToolTip(tr("%1: views and other content").arg(fullTitle()));
    m_menu->setAccessibleName(m_menu->toolTip());
}

QString ContentHeader::fullTitle() const
{
    return m_channel ? stageTitle(*m_channel, m_stage) : m_ownTitle;
}

void ContentHeader::setType(const QString &text, const QString &toolTip)
{
    m_typeText = text;
    m_typeToolTip = toolTip;
    showDescription();
}

void ContentHeader::setDetail(const QString &text, std::optional<MessageStatus> status)
{
    m_detail = text.left(300).simplified();
    m_status->setVisible(status.has_value());
    if (status)
        m_status->setStatus(*status);
    showTitle();
    showDescription();
}

void ContentHeader::setVerdict(const QString &text, Token color)
{
    m_verdict = text;
    QPalette ink; // Only this role is set: all others follow the application.
    if (color != Token::Text2)
        ink.setColor(QPalette::PlaceholderText, Tokens::of(palette())[color]);
    m_type->setPalette(ink);
    showDescription();
}

void ContentHeader::showDescription()
{
    QStringList shown{m_verdict, m_detail};
    shown.removeAll(QString());
    m_type->setText(shown.isEmpty() ? m_typeText : shown.join(u" · "_s));
    QStringList parts{m_verdict, m_detail, m_typeText, m_typeToolTip}; // The label may be elided.
    parts.removeAll(QString());
    m_type->setToolTip(plainToolTip(parts.join(u" · "_s)));
}

void ContentHeader::resizeEvent(QResizeEvent *event)
{
    PaneHeader::resizeEvent(event);
    showTitle();
}

void ContentHeader::mouseDoubleClickEvent(QMouseEvent *)
{
    Q_EMIT maximizeRequested();
}

void ContentHeader::fillMenu()
{
    QMenu *menu = m_menu->menu();
    menu->clear();
    menu->addActions(m_views->actions());
    if (m_channel)
        addStages();
    menu->addSeparator();
    menu->addActions(actions());
    menu->addAction(tr("Save content as…"), this, &ContentHeader::saveRequested)
        ->setEnabled(m_isSavable);
    if (m_isMaximized) {
        menu->addAction(*m_isMaximized ? tr("Show all panes") : tr("Maximize pane"), this,
                        &ContentHeader::maximizeRequested);
    }
}

void ContentHeader::addStages()
{
    QMenu *menu = m_menu->menu();
    std::vector<MetaDataId> connectors{sourceMetaDataId};
    for (const ConnectorConfig &destination : m_channel->destinations)
        connectors.push_back(destination.metaDataId);
    for (const MetaDataId connector : connectors) {
        const ConnectorConfig *config = m_channel->connector(connector);
        std::vector<ContentType> types = stagesOf(connector);
        std::erase_if(
            types, [this](ContentType type) { return m_keepsToPlace && paneOf(type) != m_number; });
        if (!types.empty())
            menu->addSection(connectorLabel(connector, config ? config->name : QString()));
        for (const ContentType type : types) {
            const StageKey key{connector, type};
            QAction *action = menu->addAction(contentLabel(type), this,
                                              [this, key] { Q_EMIT stageChosen(key); });
            showAsExclusiveChoice(action);
            action->setChecked(key == m_stage);
        }
    }
}

} // namespace millrace::ui

#include "moc_content_header.cpp"
