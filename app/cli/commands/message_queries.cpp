// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/message_queries.h"

#include "app/cli/commands/names.h"
#include "app/cli/output/console.h"
#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/patient_search.h"
#include "engine/model/matching/search_text.h"

namespace millrace::commands {

namespace {

// The window shows this as chips. One word or condition cannot be divided wrongly.
void printReading(const QString &option, const QString &search, const ChannelConfig &channel)
{
    const std::vector<SearchTerm> terms = splitSearch(search, channel);
    const auto isInWords = [&search](const SearchTerm &term) {
        return !term.isQuoted && search.sliced(term.start, term.length).contains(u' ');
    };
    const auto isPlainWord = [](const SearchTerm &term) {
        return term.kind == SearchTerm::Kind::Text && !term.isQuoted;
    };
    const QString label = searchLabel(terms);
    const bool mayBeMisread = std::ranges::any_of(terms, isInWords)
        || std::ranges::count_if(terms, isPlainWord) > 2;
    if (mayBeMisread && label != search)
        printError(escapedForTerminal(u"%1 is read as: %2"_s.arg(option, label)),
                   LogLevel::Warning);
}

Result<std::vector<ChannelId>> searchedChannelIds(const CommandLine &line,
                                                  const EngineServices &services)
{
    if (line.has(u"--group"_s)) {
        ASSIGN_OR_RETURN(const ChannelGroup group, namedGroup(services, line.value(u"--group"_s)));
        return group.channels;
    }
    if (line.has(u"--tag"_s)) {
        ASSIGN_OR_RETURN(const ChannelTag tag, namedTag(services, line.value(u"--tag"_s)));
        return std::vector(tag.channels.begin(), tag.channels.end());
    }
    std::vector<ChannelId> ids;
    if (line.has(u"--all-channels"_s)) {
        for (const ChannelSnapshot &channel : services.channels.snapshots())
            ids.push_back(channel.id);
        return ids;
    }
    ASSIGN_OR_RETURN(ids.emplace_back(),
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    return ids;
}

// Returns nothing unless the search is for a patient.
Result<std::optional<PeopleFound>> peopleIn(const EngineServices &services,
                                            const std::vector<MessageSelection> &selections)
{
    if (selections.empty() || !searchesPatient(selections.front().query))
        return std::optional<PeopleFound>();
    ASSIGN_OR_RETURN(const PeopleFound people, awaitResult(services.messages.people(selections)));
    return std::optional(people);
}

QString conflictText(PeopleFound::Conflict conflict)
{
    using enum PeopleFound::Conflict;
    switch (conflict) {
    case None: break;
    case NoSharedIdentifier: return u"they share no identifier"_s;
    case GivenNames: return u"their given names differ"_s;
    case BirthDates: return u"their birth dates differ"_s;
    }
    return {};
}

// The output of a job often goes to a log, so this names nobody.
Result<void> warnOfSeveralPeople(const EngineServices &services,
                                 const std::vector<MessageSelection> &selections)
{
    ASSIGN_OR_RETURN(const std::optional<PeopleFound> people, peopleIn(services, selections));
    if (people && people->conflict != PeopleFound::Conflict::None) {
        printError(u"warning: these messages may concern several patients, because %1; "
                   "\"millrace messages\" lists them"_s.arg(conflictText(people->conflict)),
                   LogLevel::Warning);
    }
    if (people && people->messagesWithOthers > 0) {
        printError(u"warning: another patient is also named in %1"_s.arg(
                       counted(people->messagesWithOthers, u"message"_s)),
                   LogLevel::Warning);
    }
    return {};
}

} // namespace

Result<void> checkSearchedChannels(const CommandLine &line)
{
    const std::array options{u"--channel"_s, u"--all-channels"_s, u"--group"_s, u"--tag"_s};
    if (std::ranges::count_if(options, [&line](const QString &name) { return line.has(name); })
        == 1)
        return {};
    return Error{
        ErrorCode::Invalid,
        u"%1 needs one of --channel NAME, --all-channels, --group NAME and --tag NAME"_s.arg(
            line.command)};
}

Result<std::vector<MessageQuery>> searchQueries(const CommandLine &line,
                                                const EngineServices &services,
                                                const QString &option, SearchUse use)
{
    ASSIGN_OR_RETURN(const std::vector<ChannelId> ids, searchedChannelIds(line, services));
    std::vector<ChannelConfig> channels;
    for (const ChannelId &id : ids) {
        // Only a search needs the definition, and a group can name a channel that is gone.
        if (!line.has(option) && line.has(u"--channel"_s))
            channels.emplace_back().id = id;
        else if (const Result<ChannelConfig> channel = services.channels.channelConfig(id))
            channels.push_back(*channel);
    }
    const QString search = line.value(option);
    const auto queries = channelQueries(search, channels);
    if (!queries)
        return Error{ErrorCode::Invalid, option + u": "_s + queries.error().message};
    const ChannelConfig combined = channels.size() == 1 ? channels.front()
                                                        : combinedChannel(channels);
    if (use == SearchUse::Act) {
        if (const Result<void> checked = checkSearchToActOn(search, combined); !checked)
            return Error{ErrorCode::Invalid, option + u": "_s + checked.error().message};
    }
    printReading(option, search, combined);
    return queries;
}

void warnOfSearchGaps(const EngineServices &services, const std::vector<MessageQuery> &queries)
{
    // In the order of SearchGap::Kind.
    constexpr const char *contents[] = {"damaged content",
                                        "content that is not stored",
                                        "attachments",
                                        "Base64 content",
                                        "a metadata column that this channel lacks",
                                        "messages without a recognized patient"};
    if (queries.empty()
        || (queries.front().allContents().empty() && !queries.front().readsColumns()))
        return;
    const Result<std::vector<SearchGap>> gaps = awaitResult(services.messages.searchGaps(queries));
    if (!gaps)
        return; // The search fails for the same reason.
    const std::vector<ChannelSnapshot> channels = services.channels.snapshots();
    for (const SearchGap &gap : *gaps) {
        const auto channel = std::ranges::find(channels, gap.channelId, &ChannelSnapshot::id);
        QString text = u"warning: not searched in \"%1\": %2"_s.arg(
            channel == channels.end() ? gap.channelId : channel->name,
            QLatin1String(contents[int(gap.kind)]));
        if (gap.example > 0)
            text += u", as in message %1"_s.arg(gap.example);
        if (gap.kind == SearchGap::Kind::NoPatient)
            text += u"; to search their text, leave out \"patient:\""_s;
        printError(text, LogLevel::Warning);
    }
}

Result<void> listPeople(const EngineServices &services, const std::vector<MessageQuery> &queries)
{
    std::vector<MessageSelection> selections;
    for (const MessageQuery &query : queries)
        selections.push_back({query});
    ASSIGN_OR_RETURN(const std::optional<PeopleFound> people, peopleIn(services, selections));
    if (!people)
        return {};
    if (people->count == 0) {
        printError(u"no patient was found. To search all text, leave out \"patient:\""_s,
                   LogLevel::Warning);
        return {};
    }

    // Another family name may be a new one, or another person who has the number at another
    // hospital.
    const auto hasOtherName = [](const Person &person) {
        return std::ranges::any_of(person.details, [&person](const PersonDetails &details) {
            return details.name.compare(person.details.front().name, Qt::CaseInsensitive) != 0;
        });
    };
    const bool hasConflict = people->conflict != PeopleFound::Conflict::None;
    if (hasConflict || people->count > 1 || std::ranges::any_of(people->listed, hasOtherName)) {
        printError(hasConflict
                       ? u"warning: these messages may concern several patients, because %1:"_s.arg(
                             conflictText(people->conflict))
                       : u"these messages have several names or identifiers:"_s,
                   LogLevel::Warning);
        for (const Person &person : people->listed) {
            printError(
                escapedForTerminal(u"  %1: %2"_s.arg(personLabel(person), personTerm(person))),
                LogLevel::Warning);
        }
    }
    for (const QString &identifier : unlistedMerges(*people)) {
        printError(escapedForTerminal(u"a merge names another identifier; see also "_s
                                      + patientTerm(identifier)),
                   LogLevel::Warning);
    }
    return {};
}

void addStageFormats(const EngineServices &services, MessageQuery &query)
{
    for (ContentCondition &condition : query.contents) {
        if (condition.field.isEmpty())
            continue;
        if (const Result<ChannelConfig> channel = services.channels.channelConfig(query.channelId))
            condition.formats = stageFormatsOf(*channel);
    }
}

Result<std::vector<MessageSelection>> inSearchedChannels(const CommandLine &line,
                                                         const EngineServices &services,
                                                         const MessageSelection &selection,
                                                         SearchUse use)
{
    ASSIGN_OR_RETURN(std::vector<MessageQuery> queries,
                     searchQueries(line, services, u"--query"_s, use));
    if (queries.empty() && line.has(u"--channel"_s))
        return Error{ErrorCode::NotFound, u"the channel's definition cannot be read"_s};
    std::vector<MessageSelection> selections;
    for (MessageQuery &query : queries) {
        MessageSelection &each = selections.emplace_back(selection);
        if (line.has(u"--query"_s))
            each.query = query;
        each.query.channelId = query.channelId;
        addStageFormats(services, each.query);
        query = each.query;
    }
    warnOfSearchGaps(services, queries);
    RETURN_IF_ERROR(warnOfSeveralPeople(services, selections));
    return selections;
}

Result<MessageSelection> inNamedChannel(const CommandLine &line, const EngineServices &services,
                                        const MessageSelection &selection)
{
    ASSIGN_OR_RETURN(const auto selections,
                     inSearchedChannels(line, services, selection, SearchUse::Act));
    if (selections.empty())
        return Error{ErrorCode::Invalid, u"%1 needs --channel NAME"_s.arg(line.command)};
    return selections.front();
}

} // namespace millrace::commands
