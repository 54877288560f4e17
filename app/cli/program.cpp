// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/program.h"

#include "app/cli/commands/engine_access.h"
#include "app/cli/output/console.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <cstdio>

#include <pwd.h>
#include <unistd.h>

namespace millrace {

namespace {

// Without LANG, as in cron jobs and containers, Qt switches from the locale "C" to "C.UTF-8".
// Qt 6.8 announces that in four lines, which would precede the output of every command.
void printUnlessLocaleNotice(QtMsgType, const QMessageLogContext &, const QString &text)
{
    const bool isNotice = text.startsWith(u"Detected locale \"C\"")
        && text.contains(u"has switched to");
    if (!isNotice)
        commands::printError(text, LogLevel::Warning);
}

void printHelpAdvice(const QString &command)
{
    commands::printError(u"see: millrace help %1"_s.arg(command).trimmed());
}

ExitCode runCommand(const CommandLine &line)
{
    if (const LocalCommand *command = std::get_if<LocalCommand>(&line.function))
        return (*command)(line);
    commands::EngineAccess engine(line);
    const Result<ExitCode> result = std::get<ServiceCommand>(line.function)(line, engine);
    const ExitCode code = result ? *result : commands::failed(result.error());
    return engine.isEngineMissing() ? ExitCode::NoEngine : code;
}

} // namespace

void ensureHomeVariable()
{
    // A workspace that an earlier version has put into the root folder may have queued messages.
    if (!qEnvironmentVariableIsEmpty("HOME") || QFileInfo::exists(u"/.local/share/millrace"_s))
        return;
    if (const passwd *user = ::getpwuid(::geteuid()))
        qputenv("HOME", QByteArray(user->pw_dir));
}

int runProgram(int argc, char **argv, ProgramKind program, const char *version,
               DefaultCommand defaultCommand, std::shared_ptr<Keyring> keyring)
{
    ensureHomeVariable();
    // Set the names first, because the default data directory is derived from them.
    QCoreApplication::setApplicationName(u"millrace"_s);
    QCoreApplication::setApplicationVersion(QString::fromLatin1(version));
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    auto line = parseCommandLine(arguments, program);
    if (!line) {
        commands::printError(line.error().message);
        // Every command has this option.
        const auto isCommand = [](const QString &word) { return hasOption(word, u"--data-dir"_s); };
        const auto command = std::ranges::find_if(arguments, isCommand);
        printHelpAdvice(command == arguments.end() ? QString() : *command);
        return int(ExitCode::Usage);
    }

    line->keyring = std::move(keyring);
    if (!line->command.isEmpty()) {
        const QtMessageHandler usualHandler = qInstallMessageHandler(printUnlessLocaleNotice);
        QCoreApplication application(argc, argv);
        qInstallMessageHandler(usualHandler);

        ExitCode code = runCommand(*line);
        if (code == ExitCode::Usage)
            printHelpAdvice(line->command);
        if (code == ExitCode::Done && !line->successText.isEmpty())
            commands::printSuccess(line->successText);
        if (code == ExitCode::Done && (std::fflush(stdout) != 0 || std::ferror(stdout))) {
            commands::printError(u"the output could not be written"_s);
            code = ExitCode::Failed;
        }
        return int(code);
    }
    return defaultCommand(argc, argv, *line);
}

} // namespace millrace
