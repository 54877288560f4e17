// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that list and redirect endpoints, and that allow code which cannot be isolated.
#include "app/cli/commands/commands.h"
#include "app/cli/message_selection.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/api/endpoint_service.h"
#include "engine/base/literals.h"

#include <QJsonArray>

#include <algorithm>

namespace millrace::commands {

namespace {

// In the order of EndpointRule::Behavior.
constexpr char endpointBehaviors[] = "accept refuse down";

template<typename Enum>
QString endpointWord(const char *words, Enum value)
{
    return QString::fromLatin1(words).split(u' ').at(int(value));
}

QJsonArray endpointUsersJson(const std::vector<EndpointUser> &all,
                             const std::vector<ChannelSnapshot> &channels)
{
    QStringList users;
    for (const EndpointUser &user : all) {
        const auto channel = std::ranges::find(channels, user.channel, &ChannelSnapshot::id);
        const QString owner = channel != channels.end()
            ? channel->name
            : endpointWord("connector script alerts publisher AS4", user.kind);
        users << (user.place.isEmpty() ? owner : u"%1 (%2)"_s.arg(owner, user.place));
    }
    users.removeDuplicates();
    return QJsonArray::fromStringList(users);
}

QJsonObject endpointRowJson(const EndpointRow &row, const std::vector<ChannelSnapshot> &channels)
{
    const Endpoint &endpoint = row.rule.endpoint;
    QJsonObject json{
        {u"address"_s, endpoint.address},
        {u"kind"_s, endpointWord("listener host database folder script", endpoint.kind)},
        {u"role"_s, endpointWord("source destination", endpoint.role)},
        {u"handling"_s,
         endpointWord("real unmapped local idle simulated redirected", row.handling)},
        {u"here"_s, row.here},
        {u"usedBy"_s, endpointUsersJson(row.users, channels)},
        {u"waiting"_s, row.waiting},
        {u"unanswered"_s, row.unanswered},
        {u"replayed"_s, row.replayed}};
    if (row.handling == EndpointHandling::Simulated)
        json.insert(u"behavior"_s, endpointWord(endpointBehaviors, row.rule.behavior));
    if (row.isMissing)
        json.insert(u"missing"_s, true);
    return json;
}

// A script's endpoint is listed only once it has run, but can get its rule before that.
Result<EndpointRule> namedEndpointRule(const CommandLine &line, const EndpointList &list)
{
    const QString address = line.value(u"--address"_s);
    const auto role = line.has(u"--source"_s) ? Endpoint::Role::Source
                                              : Endpoint::Role::Destination;
    std::optional<Endpoint> typed;
    if (address.startsWith(u"jdbc:"))
        typed = Endpoint::ofDatabase(address, role);
    else if (const std::optional<HostAndPort> host = HostAndPort::parse(address))
        typed = Endpoint::ofHost(*host, role);

    bool hasOtherRole = false;
    for (const EndpointRow &row : list.rows) {
        if (row.rule.endpoint.address != (typed ? typed->address : address))
            continue;
        if (row.rule.endpoint.role == role)
            return row.rule;
        hasOtherRole = true;
    }

    if (hasOtherRole && role == Endpoint::Role::Destination && !line.has(u"--add"_s))
        return Error{ErrorCode::NotFound, u"only a source has this address; add --source"_s};
    if (!typed || !line.has(u"--add"_s))
        return Error{
            ErrorCode::NotFound,
            u"this address is not listed. Use --add for a further HOST:PORT or JDBC URL, or --map for a folder"_s};
    return EndpointRule{*typed};
}

Result<EndpointRule> withEndpointOptions(EndpointRule rule, const CommandLine &line)
{
    if (line.has(u"--reset"_s) || line.has(u"--simulate"_s))
        rule = {.endpoint = rule.endpoint};
    if (line.has(u"--simulate"_s)) {
        const qsizetype at =
            QString::fromLatin1(endpointBehaviors).split(u' ').indexOf(line.value(u"--simulate"_s));
        if (at < 0)
            return Error{ErrorCode::Invalid, u"--simulate takes accept, refuse or down"_s};
        rule.behavior = EndpointRule::Behavior(at);
    }

    rule.target = line.value(u"--redirect"_s, rule.target);
    rule.user = line.value(u"--user"_s, rule.user);
    if (line.has(u"--password-file"_s)) {
        ASSIGN_OR_RETURN(const QByteArray text, readInput(line.value(u"--password-file"_s)));
        rule.password = QString::fromUtf8(text).remove(u'\r').section(u'\n', 0, 0);
    }
    return rule;
}

// Applies the options that go with --address, and returns its endpoint.
Result<Endpoint> changeEndpoint(const CommandLine &line, EndpointService &service)
{
    ASSIGN_OR_RETURN(const EndpointList list, awaitResult(service.endpoints()));
    ASSIGN_OR_RETURN(const EndpointRule before, namedEndpointRule(line, list));
    ASSIGN_OR_RETURN(const EndpointRule rule, withEndpointOptions(before, line));
    if (line.has(u"--test"_s))
        RETURN_IF_ERROR(awaitResult(service.testRule(rule)));
    if (rule == before && !line.has(u"--simulate"_s))
        return rule.endpoint;

    const Result<void> saved = awaitResult(service.saveRule(
        rule, line.has(u"--send-waiting"_s) ? WaitingMessages::Send : WaitingMessages::Undecided));
    if (!saved && saved.error().code == ErrorCode::Conflict)
        return Error{ErrorCode::Conflict,
                     u"%1\nAdd --send-waiting, or first use \"millrace take-out\""_s.arg(
                         saved.error().message)};
    RETURN_IF_ERROR(saved);
    return rule.endpoint;
}

Result<void> mapEndpointFolders(const CommandLine &line, EndpointService &service)
{
    for (const QString &entry : line.values(u"--map"_s)) {
        if (!entry.contains(u'='))
            return Error{ErrorCode::Invalid, u"--map takes FOLDER=LOCAL, not \"%1\""_s.arg(entry)};
        const EndpointRule rule{
            Endpoint::ofFolder(entry.section(u'=', 0, 0), Endpoint::Role::Destination),
            entry.section(u'=', 1)};
        RETURN_IF_ERROR(awaitResult(service.saveRule(rule, WaitingMessages::Undecided)));
    }
    return {};
}

Result<ExitCode> pollIdleSource(const CommandLine &line, EngineAccess &engine)
{
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::RunningEngine));
    ASSIGN_OR_RETURN(const ChannelId id, namedChannel(services.channels, line.value(u"--poll"_s)));
    RETURN_IF_ERROR(awaitResult(services.endpoints.pollOnce(id)));
    printSuccess(u"Polled once"_s);
    return ExitCode::Done;
}

