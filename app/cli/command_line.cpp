// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/command_line.h"

#include "app/cli/as4_requests.h"
#include "app/cli/broker_requests.h"
#include "app/cli/commands/table_layouts.h"
#include "app/cli/index_requests.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QStandardPaths>

// CLI11 is slow to compile, so no other file includes it.
#include <CLI/CLI.hpp>

#include <limits>

namespace millrace {

namespace {

// The positional arguments of a command. They are taken from CLI11's leftovers, because its own
// positionals would split a file name such as "[a,b]" into a list.
struct Operands
{
    const char *usage = "";
    int min = 0;
    int max = 0;
};

constexpr Operands fileList{" FILE...", 1, std::numeric_limits<int>::max()};

// Adds options to one command.
struct OptionBuilder
{
    // An option takes one value each time. It may have several only if `help` says "(repeatable)".
    OptionBuilder option(const char *name, const char *valueName, const char *help) const
    {
        app->add_option(name)->description(help)->type_name(valueName)->take_all();
        return *this;
    }

    OptionBuilder flag(const char *name, const char *help) const
    {
        app->add_flag(name)->description(help)->take_all();
        return *this;
    }

    OptionBuilder exclusive(const char *first, const char *second) const
    {
        app->get_option(first)->excludes(app->get_option(second));
        return *this;
    }

    // Makes all the other options that the command has so far, except for those of dataDir(),
    // depend on a new one or exclude it.
    enum class Earlier { NeedIt, ExcludeIt };
    OptionBuilder mode(const char *name, const char *valueName, const char *help,
                       Earlier earlier) const
    {
        const std::vector<CLI::Option *> others = app->get_options();
        option(name, valueName, help);
        for (CLI::Option *other : others) {
            if (other == app->get_help_ptr() || other->check_lname("data-dir")
                || other->check_lname("key-file"))
                continue;
            if (earlier == Earlier::NeedIt)
                other->needs(app->get_option(name));
            else
                other->excludes(app->get_option(name));
        }
        return *this;
    }

    OptionBuilder dataDir() const
    {
        return option("--data-dir", "DIR", "The workspace folder")
            .option("--key-file", "FILE", "The workspace key, if it is kept outside that folder");
    }
    OptionBuilder channel() const { return option("--channel", "NAME", "The channel (required)"); }
    OptionBuilder alias() const { return option("--alias", "NAME", "The certificate (required)"); }

    OptionBuilder allow() const
    {
        return option("--allow", "KIND",
                      "Let scripts use files, network, processes or jvm (repeatable)");
    }

    OptionBuilder channelOrEdited() const
    {
        return option("--channel", "NAME", "A channel of the workspace")
            .option("--channel-file", "FILE", "An edited version of a channel of the workspace")
            .exclusive("--channel", "--channel-file");
    }

    OptionBuilder destinations() const
    {
        return option("--destination", "N", "Only this destination (repeatable)");
    }

    OptionBuilder field() const
    {
        return option("--field", "PATH=VALUE",
                      "Messages with this value, as in PID-5.1=Smith (repeatable)");
    }

    OptionBuilder selection() const
    {
        app->footer("Select messages by --id, by filters, or by --all.\n"
                    "TIME is ISO 8601, such as 2026-11-30 or 2026-11-30T08:00:00Z.");
        return channel()
            .option("--id", "N", "The message with this ID (repeatable)")
            .option("--since", "N", "Messages with this ID or a higher one")
            .option("--status", "STATUS", "Messages with this status (repeatable)")
            .option("--connector", "N", "Apply filters to this connector (repeatable)")
            .option("--from", "TIME", "Messages received at or after this time")
            .option("--before", "TIME", "Messages received before this time")
            .option("--text", "TEXT", "Messages that contain this text")
            .field()
            .flag("--all", "All messages");
    }

    CLI::App *app;
};

class UsageFormatter final : public CLI::Formatter
{
public:
    explicit UsageFormatter(std::string usage) : m_usage(std::move(usage)) {}

