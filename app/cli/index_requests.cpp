// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/index_requests.h"

#include "engine/api/storage_service.h"

#include <QJsonArray>

namespace millrace {

namespace {

class IndexCall : public ActionArguments
{
public:
    IndexCall(StorageService &service, const QJsonObject &request)
        : ActionArguments(request), m_service(service)
    {}

    ActionAnswer list()
    {
        ASSIGN_OR_RETURN(const auto channels, m_service.searchIndexes().result());
        QJsonArray rows;
        for (const SearchIndexStatus &channel : channels) {
            rows.append(QJsonObject{{u"channelId"_s, channel.channelId},
                                    {u"name"_s, channel.channelName},
                                    {u"enabled"_s, channel.indexing == Indexing::Enabled},
                                    {u"pendingMessages"_s, channel.pendingMessages}});
        }
        return QJsonValue(rows);
    }

    ActionAnswer set(Indexing indexing)
    {
        const QString name = text();
        ASSIGN_OR_RETURN(const auto channels, m_service.searchIndexes().result());
        const auto channel = std::ranges::find(channels, name, &SearchIndexStatus::channelName);
        if (channel == channels.end())
            return Error{ErrorCode::NotFound, u"there is no channel named \"%1\""_s.arg(name)};
        const Result<void> changed = m_service.setIndexing(channel->channelId, indexing).result();
        return changed ? ActionAnswer(QJsonValue()) : changed.error();
    }

private:
    StorageService &m_service;
};

const ActionTable<IndexCall> &indexActions()
{
    using enum ActionNeeds;
    static const ActionTable<IndexCall> table{
        u"index"_s,
        {
            {"list", "Print the state of each channel's index", ReadAccess,
             [](IndexCall &c) { return c.list(); }},
            {"enable CHANNEL", "Index the channel's messages, now and from now on", Nothing,
             [](IndexCall &c) { return c.set(Indexing::Enabled); }},
            {"disable CHANNEL", "Delete the channel's index", Nothing,
             [](IndexCall &c) { return c.set(Indexing::Disabled); }},
        }};
    return table;
}

} // namespace

QStringList indexActionHelp()
{
    return indexActions().help();
}

Result<ActionNeeds> checkIndexAction(const QStringList &arguments)
{
    return indexActions().check(arguments);
}

ActionAnswer answerIndexRequest(StorageService &service, const QJsonObject &request)
{
    return indexActions().answer(service, request);
}

} // namespace millrace
