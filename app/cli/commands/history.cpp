// SPDX-License-Identifier: GPL-3.0-or-later
// The history and folder commands. They change the workspace through the running engine, if any.
#include "app/cli/commands/commands.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "app/cli/output/terminal.h"
#include "engine/authoring/document_changes.h"
#include "engine/base/literals.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace millrace::commands {

namespace {

QStringList historyKindNames()
{
    return {u"channel"_s, u"library"_s, u"global-scripts"_s};
}

QStringList differenceLines(const PropertyTree &before, const PropertyTree &after)
{
    QStringList lines;
    for (const authoring::SettingDifference &change : authoring::compareDocuments(before, after))
        lines << change.title.simplified() << change.lines;
    return lines;
}

QString issueKindName(FolderIssue::Kind kind)
{
    return QStringList{u"conflict"_s, u"needs-review"_s, u"deleted"_s,
                       u"error"_s,    u"set-aside"_s,    u"has-secrets"_s}
        .value(int(kind));
}

QJsonObject folderStatusJson(const FolderStatus &status)
{
    QJsonArray issues;
    for (const FolderIssue &issue : status.issues) {
        const QStringList differences = issue.files
            ? differenceLines(issue.workspace ? *issue.workspace : PropertyTree(), *issue.files)
            : QStringList();
        issues.append(
            QJsonObject{{u"item"_s, issue.item},
                        {u"kind"_s, issueKindName(issue.kind)},
                        {u"name"_s, issue.name},
                        {u"path"_s, issue.path},
                        {u"error"_s, issue.error},
                        {u"differences"_s, QJsonArray::fromStringList(differences)},
                        {u"changedFiles"_s, QJsonArray::fromStringList(issue.changedFiles)},
                        {u"changedTests"_s, QJsonArray::fromStringList(issue.changedTests)}});
    }

    return {{u"folder"_s, status.folder},
            {u"error"_s, status.error},
            {u"trusted"_s, status.trust == FolderTrust::Trusted},
            {u"issues"_s, issues},
            {u"possibleSecrets"_s, QJsonArray::fromStringList(status.possibleSecrets)}};
}

void printFolderText(const FolderStatus &status)
{
    const auto print = [](const QString &text) { printText(escapedForTerminal(text)); };
    if (status.folder.isEmpty())
        return print(u"No folder is linked."_s);
    print(u"Linked to %1, which is %2."_s.arg(
        status.folder, status.trust == FolderTrust::Trusted ? u"trusted"_s : u"not trusted"_s));
    if (status.issues.empty())
        print(u"The workspace and the files are the same."_s);
    for (const FolderIssue &issue : status.issues) {
        print(u"%1: %2 (%3)"_s.arg(issueKindName(issue.kind), issue.path, issue.item));
        // All of a new item would be a difference, which is more than anyone reads here.
        const bool hasBoth = issue.workspace && issue.files;
        for (const QString &text :
             hasBoth ? differenceLines(*issue.workspace, *issue.files) : QStringList())
            print(u"  "_s + text);
        for (const QString &path : issue.changedTests)
            print(u"  test file "_s + path);
    }
}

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
    QStringList names;
    for (const HistoryEntry &entry : entries) {
        if (entry.subject.kind == kind)
            names << entry.name;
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
    return Error{ErrorCode::NotFound,
                 text.arg(historyKindNames()[int(kind)], name)
                     + (deleted.empty() ? suggestionOrList(name, names, u"history"_s) : QString())};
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

bool isDeletedChannel(const FolderIssue &issue)
{
    return issue.itemKind == FolderItemKind::Channel && !issue.files && issue.error.isEmpty();
}

QString adviceOn(const FolderIssue &issue)
{
    if (issue.kind == FolderIssue::Kind::HasSecrets)
        return u"%1 To write it anyway, use --keep %2"_s.arg(issue.error, issue.item);
    const bool isHeld = issue.kind == FolderIssue::Kind::NeedsReview
        || issue.kind == FolderIssue::Kind::Conflict;
    if (!issue.error.isEmpty() && !isHeld)
        return issue.error;
    const QString choices = isDeletedChannel(issue)
        ? u"--set-aside %1 undeploys the channel and keeps its messages, --take %1 deletes both, "
          "and --keep %1 writes its files again"_s
        : u"decide with --take %1 or --keep %1"_s;
    const QString advice = u"%1: %2; %3"_s.arg(issue.path, issueKindName(issue.kind),
                                               choices.arg(issue.item));
    return issue.error.isEmpty() ? advice : advice + u". "_s + issue.error;
}

Result<void> takeFiles(const CommandLine &line, FolderService &service)
{
    const QString item = line.value(u"--take"_s);
    const Result<void> taken = awaitResult(service.resolve(item, {}, FolderSide::Files,
                                                           line.has(u"--discard-undelivered"_s)
                                                               ? UndeliveredMessages::Discard
                                                               : UndeliveredMessages::Protect));
    const auto issue = findItemBy(service.status().issues, &FolderIssue::item, item);
    if (taken || taken.error().code != ErrorCode::Conflict || !issue || !isDeletedChannel(*issue))
        return taken;
    return Error{ErrorCode::Conflict,
                 u"%1 Keep them with --set-aside %2, or add --discard-undelivered"_s.arg(
                     taken.error().message, item)};
}

Result<void> changeFolder(const CommandLine &line, FolderService &service)
{
    if (line.has(u"--link"_s)) {
        ASSIGN_OR_RETURN(const QString path, enginePath(line, line.value(u"--link"_s)));
        return awaitResult(service.link(QDir::cleanPath(path)));
    }
    if (line.has(u"--trust"_s) || line.has(u"--distrust"_s)) {
        return awaitResult(service.setTrust(line.has(u"--trust"_s) ? FolderTrust::Trusted
                                                                   : FolderTrust::Untrusted));
    }
    if (line.has(u"--set-aside"_s))
        return awaitResult(service.setAside(line.value(u"--set-aside"_s)));
    if (line.has(u"--take"_s))
        return takeFiles(line, service);
    if (line.has(u"--keep"_s))
        return awaitResult(service.resolve(line.value(u"--keep"_s), {}, FolderSide::Workspace));
    return awaitResult(line.has(u"--unlink"_s) ? service.unlink() : service.synchronize());
}

Result<ExitCode> history(const CommandLine &line, EngineAccess &engine)
{
    const QStringList kinds = historyKindNames();
    const auto given = std::ranges::find_if(
        kinds, [&line](const QString &kind) { return line.has(u"--"_s + kind); });
    if (const auto usage = checkHistoryUsage(line, given != kinds.end()); !usage) {
        printError(usage.error().message);
        return ExitCode::Usage;
    }
    ASSIGN_OR_RETURN(const EngineServices services, engine.open(Need::Read));
    const auto entries = services.history.subjects().result();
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
        return printHistory(line, services.history, *subject);

    ASSIGN_OR_RETURN(const EngineServices writable, engine.open(Need::Write));
    if (line.has(u"--clear"_s))
        return exitCodeOf(awaitResult(writable.history.clear(*subject)),
                          u"Deleted the revisions"_s);

    const qint64 wanted = line.value(u"--revert"_s).toLongLong();
    RETURN_IF_ERROR(awaitResult(writable.history.revert(*subject, wanted)));
    const auto revisions = awaitResult(writable.history.revisions(*subject));
    printSuccess(
        revisions && !revisions->empty()
            ? u"Revision %1 is now saved, with the content of revision %2. Nothing was deployed."_s
                  .arg(revisions->front().number)
                  .arg(wanted)
            : u"Saved the content of revision %1"_s.arg(wanted));
    return ExitCode::Done;
}

Result<ExitCode> folder(const CommandLine &line, EngineAccess &engine)
{
    int optionCount = 0;
    for (const QString &action : {u"link"_s, u"unlink"_s, u"take"_s, u"keep"_s, u"set-aside"_s,
                                  u"trust"_s, u"distrust"_s}) {
        if (!line.has(u"--"_s + action))
            continue;
        const QString value = line.value(u"--"_s + action);
        if (++optionCount > 1 || value.isEmpty()) {
            printError(
                u"folder takes one of --link DIR, --unlink, --trust, --distrust, --take ITEM, "
                "--keep ITEM and --set-aside ITEM"_s);
            return ExitCode::Usage;
        }
    }

    if (line.has(u"--discard-undelivered"_s) && !line.has(u"--take"_s))
        return misused({ErrorCode::Invalid, u"--discard-undelivered goes with --take"_s});
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(line.has(u"--link"_s) ? Need::Create : Need::Write));
    RETURN_IF_ERROR(changeFolder(line, services.folder));
    const FolderStatus state = services.folder.status();
    const QJsonObject status = folderStatusJson(state);
    if (const QString error = status["error"_L1].toString(); !error.isEmpty())
        return failed({ErrorCode::Invalid, error});
    if (status["folder"_L1].toString().isEmpty() && optionCount == 0)
        return failed({ErrorCode::NotFound, u"no folder is linked; use --link DIR"_s});

    if (printsText(line))
        printFolderText(state);
    else
        printJsonLine(status);
    for (const QJsonValue &place : status["possibleSecrets"_L1].toArray()) {
        printError(u"warning: %1: this line may contain a password, token or key; move it to the "
                   "configuration map before you commit"_s.arg(place.toString()));
    }

    for (const QString &omission : state.omissions)
        printError(u"warning: "_s + omission, LogLevel::Warning);
    for (const FolderIssue &issue : state.issues) {
        if (issue.kind != FolderIssue::Kind::SetAside)
            printError(adviceOn(issue));
    }
    return state.needsAttention() ? ExitCode::Failed : ExitCode::Done;
}

} // namespace