    std::string make_usage(const CLI::App *, std::string) const override
    {
        return "Usage: millrace " + m_usage + "\n";
    }

private:
    std::string m_usage;
};

Error usageError(const QString &text)
{
    return {ErrorCode::Invalid, text};
}

// Returns the arguments in the reverse order that CLI11 expects.
std::vector<std::string> toCliArguments(const QStringList &arguments)
{
    std::vector<std::string> result;
    for (const QString &argument : arguments) {
        // Given "--name=", CLI11 would take the next argument instead of the empty value.
        if (argument.startsWith(u"--") && argument.indexOf(u'=') == argument.size() - 1) {
            result.push_back(argument.chopped(1).toStdString());
            result.emplace_back();
        } else {
            result.push_back(argument.toStdString());
        }
    }
    return {result.rbegin(), result.rend()};
}

// Copies the options and positional arguments of the program or of its command into `line`.
Result<void> collectArguments(const CLI::App &app, CommandLine &line)
{
    for (const CLI::Option *option : app.get_options()) {
        const QString name = QString::fromStdString(option->get_name());
        for (const std::string &value : option->results())
            line.options[name] << QString::fromStdString(value);
        // CLI11 records "true" for a flag without a value.
        const QStringList values = line.values(name);
        if (option->get_expected_max() == 0 && values.count(u"true"_s) != values.size())
            return usageError(u"%1 takes no value; omit it to turn it off"_s.arg(name));
        const bool isRepeatable = option->get_description().ends_with("(repeatable)");
        if (!isRepeatable && values.count(values.value(0)) != values.size())
            return usageError(u"%1 can be given only once"_s.arg(name));
    }
    const bool isCommand = app.get_parent() != nullptr;
    for (const std::string &leftover : app.remaining()) {
        const QString argument = QString::fromStdString(leftover);
        if (argument.startsWith(u"--")) {
            const QString text = u"unknown option "_s + argument.section(u'=', 0, 0);
            return usageError(isCommand ? u"%1 of %2"_s.arg(text, line.command) : text);
        }
        if (!isCommand)
            return usageError(u"unknown command \"%1\""_s.arg(argument));
        line.files << argument;
    }
    return {};
}

class CommandParser
{
public:
    CommandParser();

    Result<CommandLine> parse(const QStringList &arguments);
    QString help(const QString &command) const;

private:
    struct Definition
    {
        const CLI::App *app = nullptr;
        Operands operands;
    };

    OptionBuilder add(const char *name, const char *help, Operands operands = {});
    void addChannelCommands();
    void addMessageCommands();
    void addWorkspaceCommands();
    void addCertificateCommands();
    void addPublisherCommands();
    void addJavaCommands();
    void addTestPeerCommands();
    void addHistoryCommands();
    QString selectedCommand() const;
    Result<void> checkRequirements(const CommandLine &line) const;

