// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/channel/connector_text.h"

#include "engine/base/literals.h"
#include "ui/core/channel_list.h"
#include "ui/document/step_text.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ConnectorTextTr
{
    Q_DECLARE_TR_FUNCTIONS(ConnectorText)
};

} // namespace

QString endpointText(const std::vector<ConnectorTypeInfo> &types, const ConnectorConfig &connector,
                     const ChannelList &channels)
{
    const ConnectorTypeInfo *type = findConnectorType(types, connector.transportName,
                                                      connector.mode);
    if (!type || !type->summary)
        return {};
    const QString summary = type->summary(connector.properties);
    if (type->summaryKind != PropertyKind::Channel)
        return summary;
    if (const QString name = channels.name(summary); !name.isEmpty())
        return name;
    return summary == u"none"_s ? ConnectorTextTr::tr("no channel") : summary;
}

QString queueText(const ConnectorConfig &connector)
{
    const DestinationSettings settings = DestinationSettings::from(connector.properties);
    return !settings.queueEnabled ? ConnectorTextTr::tr("Never")
        : settings.sendFirst      ? ConnectorTextTr::tr("On failure")
                                  : ConnectorTextTr::tr("Always");
}

QString filterText(const ConnectorConfig &connector, const ChannelConfig &channel)
{
    QString text;
    for (const ScriptElement &rule : connector.filter.rules) {
        if (!rule.enabled)
            continue;
        const bool isNamedCode = stepKind(rule.className) != StepKind::RuleBuilder
            && !rule.name.trimmed().isEmpty();
        const QString condition = isNamedCode ? stepTitle(rule.properties, channel)
                                              : stepSummary(rule.properties, channel);
        if (text.isEmpty())
            text = condition;
        else if (rule.ruleOperator == RuleOperator::Or)
            text = ConnectorTextTr::tr("%1 or %2").arg(text, condition);
        else
            text = ConnectorTextTr::tr("%1 and %2").arg(text, condition);
    }
    return text.isEmpty() ? u"–"_s : text;
}

QString stepCountText(int count)
{
    return count == 0 ? u"–"_s : ConnectorTextTr::tr("%n steps", nullptr, count);
}

std::vector<int> chainNumbers(const ChannelConfig &channel)
{
    std::vector<int> numbers;
    for (const ConnectorConfig &destination : channel.destinations) {
        const bool beginsChain = numbers.empty() || !destination.waitForPrevious;
        numbers.push_back(numbers.empty() ? 1 : numbers.back() + (beginsChain ? 1 : 0));
    }
    return numbers;
}

} // namespace millrace::ui
