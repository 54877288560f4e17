// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/commands/workspace_check.h"

#include "app/cli/output/console.h"
#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

#include <deque>

#include <set>

namespace millrace::commands {

namespace {

// Returns the error for one of OpenedWorkspace::leftOut, at the file that `reason` starts with.
FoundProblem leftOutProblem(const OpenedWorkspace &workspace, const QString &reason)
{
    static const QRegularExpression lineNumber(uR"(^[^"]*?\b[Ll]ine (\d+))"_s);
    FoundProblem found;
    found.problem = {
        diagnostic("unreadable-item"_code, {reason}), {{}, ProblemPart::LinkedFolder}, {}};
    found.isError = true;
    const QString path = reason.section(u": "_s, 0, 0);
    if (!workspace.project)
        return found;
    const QString &root = workspace.project->root(); // It may be a single exported file.
    if (path == root || QFileInfo(QDir(root), path).isFile()) {
        const QString detail = reason.section(u": "_s, 1);
        found.problem.diagnostic.arguments = {detail};
        const int line = lineNumber.match(detail).captured(1).toInt();
        found.place = FilePlace{path, std::max(line, 1)};
    }
    return found;
}

QString severityName(const ProblemGroup &group)
{
    return group.isError ? u"error"_s : u"warning"_s;
}

} // namespace

QString FoundProblem::text() const
{
    QStringList parts{place ? place->toString() : QString(), severityName(*this), owner,
                      problem.sentenceWithCode()};
    parts.removeAll(QString());
    QString note = channelNames.size() > 1 ? u" [%1 channels]"_s.arg(channelNames.size())
                                           : QString();
    if (channelNames.size() == 1 && count > 1 && !owner.isEmpty())
        note += u" [%1 places]"_s.arg(count);
    if (isLeftToServer)
        note += u" [depends on the server]"_s;
    return escapedForTerminal(QString(parts.join(u": "_s) + note));
}

QJsonObject FoundProblem::toJson() const
{
    return {{u"severity"_s, severityName(*this)},
            {u"code"_s, QString::fromLatin1(problem.diagnostic.code)},
            {u"channel"_s, owner.isEmpty() ? QJsonValue() : QJsonValue(owner)},
            {u"channels"_s, QJsonArray::fromStringList(channelNames)},
            {u"file"_s, place ? QJsonValue(place->path) : QJsonValue()},
            {u"line"_s, place ? QJsonValue(place->line) : QJsonValue()},
            {u"where"_s, problem.where},
            {u"text"_s, problem.text()},
            {u"dependsOnServer"_s, isLeftToServer}};
}

std::vector<FoundProblem> checkWorkspace(const OpenedWorkspace &workspace,
                                         const std::vector<ChannelConfig> &channels,
                                         const ProblemPlaces &places)
{
    ChannelService &service = workspace.services.channels;
    const std::vector<ChannelSnapshot> snapshots = service.snapshots();
    std::vector<CheckedChannel> checked;
    checked.push_back({{}, {}, service.checkWorkspace().result()});
    // Enough to keep the engine's workers busy, without a copy of every channel in their queue.
    constexpr size_t checksAtOnce = 8;
    std::deque<QFuture<std::vector<ChannelProblem>>> running;
    auto next = channels.begin();
    for (const ChannelConfig &channel : channels) {
        while (next != channels.end() && running.size() < checksAtOnce)
            running.push_back(service.checkChannel(*next++));
        const auto snapshot = std::ranges::find(snapshots, channel.id, &ChannelSnapshot::id);
        const bool hasMessages = !workspace.project && snapshot != snapshots.end()
            && hasReceivedMessages(*snapshot);
        checked.push_back({channel.id, channel.name, running.front().result(), hasMessages});
        running.pop_front();
    }

    std::vector<FoundProblem> found;
    for (const QString &reason : workspace.leftOut)
        found.push_back(leftOutProblem(workspace, reason));

    const auto machine = workspace.project ? TargetMachine::Another : TargetMachine::This;
    for (const ProblemGroup &group : groupProblems(std::move(checked), machine)) {
        const QString owner = group.problem.location.isInChannel() ? group.channelNames.value(0)
                                                                   : QString();
        const auto first = std::ranges::find(channels, owner, &ChannelConfig::name);
        const ChannelId id = first == channels.end() ? ChannelId() : first->id;
        found.push_back({group, owner, places.placeOf(id, group.problem)});
    }
    return found;
}

void reportProblems(const EngineServices &services, const std::vector<ChannelId> &ids,
                    const std::vector<ChannelFailure> &refusals)
{
    std::vector<ChannelConfig> channels;
    for (const ChannelId &id : std::set(ids.begin(), ids.end())) {
        if (Result<ChannelConfig> channel = services.channels.channelConfig(id))
            channels.push_back(std::move(*channel));
    }
    if (channels.empty())
        return;

    const OpenedWorkspace workspace{services};
    for (const FoundProblem &found :
         checkWorkspace(workspace, channels, ProblemPlaces(workspace))) {
        const auto namesIt = [&found](const ChannelFailure &refusal) {
            return (found.channel.isEmpty() || refusal.id == found.channel)
                && refusal.error.message.contains(found.problem.sentenceWithCode());
        };
        if (std::ranges::none_of(refusals, namesIt))
            printError(found.text(), found.isError ? LogLevel::Error : LogLevel::Warning);
    }
}

} // namespace millrace::commands
