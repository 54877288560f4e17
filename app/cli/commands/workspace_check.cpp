// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/workspace_check.h"

#include "app/cli/commands/terminal.h"
#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/model/problem_subject.h"

#include <QJsonObject>

namespace millrace::commands {

namespace {

// A channel reports only the first error in the shared code that it uses, and no channel uses the
// global deploy and undeploy scripts.
std::vector<FoundProblem> sharedSyntaxErrors(const ConfigurationService &configuration,
                                             const ProblemPlaces &places)
{
    std::vector<FoundProblem> found;
    const auto add = [&found](const QString &owner, const ScriptProblem &error,
                              const std::optional<FilePlace> &place) {
        const QString where = u"%1, line %2"_s.arg(owner).arg(error.line);
        found.push_back(
            {{}, {ProblemSeverity::Error, ProblemKind::Script, {}, where, error.text}, place});
    };
    for (const CodeTemplate &code : codeTemplatesOf(configuration.codeTemplateLibraries())) {
        if (const auto error = authoring::checkScript(QString::fromUtf8(code.code))) {
            add(u"Code template '%1'"_s.arg(code.name), *error,
                places.placeOfTemplate(code.name, error->line));
        }
    }
    const ChannelScripts scripts = configuration.globalScripts();
    for (const auto &[name, script] :
         {std::pair(u"Deploy"_s, scripts.deploy), std::pair(u"Undeploy"_s, scripts.undeploy),
          std::pair(u"Preprocessor"_s, scripts.preprocessing),
          std::pair(u"Postprocessor"_s, scripts.postprocessing)}) {
        if (const auto error = authoring::checkScript(script))
            add(u"Global "_s + name.toLower(), *error,
                places.placeOfGlobalScript(name, error->line));
    }
    return found;
}

QString severityName(const ChannelProblem &problem)
{
    return problem.isError() ? u"error"_s : u"warning"_s;
}

} // namespace

QString FoundProblem::text() const
{
    QStringList parts{place ? place->toString() : QString(), severityName(problem), channel,
                      problem.sentence()};
    parts.removeAll(QString());
    const QString note = isLeftToServer ? u" [depends on the server]"_s : QString();
    return escapedForTerminal(QString(parts.join(u": "_s) + note));
}

QJsonObject FoundProblem::toJson() const
{
    return {{u"severity"_s, severityName(problem)},
            {u"channel"_s, channel.isEmpty() ? QJsonValue() : QJsonValue(channel)},
            {u"file"_s, place ? QJsonValue(place->path) : QJsonValue()},
            {u"line"_s, place ? QJsonValue(place->line) : QJsonValue()},
            {u"where"_s, problem.where},
            {u"text"_s, problem.text},
            {u"dependsOnServer"_s, isLeftToServer}};
}

std::vector<FoundProblem> checkWorkspace(const OpenedWorkspace &workspace,
                                         const std::vector<ChannelConfig> &channels,
                                         const ProblemPlaces &places)
{
    std::vector<FoundProblem> all = sharedSyntaxErrors(workspace.services.configuration, places);
    std::set<QString> sharedPlaces;
    for (const FoundProblem &found : all) {
        if (found.place && found.place->isInScript)
            sharedPlaces.insert(found.place->toString());
    }
    for (const ChannelConfig &channel : channels) {
        const std::vector<ChannelProblem> problems =
            workspace.services.channels.checkChannel(channel).result();
        for (const ChannelProblem &problem : problems) {
            FoundProblem found{channel.name, problem, places.placeOf(channel.id, problem),
                               workspace.project && dependsOnMachine(problem)};
            if (found.place && sharedPlaces.contains(found.place->toString()))
                continue;
            if (found.isLeftToServer)
                found.problem.severity = ProblemSeverity::Warning;
            else if (subjectOf(problem).kind == ProblemSubject::Kind::StartingChannel)
                found.problem.severity = ProblemSeverity::Error;
            all.push_back(std::move(found));
        }
    }
    return all;
}

} // namespace millrace::commands
