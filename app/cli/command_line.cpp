// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/command_line.h"

#include "app/cli/commands/commands.h"
#include "app/cli/output/table_layouts.h"
#include "app/cli/workspace_folder.h"
#include "engine/base/literals.h"
#include "engine/script/near_miss.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

// CLI11 is slow to compile, so no other file includes it.
#include <CLI/CLI.hpp>

#include <array>
#include <limits>

namespace millrace {

namespace {

class UsageFormatter final : public CLI::Formatter
{
public:
    explicit UsageFormatter(std::string usage) : m_usage(std::move(usage)) {}

    std::string make_usage(const CLI::App *, std::string) const override
    {
        return "Usage: millrace " + m_usage + "\n";
    }

    // Which options exclude each other is said when they are combined.
    std::string make_option_opts(const CLI::Option *option) const override
    {
        const std::string text = CLI::Formatter::make_option_opts(option);
        return text.substr(0, std::min(text.find(" Needs:"), text.find(" Excludes:")));
    }

    std::string make_option_desc(const CLI::Option *option) const override
    {
        std::string text = option->get_description();
        for (const CLI::Option *needed : option->get_needs()) {
            text[0] = char(std::tolower(text[0]));
            text.insert(0, "With " + needed->get_name() + ": ");
        }
        return text;
    }

private:
    std::string m_usage;
};

constexpr int overviewColumn = 23; // Where the descriptions of commands begin.

// Wraps at 80 columns. The description in a list continues in its own column.
QString wrappedHelp(const QString &text)
{
    constexpr qsizetype width = 80;
    static const QRegularExpression term(uR"(^  \S.{0,45}? {2,}|^ *)"_s);
    static const QRegularExpression breakInSentence(
        uR"((?m)^(?!Usage)(\S.{79,}[^.:\n])\n(?=\S))"_s);

    QStringList lines;
    for (QString line : QString(text).replace(breakInSentence, u"\\1 "_s).split(u'\n')) {
        const qsizetype indent = term.match(line).capturedLength();
        while (line.size() > width) {
            const qsizetype space = line.lastIndexOf(u' ', width);
            if (space <= indent)
                break;
            lines << line.first(space);
            line.replace(0, space + 1, QString(indent, u' '));
        }
        lines << line;
    }
    return lines.join(u'\n');
}

Error usageError(const QString &text)
{
    return {ErrorCode::Invalid, text};
}

QString parseErrorText(const CLI::ParseError &error)
{
    static const QRegularExpression noValue(uR"(^(\S+): \d+ required (.+) missing$)"_s);
    static const QRegularExpression excludes(uR"(^(\S+) excludes (\S+)$)"_s);
    return QString::fromUtf8(error.what())
        .replace(noValue, u"\\1 needs a value, as in \\1 \\2"_s)
        .replace(excludes, u"\\1 excludes \\2; leave one of them out"_s);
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

Error unknownCommand(const CLI::App &program, const QString &name)
{
    QStringList names;
    for (const CLI::App *command : program.get_subcommands({}))
        names << QString::fromStdString(command->get_name());
    return usageError(u"unknown command \"%1\"%2"_s.arg(name, suggestionFor(name, names)));
}

// Copies the options and positional arguments of the program or of its command into `line`.
Result<void> collectArguments(const CLI::App &app, CommandLine &line)
{
    QStringList names;
    for (const CLI::Option *option : app.get_options()) {
        const QString name = QString::fromStdString(option->get_name());
        names << name;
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
            const QString name = argument.section(u'=', 0, 0);
            return usageError(u"unknown option %1%2%3"_s.arg(
                name, isCommand ? u" of %1"_s.arg(line.command) : QString(),
                suggestionFor(name, names)));
        }
        // Without a command, the window opens files. A mistyped command has no dot or slash.
        const bool isFile = argument.contains(u'.') || argument.contains(u'/');
        if (!isCommand && !(isFile && line.command.isEmpty() && QFileInfo(argument).isFile()))
            return unknownCommand(app, argument);
        line.files << argument;
    }
    return {};
}

class CommandParser final : public CommandList
{
public:
    CommandParser();

    Result<CommandLine> parse(const QStringList &arguments);
    QString help(const QString &command) const;
    QString overview() const;