    CLI::App m_app{"Runs Open Integration Engine channels. Without a command, opens the UI.",
                   "millrace"};
    std::map<QString, Definition> m_commands;
};

CommandParser::CommandParser()
{
    m_app.allow_extras()->require_subcommand(0, 1)->group("Commands");
    m_app.formatter(std::make_shared<UsageFormatter>("[COMMAND] [OPTIONS]"));
    OptionBuilder{&m_app}
        .dataDir()
        .option("--ssh", "HOST", "Attach the UI to the engine on another machine")
        .option("--remote-program", "COMMAND", "How to run Millrace there as the engine's user")
        .flag("--version", "Print the version and exit");

    add("serve", "Run the engine without the UI")
        .option("--deploy", "FILE", "Import this trusted file and deploy it (repeatable)")
        .flag("--deploy-all", "Deploy every enabled channel, including imported ones")
        .flag("--log-confidential", "Also log error details, which may contain patient data")
        .option("--log-format", "FORMAT", "text (the default) or json, with one object per line")
        .option("--metrics", "[ADDRESS:]PORT",
                "Serve /metrics and /healthz; on 127.0.0.1 by default")
        .flag("--keep-going", "Keep running if an import or deployment fails")
        .option("--broker-port", "N", "Start the embedded broker on this port; 0 selects one")
        .option("--max-frame-bytes", "N", "The size limit of a received frame")
        .flag("--standby", "Wait, and take over when the engine on the same database fails")
        .exclusive("--standby", "--deploy")
        .exclusive("--standby", "--deploy-all")
        .option("--database", "URL", "Keep a new workspace in postgresql://user@host/name");
    add("relay", "Connect standard input and output to the running engine, for --ssh");
    addChannelCommands();
    addMessageCommands();
    addWorkspaceCommands();
    addCertificateCommands();
    addPublisherCommands();
    addJavaCommands();
    addTestPeerCommands();
    add("broker", "Inspect or administer the embedded broker",
        {" ACTION [ARGUMENT...]", 1, fileList.max})
        .app->footer("Actions:\n  " + brokerActionHelp().join(u"\n  "_s).toStdString()
                     + "\n\nADDRESS is queue://NAME or topic://NAME. TARGET is an ADDRESS or the "
                       "ID of a subscription.\n"
                       "With keep, messages move to the dead message queue, queue://mq.sys.dmq.");
    add("as4", "Configure AS4, or inspect and control its transfers",
        {" ACTION [ARGUMENT...]", 1, fileList.max})
        .app->footer("Actions:\n  " + as4ActionHelp().join(u"\n  "_s).toStdString()
                     + "\n\nTransfers are filtered by direction, state, profile, before (an ID) "
                       "and limit.");
    add("index", "List, enable or disable the search indexes of channels",
        {" ACTION [CHANNEL]", 1, fileList.max})
        .app->footer("Actions:\n  " + indexActionHelp().join(u"\n  "_s).toStdString()
                     + "\n\nA running engine builds an index in the background. Otherwise, enable "
                       "waits until it is built.");
    addHistoryCommands();
    add("version", "Print the versions of Millrace, Qt and SQLite");
    add("help", "List the commands, or describe one", {" [COMMAND]", 0, 1});
    for (const QString &name : commands::commandsWithTables()) {
        OptionBuilder{m_app.get_subcommand(name.toStdString())}.flag(
            "--json", "Print JSON instead of a table, even on a terminal");
    }

    // Set last, because commands inherit the footer when they are added.
    m_app.footer("Run \"millrace help COMMAND\" for the options of a command.\n\n"
                 "Exit codes: 0 success, 1 failure, 2 incorrect usage, 3 deployment failed,\n"
                 "4 workspace in use, 5 no engine is running");
}

OptionBuilder CommandParser::add(const char *name, const char *help, Operands operands)
{
    CLI::App *app = m_app.add_subcommand(name, help);
    app->formatter(
        std::make_shared<UsageFormatter>(std::string(name) + " [OPTIONS]" + operands.usage));
    m_commands[QString::fromLatin1(name)] = {app, operands};
    return OptionBuilder{app}.dataDir();
}

void CommandParser::addChannelCommands()
{
    add("status", "Print channel states and lifetime statistics")
        .flag("--threads", "Print the engine's threads instead");
    add("import", "Import channels, alerts, scripts or code templates", fileList)
        .flag("--replace", "Replace channels that have the same ID, or existing parts")
        .option("--into", "NAME", "Import connectors, filters or transformers into this channel")
        .option("--destination", "N", "With --into: the destination that gets the steps")
        .flag("--response", "With --destination: import as its response transformer")
        .option("--accept", "PART",
                "Apply changes that affect other channels: code-templates, global-scripts, "
                "configuration-map, alerts, settings, pruner, resources, all of these, or "
                "script-permissions (repeatable)");
    add("export", "Print a channel as XML").channel();
    add("deploy", "Deploy a channel").channel();
    add("undeploy", "Undeploy a channel").channel();
    add("redeploy", "Undeploy all channels and deploy the enabled ones");
    add("start", "Start a channel or destination")
        .channel()
        .option("--destination", "N", "Start only this destination");
    add("stop", "Stop a channel or destination")
        .channel()
        .option("--destination", "N", "Stop only this destination; it must have a queue");
    add("pause", "Stop a channel's source connector").channel();
    add("halt", "Stop a channel, interrupting its messages").channel();
    add("connector-action", "List or run a connector's actions, such as test-connection",
        {" [ACTION [ANSWER...]]", 0, std::numeric_limits<int>::max()})
        .channel()
        .option("--connector", "N", "The connector; the source is 0 (required)")
        .flag("--save", "Save the settings that the action fills in");
    add("queues", "Print the queues with their last errors and next attempts");
    add("retry", "Make a destination's queue try again now")
        .channel()
        .option("--destination", "N", "The destination (required)");
    add("readdress", "List the queues that still use a former address")
        .channel()
        .option("--destination", "N", "Send this destination's queue to its current address");
    add("clear-statistics", "Reset a channel's current statistics")
        .channel()
        .option("--connector", "N", "Only this connector (repeatable)")
        .option("--status", "STATUS", "Only this status (repeatable)")
        .flag("--lifetime", "Reset the lifetime statistics too");
}

void CommandParser::addMessageCommands()
{
    add("send", "Send a file or standard input to a channel", {" FILE|-", 1, 1})
        .channel()
        .destinations()
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)");
    add("preview", "Run a channel on messages without deploying it, and print the results",
        {" MESSAGE...", 1, std::numeric_limits<int>::max()})
        .option("--channel-file", "FILE", "The channel, which need not be imported")
        .option("--channel", "NAME", "A channel of the workspace")
        .option("--source-map", "KEY=VALUE", "Add a source map entry (repeatable)")
        .option("--reply", "N=REPLY",
                "How destination N is answered: ack, nack, timeout or @FILE (repeatable)")
        .allow()
        .option("--timeout", "SECONDS", "The time limit of each script (default: 2)")
        .flag("--values", "Print the values of each line to standard error");
    add("test", "Run the saved tests of all channels, or of one")
        .channelOrEdited()
        .option("--folder", "DIR", "Test these plain files; by default, those at or above here")
        .exclusive("--folder", "--data-dir")
        .option("--junit", "FILE", "Also write the results as JUnit XML")
        .allow();
    add("check-history", "Run a channel over its stored messages and print what changes")
        .channelOrEdited()
        .option("--last", "N", "The number of messages (default: 1000)")
        .option("--ignore", "RULE", "Ignore these fields, such as MSH-7 (repeatable)")
        .allow();
    add("messages", "Print stored messages")
        .channel()
        .option("--id", "N", "Only the message with this ID")
        .option("--since", "N", "Start at this ID")
        .field()
        .flag("--warnings", "Only messages that have a warning")
        .exclusive("--id", "--warnings")
        .exclusive("--id", "--since")
        .exclusive("--id", "--field");
    add("trace", "Print the path of a message through all channels")
        .channel()
        .option("--id", "N", "The message ID (required)");
    add("attachment", "Write an attachment to standard output")
        .channel()
        .option("--id", "N", "The message ID (required)")
        .option("--attachment", "ID", "The ID that \"messages\" prints (required)");
    add("reprocess", "Reprocess stored messages")
        .selection()
        .destinations()
        .flag("--overwrite", "Replace the messages instead of adding new ones");
    add("delete-messages", "Delete stored messages")
        .selection()
        .destinations()
        .flag("--dry-run", "Only count the undelivered messages that would be deleted")
        .flag("--restart", "With --all: stop and restart a running channel")
        .flag("--clear-statistics", "With --all: reset the statistics too");
    add("export-messages", "Export messages to a file, or content to a folder", {" PATH", 1, 1})
        .selection()
        .flag("--include-credentials", "Do not mask headers such as Authorization")
        .option("--content", "TYPE", "Export only this content, such as raw or encoded")
        .option("--name", "PATTERN", "With --content: the file name pattern")
        .option("--archive", "FORMAT", "Write an archive: zip, tar.gz or tar.bz2")
        .option("--password-file", "FILE", "With --archive zip: encrypt with this password");
    add("import-messages", "Import exported messages from files, folders or archives", fileList)
        .channel()
        .option("--password-file", "FILE", "The password of encrypted ZIP files");
}

void CommandParser::addWorkspaceCommands()
{
    add("backup", "Back up the workspace and its messages to a new folder", {" FOLDER", 1, 1});
    add("restore", "Create the workspace from a backup", {" FOLDER", 1, 1})
        .option("--database", "URL", "Restore into postgresql://user@host/name");
    add("compact", "Shrink the database while no engine is running");
    add("check", "Verify the database and every stored message");
    add("export-key", "Write the workspace key to a new file", {" FILE", 1, 1});
    add("rotate-key", "Encrypt a stopped workspace with a new key");
    add("prune", "Run the Data Pruner now").flag("--halt", "Stop the current run instead");
    add("pruner-settings", "Change and print the Data Pruner's settings")
        .flag("--enable", "Enable scheduled pruning")
        .flag("--disable", "Disable scheduled pruning")
        .option("--schedule", "CRON", "The schedule, as a Quartz cron expression")
        .option("--block-size", "N", "The number of messages to prune at a time")
        .option("--archive", "FOLDER", "Archive messages here before pruning them")
        .flag("--no-archive", "Do not archive messages")
        .option("--event-days", "N", "Prune events older than this many days")
        .flag("--keep-events", "Do not prune events")
        .exclusive("--enable", "--disable")
        .exclusive("--archive", "--no-archive")
        .exclusive("--event-days", "--keep-events");
    add("events", "Print the event log")
        .option("--level", "LEVEL", "The minimum level: INFORMATION, WARNING or ERROR")
        .option("--since", "TIME", "The earliest time, such as 2026-11-30T08:00:00Z")
        .option("--before", "TIME", "Only events before this time")
        .option("--outcome", "OUTCOME", "SUCCESS or FAILURE")
        .option("--text", "TEXT", "Only events whose name or attributes contain this text")
        .option("--export", "FILE", "Write the events to this CSV file instead");
    add("alerts", "Print or change alerts")
        .option("--export", "NAME", "Print this alert as XML")
        .option("--enable", "NAME", "Enable this alert (repeatable)")
        .option("--disable", "NAME", "Disable this alert (repeatable)")
        .option("--remove", "NAME", "Remove this alert (repeatable)")
        .exclusive("--export", "--enable")
        .exclusive("--export", "--disable")
        .exclusive("--export", "--remove");
    add("settings", "Print or change the workspace settings")
        .option("--set", "NAME=VALUE", "Change a setting (repeatable)")
        .flag("--send-test-email", "Send an email to smtpFrom with the saved settings");
}

void CommandParser::addCertificateCommands()
{
    add("certificates", "Print the certificate store");
    add("import-certificate", "Import PEM files, or a DER, PKCS #12 or JKS file", fileList)
        .alias()
        .option("--password-file", "FILE", "The password, then any key password on a second line")
        .option("--key-name", "NAME", "The private key to import, if there are several")
        .flag("--replace", "Replace the certificate that has this alias");
    add("create-certificate", "Create a self-signed certificate for development")
        .alias()
        .option("--host", "NAME", "A host name or address instead of localhost (repeatable)");
    add("export-certificate", "Print a certificate as PEM, without its key").alias();
    add("remove-certificate", "Remove a certificate and its key").alias();
}

void CommandParser::addPublisherCommands()
{
    using enum OptionBuilder::Earlier;
    add("publish", "Publish files or standard input as documents, in this order", fileList)
        .option("--type", "NAME", "The document type (required)")
        .option("--to", "CLIENT", "Deliver to this client instead of all subscribers");
    add("document-types", "Print or change the publisher's document types")
        .option("--format", "FORMAT", "xml (the default), json or text")
        .option("--schema", "FILE", "An XSD or a JSON Schema; empty for none")
        .option("--storage", "TYPE", "guaranteed (the default) or volatile")
        .option("--time-to-live", "SECONDS", "How long the broker keeps a document; 0 is forever")
        .option("--connection", "NAME", "The connection instead of local")
        .mode("--save", "NAME", "Add or change this type", NeedIt)
        .mode("--remove", "NAME", "Remove this type", ExcludeIt);
    add("publish-connections", "Print or change the brokers that the publisher uses")
        .option("--url", "URL", "amqp://host[:port] or amqps://host[:port]")
        .option("--user", "NAME", "The user")
        .option("--password-file", "FILE", "The password")
        .option("--certificate", "ALIAS", "Trust only this entry of the certificate store")
        .option("--capacity", "N", "The number of documents that the outbound store holds")
        .option("--batch-size", "N", "The number of documents to send at a time")
        .mode("--save", "NAME", "Add or change this connection", NeedIt)
        .mode("--remove", "NAME", "Remove this connection", ExcludeIt);
    add("outbound-store", "Print the state of the publisher's connections, or their documents")
        .option("--after", "N", "Only documents with a higher number")
        .option("--limit", "N", "The number of documents (default: 100)")
        .mode("--show", "N", "Print the content of this document", ExcludeIt)
        .mode("--connection", "NAME", "List the documents of this connection", NeedIt);
    add("publish-audit", "Print the publisher's audit log, or act on an entry")
        .option("--status", "STATUS", "Only this status, such as STATUS_TOO_MANY_TRIES")
        .option("--type", "NAME", "Only this document type")
        .option("--before", "ENTRY", "Only older entries")
        .option("--limit", "N", "The number of entries (default: 100)")
        .flag("--resubmit-all", "Publish all parked documents again, in order")
        .mode("--show", "ENTRY", "Print the document of this entry", ExcludeIt)
        .mode("--resubmit", "ENTRY", "Publish the document of this entry again", ExcludeIt)
        .mode("--delete", "ENTRY", "Delete the document of this entry", ExcludeIt);
}

void CommandParser::addJavaCommands()
{
    add("resources", "Print the resources and their JAR files");
    add("add-resource", "Add a folder of JAR files as a resource")
        .option("--name", "NAME", "The resource (required)")
        .option("--directory", "DIR", "The folder (required)")
        .option("--description", "TEXT", "Notes about the resource")
        .flag("--no-subdirectories", "Do not search subdirectories")
        .flag("--global-scripts", "Include the libraries with global scripts")
        .flag("--parent-first", "Prefer installed libraries to those of the resource")
        .flag("--replace", "Replace the resource that has this name");
    add("remove-resource", "Remove a resource, but not its files")
        .option("--name", "NAME", "The resource (required)");
    add("java", "Print or change a channel's Java setting and resources")
        .channel()
        .option("--mode", "MODE", "automatic, built-in or jvm")
        .option("--add-resource", "NAME", "Use this resource (repeatable)")
        .option("--remove-resource", "NAME", "Stop using this resource (repeatable)");
}

void CommandParser::addTestPeerCommands()
{
    add("test-send", "Send a file to any MLLP or HTTP server and print the reply",
        {" [FILE|-]", 0, 1})
        .option("--to", "ADDRESS", "HOST:PORT for MLLP, or a URL (required)")
        .option("--method", "METHOD", "The HTTP method instead of POST")
        .option("--header", "'NAME: VALUE'", "Add an HTTP header (repeatable)")
        .option("--timeout", "MS", "How long to wait for a connection or reply; 10000 by default");
    add("test-listen", "Receive MLLP or HTTP messages and print them, one JSON object per line")
        .option("--port", "N", "The port (required)")
        .option("--host", "ADDRESS", "The local address instead of 127.0.0.1")
        .flag("--http", "Accept HTTP instead of MLLP")
        .option("--reply", "KIND", "ack (the default), nack, reject, none or drop")
        .option("--reply-file", "FILE", "Reply with the content of this file")
        .option("--delay", "MS", "Wait before replying or dropping the connection")
        .option("--count", "N", "Exit after this many messages")
        .exclusive("--reply", "--reply-file");
}

void CommandParser::addHistoryCommands()
{
    add("history", "List, compare or restore revisions")
        .option("--channel", "NAME", "The revisions of this channel, which may be deleted")
        .option("--library", "NAME", "The revisions of this code template library")
        .flag("--global-scripts", "The revisions of the global scripts")
        .option("--diff", "N", "Print the changes since this revision")
        .option("--to", "N", "With --diff: up to this revision instead of the newest")
        .option("--revert", "N", "Save this revision as a new one")
        .flag("--clear", "Delete the revisions")
        .exclusive("--channel", "--library")
        .exclusive("--channel", "--global-scripts")
        .exclusive("--library", "--global-scripts")
        .exclusive("--diff", "--revert")
        .exclusive("--diff", "--clear")
        .exclusive("--revert", "--clear");
    add("folder", "Synchronize the workspace with a folder of plain files")
        .option("--link", "DIR", "Keep the files in this folder from now on")
        .flag("--unlink", "Stop synchronizing, and leave the files")
        .option("--take", "ITEM", "Replace this item with its version in the files")
        .option("--keep", "ITEM", "Replace the files of this item with the workspace's version");
}

QString CommandParser::selectedCommand() const
{
    const std::vector<CLI::App *> selected = m_app.get_subcommands();
    return selected.empty() ? QString() : QString::fromStdString(selected.front()->get_name());
}

Result<CommandLine> CommandParser::parse(const QStringList &arguments)
{
    CommandLine line;
    try {
        m_app.parse(toCliArguments(arguments));
    } catch (const CLI::CallForHelp &) {
        line.command = u"help"_s;
        if (const QString topic = selectedCommand(); !topic.isEmpty())
            line.files << topic;
        return line;
    } catch (const CLI::ParseError &error) {
        return usageError(QString::fromUtf8(error.what()));
    }

    line.command = selectedCommand();
    Result<void> state = collectArguments(m_app, line);
    if (state && !line.command.isEmpty()) {
        state = collectArguments(*m_commands.at(line.command).app, line);
        if (state)
            state = checkRequirements(line);
    }
    if (!state)
        return state.error();
    if (line.has(u"--version"_s))
        line.command = u"version"_s;
    return line;
}

Result<void> CommandParser::checkRequirements(const CommandLine &line) const
{
    const auto &[app, operands] = m_commands.at(line.command);
    if (line.files.size() < operands.min) {
        const bool isAction = QByteArrayView(operands.usage).startsWith(" ACTION");
        return usageError(
            u"%1 needs %2"_s.arg(line.command, isAction ? u"an action"_s : u"a file"_s));
    }
    if (line.files.size() > operands.max) {
        return usageError(
            u"%1: \"%2\" is one argument too many"_s.arg(line.command, line.files[operands.max]));
    }
    const CLI::Option *channel = app->get_option_no_throw("--channel");
    if (channel && channel->get_description().ends_with("(required)")
        && line.value(u"--channel"_s).isEmpty())
        return usageError(u"%1 needs --channel NAME"_s.arg(line.command));
    if (app->get_option_no_throw("--alias") && line.value(u"--alias"_s).isEmpty())
        return usageError(u"%1 needs --alias NAME"_s.arg(line.command));
    if (line.command == u"help" && !line.files.isEmpty() && !m_commands.contains(line.files[0]))
        return usageError(u"unknown command \"%1\""_s.arg(line.files[0]));
    return {};
}

QString CommandParser::help(const QString &command) const
{
    const auto found = m_commands.find(command);
    const CLI::App &app = found == m_commands.end() ? m_app : *found->second.app;
    return QString::fromStdString(app.help()).trimmed();
}

} // namespace

