// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/content_scanner.h"

#include "engine/base/thread_name.h"
#include "engine/store/content/content_decoder.h"
#include "engine/store/search/message_matcher.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

#include <QVarLengthArray>

#include <sys/resource.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr size_t messagesPerScanBatch = 16;
// Sizes are those of the decoded content. A larger message is tested row by row as it is read.
constexpr qint64 bytesPerScanBatch = 128 << 10;
constexpr qint64 maxBufferedMessageBytes = 2 << 20;
constexpr int searchHelperNiceness = 10;

bool isRawOfSource(const ContentRow &row)
{
    return row.connector == sourceMetaDataId && row.type == ContentType::Raw;
}

qint64 decodedSizeOf(const ContentRow &row)
{
    return std::max<qint64>(row.stored.size(), ContentCodec::originalSize(row.stored));
}

// Tests the content rows of one message.
class MessageScan
{
public:
    MessageScan(ContentDecoder &decoder, const MessageMatcher &matcher)
        : m_decoder(decoder), m_matcher(matcher), m_scan(matcher)
    {}

    void take(const ContentRow &parts)
    {
        if (!m_state || m_scan.isDecided())
            return;

        // Most rows lack the literals, and many of them occur at several stages and connectors.
        const QByteArrayView value =
            QByteArrayView(parts.stored)
                .chopped(std::min<qsizetype>(parts.stored.size(), ContentCodec::checksumBytes));
        const bool isDecodedByType = parts.dataType == u"DICOM";
        const bool readsPatients = m_matcher.readsPatients() && isRawOfSource(parts);
        if (!isDecodedByType && !readsPatients && isKnownToDiffer(value))
            return;

        const Result<QByteArray> content = m_decoder.decode(parts);
        if (!content) {
            m_state = content.error();
            return;
        }

        const QByteArray searchable = searchableContent(*content, parts.dataType);
        if (readsPatients)
            m_scan.takeRaw(*content, parts.dataType, searchable);
        if (holdsWarnings(parts.type) || m_matcher.mayMatch(searchable))
            m_state = m_scan.take(parts.connector, parts.type, searchable);
        else if (m_differing.size() < maxRemembered && parts.type != ContentType::Sent)
            m_differing.append(value.toByteArray());
    }
    Result<bool> matches() const { return m_state ? Result(m_scan.matches()) : m_state.error(); }

private:
    static constexpr qsizetype maxRemembered = 16;

    bool isKnownToDiffer(QByteArrayView value) const
    {
        return std::ranges::any_of(m_differing,
                                   [value](QByteArrayView each) { return each == value; });
    }

    ContentDecoder &m_decoder;
    const MessageMatcher &m_matcher;
    MessageMatcher::ContentScan m_scan;
    Result<void> m_state;
    QVarLengthArray<QByteArray, maxRemembered> m_differing; // As stored, without their checksums.
};

// A message that can be tested without the connection.
struct BufferedMessage
{
    MessageId id = 0;
    std::vector<ContentRow> rows = {};
    std::vector<ContentRow> bases = {}; // Of the rows that are deltas.
    std::optional<Result<bool>> verdict = {}; // Unset if it needs the connection after all.
};

struct ScanBatch
{
    std::vector<BufferedMessage> messages;
    qint64 bytes = 0;
    std::atomic<bool> isClaimed = false; // By the thread that tests it.
    std::future<void> helper;
};

Result<bool> testRows(ContentDecoder &decoder, const MessageMatcher &matcher,
                      const std::vector<ContentRow> &rows)
{
    MessageScan scan(decoder, matcher);
    for (const ContentRow &row : rows)
        scan.take(row);
    return scan.matches();
}

void testBatch(const ChannelRows &channel, const MessageMatcher &matcher, ScanBatch &batch)
{
    for (BufferedMessage &message : batch.messages) {
        ContentDecoder decoder = ContentDecoder::offline(channel, message.bases);
        const Result<bool> verdict = testRows(decoder, matcher, message.rows);
        if (verdict || verdict.error().code != ErrorCode::NotFound)
            message = {message.id, {}, {}, verdict};
    }
}

} // namespace

// The state of one call of scan().
class ContentScanner::Pass
{
public:
    Pass(ContentScanner &owner, const QString &messages)
        : m_owner(owner), m_decoder(owner.m_channel, messages)
    {}

    // The rows of a message must follow each other.
    void take(const RawRow &raw)
    {
        if (raw.number(0) != m_message.id) {
            endMessage();
            m_message.id = raw.number(0);
        }

        const QByteArrayView stored = raw.bytes(4);
        ContentRow row{m_message.id, MetaDataId(raw.number(1)), ContentType(raw.number(2)),
                       QString::fromUtf8(raw.bytes(3)),
                       QByteArray::fromRawData(stored.data(), stored.size())};
        m_messageBytes += decodedSizeOf(row);
        if (m_messageBytes <= maxBufferedMessageBytes) {
            row.stored = stored.toByteArray();
            m_message.rows.push_back(std::move(row));
            return;
        }

        if (!m_large) {
            m_large.emplace(m_decoder, m_owner.m_matcher);
            for (const ContentRow &earlier : m_message.rows)
                m_large->take(earlier);
        }
        m_large->take(row);
    }

