// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/config/bridgelink.h"

#include <QVersionNumber>

#include <algorithm>

namespace millrace {

QString oieVariableName(const QString &name)
{
    const auto found = std::ranges::find(headerVariables, QStringView(name),
                                         &HeaderVariable::inBridgeLink);
    return found == headerVariables.end() ? name : found->inOie.toString();
}

bool isBridgeLink(const QString &version, const PropertyTree *columns)
{
    const QVersionNumber number = QVersionNumber::fromString(version);
    if (number >= QVersionNumber(26)) // Its versions are now named after the year.
        return true;
    if (number < QVersionNumber(4, 5, 4) || !columns)
        return false;

    const auto hasColumnWith = [columns](QStringView HeaderVariable::*name) {
        return std::ranges::any_of(columns->children, [name](const PropertyTree &column) {
            const QString mapping = column.trimmed("mappingName");
            return std::ranges::count(headerVariables, QStringView(mapping), name) > 0;
        });
    };
    return hasColumnWith(&HeaderVariable::inBridgeLink) && !hasColumnWith(&HeaderVariable::inOie);
}

bool isBridgeLinkChannel(const PropertyTree &channel)
{
    return isBridgeLink(QString::fromLatin1(channel.attribute("version")),
                        channel.find("properties/metaDataColumns"));
}

} // namespace millrace
