// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/send/send_options.h"

#include "engine/base/literals.h"
#include "engine/model/credential_mask.h"
#include "ui/core/message_text.h"
#include "ui/core/value_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QTableWidget>
#include <QToolButton>

namespace millrace::ui {

namespace {

// The value cell of a loaded entry remembers where it came from and how it was shown.
constexpr int loadedKeyRole = Qt::UserRole + 1;
constexpr int loadedTextRole = Qt::UserRole + 2;

} // namespace

SendOptions::SendOptions(QWidget *parent)
    : QWidget(parent), m_destinations(new QListWidget(this)), m_map(new QTableWidget(0, 2, this))
{
    m_destinations->setObjectName(u"sendDestinations"_s);
    m_destinations->setAccessibleName(tr("Destinations"));
    m_destinations->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_map->setObjectName(u"sendSourceMap"_s);
    m_map->setAccessibleName(tr("Source map"));
    m_map->setHorizontalHeaderLabels({tr("Variable"), tr("Value")});
    m_map->horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    m_map->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_map->verticalHeader()->hide();
    m_map->setWordWrap(false);
    m_map->setTabKeyNavigation(false);
    connect(m_map, &QTableWidget::itemChanged, this, &SendOptions::sourceMapChanged);

    auto *mapHeader = new QHBoxLayout;
    mapHeader->setSpacing(0);
    mapHeader->addWidget(new QLabel(tr("Source map")), 1);
    const auto addButton = [&](const QString &name, const QString &iconName, const QString &text) {
        auto *button = new QToolButton;
        button->setObjectName(name);
        button->setIcon(icon(iconName));
        button->setToolTip(text);
        button->setAccessibleName(text);
        mapHeader->addWidget(button);
        return button;
    };
    connect(addButton(u"sendAddVariable"_s, u"plus"_s, tr("Add a variable")), &QToolButton::clicked,
            this, [this] {
                m_map->setCurrentCell(addRow({}, {}), 0);
                m_map->editItem(m_map->currentItem());
            });
    connect(addButton(u"sendRemoveVariable"_s, u"minus"_s, tr("Remove the variable")),
            &QToolButton::clicked, this, [this] {
                m_map->removeRow(m_map->currentRow());
                Q_EMIT sourceMapChanged();
            });
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(new QLabel(tr("Destinations")));
    layout->addWidget(m_destinations, 2);
    layout->addLayout(mapHeader);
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

void SendOptions::setDestinations(const std::vector<MetaDataId> &ids)
{
    for (int row = 0; row < m_destinations->count(); ++row) {
        QListWidgetItem *item = m_destinations->item(row);
        const bool isWanted = std::ranges::count(ids, item->data(Qt::UserRole).toInt()) > 0;
        item->setCheckState(isWanted ? Qt::Checked : Qt::Unchecked);
    }
}

std::vector<MetaDataId> SendOptions::selectedDestinations() const
{
    std::vector<MetaDataId> ids;
    for (int row = 0; row < m_destinations->count(); ++row) {
        if (const QListWidgetItem *item = m_destinations->item(row);
            item->checkState() == Qt::Checked)
            ids.push_back(item->data(Qt::UserRole).toInt());
    }
    return ids;
}

std::optional<std::vector<MetaDataId>> SendOptions::destinations() const
{
    const std::vector<MetaDataId> ids = selectedDestinations();
    return int(ids.size()) == m_destinations->count() ? std::nullopt : std::optional(ids);
}

int SendOptions::addRow(const QString &name, const QString &value)
{
    const QSignalBlocker blocker(m_map); // The row is incomplete meanwhile.
    const int row = m_map->rowCount();
    m_map->insertRow(row);
    m_map->setItem(row, 0, new QTableWidgetItem(name));
    m_map->setItem(row, 1, new QTableWidgetItem(value));
    return row;
}

void SendOptions::setSourceMap(const ValueMap &map)
{
    m_loaded = map;
    ConnectorMessage shown;
    shown.sourceMap = map;
    maskCredentials(shown);
    m_map->setRowCount(0);
    for (auto entry = shown.sourceMap.cbegin(); entry != shown.sourceMap.cend(); ++entry) {
        const QString text = valueText(entry.value());
        QTableWidgetItem *value = m_map->item(addRow(entry.key(), text), 1);
        value->setData(loadedKeyRole, entry.key());
        value->setData(loadedTextRole, text);
    }
    Q_EMIT sourceMapChanged();
}

ValueMap SendOptions::sourceMap() const
{
    ValueMap map;
    for (int row = 0; row < m_map->rowCount(); ++row) {
        const QString name = m_map->item(row, 0)->text();
        const QTableWidgetItem *value = m_map->item(row, 1);
        const bool isAsLoaded = value->data(loadedTextRole) == value->text();
        if (!name.isEmpty())
            map.insert(name,
                       isAsLoaded ? m_loaded.value(value->data(loadedKeyRole).toString())
                                  : Value(value->text()));
    }
    return map;
}

} // namespace millrace::ui

#include "moc_send_options.cpp"