Result<ExitCode> listEndpoints(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--poll"_s))
        return pollIdleSource(line, engine);

    const bool changes = line.has(u"--address"_s) || line.has(u"--map"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Inspect));
    if (services.isolation == Isolation::Ordinary && line.has(u"--simulate"_s))
        return Error{ErrorCode::Invalid, u"only an isolated workspace simulates receivers"_s};

    RETURN_IF_ERROR(mapEndpointFolders(line, services.endpoints));
    std::optional<Endpoint> named;
    if (line.has(u"--address"_s)) {
        ASSIGN_OR_RETURN(named, changeEndpoint(line, services.endpoints));
    }

    ASSIGN_OR_RETURN(const EndpointList list, awaitResult(services.endpoints.endpoints()));
    const std::vector<ChannelSnapshot> channels = services.channels.snapshots();
    Listing listing(line);
    for (const EndpointRow &row : list.rows) {
        if (!named || row.rule.endpoint == *named)
            listing.print(endpointRowJson(row, channels));
    }
    return ExitCode::Done;
}

Result<ExitCode> setSampleReply(const CommandLine &line, EngineAccess &engine)
{
    const auto numbers = connectorNumbers(line, u"--destination"_s);
    if (!numbers)
        return misused(numbers.error());

    const bool changes = line.has(u"--file"_s) || line.has(u"--remove"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Inspect));
    ASSIGN_OR_RETURN(const ChannelId channel,
                     namedChannel(services.channels, line.value(u"--channel"_s)));
    DestinationReply reply{channel, numbers->empty() ? 1 : numbers->front()};
    if (line.has(u"--file"_s)) {
        ASSIGN_OR_RETURN(reply.content, readInput(line.value(u"--file"_s)));
    }
    if (changes)
        RETURN_IF_ERROR(awaitResult(services.endpoints.saveSampleReply(reply)));

    ASSIGN_OR_RETURN(const EndpointList list, awaitResult(services.endpoints.endpoints()));
    Listing listing(line);
    for (const DestinationReply &each : list.replies) {
        if (each.channel == channel)
            listing.print(
                {{u"destination"_s, each.destination}, {u"bytes"_s, qint64(each.content.size())}});
    }
    return ExitCode::Done;
}

