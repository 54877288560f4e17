// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/status_legend.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/viewer/pane_panels.h"
#include "ui/common/widgets/elided_label.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace millrace::ui {

StatusLegend::StatusLegend(QWidget *parent) : QWidget(parent), m_chains(new ElidedLabel(this))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(scaled(12, this), scaled(2, this), scaled(4, this), scaled(2, this));
    layout->setSpacing(scaled(6, this));
    for (const MessageStatus status : allMessageStatuses) {
        auto *chip = new ChipLabel(this);
        chip->setStatus(status);
        auto *word = new QLabel(messageStatusLabel(status), this);
        word->setFont(secondaryFont(font()));
        word->setForegroundRole(QPalette::PlaceholderText);
        layout->addWidget(chip);
        layout->addWidget(word);
        layout->addSpacing(scaled(8, this));
    }

    m_chains->setFont(secondaryFont(font()));
    m_chains->setForegroundRole(QPalette::PlaceholderText);
    m_chains->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    layout->addWidget(m_chains, 1);
    auto *hide = new QToolButton(this);
    hide->setIcon(icon(u"close"_s, Token::Text2));
    hide->setAutoRaise(true);
    hide->setToolTip(tr("Hide the legend"));
    hide->setAccessibleName(hide->toolTip());
    hide->setFixedSize(scaled(22, this), scaled(22, this));
    connect(hide, &QToolButton::clicked, this, &StatusLegend::hideRequested);
    layout->addWidget(hide);
}

void StatusLegend::setChannel(const ChannelConfig &channel)
{
    QStringList chains;
    for (const auto &chain : destinationChains(channel)) {
        QStringList names;
        for (const ChainPosition &place : chain) {
            const ConnectorConfig *config = channel.connector(place.metaDataId);
            names += connectorLabel(place.metaDataId, config ? config->name : QString());
        }
        chains += names.join(u", "_s);
    }
    m_chains->setText(chains.join(u"  |  "_s));
    m_chains->setToolTip(chains.join(QLatin1Char('\n')));
}

} // namespace millrace::ui

#include "moc_status_legend.cpp"
