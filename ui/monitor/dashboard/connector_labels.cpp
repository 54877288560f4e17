// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/connector_labels.h"

#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/status_chip.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ConnectorLabelsTr
{
    Q_DECLARE_TR_FUNCTIONS(ConnectorWords)
};

} // namespace

QString connectorName(const ConnectorSnapshot &connector)
{
    return connector.metaDataId == sourceMetaDataId
        ? ConnectorLabelsTr::tr("Source")
        : u"D%1 %2"_s.arg(connector.metaDataId).arg(connector.name);
}

QString connectorIcon(const ConnectorSnapshot &connector)
{
    const ConnectorMode mode = connector.metaDataId == sourceMetaDataId
        ? ConnectorMode::Source
        : ConnectorMode::Destination;
    return authoring::connectorIconName(connector.transportName, mode);
}

bool isFailing(const ConnectorSnapshot &connector)
{
    return connector.enabled && connector.state == ChannelState::Started
        && (connector.isRetrying || connector.connection == ConnectionState::Failure);
}

QString connectorProblemText(const ChannelSnapshot &channel)
{
    if (channel.state != ChannelState::Started && channel.state != ChannelState::Paused)
        return {};

    QList<const ConnectorSnapshot *> failing;
    QList<const ConnectorSnapshot *> stopped;
    for (const ConnectorSnapshot &connector : channel.connectors) {
        const bool isSource = connector.metaDataId == sourceMetaDataId;
        // Unlike isFailing(), this disregards the failure of one of a listener's clients.
        if (isSource && connector.isRetrying)
            failing << &connector;
        if (isSource || !connector.enabled)
            continue;
        if (isFailing(connector))
            failing << &connector;
        else if (connector.state == ChannelState::Stopped)
            stopped << &connector;
    }

    const auto names = [](const QList<const ConnectorSnapshot *> &connectors) {
        constexpr qsizetype longestName = 12; // More would push the word after it out of sight.
        QStringList texts;
        for (const ConnectorSnapshot *each : connectors) {
            const bool fits = connectors.size() == 1 && each->name.size() <= longestName;
            texts << (each->metaDataId == sourceMetaDataId ? connectorName(*each)
                          : fits                           ? each->name
                                                           : u"D%1"_s.arg(each->metaDataId));
        }
        return texts.join(u", "_s);
    };
    if (!failing.isEmpty())
        return ConnectorLabelsTr::tr("%1 failing").arg(names(failing));
    return stopped.isEmpty() ? QString() : ConnectorLabelsTr::tr("%1 stopped").arg(names(stopped));
}

QString connectionStateText(const ConnectorSnapshot &connector)
{
    if (!connector.enabled)
        return ConnectorLabelsTr::tr("Disabled");
    if (connector.state != ChannelState::Started)
        return channelStateLabel(connector.state);
    if (connector.isRetrying)
        return ConnectorLabelsTr::tr("Retrying");
    // For a running source, Disconnected only means that one of its clients has left.
    const bool hasClientLeft = connector.metaDataId == sourceMetaDataId
        && connector.connection == ConnectionState::Disconnected;
    if ((hasClientLeft || connector.connection == ConnectionState::Connected)
        && connector.connectionCount > 0)
        return ConnectorLabelsTr::tr("%1 connected").arg(connector.connectionCount);
    // A destination connects again when it has a message.
    const bool isIdle = connector.connection == ConnectionState::Disconnected;
    return connectionStateLabel(isIdle ? ConnectionState::Idle : connector.connection);
}

QString addressText(const ConnectorSnapshot &connector, const ChannelList &channels)
{
    if (const ChannelSnapshot *target = channels.find(connector.endpoint))
        return u"→ "_s + target->name;
    return connector.endpoint == u"none"_s ? QString() : channels.shownAddress(connector.endpoint);
}

QString endpointText(const ConnectorSnapshot &connector, const ChannelList &channels)
{
    const QString address = addressText(connector, channels);
    return address.isEmpty() ? connector.transportName : connector.transportName + u' ' + address;
}

} // namespace millrace::ui