Result<ExitCode> listEnvironment(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--set"_s) != line.has(u"--value-file"_s))
        return misused({ErrorCode::Invalid, u"--set and --value-file need each other"_s});

    const bool changes = line.has(u"--set"_s) || line.has(u"--remove"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Inspect));
    if (line.has(u"--set"_s)) {
        ASSIGN_OR_RETURN(QByteArray value, readInput(line.value(u"--value-file"_s)));
        if (value.endsWith('\n'))
            value.chop(value.endsWith("\r\n") ? 2 : 1);
        RETURN_IF_ERROR(awaitResult(
            services.endpoints.saveVariable(line.value(u"--set"_s), QString::fromUtf8(value))));
    }
    for (const QString &name : line.values(u"--remove"_s))
        RETURN_IF_ERROR(awaitResult(services.endpoints.saveVariable(name, std::nullopt)));

    ASSIGN_OR_RETURN(const EndpointList list, awaitResult(services.endpoints.endpoints()));
    const std::vector<ChannelSnapshot> channels = services.channels.snapshots();
    Listing listing(line);
    for (const EnvironmentVariable &variable : list.variables) {
        listing.print({{u"name"_s, variable.name},
                       {u"from"_s, endpointWord("nowhere process workspace", variable.origin)},
                       {u"usedBy"_s, endpointUsersJson(variable.users, channels)}});
    }
    return ExitCode::Done;
}

Result<ExitCode> listConsents(const CommandLine &line, EngineAccess &engine)
{
    const bool changes = line.has(u"--give"_s) || line.has(u"--withdraw"_s);
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(changes ? Need::Write : Need::Inspect));
    ASSIGN_OR_RETURN(std::vector<UnisolatedCode> all,
                     awaitResult(services.endpoints.unisolatedCode()));

    std::vector<UnisolatedCode> changed;
    for (const QString &option : {u"--give"_s, u"--withdraw"_s}) {
        for (const QString &name : line.values(option)) {
            const auto code = std::ranges::find(all, name, &UnisolatedCode::name);
            if (code == all.end())
                return Error{ErrorCode::NotFound,
                             u"nothing named \"%1\" needs consent"_s.arg(name)};
            code->hasConsent = option == u"--give";
            changed.push_back(*code);
        }
    }
    if (changes)
        RETURN_IF_ERROR(awaitResult(services.endpoints.saveConsent(changed)));

    Listing listing(line);
    for (const UnisolatedCode &code : all) {
        listing.print({{u"name"_s, code.name},
                       {u"consent"_s, code.hasConsent},
                       {u"jvm"_s, code.usesJvm},
                       {u"directUses"_s, QJsonArray::fromStringList(code.directUses)}});
    }
    return ExitCode::Done;
}

} // namespace

void addEndpointCommands(CommandList &list)
{
    using enum OptionBuilder::Earlier;
    list.add(Topic::Workspace, "endpoints", listEndpoints,
             "List, simulate or redirect the hosts, databases and folders of channels")
        .flag("--source", "Mean the source that has this address, and not a destination")
        .flag("--add", "Accept a HOST:PORT or JDBC URL that is not listed yet")
        .option("--redirect", "TARGET", "Use this HOST:PORT, JDBC URL or folder instead")
        .option("--user", "NAME", "The account of that database")
        .option("--password-file", "FILE", "Its password")
        .flag("--test", "Connect to the target first, and change nothing if that fails")
        .flag("--send-waiting", "Send the queued messages to the new target")
        .option("--simulate", "BEHAVIOR", "accept, refuse or down")
        .choices(endpointBehaviors)
        .flag("--reset", "Remove what was chosen for this endpoint")
        .mode("--address", "ADDRESS", "Print or change this endpoint", NeedIt)
        .option("--map", "FOLDER=LOCAL", "Map a folder with its subfolders (repeatable)")
        .mode("--poll", "CHANNEL", "Let an idle JavaScript Reader poll once", ExcludeIt)
        .exclusive("--map", "--address")
        .exclusive("--redirect", "--simulate")
        .example("endpoints")
        .example("endpoints --address lab.example.org:6661 --simulate down");
    list.add(Topic::Workspace, "sample-reply", setSampleReply,
             "Set what the simulated receiver of a destination answers")
        .channel()
        .option("--destination", "N", "The number of the destination; 1 by default")
        .option("--file", "FILE", "The reply")
        .flag("--remove", "Remove the reply")
        .exclusive("--file", "--remove")
        .example("sample-reply --channel Lab --destination 2 --file ack.hl7");
    list.add(Topic::Workspace, "environment", listEnvironment,
             "List or set the environment variables that scripts ask for")
        .option("--set", "NAME", "Save a value for this variable in the workspace")
        .option("--value-file", "FILE", "That value")
        .option("--remove", "NAME", "Remove the saved value (repeatable)")
        .example("environment --set WARD --value-file ward.txt");
    list.add(Topic::Workspace, "consent", listConsents,
             "List or allow the code that can reach outside an isolated workspace")
        .option("--give", "NAME", "Allow this entry from its next deployment (repeatable)")
        .option("--withdraw", "NAME", "No longer allow it (repeatable)")
        .example("consent");
}

} // namespace millrace::commands
