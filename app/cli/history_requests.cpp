// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/history_requests.h"

#include "engine/authoring/document_changes.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace {

QStringList historyKindNames()
{
    return {u"channel"_s, u"library"_s, u"global-scripts"_s};
}

QFuture<Result<void>> changeHistory(HistoryService &history, const QJsonObject &request)
{
    const HistorySubject subject{
        HistorySubject::Kind(historyKindNames().indexOf(request["kind"_L1].toString())),
        request["id"_L1].toString()};
    return request["command"_L1].toString() == u"revert"
        ? history.revert(subject, request["revision"_L1].toInteger())
        : history.clear(subject);
}

QFuture<Result<void>> changeFolder(FolderService &folder, const QJsonObject &request)
{
    const QString action = request["command"_L1].toString().section(u'-', 0, 0);
    const QString argument = request["argument"_L1].toString();
    if (action == u"link")
        return folder.link(argument);
    if (action == u"unlink")
        return folder.unlink();
    if (action == u"synchronize")
        return folder.synchronize();
    return folder.resolve(argument, {},
                          action == u"take" ? FolderSide::Files : FolderSide::Workspace);
}

QStringList differenceLines(const PropertyTree &before, const PropertyTree &after)
{
    QStringList lines;
    for (const authoring::SettingDifference &change : authoring::compareDocuments(before, after))
        lines << change.title.simplified() << change.lines;
    return lines;
}

QJsonObject folderStatusJson(const FolderStatus &status)
{
    const QStringList kinds{u"conflict"_s, u"needs-review"_s, u"deleted"_s, u"error"_s};
    QJsonArray issues;
    for (const FolderIssue &issue : status.issues) {
        const QStringList differences = issue.files
            ? differenceLines(issue.workspace ? *issue.workspace : PropertyTree(), *issue.files)
            : QStringList();
        issues.append(
            QJsonObject{{u"item"_s, issue.item},
                        {u"kind"_s, kinds[int(issue.kind)]},
                        {u"name"_s, issue.name},
                        {u"path"_s, issue.path},
                        {u"error"_s, issue.error},
                        {u"differences"_s, QJsonArray::fromStringList(differences)},
                        {u"changedTests"_s, QJsonArray::fromStringList(issue.changedTests)}});
    }
    return {{u"folder"_s, status.folder},
            {u"error"_s, status.error},
            {u"issues"_s, issues},
            {u"possibleSecrets"_s, QJsonArray::fromStringList(status.possibleSecrets)}};
}

} // namespace millrace
