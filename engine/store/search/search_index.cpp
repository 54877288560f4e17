// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/search_index.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/store/content/content_decoder.h"
#include "engine/store/message_rows.h"
#include "engine/store/search/searchable_content.h"

#include <numeric>
#include <set>

namespace millrace::SearchIndex {

namespace {

// This jumps from each block to the next that has a message, instead of reading all IDs.
constexpr auto unlistedBlocksSql = R"sql(
WITH RECURSIVE used (block) AS (
    SELECT (SELECT min(id) FROM d_m%1 WHERE id >= CAST(%2 AS BIGINT) * %4) / %4
    UNION ALL
    SELECT (SELECT min(id) FROM d_m%1 WHERE id >= (block + 1) * %4) / %4 FROM used WHERE block < %3)
SELECT block FROM used WHERE block < %3
    AND NOT EXISTS (SELECT 1 FROM d_mw%1 w WHERE w.block = used.block AND length(w.content) > 0)
    ORDER BY block DESC
)sql"_L1;

int positionInList(MessageId id)
{
    return int(id % wordListMessages);
}

// Adds the content of the group that begins with the message `first`.
Result<void> addGroup(const ChannelRows &channel, MessageId first, WordListBuilder &list)
{
    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));

    // Content that is too large arrives empty, and then fails to decode.
    const QString sql = u"SELECT message_id, metadata_id, content_type, data_type,"
                        " CASE WHEN length(content) <= %1 THEN content END FROM d_mc%2"
                        " WHERE message_id BETWEEN %3 AND %4 AND content_type NOT IN (%5, %6)"_s
                            .arg(WordListBuilder::maxContentBytes)
                            .arg(channel.local)
                            .arg(first)
                            .arg(first + wordGroupMessages - 1)
                            .arg(int(ContentType::RunRecord))
                            .arg(int(ContentType::EarlierRuns));
    constexpr int rowsPerFetch = 32;
    std::map<ContentType, QByteArray> lastListed;
    ContentDecoder decoder(channel);
    return channel.connection.scanRaw(sql.toUtf8(), rowsPerFetch, [&](const RawRow &raw) {
        const int position = positionInList(raw.number(0));
        const ContentRow row{raw.number(0), MetaDataId(raw.number(1)), ContentType(raw.number(2)),
                             QString::fromUtf8(raw.bytes(3)), raw.bytes(4).toByteArray()};
        if (list.isLeftOut(position)
            || ContentCodec::originalSize(row.stored) > WordListBuilder::maxContentBytes)
            return list.leaveOut(position);

        // Each connector repeats the maps, and often the encoded message.
        const QByteArray value = row.dataType.toUtf8()
            + row.stored.left(row.stored.size() - ContentCodec::checksumBytes);
        if (const auto last = lastListed.find(row.type);
            last != lastListed.end() && last->second == value)
            return;

        const Result<QByteArray> content = decoder.decode(row);
        if (!content) // A search then reports the damage.
            return list.leaveOut(position);
        // A list may grow with what the row would take if it were compressed by itself.
        const qsizetype ownSize = std::max(row.stored.size(),
                                           std::min(content->size(), smallContentBytes) / 2);
        list.addContent(position, row.type, searchableContent(*content, row.dataType), ownSize);

        // The same delta gives other words with another base.
        if (!list.isLeftOut(position) && ContentCodec::formOf(row.stored) == ValueForm::Whole)
            lastListed[row.type] = value;
    });
}

Result<void> addColumns(const ChannelRows &channel, Block block, WordListBuilder &list)
{
    std::vector<MessageId> ids(wordListMessages);
    std::iota(ids.begin(), ids.end(), block * wordListMessages);
    ASSIGN_OR_RETURN(const MetaDataRows rows, channel.metaData(sqlList(ids)));

    for (const auto &[owner, values] : rows) {
        const int position = positionInList(owner.first);
        if (!values) {
            list.leaveOut(position);
            continue;
        }
        for (const Value &value : *values)
            list.addColumnValue(position, value.toText());
    }
    return {};
}

// Appends a range that lies below all others.
void addRange(std::vector<IdRange> &ranges, IdRange range, IdRange within)
{
    constexpr MessageId bridgedGap = 8; // Reading that many messages is faster than another query.
    range = {std::max(range.lowest, within.lowest), std::min(range.highest, within.highest)};
    if (range.lowest > range.highest)
        return;
    if (!ranges.empty() && ranges.back().lowest - range.highest <= bridgedGap)
        ranges.back().lowest = range.lowest;
    else
        ranges.push_back(range);
}