    struct Definition
    {
        const CLI::App *app = nullptr;
        Operands operands;
        CommandFunction function;
        CommandDetails details = {};
    };
    // Returns null for an unknown command.
    const Definition *find(const QString &command) const
    {
        const auto found = m_commands.find(command);
        return found == m_commands.end() ? nullptr : &found->second;
    }

private:
    OptionBuilder add(Topic topic, const char *name, CommandFunction function, const char *help,
                      Operands operands) override;
    QString selectedCommand() const;
    QString firstSteps() const;
    Result<void> takeChannelOperands(CommandLine &line) const;
    Result<void> checkRequirements(const CommandLine &line) const;

    CLI::App m_app{"Runs Open Integration Engine channels. Without a command, opens the UI.",
                   "millrace"};
    std::map<QString, Definition> m_commands;
};

CommandParser::CommandParser()
{
    m_app.allow_extras()->require_subcommand(0, 1);
    m_app.formatter(std::make_shared<UsageFormatter>("[COMMAND] [OPTIONS]"));
    m_app.get_formatter()->column_width(overviewColumn);
    OptionBuilder{&m_app}.dataDir().ssh().flag("--version", "Print the version and exit");

    commands::addServeCommands(*this);
    commands::addRelayCommands(*this);
    commands::addChannelControlCommands(*this);
    commands::addChannelCommands(*this);
    commands::addImportCommands(*this);
    commands::addWorkspaceCommands(*this);
    commands::addLookupCommands(*this);
    commands::addConnectorActionCommands(*this);
    commands::addMessageReportCommands(*this);
    commands::addEndpointCommands(*this);
    commands::addReportCommands(*this);
    commands::addWarningCommands(*this);
    commands::addMessageJobCommands(*this);
    commands::addPreviewCommands(*this);
    commands::addTestingCommands(*this);
    commands::addFhirCommands(*this);
    commands::addTestPeerCommands(*this);
    commands::addEventCommands(*this);
    commands::addHistoryCommands(*this);
    commands::addJavaCommands(*this);
    commands::addCertificateCommands(*this);
    commands::addStorageCommands(*this);
    commands::addPrunerCommands(*this);
    commands::addBrokerCommands(*this);
    commands::addPublishCommands(*this);
    commands::addAs4Commands(*this);
    commands::addExampleCommands(*this);
    commands::addOieCommands(*this);
    commands::addAboutCommands(*this);
    for (const QString &name : commands::commandsWithJson()) {
        OptionBuilder{m_app.get_subcommand(name.toStdString())}.flag(
            "--json", "Print JSON even on a terminal");
    }

    // Set last, because commands inherit the footer when they are added.
    m_app.footer("Run \"millrace help COMMAND\" for the options of a command.\n\n"
                 "Exit codes: 0 success, 1 failure, 2 incorrect usage, 3 deployment failed,\n"
                 "4 workspace in use, 5 no engine is running");
}

OptionBuilder CommandParser::add(Topic topic, const char *name, CommandFunction function,
                                 const char *help, Operands operands)
{
    constexpr std::array topics{"Engine commands",  "Channel commands",
                                "Queue commands",   "Message commands",
                                "Test commands",    "Workspace commands",
                                "Java commands",    "Certificate commands",
                                "Storage commands", "Broker, publisher and AS4 commands",
                                "Other commands",   ""};
    CLI::App *app = m_app.add_subcommand(name, help)->group(topics.at(size_t(topic)));
    app->formatter(
        std::make_shared<UsageFormatter>(std::string(name) + " [OPTIONS]" + operands.usage));
    Definition &definition = m_commands[QString::fromLatin1(name)] = {app, operands, function};
    const OptionBuilder options = OptionBuilder{app, &definition.details}.dataDir();
    return std::holds_alternative<ServiceCommand>(function) ? options.ssh() : options;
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
        return usageError(parseErrorText(error));
    }

