// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/journal/journal_record.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <zlib.h>

#include <variant>

namespace millrace {

namespace {

// A record begins with its position, its size, and a checksum of the rest and then of these two.
constexpr qsizetype recordSizeAt = 8;
constexpr qsizetype recordChecksumAt = 12;
constexpr qsizetype recordHeaderBytes = 16;

// Precedes the operations since schema version 9. Records without it lack the fields that were
// added then, and are replayed if the earlier version has crashed.
constexpr size_t version9Mark = 100;

// The index in this list is stored, so only append to it.
using RecordedOperation =
    std::variant<WriteBatch::InsertMessage, WriteBatch::InsertConnectorMessage,
                 WriteBatch::StoreContent, WriteBatch::DeleteContent, WriteBatch::StoreMetaData,
                 WriteBatch::UpdateStatus, WriteBatch::UpdateErrorCode, WriteBatch::UpdateSend,
                 WriteBatch::MarkProcessed, WriteBatch::StoreBatchPosition,
                 WriteBatch::RemoveContent, WriteBatch::RemoveAttachments,
                 WriteBatch::UpdateUnconfirmedReason, WriteBatch::StoreEncryptedMetaData>;

// Passes the fields of `v` to `coder`, which either writes or reads them.
template<typename Coder, typename T>
void codeFields(Coder &coder, T &v)
{
    using B = WriteBatch;
    using Type = std::remove_const_t<T>;
    if constexpr (std::is_same_v<Type, B::InsertMessage>)
        coder(v.messageId, v.receivedDate, v.processed, v.originalId, v.importId, v.importChannelId,
              v.origin);
    else if constexpr (std::is_same_v<Type, MessageOrigin>)
        coder(v.channelId, v.messageId, v.metaDataId);
    else if constexpr (std::is_same_v<Type, B::InsertConnectorMessage>)
        coder(v.messageId, v.metaDataId, v.receivedDate, v.status, v.connectorName, v.chainId,
              v.orderId, v.isCounted, v.attempts, v.sendDate, v.responseDate, v.errorCode);
    else if constexpr (std::is_same_v<Type, B::StoreContent>)
        coder(v.messageId, v.metaDataId, v.type, v.content, v.dataType, v.isEncoded);
    else if constexpr (std::is_same_v<Type, B::DeleteContent>)
        coder(v.messageId, v.metaDataId, v.type);
    else if constexpr (std::is_same_v<Type, B::StoreMetaData>)
        coder(v.messageId, v.metaDataId, v.columns);
    else if constexpr (std::is_same_v<Type, B::StoreEncryptedMetaData>)
        coder(v.messageId, v.metaDataId, v.stored);
    else if constexpr (std::is_same_v<Type, B::UpdateStatus>)
        coder(v.messageId, v.metaDataId, v.previous, v.now, v.send);
    else if constexpr (std::is_same_v<Type, B::UpdateErrorCode>)
        coder(v.messageId, v.metaDataId, v.errorCode, v.preservedBits);
    else if constexpr (std::is_same_v<Type, B::UpdateSend>)
        coder(v.messageId, v.metaDataId, v.attempts, v.sendDate, v.responseDate);
    else if constexpr (std::is_same_v<Type, B::UpdateUnconfirmedReason>)
        coder(v.messageId, v.metaDataId, v.doubt, v.routes);
    else if constexpr (std::is_same_v<Type, B::MarkProcessed>)
        coder(v.messageId);
    else if constexpr (std::is_same_v<Type, B::RemoveContent>)
        coder(v.messageId, v.scope, v.when);
    else if constexpr (std::is_same_v<Type, B::RemoveAttachments>)
        coder(v.messageId, v.when);
    else
        coder(v.channelId, v.position.inputId, v.position.firstId, v.position.sequenceId,
              v.position.bytes);

    if (!coder.isVersion9)
        return;
    if constexpr (std::is_same_v<Type, B::InsertConnectorMessage>)
        coder(v.revision, v.sendResult);
    else if constexpr (std::is_same_v<Type, B::UpdateSend>)
        coder(v.result);
}

template<typename T>
concept RecordNumber = std::is_integral_v<T> || std::is_enum_v<T>;

class RecordWriter
{
public:
    void operator()(const auto &...fields) { (write(fields), ...); }

