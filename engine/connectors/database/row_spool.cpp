// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/row_spool.h"

#include "engine/base/literals.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/sql_date_value.h"

#include <QDataStream>
#include <QDir>

namespace millrace {

namespace {

constexpr qint64 maxSpoolBlockBytes = 4 << 20;
constexpr qint64 hugeRowBytes = 64 << 20;

enum class SpooledType : quint8 {
    Null,
    Boolean,
    Integer,
    Long,
    Double,
    Bytes,
    Text,
    Decimal,
    Date
};

void writeSpooled(QDataStream &out, const Value &value)
{
    if (value.isNull())
        out << SpooledType::Null;
    else if (const auto *flag = value.get<bool>())
        out << SpooledType::Boolean << *flag;
    else if (const auto *small = value.get<qint32>())
        out << SpooledType::Integer << *small;
    else if (const auto *large = value.get<qint64>())
        out << SpooledType::Long << *large;
    else if (const auto *real = value.get<double>())
        out << SpooledType::Double << *real;
    else if (const auto *bytes = value.get<QByteArray>())
        out << SpooledType::Bytes << *bytes;
    else if (const DecimalValue *decimal = DecimalValue::in(value))
        out << SpooledType::Decimal << decimal->text();
    else if (const SqlDateValue *date = SqlDateValue::in(value))
        out << SpooledType::Date << date->literal();
    else
        out << SpooledType::Text << value.toText();
}

template<typename T>
T readSpooled(QDataStream &in)
{
    T value = {};
    in >> value;
    return value;
}

Value readSpooledValue(QDataStream &in)
{
    switch (SpooledType(readSpooled<quint8>(in))) {
    case SpooledType::Null: break;
    case SpooledType::Boolean: return readSpooled<bool>(in);
    case SpooledType::Integer: return readSpooled<qint32>(in);
    case SpooledType::Long: return readSpooled<qint64>(in);
    case SpooledType::Double: return readSpooled<double>(in);
    case SpooledType::Bytes: return readSpooled<QByteArray>(in);
    case SpooledType::Text: return readSpooled<QString>(in);
    case SpooledType::Decimal: return DecimalValue::of(readSpooled<QString>(in));
    case SpooledType::Date: return SqlDateValue::of(readSpooled<QString>(in));
    }
    return {};
}

Error spoolError(const QString &reason)
{
    return {ErrorCode::Io,
            u"The result could not be buffered in %1: %2"_s.arg(QDir::tempPath(), reason)};
}

} // namespace

Result<void> RowSpool::append(ValueList row)
{
    qint64 bytes = 0;
    for (const Value &value : row)
        bytes += qint64(sizeof(Value)) + value.memoryUse();
    // Writing and reading a row takes several copies of it, so one that is huge stays here.
    if (bytes > hugeRowBytes && !m_huge) {
        m_huge = std::exchange(row, {});
        bytes = 0;
    }

    m_newestBytes += bytes;
    m_newest.push_back(std::move(row));
    return m_newest.size() == m_rowsPerBlock || m_newestBytes >= maxSpoolBlockBytes
        ? writeBlock()
        : Result<void>();
}

Result<std::optional<ValueList>> RowSpool::take()
{
    if (m_oldest.empty() && m_readOffset < m_writeOffset)
        RETURN_IF_ERROR(readBlock());
    if (m_oldest.empty())
        m_oldest.swap(m_newest);
    std::optional<ValueList> row;
    if (!m_oldest.empty()) {
        row = std::move(m_oldest.front());
        m_oldest.pop_front();
    }
    if (row && row->empty() && m_huge)
        row = std::exchange(m_huge, std::nullopt);
    return row;
}

Result<void> RowSpool::writeBlock()
{
    QByteArray plain;
    QDataStream out(&plain, QIODevice::WriteOnly);
    for (const ValueList &row : std::exchange(m_newest, {})) {
        out << quint32(row.size());
        for (const Value &value : row)
            writeSpooled(out, value);
    }
    m_newestBytes = 0;
    ASSIGN_OR_RETURN(const QByteArray block,
                     m_key.encrypt(plain, QByteArray::number(m_writeOffset)));
    if (!m_file.isOpen() && !m_file.open())
        return spoolError(m_file.errorString());
    QDataStream file(&m_file);
    file << block;
    if (file.status() != QDataStream::Ok || !m_file.flush())
        return spoolError(m_file.errorString());
    m_writeOffset = m_file.pos();
    return {};
}

Result<void> RowSpool::readBlock()
{
    if (!m_file.seek(m_readOffset))
        return spoolError(m_file.errorString());
    QDataStream file(&m_file);
    const Result<QByteArray> plain = m_key.decrypt(readSpooled<QByteArray>(file),
                                                   QByteArray::number(m_readOffset));
    if (!plain)
        return spoolError(plain.error().message);
    m_readOffset = m_file.pos();
    for (QDataStream in(*plain); !in.atEnd();) {
        for (Value &value : m_oldest.emplace_back(size_t(readSpooled<quint32>(in))))
            value = readSpooledValue(in);
    }
    return {};
}

} // namespace millrace
