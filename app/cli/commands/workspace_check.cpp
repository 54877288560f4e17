// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/workspace_check.h"

#include "app/cli/commands/terminal.h"
#include "engine/base/literals.h"
#include "engine/model/problem_subject.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

namespace millrace::commands {

namespace {

bool needsPlugin(const ChannelProblem &problem)
{
    return subjectOf(problem).kind == ProblemSubject::Kind::Plugin;
}

// Collects the problems of one owner after the other, and merges those that repeat a fact.
class FactList
{
public:
    FactList(const OpenedWorkspace &workspace, const ProblemPlaces &places)
        : m_isFolder(workspace.project.has_value()), m_places(places)
    {}

    // `id` and `name` are empty for the problems of the workspace.
    void add(const ChannelId &id, const QString &name, ChannelProblem problem)
    {
        if (m_isFolder && problem.kind == ProblemKind::Pruning) // A folder has no such settings.
            return;
        const bool isLeftToServer = m_isFolder && dependsOnMachine(problem);
        if (isLeftToServer)
            problem.severity = ProblemSeverity::Warning;
        else if (subjectOf(problem).kind == ProblemSubject::Kind::StartingChannel)
            problem.severity = ProblemSeverity::Error;
        if (isLeftToServer && needsPlugin(problem))
            problem.cause = u"plugins of "_s + id;
        if (const ProblemSubject subject = subjectOf(problem);
            isLeftToServer && subject.kind == ProblemSubject::Kind::JdbcDriver)
            problem.cause = u"driver "_s + subject.name;

        auto found = std::ranges::find_if(m_found, [&problem](const FoundProblem &known) {
            return isSameFact(known.problem, problem);
        });
        if (found == m_found.end()) {
            found = m_found.insert(found,
                                   FoundProblem{problem.location.isInChannel() ? name : QString(),
                                                problem, m_places.placeOf(id, problem),
                                                isLeftToServer});
        }
        if (!name.isEmpty() && !found->channels.contains(name))
            found->channels << name;
    }

    std::vector<FoundProblem> take()
    {
        // That more channels may want a port adds nothing to the error that two of them do.
        QStringList takenPorts;
        for (const FoundProblem &found : m_found) {
            if (found.problem.kind == ProblemKind::PortClash && found.problem.isError())
                takenPorts << found.problem.cause;
        }
        std::erase_if(m_found, [&takenPorts](const FoundProblem &found) {
            return found.problem.kind == ProblemKind::PortClash && !found.problem.isError()
                && takenPorts.contains(found.problem.cause);
        });
        return std::move(m_found);
    }

private:
    const bool m_isFolder;
    const ProblemPlaces &m_places;
    std::vector<FoundProblem> m_found;
};

// A connector whose URL needs a driver also reports that the driver needs the JVM.
bool repeatsMissingDriver(const ChannelProblem &problem, const std::vector<ChannelProblem> &all)
{
    return problem.kind == ProblemKind::Java
        && std::ranges::any_of(all, [&problem](const ChannelProblem &other) {
               return other.kind != ProblemKind::Java && other.where == problem.where
                   && subjectOf(other).kind == ProblemSubject::Kind::JdbcDriver;
           });
}

// Returns the error for one of OpenedWorkspace::leftOut, at the file that `reason` starts with.
FoundProblem leftOutProblem(const OpenedWorkspace &workspace, const QString &reason)
{
    static const QRegularExpression lineNumber(uR"(^[^"]*?\b[Ll]ine (\d+))"_s);
    FoundProblem found{{},
                       {ProblemSeverity::Error,
                        ProblemKind::Setting,
                        {{}, ProblemPart::LinkedFolder},
                        {},
                        reason,
                        reason}};
    const QString path = reason.section(u": "_s, 0, 0);
    if (!workspace.project)
        return found;
    const QString &root = workspace.project->root(); // It may be a single exported file.
    if (path == root || QFileInfo(QDir(root), path).isFile()) {
        found.problem.text = reason.section(u": "_s, 1);
        const int line = lineNumber.match(found.problem.text).captured(1).toInt();
        found.place = FilePlace{path, std::max(line, 1)};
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
    QString note = channels.size() > 1 ? u" [%1 channels]"_s.arg(channels.size()) : QString();
    if (isLeftToServer)
        note += u" [depends on the server]"_s;
    return escapedForTerminal(QString(parts.join(u": "_s) + note));
}

QJsonObject FoundProblem::toJson() const
{
    return {{u"severity"_s, severityName(problem)},
            {u"channel"_s, channel.isEmpty() ? QJsonValue() : QJsonValue(channel)},
            {u"channels"_s, QJsonArray::fromStringList(channels)},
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
    ChannelService &service = workspace.services.channels;
    FactList facts(workspace, places);
    for (const ChannelProblem &problem : service.checkWorkspace().result())
        facts.add({}, {}, problem);
    for (const ChannelConfig &channel : channels) {
        const std::vector<ChannelProblem> problems = service.checkChannel(channel).result();
        for (const ChannelProblem &problem : problems) {
            if (!workspace.project || !repeatsMissingDriver(problem, problems))
                facts.add(channel.id, channel.name, problem);
        }
    }
    std::vector<FoundProblem> found;
    for (const QString &reason : workspace.leftOut)
        found.push_back(leftOutProblem(workspace, reason));
    std::ranges::move(facts.take(), std::back_inserter(found));
    return found;
}

} // namespace millrace::commands
