// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of `millrace index`.
#include "app/cli/commands/action_table.h"
#include "app/cli/commands/commands.h"
#include "app/cli/commands/progress_line.h"
#include "engine/api/storage_service.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

class IndexCall : public ActionArguments
{
public:
    IndexCall(const EngineServices &services, const ActionArguments &arguments)
        : ActionArguments(arguments), m_service(services.storage), m_channels(services.channels)
    {}

    ActionAnswer list()
    {
        ASSIGN_OR_RETURN(const auto channels, m_service.searchIndexes().result());
        QJsonArray rows;
        for (const SearchIndexStatus &channel : channels) {
            rows.append(QJsonObject{{u"channelId"_s, channel.channelId},
                                    {u"name"_s, channel.channelName},
                                    {u"enabled"_s, channel.indexing == Indexing::Enabled},
                                    {u"encrypted"_s, channel.isEncrypted},
                                    {u"pendingMessages"_s, channel.pendingMessages}});
        }
        return QJsonValue(rows);
    }

    ActionAnswer set(Indexing indexing)
    {
        ASSIGN_OR_RETURN(const ChannelId channel, namedChannel(m_channels, text()));
        const Result<void> changed = m_service.setIndexing(channel, indexing).result();
        return changed ? ActionAnswer(QJsonValue()) : changed.error();
    }

private:
    StorageService &m_service;
    ChannelService &m_channels;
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

Result<ExitCode> administerIndexes(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const ExitCode code, indexActions().run(line, engine));
    if (code != ExitCode::Done || engine.isAttached() || line.files.front() != u"enable")
        return code;
    // The engine that builds the index ends with this command.
    return exitCodeOf(resultWithProgress("Indexing", engine.services().storage.updateIndexes()));
}

} // namespace

void addIndexCommands(CommandList &list)
{
    list.add(Topic::Storage, "index", administerIndexes,
             "List, enable or disable the search indexes of channels",
             {" ACTION [CHANNEL]", 1, fileList.max})
        .footer(indexActions().help()
                + "\n\nA running engine builds an index in the background. Otherwise, enable "
                  "waits until it is built.")
        .example("index enable ADT");
}

} // namespace millrace::commands