QString CommandLine::value(const QString &option) const
{
    const auto found = options.find(option);
    return found == options.end() ? QString() : found->second.last();
}

QStringList CommandLine::values(const QString &option) const
{
    const auto found = options.find(option);
    return found == options.end() ? QStringList() : found->second;
}

Result<qint64> CommandLine::number(const QString &option, std::optional<qint64> defaultValue,
                                   qint64 lowest, qint64 highest) const
{
    if (!has(option) && defaultValue)
        return *defaultValue;
    if (!has(option))
        return usageError(u"%1 needs %2 N"_s.arg(command, option));
    bool isNumber = false;
    const qint64 given = value(option).toLongLong(&isNumber);
    if (isNumber && given >= lowest && given <= highest)
        return given;
    const QString range = highest == std::numeric_limits<qint64>::max()
        ? u"of at least %1"_s.arg(lowest)
        : u"from %1 to %2"_s.arg(lowest).arg(highest);
    return usageError(u"%1 takes a number %2, not \"%3\""_s.arg(option, range, value(option)));
}

Result<CommandLine> parseCommandLine(const QStringList &arguments)
{
    Result<CommandLine> line = CommandParser().parse(arguments);
    if (!line)
        return line;
    const QString folder = line->has(u"--data-dir"_s)
        ? line->value(u"--data-dir"_s)
        : QStandardPaths::writableLocation(QStandardPaths::AppLocalDataLocation);
    if (folder.isEmpty())
        return usageError(u"--data-dir is empty"_s);
    if (line->has(u"--key-file"_s) && line->value(u"--key-file"_s).isEmpty())
        return usageError(u"--key-file is empty"_s);
    if (line->has(u"--ssh"_s)
        && (!line->command.isEmpty() || line->has(u"--key-file"_s)
            || line->value(u"--ssh"_s).isEmpty()))
        return usageError(
            u"--ssh takes a host and opens the UI, without a command or --key-file"_s);
    if (line->has(u"--remote-program"_s) && !line->has(u"--ssh"_s))
        return usageError(u"--remote-program requires --ssh"_s);
    line->dataDir = QDir::cleanPath(QDir::current().absoluteFilePath(folder));
    return line;
}

QString helpText(const QString &command)
{
    return CommandParser().help(command);
}

} // namespace millrace
