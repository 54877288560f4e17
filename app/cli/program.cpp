// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/program.h"

#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "engine/base/literals.h"

#include <QCoreApplication>

#include <cstdio>
#include <map>

namespace millrace {

namespace {

using Command = ExitCode (*)(const CommandLine &);

Command findCommand(const QString &name)
{
    static const std::map<QString, Command> table{
        {u"serve"_s, commands::serve},
        {u"relay"_s, commands::relay},
        {u"send"_s, commands::send},
        {u"messages"_s, commands::messages},
        {u"preview"_s, commands::preview},
        {u"test"_s, commands::runTests},
        {u"check-history"_s, commands::checkHistory},
        {u"attachment"_s, commands::attachment},
        {u"status"_s, commands::status},
        {u"import"_s, commands::importFiles},
        {u"export"_s, commands::exportChannel},
        {u"reprocess"_s, commands::reprocess},
        {u"delete-messages"_s, commands::deleteMessages},
        {u"export-messages"_s, commands::exportMessages},
        {u"import-messages"_s, commands::importMessages},
        {u"clear-statistics"_s, commands::clearStatistics},
        {u"prune"_s, commands::prune},
        {u"pruner-settings"_s, commands::prunerSettings},
        {u"deploy"_s, commands::lifecycle},
        {u"undeploy"_s, commands::lifecycle},
        {u"start"_s, commands::lifecycle},
        {u"stop"_s, commands::lifecycle},
        {u"pause"_s, commands::lifecycle},
        {u"halt"_s, commands::lifecycle},
        {u"connector-action"_s, commands::connectorAction},
        {u"readdress"_s, commands::readdress},
        {u"queues"_s, commands::queues},
        {u"retry"_s, commands::retry},
        {u"trace"_s, commands::trace},
        {u"test-send"_s, commands::testSend},
        {u"test-listen"_s, commands::testListen},
        {u"redeploy"_s, commands::redeploy},
        {u"events"_s, commands::events},
        {u"as4"_s, commands::administerAs4},
        {u"index"_s, commands::administerIndexes},
        {u"broker"_s, commands::administerBroker},
        {u"alerts"_s, commands::alerts},
        {u"settings"_s, commands::settings},
        {u"certificates"_s, commands::certificates},
        {u"import-certificate"_s, commands::importCertificate},
        {u"create-certificate"_s, commands::createCertificate},
        {u"export-certificate"_s, commands::exportCertificate},
        {u"remove-certificate"_s, commands::removeCertificate},
        {u"resources"_s, commands::resources},
        {u"add-resource"_s, commands::addResource},
        {u"remove-resource"_s, commands::removeResource},
        {u"java"_s, commands::java},
        {u"history"_s, commands::history},
        {u"folder"_s, commands::folder},
        {u"backup"_s, commands::backup},
        {u"compact"_s, commands::compact},
        {u"restore"_s, commands::restore},
        {u"publish"_s, commands::publish},
        {u"document-types"_s, commands::documentTypes},
        {u"publish-connections"_s, commands::publishConnections},
        {u"outbound-store"_s, commands::outboundStore},
        {u"publish-audit"_s, commands::publishAudit},
        {u"check"_s, commands::check},
        {u"export-key"_s, commands::exportKey},
        {u"rotate-key"_s, commands::rotateKey},
        {u"version"_s, commands::version},
        {u"help"_s, commands::help},
    };
    const auto found = table.find(name);
    return found == table.end() ? nullptr : found->second;
}

} // namespace

int runProgram(int argc, char **argv, DefaultCommand defaultCommand,
               std::shared_ptr<Keyring> keyring)
{
    // Set the names first, because the default data directory is derived from them.
    QCoreApplication::setApplicationName(u"millrace"_s);
    QCoreApplication::setApplicationVersion(QStringLiteral(MILLRACE_VERSION));
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    auto line = parseCommandLine(arguments);
    if (!line) {
        commands::printError(line.error().message);
        commands::printError(u"see: millrace help"_s);
        return int(ExitCode::Usage);
    }
    line->keyring = std::move(keyring);
    if (const Command command = findCommand(line->command)) {
        QCoreApplication application(argc, argv);
        ExitCode code = command(*line);
        if (code == ExitCode::Done && (std::fflush(stdout) != 0 || std::ferror(stdout))) {
            commands::printError(u"the output could not be written"_s);
            code = ExitCode::Failed;
        }
        return int(code);
    }
    return defaultCommand(argc, argv, *line);
}

} // namespace millrace
