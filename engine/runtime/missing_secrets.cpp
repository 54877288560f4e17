// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/missing_secrets.h"

#include "engine/base/literals.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel_xml/secrets.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/settings/setting_schema.h"

#include <algorithm>

namespace millrace {

std::vector<ChannelProblem> checkMissingSecrets(const ChannelConfig &channel,
                                                const ConnectorRegistry &connectors)
{
    const QByteArray properties = "properties/";
    std::vector<ChannelProblem> problems;
    for (const ChannelSecret &secret : findSecrets(channel.document)) {
        const ConnectorConfig *connector = channel.connector(secret.connector.value_or(-1));
        if (!secret.isMissing() || (connector && !connector->isSource() && !connector->enabled))
            continue;
        ChannelProblem problem;
        problem.where = connector ? describeConnector(*connector) : u"Channel"_s;
        QString setting = QString::fromUtf8(secret.path);
        if (connector && secret.path.startsWith(properties)) {
            const QByteArray path = secret.path.mid(properties.size());
            const QByteArray key = path.contains("/entry[") ? path.first(path.indexOf("/entry["))
                                                            : path;
            problem.location = {secret.connector, ProblemPart::Properties, QString::fromUtf8(key)};
            if (const auto *type = connectors.find(connector->transportName, connector->mode)) {
                const auto spec = std::ranges::find(type->properties, key, &PropertySpec::key);
                if (spec != type->properties.end()) {
                    // Only a listener uses its passwords without being redirected.
                    const bool isSimulated = connectors.limits().gate.isIsolated()
                        && type->replies == ConnectorType::Replies::Never;
                    if (isSimulated || !isInUse(*spec, *type, connector->properties))
                        continue;
                    setting = spec->label;
                }
            }
        }
        problem.diagnostic = diagnostic("missing-secret"_code,
                                        {setting, QLatin1String(secretPlaceholder)});
        problems.push_back(std::move(problem));
    }
    return problems;
}

} // namespace millrace
