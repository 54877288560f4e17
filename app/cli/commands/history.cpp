// SPDX-License-Identifier: GPL-3.0-or-later
// The history and folder commands. They change the workspace through the running engine, if any.
#include "app/cli/commands/commands.h"
#include "app/cli/commands/console.h"
#include "app/cli/commands/listing.h"
#include "app/cli/commands/open_workspace.h"
#include "app/cli/control_protocol.h"
#include "app/cli/history_requests.h"
#include "engine/base/literals.h"
#include "engine/model/message_json.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace millrace::commands {

namespace {

Result<void> checkHistoryUsage(const CommandLine &line, bool hasSubject)
{
    for (const QString &option : {u"--diff"_s, u"--to"_s, u"--revert"_s, u"--clear"_s}) {
        if (!line.has(option))
            continue;
        if (!hasSubject) {
            return Error{ErrorCode::Invalid,
                         u"%1 needs --channel, --library or --global-scripts"_s.arg(option)};
        }
        bool isNumber = false;
        line.value(option).toLongLong(&isNumber);
        if (!isNumber && option != u"--clear")
            return Error{ErrorCode::Invalid, u"%1 needs the number of a revision"_s.arg(option)};
    }
    if (line.has(u"--to"_s) && !line.has(u"--diff"_s))
        return Error{ErrorCode::Invalid, u"--to goes with --diff"_s};
    return {};
}

// Several deleted subjects may have had the same name, so an ID is accepted too.
Result<HistorySubject> namedSubject(const std::vector<HistoryEntry> &entries,
                                    HistorySubject::Kind kind, const QString &name)
{
    std::vector<HistorySubject> deleted;
    for (const HistoryEntry &entry : entries) {
        if (entry.subject.kind != kind || (entry.name != name && entry.subject.id != name))
            continue;
        if (!entry.isDeleted)
            return entry.subject;
        deleted.push_back(entry.subject);
    }
    if (deleted.size() == 1)
        return deleted.front();
    const QString text = deleted.empty()
        ? u"there is no %1 named \"%2\""_s
        : u"more than one deleted %1 was named \"%2\"; give its ID instead"_s;
    return Error{ErrorCode::NotFound, text.arg(historyKindNames()[int(kind)], name)};
}

QJsonObject revisionJson(const Revision &revision)
{
    const QStringList causes{u"saved"_s, u"imported"_s, u"files"_s, u"reverted"_s, u"earlier"_s};
    QJsonObject object{{u"revision"_s, revision.number},
                       {u"time"_s, timestampToJson(revision.time)},
                       {u"name"_s, revision.name},
                       {u"cause"_s, causes.value(int(revision.cause.kind))}};
    if (revision.cause.kind == RevisionCause::Kind::Reverted)
        object.insert(u"revertedTo"_s, revision.cause.revertedTo);
    return object;
}

ExitCode printHistory(const CommandLine &line, HistoryService &service,
                      const HistorySubject &subject)
{
    const auto revisions = service.revisions(subject).result();
    if (!revisions)
        return failed(revisions.error());
    if (!line.has(u"--diff"_s)) {
        Listing listing(line);
        for (const Revision &revision : *revisions)
            listing.print(revisionJson(revision));
        return ExitCode::Done;
    }
    const auto before = service.document(subject, line.value(u"--diff"_s).toLongLong()).result();
    if (!before)
        return failed(before.error());
    const qint64 last = line.has(u"--to"_s) || revisions->empty()
        ? line.value(u"--to"_s).toLongLong()
        : revisions->front().number;
    const auto after = service.document(subject, last).result();
    if (!after)
        return failed(after.error());
    for (const QString &text : differenceLines(*before, *after))
        printOut(text.toUtf8());
    return ExitCode::Done;
}

Result<QJsonValue> submitFolderRequest(const CommandLine &line, const QJsonObject &request)
{
    if (const auto asked = sendControlRequest(line.dataDir, request))
        return *asked;
    ASSIGN_OR_RETURN(const auto engine, openWorkspace(line, EngineOptions::Access::Run));
    RETURN_IF_ERROR(changeFolder(engine->folder(), request).result());
    return QJsonValue(folderStatusJson(engine->folder().status()));
}

} // namespace