    line.command = selectedCommand();
    Result<void> state = collectArguments(m_app, line);
    if (state && !line.command.isEmpty()) {
        state = collectArguments(*m_commands.at(line.command).app, line);
        if (state)
            state = takeChannelOperands(line);
        if (state)
            state = checkRequirements(line);
    }
    if (!state)
        return state.error();
    if (line.has(u"--version"_s))
        line.command = u"version"_s;
    return line;
}

// If a command has no other operands, `messages ADT` can only mean `messages --channel ADT`.
Result<void> CommandParser::takeChannelOperands(CommandLine &line) const
{
    const Definition &command = m_commands.at(line.command);
    const CLI::Option *channel = command.app->get_option_no_throw("--channel");
    if (!channel || command.operands.max > 0 || line.files.isEmpty())
        return {};

    QStringList &names = line.options[u"--channel"_s];
    names += std::exchange(line.files, {});
    if (names.size() > 1 && !channel->get_description().ends_with("(repeatable)")) {
        return usageError(
            u"%1 takes one channel, so \"%2\" is one argument too many. Put a name with spaces in quotes"_s
                .arg(line.command, names[1]));
    }
    for (const CLI::Option *other : channel->get_excludes()) {
        if (other->count() > 0) {
            return usageError(u"%1 takes either a channel or %2"_s.arg(
                line.command, QString::fromStdString(other->get_name())));
        }
    }
    return {};
}

Result<void> CommandParser::checkRequirements(const CommandLine &line) const
{
    const auto &[app, operands, function, details] = m_commands.at(line.command);
    if (line.files.size() < operands.min) {
        const QString usage = QString::fromLatin1(operands.usage).trimmed();
        const QString text = u"%1 needs %2"_s.arg(line.command,
                                                  usage.startsWith(u"FILE") ? u"a file"_s : usage);
        // The footer of such a command lists its choices.
        const bool hasChoices = usage.startsWith(u"ACTION") || usage == u"TEMPLATE"
            || usage == u"EXAMPLE";
        return usageError(
            hasChoices ? u"%1\n%2"_s.arg(
                             text, wrappedHelp(QString::fromStdString(app->get_footer()).trimmed()))
                       : text);
    }

    if (line.files.size() > operands.max) {
        const bool lacksChannel = app->get_option_no_throw("--channel")
            && !line.has(u"--channel"_s);
        return usageError(u"%1: \"%2\" is one argument too many%3"_s.arg(
            line.command, line.files[operands.max],
            lacksChannel ? u"; name the channel with --channel NAME"_s : QString()));
    }

    const CLI::Option *channel = app->get_option_no_throw("--channel");
    if (channel && channel->get_description().ends_with("(required)")
        && line.value(u"--channel"_s).isEmpty() && !line.has(u"--resume"_s)) // A job has its own.
        return usageError(u"%1 needs --channel NAME"_s.arg(line.command));

    const auto isGiven = [&line](const QString &option) { return !line.value(option).isEmpty(); };
    if (!details.alternatives.isEmpty() && std::ranges::none_of(details.alternatives, isGiven)) {
        return usageError(
            u"%1 needs %2 NAME"_s.arg(line.command, details.alternatives.join(u" NAME or "_s)));
    }
    if (app->get_option_no_throw("--alias") && line.value(u"--alias"_s).isEmpty())
        return usageError(u"%1 needs --alias NAME"_s.arg(line.command));
    if (line.command == u"help" && !line.files.isEmpty() && !m_commands.contains(line.files[0]))
        return unknownCommand(m_app, line.files[0]);
    return {};
}

// Returns the paragraphs that the overview has instead of the list of all commands.
QString CommandParser::firstSteps() const
{
    constexpr int nameWidth = overviewColumn - 2;
    QString text = u"\n\nMost used:"_s;
    for (const QString &name :
         {u"preview"_s, u"validate"_s, u"test"_s, u"import"_s, u"serve"_s, u"deploy"_s, u"status"_s,
          u"send"_s, u"messages"_s, u"reprocess"_s}) {
        text += u"\n  %1%2"_s.arg(name.leftJustified(nameWidth),
                                  QString::fromStdString(find(name)->app->get_description()));
    }
    text += u"\n\nFor example, to see what a channel does to a message, without sending it:\n"
            "    millrace preview --channel-file channel.xml message.hl7"_s;
    return text;
}

QString CommandParser::overview() const
{
    return wrappedHelp(help({}).section(u"\n\n"_s, 0, 0) + firstSteps()
                       + u"\n\nRun \"millrace help --all\" for all commands, and\n"
                         "\"millrace help COMMAND\" for the options of one."_s);
}

QString CommandParser::help(const QString &command) const
{
    const Definition *definition = find(command);
    QString text = QString::fromStdString((definition ? *definition->app : m_app).help()).trimmed();
    if (definition && definition->operands.max == 0
        && definition->app->get_option_no_throw("--channel"))
        text += u"\n\nA channel can also be named without --channel."_s;
    text = wrappedHelp(text);

    // An example stays on one line, so that it can be copied.
    if (definition && !definition->details.examples.isEmpty()) {
        text += u"\n\nExamples:"_s;
        for (const QString &example : definition->details.examples)
            text += u"\n  millrace "_s + example;
    }
    return text;
}

} // namespace

OptionBuilder OptionBuilder::option(const char *name, const char *valueName, const char *help) const
{
    app->add_option(name)->description(help)->type_name(valueName)->take_all();
    return *this;
}

