// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/messaging/as4_summary.h"

#include <QDataStream>

#include <algorithm>
#include <tuple>

namespace millrace::as4 {

namespace {

// Together with summaryFields(), these define the stored format.
constexpr quint8 recordFormat = 1;
constexpr QDataStream::Version recordStreamVersion = QDataStream::Qt_6_0;

template<typename T>
auto summaryFields(T &t)
{
    return std::tie(t.id, t.direction, t.state, t.profile, t.messageId, t.conversationId, t.groupId,
                    t.size, t.fragmentCount, t.fragmentsDone, t.created, t.updated, t.due, t.error,
                    t.channelId, t.channelMessageId);
}

} // namespace

void writeSummary(QDataStream &stream, const Transfer &transfer)
{
    stream.setVersion(recordStreamVersion);
    stream << recordFormat;
    std::apply([&](const auto &...fields) { (stream << ... << fields); }, summaryFields(transfer));
}

bool readSummary(QDataStream &stream, Transfer &transfer)
{
    stream.setVersion(recordStreamVersion);
    quint8 format = 0;
    stream >> format;
    std::apply([&](auto &...fields) { (stream >> ... >> fields); }, summaryFields(transfer));
    return format == recordFormat && stream.status() == QDataStream::Ok;
}

bool coversUnknownTransfers(const ChannelConfig &channel, const std::vector<MetaDataId> &chosen)
{
    const auto isAs4 = [](const ConnectorConfig &destination) {
        return destination.transportName == u"AS4 Sender";
    };
    const bool hasAs4 = std::ranges::any_of(channel.destinations, isAs4);
    return std::ranges::all_of(channel.destinations, [&](const ConnectorConfig &destination) {
        return (hasAs4 && !isAs4(destination))
            || std::ranges::count(chosen, destination.metaDataId) > 0;
    });
}

} // namespace millrace::as4