    static constexpr bool isVersion9 = true;
    std::string bytes;

private:
    // Uses seven bits per byte, the lowest first.
    template<RecordNumber T>
    void write(const T &value)
    {
        auto rest = quint64(value);
        for (; rest >= 0x80; rest >>= 7)
            bytes += char(rest | 0x80);
        bytes += char(rest);
    }
    void write(const QByteArray &value)
    {
        write(value.size());
        bytes.append(value.constData(), size_t(value.size()));
    }
    void write(const QString &value) { write(value.toUtf8()); }
    void write(const ValueMap &value) { write(mapToStored(value)); }
    template<typename T>
    void write(const std::optional<T> &value)
    {
        write(value.has_value());
        if (value)
            write(*value);
    }
    template<typename T>
    void write(const T &value)
    {
        codeFields(*this, value);
    }
};

class RecordReader
{
public:
    void operator()(auto &...fields) { (read(fields), ...); }

    QByteArrayView rest;
    bool isIntact = true;
    bool isVersion9 = false;

private:
    QByteArrayView take(quint64 count)
    {
        isIntact = isIntact && count <= quint64(rest.size());
        const QByteArrayView taken = rest.first(isIntact ? qsizetype(count) : 0);
        rest = rest.sliced(taken.size());
        return taken;
    }
    template<RecordNumber T>
    void read(T &value)
    {
        quint64 number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            const QByteArrayView byte = take(1);
            number |= byte.isEmpty() ? 0 : quint64(byte[0] & 0x7f) << shift;
            if (byte.isEmpty() || !(byte[0] & 0x80))
                break;
        }
        value = T(number);
    }
    void read(QByteArray &value)
    {
        quint64 size = 0;
        read(size);
        value = take(size).toByteArray();
    }
    void read(QString &value)
    {
        QByteArray utf8;
        read(utf8);
        value = QString::fromUtf8(utf8);
    }
    void read(ValueMap &value)
    {
        QByteArray stored;
        read(stored);
        const Result<ValueMap> map = mapFromStored(stored);
        isIntact = isIntact && map;
        value = map ? *map : ValueMap();
    }
    template<typename T>
    void read(std::optional<T> &value)
    {
        bool isSet = false;
        read(isSet);
        if (isSet)
            read(value.emplace(T{})); // Clang rejects emplace() for a nested type with defaults.
    }
    template<typename T>
    void read(T &value)
    {
        codeFields(*this, value);
    }
};

template<size_t index = 0>
void writeOperation(RecordWriter &writer, const WriteBatch::Operation &operation)
{
    if constexpr (index < std::variant_size_v<RecordedOperation>) {
        using Kind = std::variant_alternative_t<index, RecordedOperation>;
        if (const Kind *found = std::get_if<Kind>(&operation))
            writer(index, *found);
        else
            writeOperation<index + 1>(writer, operation);
    } else {
        Q_UNREACHABLE();
    }
}

template<size_t index = 0>
void readOperation(RecordReader &reader, size_t kind, WriteBatch &batch)
{
    if constexpr (index < std::variant_size_v<RecordedOperation>) {
        if (kind != index)
            return readOperation<index + 1>(reader, kind, batch);
        std::variant_alternative_t<index, RecordedOperation> operation{};
        reader(operation);
        batch.operations().push_back(std::move(operation));
    } else {
        reader.isIntact = false;
    }
}

quint32 continueChecksum(quint32 checksum, QByteArrayView bytes)
{
    return quint32(
        crc32_z(checksum, reinterpret_cast<const Bytef *>(bytes.data()), size_t(bytes.size())));
}

// Returns the record at the start of `bytes` if it follows `position`, and otherwise nothing.
QByteArrayView recordAt(QByteArrayView bytes, qint64 position)
{
    if (bytes.size() < recordHeaderBytes || qFromLittleEndian<qint64>(bytes.data()) != position)
        return {};
    const qsizetype size = qFromLittleEndian<quint32>(bytes.data() + recordSizeAt);
    if (size < recordHeaderBytes || size > bytes.size())
        return {};
    const QByteArrayView record = bytes.first(size);
    const quint32 checksum = continueChecksum(continueChecksum(0, record.sliced(recordHeaderBytes)),
                                              record.first(recordChecksumAt));
    return checksum == qFromLittleEndian<quint32>(record.data() + recordChecksumAt)
        ? record
        : QByteArrayView();
}

// Searches every offset, because the size of the unreadable record at `end` cannot be trusted.
bool hasRecordBeyond(QByteArrayView ring, qint64 end)
{
    const QByteArrayView rest = ring.sliced(std::min<qint64>(end % journalBytes, ring.size()));
    if (rest.startsWith(noRecord) || ring.startsWith(noRecord))
        return false;
    for (qsizetype offset = 0; offset + recordHeaderBytes <= ring.size(); ++offset) {
        const qint64 position = qFromLittleEndian<qint64>(ring.data() + offset);
        if (position > end && (offset == 0 || position % journalBytes == offset)
            && !recordAt(ring.sliced(offset), position).isEmpty())
            return true;
    }
    return false;
}

} // namespace

