// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/send/send_options.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/source_map_editor.h"
#include "ui/common/theme/fonts.h"

#include <QBoxLayout>
#include <QLabel>
#include <QListWidget>

namespace millrace::ui {

SendOptions::SendOptions(QWidget *parent)
    : QWidget(parent), m_destinations(new QListWidget(this)), m_map(new SourceMapEditor(this))
{
    m_destinations->setObjectName(u"sendDestinations"_s);
    m_destinations->setAccessibleName(tr("Destinations"));
    m_destinations->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    m_destinations->setSpacing(scaled(2, this));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(new QLabel(tr("Destinations")));
    layout->addWidget(m_destinations, 2);
    layout->addWidget(m_map, 3);
    setFixedWidth(scaled(260, this));
}

void SendOptions::setChannel(const ChannelSnapshot *channel)
{
    QVariantList excluded;
    for (int row = 0; row < m_destinations->count(); ++row) {
        if (m_destinations->item(row)->checkState() != Qt::Checked)
            excluded += m_destinations->item(row)->data(Qt::UserRole);
    }
    m_destinations->clear();
    if (!channel)
        return;
    for (const ConnectorSnapshot &connector : channel->connectors) {
        if (connector.metaDataId == sourceMetaDataId || !connector.enabled)
            continue;
        auto *item = new QListWidgetItem(connectorLabel(connector.metaDataId, connector.name),
                                         m_destinations);
        item->setData(Qt::UserRole, connector.metaDataId);
        item->setCheckState(excluded.contains(connector.metaDataId) ? Qt::Unchecked : Qt::Checked);
    }
}

std::optional<std::vector<MetaDataId>> SendOptions::destinations() const
{
    std::vector<MetaDataId> ids;
    for (int row = 0; row < m_destinations->count(); ++row) {
        if (const QListWidgetItem *item = m_destinations->item(row);
            item->checkState() == Qt::Checked)
            ids.push_back(item->data(Qt::UserRole).toInt());
    }
    return int(ids.size()) == m_destinations->count() ? std::nullopt : std::optional(ids);
}

} // namespace millrace::ui

#include "moc_send_options.cpp"
