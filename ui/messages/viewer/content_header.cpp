// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/content_header.h"

#include "engine/base/literals.h"
#include "ui/core/message_text.h"
#include "ui/messages/viewer/pane_panels.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/segmented_switch.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QStyleOptionToolButton>
#include <QStylePainter>
#include <QToolButton>

namespace millrace::ui {

namespace {

// The pane's number.
class Badge : public QLabel
{
public:
    explicit Badge(QWidget *parent) : QLabel(parent)
    {
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    }
    QSize sizeHint() const override
    {
        const int side = scaled(16, this);
        return {side, side};
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        const Tokens &tokens = Tokens::of(palette());
        painter.setBrush(tokens[Token::Accent]);
        painter.drawRoundedRect(rect(), 3, 3);
        painter.setPen(tokens[Token::OnAccent]);
        painter.setFont(semibold(counterFont(font())));
        painter.drawText(rect(), Qt::AlignCenter, text());
    }
};

// The stage's name with a menu arrow. It is elided in a narrow pane.
class TitleButton : public QToolButton
{
public:
    using QToolButton::QToolButton;
    QSize sizeHint() const override
    {
        return {fontMetrics().horizontalAdvance(text()) + scaled(28, this),
                QToolButton::sizeHint().height()};
    }
    QSize minimumSizeHint() const override
    {
        return {scaled(56, this), QToolButton::minimumSizeHint().height()};
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QStylePainter painter(this);
        QStyleOptionToolButton option;
        initStyleOption(&option);
        option.features &= ~QStyleOptionToolButton::HasMenu; // The arrow is drawn after the text.
        QString text = std::exchange(option.text, QString());
        const int available = width() - scaled(24, this);
        if (fontMetrics().horizontalAdvance(text) > available) // Drop the connector's name first.
            text = fontMetrics().elidedText(text.section(u" · "_s, -1), Qt::ElideRight, available);
        painter.drawComplexControl(QStyle::CC_ToolButton, option);
        const Tokens &tokens = Tokens::of(palette());
        painter.setPen(tokens[Token::Text]);
        const int left = scaled(4, this);
        painter.drawText(rect().adjusted(left, 0, 0, 0),
                         Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, text);
        const int side = scaled(16, this);
        const int arrow = std::min(left + fontMetrics().horizontalAdvance(text) + scaled(4, this),
                                   width() - side);
        paintIcon(&painter, QRect(arrow, (height() - side) / 2, side, side), u"chevron-down"_s,
                  tokens[Token::Text2]);
    }
};

} // namespace

ContentHeader::ContentHeader(QWidget *parent)
    : QWidget(parent), m_badge(new Badge(this)), m_title(new TitleButton(this)),
      m_status(new ChipLabel(this)), m_type(new ElidedLabel(this)),
      m_views(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this)),
      m_maximize(new QToolButton(this))
{
    setFixedHeight(scaled(26, this));
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(4, this), 2, scaled(4, this), 1);
    layout->setSpacing(scaled(4, this));
    m_title->setPopupMode(QToolButton::InstantPopup);
    m_title->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_title->setFont(semibold(font()));
    m_title->setFixedHeight(scaled(22, this));
    m_title->setObjectName(u"stageTitle"_s);
    m_title->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    auto *menu = new QMenu(m_title);
    m_title->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this, &ContentHeader::fillMenu);
    m_type->setForegroundRole(QPalette::PlaceholderText);
    m_type->setObjectName(u"contentType"_s);
    m_type->setFont(secondaryFont(font()));
    for (const auto &[iconName, name] :
         {std::pair(u"lines"_s, tr("Text")),
          {u"tree"_s, tr("Tree")},
          {u"hex"_s, tr("Hex")},
          {u"columns"_s, tr("Table: observations, HTTP headers, FHIR check or DICOM")}})
        m_views->segment(m_views->addSegment({}, iconName, name))
            ->setFixedSize(scaled(21, this), scaled(19, this));
    m_maximize->setObjectName(u"maximizePane"_s);
    m_maximize->setFixedSize(scaled(22, this), scaled(22, this));
    m_maximize->setFocusPolicy(Qt::NoFocus); // The command has a shortcut.
    connect(m_maximize, &QToolButton::clicked, this, &ContentHeader::maximizeRequested);
    m_maximize->hide();
    m_status->hide();
    layout->addWidget(m_badge);
    layout->addWidget(m_title);
    layout->addWidget(m_status);
    layout->addWidget(m_type, 1);
    layout->addWidget(m_views);
    layout->addWidget(m_maximize);
}

void ContentHeader::setChannel(const ChannelConfig &channel)
{
    m_channel = channel;
    showTitle();
}

void ContentHeader::setTitle(const QString &title)
{
    m_ownTitle = title;
    showOptionalParts();
    showTitle();
}

void ContentHeader::setNumber(int number)
{
    m_number = number;
    m_badge->setText(QString::number(number));
    m_badge->setToolTip(tr("Pane %1 (Ctrl+%1)").arg(number));
    showTitle();
}

void ContentHeader::setStage(StageKey stage)
{
    m_stage = stage;
    showTitle();
}

void ContentHeader::showTitle()
{
    // In a narrow place, the path above names the connector, and the description needs the room.
    const bool isShort = m_keepsToPlace && width() < scaled(420, this);
    const QString number = m_stage.connector == sourceMetaDataId ? QString()
                                                                 : u"D%1 "_s.arg(m_stage.connector);
    m_title->setText(isShort ? number + contentLabel(m_stage.type) : title());
    if (!m_ownTitle.isEmpty()) {
        m_title->setToolTip({});
        m_title->setAccessibleName(m_ownTitle);
        return;
    }
    m_title->setToolTip(tr("%1: choose other content").arg(title()));
    m_title->setAccessibleName(tr("Content of pane %1: %2").arg(m_number).arg(title()));
}

QString ContentHeader::title() const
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
    m_type->setToolTip(parts.join(u" · "_s));
}

void ContentHeader::setMaximized(bool isMaximized)
{
    m_maximize->setIcon(icon(isMaximized ? u"restore"_s : u"maximize"_s, Token::Text2));
    m_maximize->setToolTip(isMaximized ? tr("Show all panes") : tr("Maximize pane"));
    m_maximize->setAccessibleName(m_maximize->toolTip());
    m_canMaximize = true;
    showOptionalParts();
}

// The keyboard and a double click do without these.
void ContentHeader::showOptionalParts()
{
    const bool isWide = width() >= scaled(260, this);
    m_badge->setVisible(isWide && m_ownTitle.isEmpty());
    m_maximize->setVisible(isWide && m_canMaximize);
}

void ContentHeader::resizeEvent(QResizeEvent *)
{
    showTitle();
    showOptionalParts();
}

void ContentHeader::mouseDoubleClickEvent(QMouseEvent *)
{
    Q_EMIT maximizeRequested();
}

void ContentHeader::fillMenu()
{
    QMenu *menu = m_title->menu();
    menu->clear();
    const auto addSave = [this, menu] {
        menu->addAction(tr("Save content as…"), this, &ContentHeader::saveRequested)
            ->setEnabled(m_isSavable);
    };
    if (!m_channel)
        return addSave();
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
            action->setCheckable(true);
            action->setChecked(key == m_stage);
        }
    }
    menu->addSeparator();
    menu->addActions(actions());
    addSave();
}

} // namespace millrace::ui

#include "moc_content_header.cpp"