Result<Candidates> readCandidates(const ChannelRows &channel, const WordQuery &words,
                                  IdRange within)
{
    constexpr int listsPerStep = 64;
    Candidates found{{}, within.highest + 1};
    int count = 0;
    const auto addList = [&](const RawRow &row) {
        const Block block = row.number(0);
        const MessageId first = block * wordListMessages;
        addRange(found.ranges, {first + wordListMessages, found.examinedFrom - 1}, within);
        found.examinedFrom = first;
        ++count;

        // A row that is only reserved, or damaged, fails to decode.
        const Result<QByteArray> list = channel.codec.decode(
            row.bytes(1).toByteArray(), RowIdentity::wordList(channel.id, block));
        const ListedMessages possible = list ? words.candidatesIn(*list) : ListedMessages().set();
        for (int position = wordListMessages - 1; position >= 0; --position) {
            if (possible[size_t(position)])
                addRange(found.ranges, {first + position, first + position}, within);
        }
    };

    SqlTransaction snapshot(channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    const QString sql =
        u"SELECT block, content FROM d_mw%1 WHERE block BETWEEN %2 AND %3 ORDER BY block DESC LIMIT %4"_s
            .arg(channel.local)
            .arg(within.lowest / wordListMessages)
            .arg(within.highest / wordListMessages)
            .arg(listsPerStep);
    RETURN_IF_ERROR(channel.connection.scanRaw(sql.toUtf8(), listsPerStep, addList));

    if (count < listsPerStep) {
        addRange(found.ranges, {within.lowest, found.examinedFrom - 1}, within);
        found.examinedFrom = within.lowest;
    }
    return found;
}

} // namespace

QByteArray invalidationSql(LocalChannelId local)
{
    return "DELETE FROM d_mw" + QByteArray::number(local) + " WHERE block = ?1";
}

Result<void> invalidate(SqlConnection &connection, LocalChannelId local,
                        std::span<const MessageId> messageIds)
{
    std::set<Block> blocks;
    for (const MessageId id : messageIds)
        blocks.insert(id / wordListMessages);
    if (blocks.empty())
        return {};
    return connection.execute(
        u"DELETE FROM d_mw%1 WHERE block IN (%2)"_s.arg(local).arg(sqlList(blocks)).toUtf8());
}

Result<void> clear(SqlConnection &connection, LocalChannelId local)
{
    return connection.execute("DELETE FROM d_mw" + QByteArray::number(local));
}

Result<bool> isOutdated(const ChannelRows &channel)
{
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        channel.connection.query(u"SELECT block, content FROM d_mw%1 WHERE length(content) > 0"
                                 " ORDER BY block DESC LIMIT 1"_s.arg(channel.local)));
    if (!row.next())
        return false;
    const Result<QByteArray> list = channel.codec.decode(
        row.value(1).toByteArray(), RowIdentity::wordList(channel.id, row.value(0).toLongLong()));
    return !list && list.error().code == ErrorCode::Corrupt;
}

Result<std::vector<Block>> unlistedBlocks(const ChannelRows &channel, Block first, Block end)
{
    return channel.idList(
        QString(unlistedBlocksSql).arg(channel.local).arg(first).arg(end).arg(wordListMessages),
        {});
}

Result<void> reserve(SqlConnection &connection, LocalChannelId local, std::span<const Block> blocks)
{
    // An open transaction may have found no row to delete. The lock waits for it, so that build()
    // sees its changes. SQLite has only one writer anyway.
    QString sql = connection.isSqlite()
        ? QString()
        : u"LOCK TABLE d_mw%1 IN SHARE ROW EXCLUSIVE MODE;"_s.arg(local);
    for (const Block block : blocks)
        sql += u"INSERT INTO d_mw%1 (block) VALUES (%2) ON CONFLICT DO NOTHING;"_s.arg(local).arg(
            block);
    return connection.execute(sql.toUtf8());
}

Result<QByteArray> build(const ChannelRows &channel, Block block, const std::stop_token &stop)
{
    WordListBuilder list;
    Result<void> state = addColumns(channel, block, list);
    for (int position = 0; state && position < wordListMessages; position += wordGroupMessages) {
        if (stop.stop_requested())
            return Error{ErrorCode::Stopped, u"The engine is stopping"_s};
        state = addGroup(channel, block * wordListMessages + position, list);
    }
    if (!state && state.error().code != ErrorCode::Corrupt)
        return state.error();

    // A damaged page must not keep the other blocks from getting their lists.
    for (int position = 0; !state && position < wordListMessages; ++position)
        list.leaveOut(position);
    return channel.codec.encode(list.finish(), RowIdentity::wordList(channel.id, block),
                                Protection::Encryption);
}

Result<void> store(SqlConnection &connection, LocalChannelId local, Block block,
                   const QByteArray &list)
{
    RETURN_IF_ERROR(connection.query(u"UPDATE d_mw%1 SET content = ? WHERE block = ?"_s.arg(local),
                                     {list, block}));
    return {};
}

Candidates candidates(const ChannelRows &channel, const WordQuery &words, IdRange within)
{
    const Candidates all{{within}, within.lowest};
    if (words.isEmpty())
        return all;

    const Result<Candidates> found = readCandidates(channel, words, within);
    if (found)
        return *found;
    Log::warning("store", u"The word lists can't be read, so all messages are searched"_s,
                 {{"channel", channel.id}, Log::reason(found.error())});
    return all;
}

} // namespace millrace::SearchIndex
