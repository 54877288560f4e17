// SPDX-License-Identifier: GPL-3.0-or-later
// The command that describes all channels in an HTML file.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/folder_workspace.h"
#include "app/cli/commands/report_file.h"
#include "app/cli/output/console.h"
#include "engine/authoring/site/site_report.h"
#include "engine/base/durable_file.h"

namespace millrace::commands {

namespace {

Result<ExitCode> writeSiteReport(const CommandLine &line, EngineAccess &engine)
{
    const QString path = line.value(u"--output"_s, u"report.html"_s);
    RETURN_IF_ERROR(checkReportFile(path, site::reportMarker));
    ASSIGN_OR_RETURN(const OpenedWorkspace workspace, openWhatIsUsable(line, engine));
    for (const QString &reason : workspace.leftOut)
        printError(u"warning: "_s + reason, LogLevel::Warning);
    const qsizetype count = std::ssize(workspace.services.channels.snapshots());
    if (count == 0)
        return Error{ErrorCode::NotFound, u"there are no channels to describe"_s};

    const QString origin = workspace.project ? workspace.project->root()
                                             : workspace.services.dataDir;
    const auto values = line.has(u"--include-values"_s) ? site::RuleValues::Included
                                                        : site::RuleValues::Omitted;
    ASSIGN_OR_RETURN(const site::SiteReport report,
                     site::makeReport(workspace.services,
                                      {QDir(origin).dirName(), values, workspace.leftOut.size()}));
    if (!report.mapProblem.isEmpty())
        printError(u"warning: "_s + report.mapProblem, LogLevel::Warning);
    RETURN_IF_ERROR(writeFileAtomically(path, report.html, FileAccess::OwnerOnly));
    printSuccess(u"Described %1 in %2"_s.arg(counted(count, u"channel"_s), path));
    return ExitCode::Done;
}

} // namespace

void addReportCommands(CommandList &list)
{
    list.add(Topic::Workspace, "report", writeSiteReport,
             "Write a map and a description of all channels as one HTML file")
        .folder()
        .configurationMap()
        .ignoreFiles()
        .option("--output", "FILE", "Write this file instead of report.html")
        .flag("--include-values", "Also show the values in rules and mapping rows")
        .example("report")
        .example("report --folder backup.xml --output site.html");
}

} // namespace millrace::commands
