// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

#include <map>
#include <memory>
#include <optional>
#include <variant>

namespace millrace {

class Keyring;
struct CommandLine;
namespace commands {
class EngineAccess;
}

/// The exit codes of the program. Users' scripts depend on them; see
/// docs/reference/command_line.md.
enum class ExitCode { Done = 0, Failed = 1, Usage = 2, NotDeployed = 3, InUse = 4, NoEngine = 5 };

/// A command that calls EngineServices. It prints its results to stdout, blocks, and runs on the
/// main thread. An error that it returns is printed, and ends the program with Failed or NoEngine.
using ServiceCommand = Result<ExitCode> (*)(const CommandLine &, commands::EngineAccess &);
/// A command that needs no services, or runs the engine itself. It does not work with `--ssh`.
using LocalCommand = ExitCode (*)(const CommandLine &);
using CommandFunction = std::variant<std::monostate, ServiceCommand, LocalCommand>;

/// A parsed command line. Option values are still text; each command validates its own.
struct CommandLine
{
    QString command; ///< Empty to start the UI.
    CommandFunction function; ///< Runs `command`.
    QString dataDir; ///< The absolute path of the workspace; see defaultDataDir().
    QStringList files; ///< The positional arguments.
    std::map<QString, QStringList> options; ///< Keyed by name, such as "--channel".
    QString successText; ///< Printed on a terminal if the command succeeds.
    std::shared_ptr<Keyring> keyring; ///< Set by runProgram(); null in millrace-server.

    bool has(const QString &option) const { return options.contains(option); }
    /// Returns the last value of `option`, or `defaultValue` if it was not given.
    QString value(const QString &option, const QString &defaultValue = {}) const;
    /// Returns all values of `option`, in order.
    QStringList values(const QString &option) const;
    /// Returns the value of `option` as a number, or `defaultValue` if it was not given. Fails with
    /// Invalid if there is neither, or if the number is not in [`lowest`, `highest`].
    Result<qint64> number(const QString &option, std::optional<qint64> defaultValue, qint64 lowest,
                          qint64 highest) const;
};

/// Tells millrace from millrace-server, which has another default workspace.
enum class ProgramKind { Desktop, Server };

/// Parses the arguments that follow the program name. `COMMAND --help` is returned as
/// `help COMMAND`, and `--version` as `version`. Fails with Invalid, and a message for the user, if
/// a command or option is unknown or an argument is missing or extra.
Result<CommandLine> parseCommandLine(const QStringList &arguments,
                                     ProgramKind program = ProgramKind::Desktop);

/// Returns the help for `command`, or the list of commands if `command` is empty or unknown.
QString helpText(const QString &command);
/// Returns the most used commands, on one screen.
QString helpOverview();
/// Returns whether `command` exists and has `option`, such as "--folder".
bool hasOption(const QString &command, const QString &option);
/// Returns the values that a shell should offer for an option, if they are a fixed set.
QStringList choicesOf(const QString &command, const QString &option);

/// Returns `; did you mean "NAME"?` with the nearest of `names`, or nothing if none is near.
QString suggestionFor(const QString &typed, const QStringList &names);
/// Like suggestionFor(), but if none is near, says that `listingCommand` lists the names.
QString suggestionOrList(const QString &typed, const QStringList &names,
                         const QString &listingCommand);

} // namespace millrace
