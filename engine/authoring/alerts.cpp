// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/alerts.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/workspace_parts.h"

#include <QUuid>

namespace millrace::authoring {

Alert newAlert(const QString &name)
{
    Alert alert = readAlert(R"(<alertModel version="4.5.2">
  <id>-</id>
  <name>-</name>
  <enabled>false</enabled>
  <trigger class="defaultTrigger" version="4.5.2">
    <alertChannels version="4.5.2"/>
    <errorEventTypes/>
    <regex></regex>
  </trigger>
  <actionGroups/>
  <properties/>
</alertModel>)")
                      .value();
    alert.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    alert.name = name;
    alert.conditions.maxAttentionMinutes = 10;
    alert.trigger.channels.newChannelSource = alert.trigger.channels.newChannelDestination = true;

    // The text of an error may quote a message, so it is sent only if the user adds it.
    alert.actionGroups.push_back({{},
                                  u"${alertName}: ${channelName}"_s,
                                  u"${errorType} ${channelName} ${connectorName}\n${date}"
                                  "#if($messageId != ''), message ${messageId}#end"_s});
    return withUpdatedDocument(std::move(alert));
}

Alert withUpdatedDocument(Alert alert)
{
    updateDocument(alert);
    return alert;
}

Alert withoutAction(Alert alert, size_t group, size_t action)
{
    removeAction(alert, group, action);
    return alert;
}

QByteArray writeAlerts(const std::vector<Alert> &alerts)
{
    if (alerts.size() == 1)
        return writeAlert(alerts.front());
    PropertyTree list{"list", {}, {}, {}};
    for (const Alert &alert : alerts)
        list.children.push_back(alert.document);
    return writeProperties(list);
}

Result<Alert> readAlert(const QByteArray &xml)
{
    return readStoredAlert(xml);
}

QStringList alertVariables()
{
    return {u"alertId"_s,       u"alertName"_s,     u"channelId"_s, u"channelName"_s,
            u"connectorName"_s, u"connectorType"_s, u"date"_s,      u"error"_s,
            u"errorCount"_s,    u"errorMessage"_s,  u"errorType"_s, u"messageId"_s,
            u"serverId"_s,      u"systemTime"_s};
}

} // namespace millrace::authoring