OptionBuilder OptionBuilder::flag(const char *name, const char *help) const
{
    app->add_flag(name)->description(help)->take_all();
    return *this;
}

OptionBuilder OptionBuilder::choices(const char *values) const
{
    const QString option = QString::fromStdString(app->get_options().back()->get_name());
    details->choices[option] = QString::fromLatin1(values).split(u' ');
    return *this;
}

OptionBuilder OptionBuilder::example(const char *arguments) const
{
    details->examples << QString::fromUtf8(arguments);
    return *this;
}

OptionBuilder OptionBuilder::success(const char *text) const
{
    details->successText = QString::fromUtf8(text);
    return *this;
}

OptionBuilder OptionBuilder::footer(const std::string &text) const
{
    app->footer(text);
    return *this;
}

OptionBuilder OptionBuilder::exclusive(const char *first, const char *second) const
{
    app->get_option(first)->excludes(app->get_option(second));
    return *this;
}

OptionBuilder OptionBuilder::mode(const char *name, const char *valueName, const char *help,
                                  Earlier earlier) const
{
    const std::vector<CLI::Option *> others = app->get_options();
    option(name, valueName, help);
    for (CLI::Option *other : others) {
        if (other == app->get_help_ptr() || other->check_lname("data-dir")
            || other->check_lname("key-file") || other->check_lname("ssh")
            || other->check_lname("remote-program"))
            continue;
        if (earlier == Earlier::NeedIt)
            other->needs(app->get_option(name));
        else
            other->excludes(app->get_option(name));
    }
    return *this;
}

QString CommandLine::value(const QString &option, const QString &defaultValue) const
{
    const auto found = options.find(option);
    return found == options.end() ? defaultValue : found->second.last();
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

Result<CommandLine> parseCommandLine(const QStringList &arguments, ProgramKind program)
{
    CommandParser parser;
    Result<CommandLine> line = parser.parse(arguments);
    if (!line)
        return line;

    if (const CommandParser::Definition *definition = parser.find(line->command)) {
        line->function = definition->function;
        line->successText = definition->details.successText;
    }

    const QString folder = line->value(u"--data-dir"_s, defaultDataDir(program));
    if (folder.isEmpty())
        return usageError(u"--data-dir is empty"_s);
    if (line->has(u"--key-file"_s) && line->value(u"--key-file"_s).isEmpty())
        return usageError(u"--key-file is empty"_s);

    if (line->has(u"--ssh"_s)) {
        if (line->has(u"--key-file"_s) || line->value(u"--ssh"_s).isEmpty())
            return usageError(u"--ssh takes a host, and no --key-file"_s);
        if (std::holds_alternative<LocalCommand>(line->function))
            return usageError(u"%1 does not work with --ssh"_s.arg(line->command));
    }

    if (line->has(u"--remote-program"_s) && !line->has(u"--ssh"_s))
        return usageError(u"--remote-program requires --ssh"_s);
    line->dataDir = QDir::cleanPath(QDir::current().absoluteFilePath(folder));
    return line;
}

QString helpText(const QString &command)
{
    return CommandParser().help(command);
}

QString helpOverview()
{
    return CommandParser().overview();
}

bool hasOption(const QString &command, const QString &option)
{
    const CommandParser parser;
    const CommandParser::Definition *definition = parser.find(command);
    return definition && definition->app->get_option_no_throw(option.toStdString());
}

QStringList choicesOf(const QString &command, const QString &option)
{
    const CommandParser parser;
    const CommandParser::Definition *definition = parser.find(command);
    return definition && definition->details.choices.contains(option)
        ? definition->details.choices.at(option)
        : QStringList();
}

QString suggestionFor(const QString &typed, const QStringList &names)
{
    constexpr qsizetype shortestPart = 3;
    QString nearest = nearMiss(typed, names);
    // The user may have typed only a part of a long name.
    if (const QStringList longer = names.filter(typed, Qt::CaseInsensitive);
        nearest.isEmpty() && typed.size() >= shortestPart && longer.size() == 1)
        nearest = longer.first();
    return nearest.isEmpty() ? QString() : u"; did you mean \"%1\"?"_s.arg(nearest);
}

QString suggestionOrList(const QString &typed, const QStringList &names,
                         const QString &listingCommand)
{
    const QString suggestion = suggestionFor(typed, names);
    return suggestion.isEmpty() ? u"; see \"millrace %1\""_s.arg(listingCommand) : suggestion;
}

} // namespace millrace
