// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// One function for each command in docs/reference/command_line.md. Each prints its results to
/// stdout and its errors to stderr, and returns the exit code. They block, run on the main thread
/// and need a QCoreApplication.

#include "app/cli/command_line.h"

namespace millrace::commands {

ExitCode serve(const CommandLine &line);
ExitCode relay(const CommandLine &line);
ExitCode send(const CommandLine &line);
ExitCode preview(const CommandLine &line);
ExitCode runTests(const CommandLine &line);
ExitCode checkHistory(const CommandLine &line);
ExitCode messages(const CommandLine &line);
ExitCode attachment(const CommandLine &line);
ExitCode status(const CommandLine &line);
ExitCode importFiles(const CommandLine &line);
ExitCode exportChannel(const CommandLine &line);
ExitCode reprocess(const CommandLine &line);
ExitCode deleteMessages(const CommandLine &line);
ExitCode exportMessages(const CommandLine &line);
ExitCode importMessages(const CommandLine &line);
ExitCode connectorAction(const CommandLine &line);
ExitCode readdress(const CommandLine &line);
ExitCode queues(const CommandLine &line);
ExitCode retry(const CommandLine &line);
ExitCode trace(const CommandLine &line);
ExitCode testSend(const CommandLine &line);
ExitCode testListen(const CommandLine &line);
ExitCode administerBroker(const CommandLine &line);
ExitCode administerAs4(const CommandLine &line);
ExitCode administerIndexes(const CommandLine &line);
ExitCode clearStatistics(const CommandLine &line);
ExitCode prune(const CommandLine &line);
ExitCode prunerSettings(const CommandLine &line);
ExitCode lifecycle(const CommandLine &line); ///< deploy, undeploy, start, stop, pause and halt.
ExitCode redeploy(const CommandLine &line);
ExitCode events(const CommandLine &line);
ExitCode alerts(const CommandLine &line);
ExitCode settings(const CommandLine &line);
ExitCode certificates(const CommandLine &line);
ExitCode importCertificate(const CommandLine &line);
ExitCode createCertificate(const CommandLine &line);
ExitCode exportCertificate(const CommandLine &line);
ExitCode removeCertificate(const CommandLine &line);
ExitCode resources(const CommandLine &line);
ExitCode addResource(const CommandLine &line);
ExitCode removeResource(const CommandLine &line);
ExitCode java(const CommandLine &line);
ExitCode history(const CommandLine &line);
ExitCode folder(const CommandLine &line);
ExitCode publish(const CommandLine &line);
ExitCode documentTypes(const CommandLine &line);
ExitCode publishConnections(const CommandLine &line);
ExitCode outboundStore(const CommandLine &line);
ExitCode publishAudit(const CommandLine &line);
ExitCode backup(const CommandLine &line);
ExitCode restore(const CommandLine &line);
ExitCode compact(const CommandLine &line);
ExitCode check(const CommandLine &line);
ExitCode exportKey(const CommandLine &line);
ExitCode rotateKey(const CommandLine &line);
ExitCode version(const CommandLine &line);
ExitCode help(const CommandLine &line);

} // namespace millrace::commands