    Verdicts finish()
    {
        endMessage();
        m_batches.push_back(std::move(m_batch));
        // A helper may be slow to start while the channels are busy.
        for (const std::shared_ptr<ScanBatch> &batch : m_batches) {
            if (!batch->isClaimed.exchange(true)) {
                batch->helper = {};
                testBatch(m_owner.m_channel, m_owner.m_matcher, *batch);
            }
        }

        for (const std::shared_ptr<ScanBatch> &batch : m_batches) {
            if (batch->helper.valid())
                batch->helper.wait();
            for (const BufferedMessage &message : batch->messages) {
                m_verdicts.emplace(message.id,
                                   message.verdict
                                       ? *message.verdict
                                       : testRows(m_decoder, m_owner.m_matcher, message.rows));
            }
        }
        return std::move(m_verdicts);
    }

private:
    void endMessage()
    {
        BufferedMessage message = std::exchange(m_message, {});
        const qint64 bytes = std::exchange(m_messageBytes, 0);
        if (m_large) {
            m_verdicts.emplace(message.id, m_large->matches());
            m_large.reset();
            return;
        }
        if (message.rows.empty())
            return;

        message.bases = basesOf(message);
        m_batch->messages.push_back(std::move(message));
        m_batch->bytes += bytes;
        if (m_batch->messages.size() >= messagesPerScanBatch || m_batch->bytes >= bytesPerScanBatch)
            start(m_batches.emplace_back(std::exchange(m_batch, std::make_shared<ScanBatch>())));
    }

    std::vector<ContentRow> basesOf(const BufferedMessage &message)
    {
        const auto isDelta = [](const ContentRow &row) {
            return ContentCodec::formOf(row.stored) == ValueForm::Delta;
        };
        if (std::ranges::none_of(message.rows, isDelta))
            return {};
        if (std::ranges::any_of(message.rows, isRawOfSource))
            return message.rows;

        std::vector<ContentRow> bases = m_decoder.smallBasesOf(message.id);
        std::erase_if(bases, [](const ContentRow &row) {
            return decodedSizeOf(row) > maxBufferedMessageBytes;
        });
        return bases;
    }

    void start(const std::shared_ptr<ScanBatch> &batch)
    {
        static const unsigned cores = std::thread::hardware_concurrency();
        ContentScanner &owner = m_owner;
        if (cores > 1 && owner.m_busyHelpers < cores) {
            ++owner.m_busyHelpers;
            batch->helper = owner.m_helpers.run([&owner, weak = std::weak_ptr(batch)] {
                if (const std::shared_ptr<ScanBatch> own = weak.lock())
                    help(owner.m_channel, owner.m_matcher, *own);
                --owner.m_busyHelpers;
            });
        }
        if (!batch->helper.valid()) {
            batch->isClaimed = true;
            testBatch(owner.m_channel, owner.m_matcher, *batch);
        }
    }

    static void help(const ChannelRows &channel, const MessageMatcher &matcher, ScanBatch &batch)
    {
        thread_local const ThreadName name(u"Search Helper"_s);
        ::setpriority(PRIO_PROCESS, id_t(::gettid()), searchHelperNiceness);
        try {
            if (!batch.isClaimed.exchange(true))
                testBatch(channel, matcher, batch);
        } catch (const std::bad_alloc &) {
            // The messages without a verdict are left to the reading thread.
        }
    }

    ContentScanner &m_owner;
    ContentDecoder m_decoder;
    BufferedMessage m_message;
    qint64 m_messageBytes = 0;
    std::optional<MessageScan> m_large; // Set while the rows of a large message arrive.
    std::shared_ptr<ScanBatch> m_batch = std::make_shared<ScanBatch>();
    std::vector<std::shared_ptr<ScanBatch>> m_batches;
    Verdicts m_verdicts;
};

Result<ContentScanner::Verdicts> ContentScanner::scan(const std::vector<MessageId> &ids)
{
    constexpr int rowsPerFetch = 64;
    const QString messages = u"message_id IN (%1)"_s.arg(sqlList(ids));
    const QString sql = u"SELECT %1 FROM d_mc%2 x WHERE %3%4 ORDER BY message_id"_s.arg(
        contentColumns, QString::number(m_channel.local), messages, m_matcher.contentClause());

    SqlTransaction snapshot(m_channel.connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    Pass pass(*this, messages);
    RETURN_IF_ERROR(m_channel.connection.scanRaw(sql.toUtf8(), rowsPerFetch,
                                                 [&pass](const RawRow &row) { pass.take(row); }));

    Verdicts verdicts = pass.finish();
    const bool matchesWithoutContent = MessageMatcher::ContentScan(m_matcher).matches();
    for (const MessageId id : ids)
        verdicts.try_emplace(id, matchesWithoutContent);
    return verdicts;
}

} // namespace millrace