void addHistoryCommands(CommandList &list)
{
    list.add(Topic::Workspace, "history", history, "List, compare or restore revisions")
        .option("--channel", "NAME", "The revisions of this channel, which may be deleted")
        .option("--library", "NAME", "The revisions of this code template library")
        .flag("--global-scripts", "The revisions of the global scripts")
        .option("--diff", "N", "Print the changes since this revision")
        .option("--to", "N", "With --diff: up to this revision instead of the newest")
        .option("--revert", "N", "Save this revision as a new one")
        .flag("--clear", "Delete the revisions")
        .exclusive("--channel", "--library")
        .exclusive("--channel", "--global-scripts")
        .exclusive("--library", "--global-scripts")
        .exclusive("--diff", "--revert")
        .exclusive("--diff", "--clear")
        .exclusive("--revert", "--clear")
        .example("history --channel ADT")
        .example("history --channel ADT --diff 3 --to 5");
    list.add(Topic::Workspace, "folder", folder,
             "Synchronize the workspace with a folder of plain files")
        .option("--link", "DIR", "Keep the files in this folder from now on")
        .flag("--unlink", "Stop synchronizing, and leave the files")
        .flag("--trust", "Treat changes to channels and code in the files as your own")
        .flag("--distrust", "Treat them as imports again")
        .option("--take", "ITEM", "Replace this item with its version in the files")
        .option("--keep", "ITEM", "Replace the files of this item with the workspace's version")
        .option("--set-aside", "ITEM",
                "Undeploy a channel whose files are gone, and keep its messages")
        .flag("--discard-undelivered", "With --take: delete a channel despite undelivered messages")
        .example("folder --link ~/interfaces")
        .example("folder --take code-templates");
}

} // namespace millrace::commands