ExitCode history(const CommandLine &line)
{
    const QStringList kinds = historyKindNames();
    const auto given = std::ranges::find_if(
        kinds, [&line](const QString &kind) { return line.has(u"--"_s + kind); });
    if (const auto usage = checkHistoryUsage(line, given != kinds.end()); !usage) {
        printError(usage.error().message);
        return ExitCode::Usage;
    }
    auto engine = openWorkspace(line, EngineOptions::Access::ReadOnly);
    if (!engine)
        return failed(engine.error());
    const auto entries = (*engine)->history().subjects().result();
    if (!entries)
        return failed(entries.error());
    if (given == kinds.end()) {
        Listing listing(line);
        for (const HistoryEntry &entry : *entries) {
            listing.print({{u"kind"_s, kinds.value(int(entry.subject.kind))},
                           {u"id"_s, entry.subject.id},
                           {u"name"_s, entry.name},
                           {u"deleted"_s, entry.isDeleted}});
        }
        return ExitCode::Done;
    }
    const auto kind = HistorySubject::Kind(given - kinds.begin());
    const Result<HistorySubject> subject = kind == HistorySubject::Kind::GlobalScripts
        ? HistorySubject{kind}
        : namedSubject(*entries, kind, line.value(u"--"_s + *given));
    if (!subject)
        return failed(subject.error());
    if (!line.has(u"--revert"_s) && !line.has(u"--clear"_s))
        return printHistory(line, (*engine)->history(), *subject);

    engine->reset();
    QJsonObject request{{u"command"_s, line.has(u"--clear"_s) ? u"clear-history"_s : u"revert"_s},
                        {u"kind"_s, *given},
                        {u"id"_s, subject->id}};
    if (line.has(u"--revert"_s))
        request.insert(u"revision"_s, line.value(u"--revert"_s).toLongLong());
    return changeWorkspace(line, request, [&request](Engine &opened) {
        return changeHistory(opened.history(), request);
    });
}

ExitCode folder(const CommandLine &line)
{
    QJsonObject request{{u"command"_s, u"synchronize-folder"_s}};
    int optionCount = 0;
    for (const QString &action : {u"link"_s, u"unlink"_s, u"take"_s, u"keep"_s}) {
        if (!line.has(u"--"_s + action))
            continue;
        const QString value = line.value(u"--"_s + action);
        if (++optionCount > 1 || value.isEmpty()) {
            printError(u"folder takes one of --link DIR, --unlink, --take ITEM and --keep ITEM"_s);
            return ExitCode::Usage;
        }
        request.insert(u"command"_s, QString(action + u"-folder"_s));
        if (action != u"unlink")
            request.insert(u"argument"_s, action == u"link" ? QDir(value).absolutePath() : value);
    }
    const Result<QJsonValue> answer = submitFolderRequest(line, request);
    if (!answer)
        return failed(answer.error());
    const QJsonObject status = answer->toObject();
    if (const QString error = status["error"_L1].toString(); !error.isEmpty())
        return failed({ErrorCode::Invalid, error});
    if (status["folder"_L1].toString().isEmpty() && optionCount == 0)
        return failed({ErrorCode::NotFound, u"no folder is linked; use --link DIR"_s});
    printJsonLine(status);
    for (const QJsonValue &place : status["possibleSecrets"_L1].toArray()) {
        printError(u"warning: %1: this line may contain a password, token or key; move it to the "
                   "configuration map before you commit"_s.arg(place.toString()));
    }
    const QJsonArray issues = status["issues"_L1].toArray();
    for (const QJsonValue &issue : issues) {
        const QString error = issue["error"_L1].toString();
        printError(!error.isEmpty() ? error
                                    : u"%1: %2; decide with --take %3 or --keep %3"_s.arg(
                                          issue["path"_L1].toString(), issue["kind"_L1].toString(),
                                          issue["item"_L1].toString()));
    }
    return issues.isEmpty() ? ExitCode::Done : ExitCode::Failed;
}

} // namespace millrace::commands