QString journalPath(const QString &database)
{
    const QString real = QFileInfo(database).canonicalFilePath();
    return (real.isEmpty() ? database : real) + u"-redo"_s;
}

QByteArray batchToRecord(const WriteBatch &batch)
{
    RecordWriter writer;
    size_t expectedBytes = 64;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        const auto *content = std::get_if<WriteBatch::StoreContent>(&operation);
        expectedBytes += 48 + (content ? size_t(content->content.size()) : 0);
    }
    writer.bytes.reserve(expectedBytes);
    writer.bytes.resize(recordHeaderBytes);
    writer(batch.channelId(), version9Mark);
    for (const WriteBatch::Operation &operation : batch.operations())
        writeOperation(writer, operation);
    QByteArray record = QByteArray::fromStdString(writer.bytes);
    qToLittleEndian(quint32(record.size()), record.data() + recordSizeAt);
    qToLittleEndian(continueChecksum(0, QByteArrayView(record).sliced(recordHeaderBytes)),
                    record.data() + recordChecksumAt);
    return record;
}

void placeRecord(QByteArray &record, qint64 position)
{
    qToLittleEndian(position, record.data());
    char *checksum = record.data() + recordChecksumAt;
    qToLittleEndian(continueChecksum(qFromLittleEndian<quint32>(checksum),
                                     QByteArrayView(record).first(recordChecksumAt)),
                    checksum);
}

Result<WriteBatch> batchFromRecord(QByteArrayView record)
{
    RecordReader reader{record.sliced(std::min(record.size(), recordHeaderBytes))};
    ChannelId channelId;
    reader(channelId);
    WriteBatch batch(channelId, {});
    while (reader.isIntact && !reader.rest.isEmpty()) {
        size_t kind = 0;
        reader(kind);
        if (kind == version9Mark)
            reader.isVersion9 = true;
        else
            readOperation(reader, kind, batch);
    }
    if (!reader.isIntact)
        return Error{ErrorCode::Corrupt, u"a record of the journal can't be read"_s};
    return batch;
}

Result<JournalTail> readJournal(const QString &database, qint64 position)
{
    JournalTail tail{{}, position};
    QFile file(journalPath(database));
    if (!file.open(QIODevice::ReadOnly) && !file.exists())
        return tail;

    const QByteArray ring = file.isOpen() ? file.read(journalBytes) : QByteArray();
    if (file.error() != QFileDevice::NoError)
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};

    for (;;) {
        const qint64 offset = tail.end % journalBytes;
        QByteArrayView record = recordAt(
            QByteArrayView(ring).sliced(std::min<qint64>(offset, ring.size())), tail.end);
        if (record.isEmpty() && offset > 0) {
            record = recordAt(ring, tail.end);
            tail.end += record.isEmpty() ? 0 : journalBytes - offset;
        }
        if (record.isEmpty()) {
            tail.isDamaged = hasRecordBeyond(ring, tail.end);
            return tail;
        }
        tail.records.push_back(record.toByteArray());
        tail.end += record.size();
    }
}

} // namespace millrace
