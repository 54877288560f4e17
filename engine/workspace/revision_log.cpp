// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/revision_log.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/revision.h"
#include "engine/channel_xml/xml_tree.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace millrace {

namespace {

// Has a copy of the description of each subject's newest revision.
const QString latestRevisionsCategory = u"latestRevisions"_s;

// IDs come from files and may be longer than the name of a setting.
QString subjectKey(const HistorySubject &subject)
{
    const QByteArray text = QByteArray::number(int(subject.kind)) + subject.id.toUtf8();
    return QString::fromLatin1(QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex());
}

QString descriptionsCategory(const HistorySubject &subject)
{
    return u"revisions/"_s + subjectKey(subject);
}

QString documentsCategory(const HistorySubject &subject)
{
    return u"revisionDocuments/"_s + subjectKey(subject);
}

QJsonObject parseDescription(const QString &text)
{
    return QJsonDocument::fromJson(text.toUtf8()).object();
}

// Returns the number of the new revision.
qint64 appendRevision(const RevisionLog::Version &version, qint64 lastNumber, RevisionCause cause,
                      StoredSettings &changes)
{
    const HistorySubject &subject = version.subject;
    const qint64 number = std::max<qint64>(readRevision(version.document, 1), lastNumber + 1);
    const bool isEarlier = cause.kind == RevisionCause::Kind::Earlier;
    const QJsonObject object{{u"kind"_s, int(subject.kind)},
                             {u"id"_s, subject.id},
                             {u"name"_s, version.name},
                             {u"number"_s, number},
                             {u"time"_s, isEarlier ? 0 : QDateTime::currentMSecsSinceEpoch()},
                             {u"cause"_s, int(cause.kind)},
                             {u"revertedTo"_s, cause.revertedTo},
                             {u"needsReview"_s, version.needsReview}};
    const QString description = QString::fromUtf8(
        QJsonDocument(object).toJson(QJsonDocument::Compact));
    changes.push_back({latestRevisionsCategory, subjectKey(subject), description});
    changes.push_back({descriptionsCategory(subject), QString::number(number), description});
    changes.push_back({documentsCategory(subject), QString::number(number),
                       QString::fromUtf8(writeProperties(version.document))});
    return number;
}

} // namespace

Result<void> RevisionLog::add(const std::optional<Version> &before, const Version &after,
                              RevisionCause cause, StoredSettings &changes) const
{
    Result<qint64> last = lastNumber(after.subject);
    if (!last)
        return last.error();
    if (*last < 0 && before)
        last = appendRevision(*before, *last, {RevisionCause::Kind::Earlier}, changes);
    appendRevision(after, *last, cause, changes);
    return {};
}

Result<void> RevisionLog::preserve(const Version &version, StoredSettings &changes) const
{
    ASSIGN_OR_RETURN(const qint64 last, lastNumber(version.subject));
    if (last < 0)
        appendRevision(version, last, {RevisionCause::Kind::Earlier}, changes);
    return {};
}

// Reads only names, so that a damaged revision cannot prevent a save.
Result<qint64> RevisionLog::lastNumber(const HistorySubject &subject) const
{
    ASSIGN_OR_RETURN(const QStringList names, m_store.settingNames(descriptionsCategory(subject)));
    qint64 last = -1;
    for (const QString &name : names)
        last = std::max(last, name.toLongLong());
    return last;
}

Result<std::vector<HistoryEntry>> RevisionLog::subjects() const
{
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(latestRevisionsCategory));
    std::vector<HistoryEntry> entries;
    for (const auto &[key, text] : stored) {
        const QJsonObject object = parseDescription(text);
        entries.push_back(
            {{HistorySubject::Kind(object["kind"_L1].toInt()), object["id"_L1].toString()},
             object["name"_L1].toString()});
    }
    return entries;
}

Result<std::vector<Revision>> RevisionLog::revisions(const HistorySubject &subject) const
{
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(descriptionsCategory(subject)));
    std::vector<Revision> all;
    for (const auto &[number, text] : stored) {
        const QJsonObject object = parseDescription(text);
        all.push_back(
            {number.toLongLong(),
             object["time"_L1].toInteger(),
             object["name"_L1].toString(),
             {RevisionCause::Kind(object["cause"_L1].toInt()), object["revertedTo"_L1].toInteger()},
             object["needsReview"_L1].toBool()});
    }
    std::ranges::sort(all, std::greater(), &Revision::number);
    return all;
}

Result<PropertyTree> RevisionLog::document(const HistorySubject &subject, qint64 number) const
{
    ASSIGN_OR_RETURN(const auto stored,
                     m_store.setting(documentsCategory(subject), QString::number(number)));
    if (!stored)
        return Error{ErrorCode::NotFound, u"There is no revision %1"_s.arg(number)};
    return readXml(stored->toUtf8());
}

Result<void> RevisionLog::clear(const HistorySubject &subject) const
{
    ASSIGN_OR_RETURN(const QStringList numbers,
                     m_store.settingNames(descriptionsCategory(subject)));
    StoredSettings removals{{latestRevisionsCategory, subjectKey(subject), std::nullopt}};
    for (const QString &number : numbers) {
        removals.push_back({descriptionsCategory(subject), number, std::nullopt});
        removals.push_back({documentsCategory(subject), number, std::nullopt});
    }
    return m_store.saveSettings(removals);
}

} // namespace millrace
