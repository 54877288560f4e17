// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/destination_button.h"

#include "engine/base/literals.h"
#include "ui/core/message_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/theme/status_chip.h"
#include "ui/theme/style.h"

#include <QMenu>
#include <QPainter>

namespace millrace::ui {

DestinationButton::DestinationButton(QWidget *parent) : QAbstractButton(parent)
{
    setObjectName(u"destinationButton"_s);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setToolTip(tr("The destination whose stages are shown"));
    connect(this, &QAbstractButton::clicked, this, &DestinationButton::showMenu);
}

void DestinationButton::setChannel(const ChannelConfig &channel)
{
    m_labels.clear();
    m_order.clear();
    for (const ConnectorConfig &destination : channel.destinations) {
        m_labels[destination.metaDataId] = connectorLabel(destination.metaDataId, destination.name);
        m_order.push_back(destination.metaDataId);
    }
    if (!m_labels.contains(m_destination))
        m_destination = m_order.empty() ? sourceMetaDataId : m_order.front();
    setHidden(m_order.empty());
    showDestination();
}

void DestinationButton::setMessage(const Message *message)
{
    m_statuses.clear();
    if (message) {
        for (const ConnectorMessage &connector : message->connectorMessages)
            m_statuses[connector.metaDataId] = connector.status;
    }
    showDestination();
}

void DestinationButton::setDestination(MetaDataId destination)
{
    if (m_labels.contains(destination))
        m_destination = destination;
    showDestination();
}

void DestinationButton::showDestination()
{
    const QString label = m_labels.value(m_destination);
    setText(fontMetrics().elidedText(label, Qt::ElideRight, scaled(130, this)));
    m_status = m_statuses.contains(m_destination) ? std::optional(m_statuses[m_destination])
                                                  : std::nullopt;
    setAccessibleName(m_status ? tr("Destination %1, %2").arg(label, messageStatusLabel(*m_status))
                               : tr("Destination %1").arg(label));
    updateGeometry();
    update();
}

void DestinationButton::showMenu()
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(u"destinationMenu"_s);
    for (const MetaDataId id : m_order) {
        QString label = m_labels[id];
        if (m_statuses.contains(id))
            label += u"  ·  "_s + messageStatusLabel(m_statuses[id]);
        QAction *action = menu->addAction(label, this,
                                          [this, id] { Q_EMIT destinationChosen(id); });
        action->setCheckable(true);
        action->setChecked(id == m_destination);
    }
    menu->popup(mapToGlobal(QPoint(0, height())));
}

QSize DestinationButton::sizeHint() const
{
    // The room for the chip is always kept, so that the toolbar does not move.
    const int chip = statusChipSize(font()).width() + scaled(4, this);
    return {chip + fontMetrics().horizontalAdvance(text()) + scaled(36, this), scaled(28, this)};
}

void DestinationButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Tokens &tokens = Tokens::of(palette());
    if (underMouse() || isDown()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(tokens[Token::Faint]);
        painter.drawRoundedRect(rect(), 4, 4);
    }
    int x = scaled(6, this);
    if (m_status) {
        const QSize chip = statusChipSize(font());
        paintStatusChip(&painter, {x, (height() - chip.height()) / 2}, *m_status, font(), tokens);
    }
    x += statusChipSize(font()).width() + scaled(4, this);
    const int arrow = scaled(16, this);
    painter.setPen(tokens[Token::Text]);
    painter.setFont(font());
    painter.drawText(QRect(x, 0, width() - x - arrow - scaled(4, this), height()),
                     Qt::AlignLeft | Qt::AlignVCenter, text());
    paintIcon(&painter,
              QRect(width() - arrow - scaled(4, this), (height() - arrow) / 2, arrow, arrow),
              u"chevron-down"_s, tokens[Token::Text2]);
    if (hasFocus())
        paintFocusRing(&painter, rect(), tokens[Token::Accent], 4);
}

} // namespace millrace::ui

#include "moc_destination_button.cpp"
