// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/warning_resolution.h"

#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/diagnostics/stored_warnings.h"
#include "engine/model/errors/warning_state.h"
#include "engine/store/load_queries.h"
#include "engine/store/message_rows.h"
#include "engine/store/search/search_index.h"

namespace millrace {

namespace {

// What is stored about the warnings of one connector message.
struct WarningRows
{
    Diagnostics warnings;
    ResolvedWarnings resolvedWarnings;
    QStringList notes;
    std::set<ContentType> existing;
    Protection protection = Protection::Checksum;
    bool isDamaged = false;
    bool isChanged = false;
};
using WarningOwner = std::pair<MessageId, MetaDataId>;
using WarningsByOwner = std::map<WarningOwner, WarningRows>;

Result<WarningsByOwner> readWarningRows(const ChannelRows &channel, const QString &ids)
{
    const QString from = u" FROM d_mc%1 x WHERE message_id IN (%2) AND content_type IN (%3)"_s.arg(
        QString::number(channel.local), ids,
        sqlList(std::array{ContentType::Warnings, ContentType::ResolvedWarnings,
                           ContentType::WarningNote}));
    // A query that has waited for a lock would miss the rows that were added in the meantime.
    if (const QLatin1String lock(channel.connection.dialect().lockForUpdate); !lock.isEmpty())
        RETURN_IF_ERROR(channel.connection.query(u"SELECT 1"_s + from + lock));

    WarningsByOwner all;
    ASSIGN_OR_RETURN(QSqlQuery found,
                     channel.connection.query(u"SELECT "_s + contentColumns + from));
    while (found.next()) {
        WarningRows &rows = all[{found.value(0).toLongLong(), found.value(1).toInt()}];
        const auto type = ContentType(found.value(2).toInt());
        rows.existing.insert(type);

        const Result<QByteArray> content = contentOf(channel, found);
        if (!content) {
            rows.isDamaged = true;
        } else if (type == ContentType::WarningNote) {
            rows.notes = QString::fromUtf8(*content).split(u'\n');
        } else {
            addStoredWarnings(type, *content, rows.warnings, rows.resolvedWarnings);
            if (ContentCodec::isEncrypted(found.value(4).toByteArray()))
                rows.protection = Protection::Encryption;
        }
    }
    return all;
}

// An empty `content` deletes the row.
Result<void> writeWarningRow(const ChannelRows &channel, WarningOwner owner,
                             const WarningRows &rows, ContentType type, const QByteArray &content)
{
    const bool exists = rows.existing.contains(type);
    const QString where = u" WHERE message_id = ? AND metadata_id = ? AND content_type = ?"_s;
    QVariantList values{owner.first, owner.second, int(type)};
    if (content.isEmpty()) {
        if (exists)
            RETURN_IF_ERROR(channel.connection.query(
                u"DELETE FROM d_mc%1"_s.arg(channel.local) + where, values));
        return {};
    }

    // A note may name a patient.
    const Protection protection = type == ContentType::WarningNote ? Protection::Encryption
                                                                   : rows.protection;
    const auto identity = RowIdentity::content(channel.id, owner.first, owner.second, type, {});
    ASSIGN_OR_RETURN(const QByteArray stored, channel.codec.encode(content, identity, protection));
    values.prepend(stored);
    const QString sql = exists
        ? QString(u"UPDATE d_mc%1 SET content = ?"_s + where)
        : u"INSERT INTO d_mc%1 (content, message_id, metadata_id, content_type) VALUES (?, ?, ?, ?)"_s;
    RETURN_IF_ERROR(channel.connection.query(sql.arg(channel.local), values));
    return {};
}

Result<std::set<MessageId>> writeChangedWarnings(const ChannelRows &channel,
                                                 const WarningsByOwner &all)
{
    std::set<MessageId> changed;
    for (const auto &[owner, rows] : all) {
        if (!rows.isChanged || rows.isDamaged)
            continue;

        const std::pair<ContentType, QByteArray> contents[] = {
            {ContentType::Warnings, storedWarnings(openWarnings(rows))},
            {ContentType::ResolvedWarnings, resolvedWarningsToStored(rows.resolvedWarnings)},
            {ContentType::WarningNote, rows.notes.join(u'\n').toUtf8()}};
        for (const auto &[type, content] : contents)
            RETURN_IF_ERROR(writeWarningRow(channel, owner, rows, type, content));
        changed.insert(owner.first);
    }

    const std::vector<MessageId> ids(changed.begin(), changed.end());
    if (!ids.empty())
        RETURN_IF_ERROR(SearchIndex::invalidate(channel.connection, channel.local, ids));
    return changed;
}

void applyToWarnings(const UserResolution &resolution, MetaDataId connector, WarningRows &rows)
{
    const auto isChosen = [&](const Diagnostic &warning) {
        const QStringList &causes = resolution.warningCauses;
        return causes.isEmpty() || hasWarningCause(causes, warning, connector);
    };
    const auto isByUser = [](const ResolvedWarning &each) { return each.copy == 0; };

    if (!resolution.note) {
        const qsizetype reopened = rows.resolvedWarnings.removeIf(
            [&](const ResolvedWarning &each) { return isByUser(each) && isChosen(each.warning); });
        rows.isChanged = reopened > 0;
        if (std::ranges::none_of(rows.resolvedWarnings, isByUser))
            rows.notes.clear();
        return;
    }

    for (const Diagnostic &warning : openWarnings(rows)) {
        if (isChosen(warning)) {
            rows.resolvedWarnings += ResolvedWarning{warning};
            rows.isChanged = true;
        }
    }
    rows.notes += resolution.note->simplified();
    rows.notes.removeDuplicates();
}

// Returns the messages that the run replaces, their originals, and the originals of those.
Result<std::vector<MessageId>> originalsOfRun(const ChannelRows &channel,
                                              const WriteBatch::ResolveWarnings &run)
{
    return channel.idsAbout(
        sqlList(run.earlier),
        u"WITH RECURSIVE originals(id) AS (SELECT id FROM d_m%1 WHERE id IN (?) UNION"
        " SELECT m.original_id FROM originals o JOIN d_m%1 m ON m.id = o.id"
        " WHERE m.import_id IS NULL) SELECT id FROM originals WHERE id < ?"_s.arg(channel.local),
        {run.messageId});
}

// Returns whether `copy` has done again all that a warning at `connector` of `earlier` can affect.
bool hasRedone(const MessageSummary &copy, const MessageSummary &earlier, MetaDataId connector)
{
    using enum MessageStatus;
    const bool isOfSource = connector == sourceMetaDataId;
    if (!earlier.processed || (isOfSource && !copy.processed))
        return false;

    return std::ranges::all_of(earlier.connectors, [&](const ConnectorSummary &before) {
        const bool isAffected = before.metaDataId == connector
            || (isOfSource && before.status != Filtered);
        if (!isAffected)
            return true;

        const auto now = std::ranges::find(copy.connectors, before.metaDataId,
                                           &ConnectorSummary::metaDataId);
        const bool isStillToBeSent = before.status == Queued || before.status == Pending;
        if (now == copy.connectors.end() || isStillToBeSent)
            return false;
        const MessageStatus success = before.metaDataId == sourceMetaDataId ? Transformed : Sent;
        return now->status == success || (now->status == Filtered && before.status == Filtered);
    });
}

// Returns whether a copy would get `warning` too, unless its cause has been corrected.
bool isCheckedAgainByCopy(const Diagnostic &warning, MetaDataId connector)
{
    if (warning.type().lifetime >= WarningLifetime::Message || warning.is("unclassified"_code))
        return false;

    // These can come from the source connector or the splitting of a batch, which a copy bypasses.
    constexpr DiagnosticCode ofReceiving[] = {
        "changed-header"_code,        "channel-operation-failed"_code, "charset-mismatch"_code,
        "file-operation-failed"_code, "routing-error-read"_code,       "unclosed-quote"_code,
        "undeclared-utf8"_code,       "unset-reply-variable"_code};
    return connector != sourceMetaDataId
        || std::ranges::none_of(ofReceiving, [&](DiagnosticCode code) { return warning.is(code); });
}

// Returns the causes of the warnings that one of `originals` has, and `copy` has not.
std::set<QString> correctedCauses(const WarningsByOwner &all,
                                  const std::vector<MessageId> &originals, MessageId copy)
{
    std::set<QString> causes;
    for (const auto &[owner, rows] : all) { // The copy comes last.
        if (owner.first == copy && rows.isDamaged)
            return {};

        const bool isOriginal = std::ranges::count(originals, owner.first) > 0;
        for (const Diagnostic &warning : rows.warnings) {
            if (owner.first == copy)
                causes.erase(warningCause(warning, owner.second));
            else if (isOriginal && isCheckedAgainByCopy(warning, owner.second))
                causes.insert(warningCause(warning, owner.second));
        }
    }
    return causes;
}

} // namespace

Result<std::set<MessageId>> resolveWarningsByUser(const ChannelRows &channel,
                                                  std::span<const MessageId> ids,
                                                  const UserResolution &resolution)
{
    ASSIGN_OR_RETURN(WarningsByOwner all, readWarningRows(channel, sqlList(ids)));
    const std::vector<MetaDataId> &connectors = resolution.connectors;
    for (auto &[owner, rows] : all) {
        if (connectors.empty() || std::ranges::count(connectors, owner.second) > 0)
            applyToWarnings(resolution, owner.second, rows);
    }
    return writeChangedWarnings(channel, all);
}

Result<void> resolveWarningsByCopy(const ChannelRows &channel,
                                   const WriteBatch::ResolveWarnings &operation)
{
    ASSIGN_OR_RETURN(const std::vector<MessageId> originals, originalsOfRun(channel, operation));
    if (originals.empty())
        return {};

    // A copy that was sent before the cause was corrected has the same warning as its original.
    ASSIGN_OR_RETURN(
        std::vector<MessageId> ids,
        channel.idList(
            u"SELECT id FROM d_m%1 WHERE original_id IN (%2) AND import_id IS NULL AND +id < ?"_s
                .arg(QString::number(channel.local), sqlList(originals)),
            {operation.messageId}));
    ids.insert(ids.end(), originals.begin(), originals.end());
    ids.push_back(operation.messageId);

    ASSIGN_OR_RETURN(WarningsByOwner all, readWarningRows(channel, sqlList(ids)));
    const std::set<QString> corrected = correctedCauses(all, originals, operation.messageId);
    if (corrected.empty())
        return {};

    ASSIGN_OR_RETURN(const auto messages, LoadQueries::outlines(channel, sqlList(ids)));
    const auto copy = std::ranges::find(messages, operation.messageId, &MessageSummary::messageId);
    for (auto &[owner, rows] : all) {
        const auto earlier = std::ranges::find(messages, owner.first, &MessageSummary::messageId);
        const bool areStored = copy != messages.end() && earlier != messages.end();
        if (!areStored || !hasRedone(*copy, *earlier, owner.second))
            continue;

        for (const Diagnostic &warning : openWarnings(rows)) {
            if (corrected.contains(warningCause(warning, owner.second))) {
                rows.resolvedWarnings += ResolvedWarning{warning, operation.messageId};
                rows.isChanged = true;
            }
        }
    }
    RETURN_IF_ERROR(writeChangedWarnings(channel, all));
    return {};
}

} // namespace millrace
