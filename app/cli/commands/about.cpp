// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "engine/base/literals.h"
#include "engine/services/engine.h"

#include <QCoreApplication>

namespace millrace::commands {

namespace {

ExitCode version(const CommandLine &)
{
    printOut(u"Millrace %1\nQt %2\nSQLite %3"_s
                 .arg(QCoreApplication::applicationVersion(), QString::fromLatin1(qVersion()),
                      Engine::databaseVersion())
                 .toUtf8());
    return ExitCode::Done;
}

ExitCode help(const CommandLine &line)
{
    const bool isOverview = line.files.isEmpty() && !line.has(u"--all"_s);
    printOut((isOverview ? helpOverview() : helpText(line.files.value(0))).toUtf8());
    return ExitCode::Done;
}

} // namespace

void addAboutCommands(CommandList &list)
{
    list.add(Topic::Other, "version", version, "Print the versions of Millrace, Qt and SQLite")
        .example("version");
    list.add(Topic::Other, "help", help, "List the commands, or describe one", {" [COMMAND]", 0, 1})
        .flag("--all", "List all commands, and not only the most used")
        .example("help deploy");
}

} // namespace millrace::commands
