// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/connector_text.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/step_text.h"

#include <QCoreApplication>
#include <QRegularExpression>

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
        return channels.shownAddress(summary);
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
    QList<QStringList> groups; // AND binds tighter than OR, so each OR begins a group.
    for (const ScriptElement &rule : connector.filter.rules) {
        if (!rule.enabled)
            continue;
        if (groups.isEmpty() || rule.ruleOperator == RuleOperator::Or)
            groups.emplace_back();
        const bool isNamedCode = stepKind(rule.className) != StepKind::RuleBuilder
            && !rule.name.trimmed().isEmpty();
        groups.last() += isNamedCode ? stepTitle(rule.properties, channel)
                                     : stepSummary(rule.properties, channel);
    }

    static const QRegularExpression hasParts(uR"(, | or | where |\|\|)"_s);
    const QString orWord = ConnectorTextTr::tr(" or ");
    QStringList alternatives;
    for (QStringList &group : groups) {
        const bool hasAnd = group.size() > 1;
        for (QString &condition : group) {
            if (hasAnd && condition.contains(hasParts))
                condition = u'(' + condition + u')';
        }
        const QString all = group.join(ConnectorTextTr::tr(" and "));
        alternatives += hasAnd && groups.size() > 1 ? QString(u'(' + all + u')') : all;
    }
    return groups.isEmpty() ? u"–"_s : alternatives.join(orWord);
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
