// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dashboard/connector_labels.h"

#include "engine/base/literals.h"
#include "ui/theme/status_chip.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct Words
{
    Q_DECLARE_TR_FUNCTIONS(ConnectorWords)
};

} // namespace

QString connectorName(const ConnectorSnapshot &connector)
{
    return connector.metaDataId == sourceMetaDataId
        ? Words::tr("Source")
        : u"D%1 %2"_s.arg(connector.metaDataId).arg(connector.name);
}

QString connectorIcon(const ConnectorSnapshot &connector)
{
    const QString &type = connector.transportName;
    if (type.contains(QLatin1String("TCP")))
        return u"plug"_s;
    if (type.contains(QLatin1String("File")) || type.contains(QLatin1String("Document")))
        return u"file"_s;
    if (type.contains(QLatin1String("HTTP")) || type.contains(QLatin1String("Web Service")))
        return u"globe"_s;
    if (type.contains(QLatin1String("Database")))
        return u"database"_s;
    if (type.contains(QLatin1String("JavaScript")))
        return u"script"_s;
    return u"channel"_s;
}

QString connectionStateText(const ConnectorSnapshot &connector)
{
    if (!connector.enabled)
        return Words::tr("Disabled");
    if (connector.state != ChannelState::Started)
        return channelStateLabel(connector.state);
    if (connector.connection == ConnectionState::Connected && connector.connectionCount > 0)
        return Words::tr("%1 connected").arg(connector.connectionCount);
    return connectionStateLabel(connector.connection);
}

QString endpointText(const ConnectorSnapshot &connector)
{
    return connector.endpoint.isEmpty()
        ? connector.transportName
        : u"%1 %2"_s.arg(connector.transportName, connector.endpoint);
}

} // namespace millrace::ui
