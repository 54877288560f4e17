// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_job_store.h"

#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"
#include "engine/store/config/separate_settings.h"
#include "engine/store/sql_message_store.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <ranges>

namespace millrace {

namespace {

// In both categories, the name of a setting is the ID of its job.
const QString jobCategory = u"reprocess.jobs"_s;
const QString itemCategory = u"reprocess.items"_s;
constexpr int storedJobVersion = 1; // Another needs a migration.

// An input ID is "job" and three numbers of this width: the job, the item and the run. With digits
// alone, the IDs of a job form a range in every collation.
constexpr int inputIdDigits = 10;
constexpr qint64 highestInputNumber = 9'999'999'999;
const QString resultCondition = u" WHERE channel_id = ? AND input_id BETWEEN ? AND ?"_s;

QString inputIdOf(qint64 job, qint64 index, qint64 run)
{
    QString id = u"job"_s;
    for (const qint64 number : {job, index, run})
        id += QString::number(number).rightJustified(inputIdDigits, u'0');
    return id;
}

QVariantList resultRange(const StoredJob &job, const ChannelId &channel)
{
    return {channel, inputIdOf(job.id, 0, 0),
            inputIdOf(job.id, highestInputNumber, highestInputNumber)};
}

template<typename Numbers>
QJsonArray numbersToJson(const Numbers &numbers)
{
    QJsonArray array;
    for (const auto number : numbers)
        array.append(int(number));
    return array;
}

std::optional<std::vector<MetaDataId>> connectorsFromJson(const QJsonValue &json)
{
    if (!json.isArray())
        return std::nullopt;
    std::vector<MetaDataId> ids;
    for (const QJsonValue id : json.toArray())
        ids.push_back(id.toInt());
    return ids;
}

QJsonObject choicesToJson(const ReprocessRequest &request)
{
    QJsonObject json{
        {u"channelId"_s, request.messages.query.channelId},
        {u"overwrites"_s, request.target == ReprocessRequest::Target::Overwrite},
        {u"repairs"_s, request.recipients == ReprocessRequest::Recipients::Undelivered},
        {u"results"_s, numbersToJson(request.results)},
        {u"sendsPossiblyReplaced"_s,
         request.possiblyReplaced == ReprocessRequest::PossiblyReplaced::Send},
        {u"includesWaiting"_s, request.waiting == ReprocessRequest::Waiting::Include},
        {u"leavesOutTakenOut"_s, request.takenOut == ReprocessRequest::TakenOut::LeaveOut},
        {u"leavesOutOutdated"_s, request.outdated == ReprocessRequest::Outdated::LeaveOut}};
    if (request.destinations)
        json.insert(u"destinations"_s, numbersToJson(*request.destinations));
    if (request.followers)
        json.insert(u"followers"_s, numbersToJson(*request.followers));
    if (request.way)
        json.insert(u"way"_s, reprocessWayName(*request.way));
    if (!request.confirmedServers.isEmpty())
        json.insert(u"confirmedServers"_s, QJsonArray::fromStringList(request.confirmedServers));
    if (request.keyColumn)
        json.insert(u"keyColumn"_s, *request.keyColumn);
    return json;
}

ReprocessRequest choicesFromJson(const QJsonObject &json)
{
    using enum ReprocessRequest::Recipients;
    ReprocessRequest request;
    request.messages.query.channelId = json[u"channelId"].toString();
    if (json[u"overwrites"].toBool())
        request.target = ReprocessRequest::Target::Overwrite;
    request.recipients = json[u"repairs"].toBool() ? Undelivered : All;
    request.results.clear();
    for (const QJsonValue result : json[u"results"].toArray())
        request.results.insert(SendResult(result.toInt()));
    if (json[u"sendsPossiblyReplaced"].toBool())
        request.possiblyReplaced = ReprocessRequest::PossiblyReplaced::Send;
    if (json[u"leavesOutOutdated"].toBool())
        request.outdated = ReprocessRequest::Outdated::LeaveOut;
    if (json[u"includesWaiting"].toBool())
        request.waiting = ReprocessRequest::Waiting::Include;
    if (!json[u"leavesOutTakenOut"].toBool())
        request.takenOut = ReprocessRequest::TakenOut::Include;

    for (const ReprocessWay way : {ReprocessWay::StoredContent, ReprocessWay::ProcessAgain}) {
        if (json[u"way"].toString() == reprocessWayName(way))
            request.way = way;
    }
    request.destinations = connectorsFromJson(json[u"destinations"]);
    request.followers = connectorsFromJson(json[u"followers"]);
    request.confirmedServers = json[u"confirmedServers"].toVariant().toStringList();
    if (json.contains(u"keyColumn"))
        request.keyColumn = json[u"keyColumn"].toString();
    return request;
}

QString jobToText(const StoredJob &job)
{
    QJsonArray requests;
    for (const ReprocessRequest &request : job.requests)
        requests.append(choicesToJson(request));

    // One digit for each item, or a dot.
    QString results(job.results.empty() ? 0 : job.results.rbegin()->first + 1, u'.');
    for (const auto &[index, result] : job.results)
        results[index] = QChar(u'0' + int(result));
    const QJsonObject json{
        {u"version"_s, storedJobVersion},
        {u"id"_s, job.id},
        {u"state"_s, jobStateName(job.state)},
        {u"reason"_s, job.reason},
        {u"user"_s, job.user},
        {u"created"_s, job.created},
        {u"updated"_s, job.updated},
        {u"requests"_s, requests},
        {u"destinationNames"_s, QJsonArray::fromStringList(job.destinationNames)},
        {u"total"_s, job.total},
        {u"position"_s, job.position},
        {u"run"_s, job.run},
        {u"newestJob"_s, job.newestJob},
        {u"results"_s, results},
        {u"hasAllResults"_s, job.hasAllResults}};
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

Result<StoredJob> jobFromText(const QString &text)
{
    using enum ReprocessJob::State;
    const QJsonObject json = QJsonDocument::fromJson(text.toUtf8()).object();
    StoredJob job{.id = json[u"id"].toInteger(),
                  .reason = json[u"reason"].toString(),
                  .user = json[u"user"].toString(),
                  .created = json[u"created"].toInteger(),
                  .updated = json[u"updated"].toInteger(),
                  .destinationNames = json[u"destinationNames"].toVariant().toStringList(),
                  .total = json[u"total"].toInteger(),
                  .position = json[u"position"].toInteger(),
                  .run = json[u"run"].toInt(),
                  .newestJob = json[u"newestJob"].toInteger(),
                  .hasAllResults = json[u"hasAllResults"].toBool()};
    const QString results = json[u"results"].toString();
    for (qsizetype index = 0; index < results.size(); ++index) {
        if (const int digit = results[index].digitValue();
            digit >= 0 && digit < int(ReprocessResult::LeftOut))
            job.results[index] = ReprocessResult(digit);
    }

    for (const ReprocessJob::State state : {Running, Paused, Canceled, Interrupted, Finished}) {
        if (json[u"state"].toString() == jobStateName(state))
            job.state = state;
    }

    for (const QJsonValue request : json[u"requests"].toArray())
        job.requests.push_back(choicesFromJson(request.toObject()));
    if (json[u"version"] != storedJobVersion || job.requests.empty() || job.position < 0)
        return Error{ErrorCode::Corrupt, u"A stored job is malformed"_s};
    return job;
}

// Each line has the numbers of the request, the message, its original and its destinations.
QString itemsToText(const std::vector<ReprocessItem> &items)
{
    QString text;
    for (const ReprocessItem &item : items) {
        text += u"%1 %2 %3"_s.arg(item.request).arg(item.messageId).arg(item.original);
        for (const MetaDataId destination : item.destinations)
            text += u" %1"_s.arg(destination);
        text += u'\n';
    }
    return text;
}

// A message whose result is still in the journal would be sent again.
Result<void> applyResults(SqlMessageStore &store, const StoredJob &job)
{
    for (size_t request = 0; request < job.requests.size(); ++request)
        RETURN_IF_ERROR(store.applyJournal(job.channelOf(request)));
    return {};
}

} // namespace

std::vector<ChannelId> StoredJob::channelIds() const
{
    std::vector<ChannelId> ids;
    for (size_t request = 0; request < requests.size(); ++request) {
        if (std::ranges::count(ids, channelOf(request)) == 0)
            ids.push_back(channelOf(request));
    }
    return ids;
}

QString ReprocessJobStore::inputId(const StoredJob &job, qint64 index)
{
    return inputIdOf(job.id, index, job.run);
}

qint64 ReprocessJobStore::position(const StoredJob &job, const ItemResults &results)
{
    qint64 next = job.position;
    for (const auto &[index, result] : results) {
        if (job.state == ReprocessJob::State::Running && result.run == job.run)
            next = std::max(next, index + 1);
    }
    return next;
}

Result<qint64> ReprocessJobStore::newestId() const
{
    ASSIGN_OR_RETURN(const QStringList names, m_store.configuration().settingNames(jobCategory));
    qint64 newest = 0;
    for (const QString &name : names)
        newest = std::max(newest, name.toLongLong());
    return newest;
}

Result<void> ReprocessJobStore::add(StoredJob &job, const std::vector<ReprocessItem> &items)
{
    ASSIGN_OR_RETURN(const qint64 newest, newestId());
    job.id = newest + 1;
    job.total = std::ssize(items);
    job.created = job.updated = QDateTime::currentMSecsSinceEpoch();
    RETURN_IF_ERROR(removeResults(job)); // A damaged job that was set aside may have had this ID.
    const QString name = QString::number(job.id);
    RETURN_IF_ERROR(m_store.configuration().saveSettings(
        {{jobCategory, name, jobToText(job)}, {itemCategory, name, itemsToText(items)}}));
    return removeOldJobs();
}

Result<void> ReprocessJobStore::save(StoredJob &job, Activity activity)
{
    if (activity == Activity::Active) {
        job.updated = QDateTime::currentMSecsSinceEpoch();
        ASSIGN_OR_RETURN(job.newestJob, newestId());
    }
    RETURN_IF_ERROR(
        m_store.configuration().saveSetting(jobCategory, QString::number(job.id), jobToText(job)));
    noteState(job);
    return {};
}

void ReprocessJobStore::noteState(const StoredJob &job)
{
    using enum ReprocessJob::State;
    const std::lock_guard lock(m_pausedMutex);
    m_paused.erase(job.id);
    // A job that has not begun is about to, or has been refused.
    if ((job.state == Paused || job.state == Interrupted) && job.run > 0
        && job.position < job.total) {
        m_paused[job.id] = {job.id, job.channelOf(0), job.updated, job.total - job.position,
                            job.state == Paused ? job.reason : u"The engine was stopped"_s};
    }
}

std::vector<PausedJob> ReprocessJobStore::pausedJobs() const
{
    const std::lock_guard lock(m_pausedMutex);
    const auto paused = std::views::values(m_paused);
    return {paused.begin(), paused.end()};
}

Result<void> ReprocessJobStore::removeResults(const StoredJob &job)
{
    RETURN_IF_ERROR(applyResults(m_store, job));
    return m_store.writers().write([&job](SqlConnection &connection) -> Result<void> {
        for (size_t request = 0; request < job.requests.size(); ++request) {
            RETURN_IF_ERROR(connection.query(u"DELETE FROM batch_position"_s + resultCondition,
                                             resultRange(job, job.channelOf(request))));
        }
        return {};
    });
}

Result<void> ReprocessJobStore::removeOldJobs()
{
    using State = ReprocessJob::State;
    ASSIGN_OR_RETURN(std::vector<StoredJob> all, jobs());
    std::ranges::stable_partition(
        all, [](const StoredJob &job) { return job.state != State::Finished; });
    for (size_t at = maxJobs; at < all.size(); ++at) {
        if (all[at].state == State::Running)
            continue;
        // Results without a job do no harm, whereas a job without its results would resend them.
        const QString name = QString::number(all[at].id);
        RETURN_IF_ERROR(m_store.configuration().saveSettings(
            {{jobCategory, name, std::nullopt}, {itemCategory, name, std::nullopt}}));
        all[at].state = State::Canceled;
        noteState(all[at]);
        RETURN_IF_ERROR(removeResults(all[at]));
    }
    return {};
}

Result<std::vector<StoredJob>> ReprocessJobStore::jobs() const
{
    ASSIGN_OR_RETURN(const auto texts, separateSettings(m_store.configuration(), jobCategory));
    std::vector<StoredJob> all;
    for (const auto &[name, text] : texts) {
        if (const Result<StoredJob> parsed = text ? jobFromText(*text) : text.error())
            all.push_back(*parsed);
    }
    std::ranges::sort(all, std::greater(), &StoredJob::id);
    return all;
}

Result<StoredJob> ReprocessJobStore::job(qint64 id) const
{
    ASSIGN_OR_RETURN(const std::optional<QString> text,
                     m_store.configuration().setting(jobCategory, QString::number(id)));
    if (!text)
        return Error{ErrorCode::NotFound, u"There is no job %1"_s.arg(id)};
    return jobFromText(*text);
}

Result<std::vector<ReprocessItem>> ReprocessJobStore::items(const StoredJob &job) const
{
    ASSIGN_OR_RETURN(const std::optional<QString> stored,
                     m_store.configuration().setting(itemCategory, QString::number(job.id)));
    const QString text = stored.value_or(QString());
    std::vector<ReprocessItem> list;
    for (const QStringView line : QStringView(text).split(u'\n', Qt::SkipEmptyParts)) {
        const QList<QStringView> numbers = line.split(u' ');
        if (numbers.size() < 3 || numbers[0].toUInt() >= job.requests.size())
            break;
        ReprocessItem item{
            numbers[1].toLongLong(), numbers[2].toLongLong(), {}, numbers[0].toUInt()};
        for (const QStringView destination : numbers.sliced(3))
            item.destinations.push_back(destination.toInt());
        list.push_back(std::move(item));
    }
    if (std::ssize(list) != job.total)
        return Error{ErrorCode::Corrupt, u"The list of job %1 is incomplete"_s.arg(job.id)};
    return list;
}

Result<ItemResults> ReprocessJobStore::results(const StoredJob &job) const
{
    RETURN_IF_ERROR(applyResults(m_store, job));
    ItemResults found;
    RETURN_IF_ERROR(m_store.writers().read([&](SqlConnection &connection) -> Result<void> {
        for (size_t request = 0; request < job.requests.size(); ++request) {
            const ChannelId &channel = job.channelOf(request);
            ASSIGN_OR_RETURN(QSqlQuery rows,
                             connection.query(u"SELECT input_id, first_id FROM batch_position"_s
                                                  + resultCondition,
                                              resultRange(job, channel)));
            while (rows.next()) {
                const QString id = rows.value(0).toString();
                const int run = id.right(inputIdDigits).toInt();
                ItemResult &result =
                    found[id.right(2 * inputIdDigits).left(inputIdDigits).toLongLong()];
                if (run > result.run)
                    result = {channel, rows.value(1).toLongLong(), run};
            }
        }
        return {};
    }));
    return found;
}

} // namespace millrace
