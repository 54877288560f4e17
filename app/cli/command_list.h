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
    Other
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

/// Adds options to one command.
struct OptionBuilder
{
    /// An option takes one value each time. It may have several only if `help` says "(repeatable)".
    OptionBuilder option(const char *name, const char *valueName, const char *help) const;

    OptionBuilder flag(const char *name, const char *help) const;

    /// Sets the text that ends the help.
    OptionBuilder footer(const std::string &text) const;

    OptionBuilder exclusive(const char *first, const char *second) const;

    /// Makes all the other options that the command has so far, except for those of dataDir() and
    /// ssh(), depend on a new one or exclude it.
    enum class Earlier { NeedIt, ExcludeIt };
    OptionBuilder mode(const char *name, const char *valueName, const char *help,
                       Earlier earlier) const;

    OptionBuilder dataDir() const
    {
        return option("--data-dir", "DIR", "The workspace folder")
            .option("--key-file", "FILE", "The workspace key, if it is kept outside that folder");
    }
    OptionBuilder ssh() const
    {
        return option("--ssh", "HOST", "Use the engine on another machine")
            .option("--remote-program", "COMMAND",
                    "How to run Millrace there as the engine's user");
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

    OptionBuilder selection() const
    {
        footer("Select messages by --id, by filters, or by --all.\n"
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
            .query()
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
