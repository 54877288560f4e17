// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/command_line.h"

#include <limits>
#include <string>

namespace CLI {
class App;
}

namespace millrace {

/// The sections of `millrace help`.
enum class Topic {
    Engine,
    Channel,
    Queue,
    Message,
    Test,
    Workspace,
    Java,
    Certificate,
    Storage,
    Messaging,
    Other,
    Hidden ///< For commands that only other programs run.
};

/// The positional arguments of a command. They are taken from CLI11's leftovers, because its own
/// positionals would split a file name such as "[a,b]" into a list.
struct Operands
{
    const char *usage = "";
    int min = 0;
    int max = 0;
};

inline constexpr Operands fileList{" FILE...", 1, std::numeric_limits<int>::max()};

/// What the declaration of a command says beyond what CLI11 knows.
struct CommandDetails
{
    QStringList examples;
    std::map<QString, QStringList> choices; ///< By option.
    QStringList alternatives; ///< The options of which at least one is required, if any.
    QString successText;
};

/// Adds options to one command.
struct OptionBuilder
{
    /// An option takes one value each time. It may have several only if `help` says "(repeatable)".
    OptionBuilder option(const char *name, const char *valueName, const char *help) const;

    OptionBuilder flag(const char *name, const char *help) const;

    /// Lists the values of the last option for completion, separated by spaces. The command still
    /// has to check the value.
    OptionBuilder choices(const char *values) const;

    /// Adds an example to the help: what follows "millrace" in a shell. Every command needs one.
    OptionBuilder example(const char *arguments) const;

    /// Sets the line that a command without other output prints on a terminal when it succeeds.
    OptionBuilder success(const char *text) const;

    /// Sets the text that follows the options in the help.
    OptionBuilder footer(const std::string &text) const;

    OptionBuilder exclusive(const char *first, const char *second) const;

    /// Makes all the other options that the command has so far, except for those of dataDir() and
    /// ssh(), depend on a new one or exclude it.
    enum class Earlier { NeedIt, ExcludeIt };
    OptionBuilder mode(const char *name, const char *valueName, const char *help,
                       Earlier earlier) const;

    OptionBuilder dataDir() const
    {
        return option("--data-dir", "DIR", "The workspace folder, instead of $MILLRACE_DATA_DIR")
            .option("--key-file", "FILE", "The workspace key, if it is kept outside that folder");
    }
    OptionBuilder ssh() const
    {
        return option("--ssh", "HOST", "Use the engine on another machine")
            .option("--remote-program", "COMMAND",
                    "How to run Millrace there as the engine's user");
    }
    OptionBuilder channel() const { return option("--channel", "NAME", "The channel (required)"); }
    /// For selectedChannels(). At least one of the options is required.
    OptionBuilder channels() const
    {
        details->alternatives = QStringList{QStringLiteral("--channel"), QStringLiteral("--group"),
                                            QStringLiteral("--tag")};
        return option("--channel", "NAME", "This channel (repeatable)")
            .option("--group", "NAME", "The channels of this group (repeatable)")
            .option("--tag", "NAME", "The channels with this tag (repeatable)");
    }
    /// For openWorkspaceOrFolder().
    OptionBuilder folder() const
    {
        return option("--folder", "DIR",
                      "Use these plain or exported files; by default, those here")
            .exclusive("--folder", "--data-dir");
    }
    OptionBuilder configurationMap() const
    {
        return option("--encoding", "NAME", "That of the configuration map, if it is not UTF-8")
            .option("--configuration-map", "FILE", "With plain files: the map, as KEY=VALUE lines");
    }
    OptionBuilder alias() const { return option("--alias", "NAME", "The certificate (required)"); }

    OptionBuilder allow() const
    {
        return option("--allow", "KIND",
                      "Let scripts use files, network, processes or jvm (repeatable)")
            .choices("files network processes jvm");
    }

    OptionBuilder channelOrEdited() const
    {
        return option("--channel", "NAME", "A channel of the workspace")
            .option("--channel-file", "FILE", "An edited version of a channel of the workspace")
            .exclusive("--channel", "--channel-file");
    }

    OptionBuilder ignoreFiles() const
    {
        return flag("--ignore-files",
                    "Use the workspace's version without reading the linked folder");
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

    OptionBuilder selection() const { return channel().messageFilters().query(); }
    /// For messageSelection(), together with channel() and query(), or with searchedChannels().
    OptionBuilder messageFilters() const
    {
        footer("Select messages by --id, by filters, or by --all.\n"
               "TIME is ISO 8601, such as 2026-11-30 or 2026-11-30T08:00:00Z.");
        return option("--id", "N", "The message with this ID (repeatable)")
            .option("--since", "N", "Messages with this ID or a higher one")
            .option("--status", "STATUS", "Messages with this status (repeatable)")
            .choices("RECEIVED FILTERED TRANSFORMED SENT QUEUED ERROR PENDING")
            .option("--connector", "N", "Apply filters to this connector (repeatable)")
            .option("--from", "TIME", "Messages received at or after this time")
            .option("--before", "TIME", "Messages received before this time")
            .option("--text", "TEXT", "Messages that contain this text")
            .field()
            .flag("--all", "All messages");
    }

    OptionBuilder query() const
    {
        return option("--query", "TEXT", "Messages that match this search of the Message Browser");
    }

    OptionBuilder searchedChannels() const
    {
        return option("--channel", "NAME", "Search this channel")
            .flag("--all-channels", "Search all channels")
            .option("--group", "NAME", "Search the channels of this group")
            .option("--tag", "NAME", "Search the channels with this tag")
            .query();
    }

    CLI::App *app;
    CommandDetails *details = nullptr; ///< Null for the options of the program itself.
};

/// Receives the declarations of the commands.
class CommandList
{
public:
    virtual ~CommandList() = default;

    /// Adds a command with the options that select a workspace, and returns a builder for the rest.
    virtual OptionBuilder add(Topic topic, const char *name, CommandFunction function,
                              const char *help, Operands operands = {}) = 0;
};

} // namespace millrace
