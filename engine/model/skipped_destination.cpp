// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/skipped_destination.h"

#include "engine/model/message.h"

namespace millrace {

namespace {

ValueMap membersAsMap(const Value &value)
{
    ValueMap map;
    if (const auto *object = value.get<std::shared_ptr<const ValueObject>>()) {
        for (const auto &[key, member] : **object)
            map.insert(key, member);
    }
    return map;
}

Value mapAsMembers(const ValueMap &map)
{
    ValueObject object;
    for (auto entry = map.begin(); entry != map.end(); ++entry)
        object.emplace_back(entry.key(), entry.value());
    return object;
}

} // namespace

std::vector<SkippedDestination> skippedDestinations(const ValueMap &sourceMap)
{
    std::vector<SkippedDestination> skipped;
    const Value stored = sourceMap.value(MapKey::skippedDestinations);
    if (!stored.list())
        return skipped;
    for (const Value &item : *stored.list()) {
        const ValueMap members = membersAsMap(item);
        const auto number = [&members](const QString &key) {
            return members.value(key).toText().toInt();
        };
        skipped.push_back({number(u"metaDataId"_s), number(u"chainId"_s), number(u"orderId"_s),
                           membersAsMap(members.value(u"channelMap"_s)),
                           membersAsMap(members.value(u"responseMap"_s))});
    }
    return skipped;
}

void setSkippedDestinations(ValueMap &sourceMap, const std::vector<SkippedDestination> &skipped)
{
    ValueList list;
    for (const SkippedDestination &each : skipped) {
        list.emplace_back(ValueObject{{u"metaDataId"_s, qint32(each.metaDataId)},
                                      {u"chainId"_s, qint32(each.chainId)},
                                      {u"orderId"_s, qint32(each.orderId)},
                                      {u"channelMap"_s, mapAsMembers(each.channelMap)},
                                      {u"responseMap"_s, mapAsMembers(each.responseMap)}});
    }
    if (list.empty())
        sourceMap.remove(MapKey::skippedDestinations);
    else
        sourceMap.insert(MapKey::skippedDestinations, std::move(list));
}

} // namespace millrace
