// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/fields.h"

#include <QtEndian>

namespace millrace::broker::wire {

namespace {

QVariant decodedField(pn_data_t *field)
{
    const QByteArray encoded = encodedField(field);
    QByteArrayView rest = encoded;
    const std::optional<amqp::EncodedValue> value = amqp::takeValue(rest);
    return value ? amqp::decodeValue(*value).value_or(QVariant()) : QVariant();
}

} // namespace

Condition conditionFor(const Error &error)
{
    switch (error.code) {
    case ErrorCode::NotFound: return {"amqp:not-found", error.message};
    case ErrorCode::Invalid: return {"amqp:invalid-field", error.message};
    case ErrorCode::Exhausted: return {"amqp:resource-limit-exceeded", error.message};
    case ErrorCode::Busy: return {"amqp:resource-locked", error.message};
    case ErrorCode::Stopped: return {"amqp:link:detach-forced", error.message};
    default: return {"amqp:internal-error", error.message};
    }
}

void setCondition(pn_condition_t *field, const Condition &condition)
{
    // The text can quote the peer, and must fit into a frame of the minimum size, 512 bytes.
    constexpr qsizetype maxBytes = 400;
    QString description = condition.description.left(maxBytes);
    while (description.toUtf8().size() > maxBytes)
        description.chop(1);
    pn_condition_set_name(field, condition.name);
    pn_condition_set_description(field, qUtf8Printable(description));
}

QByteArray encodedField(pn_data_t *field)
{
    const ssize_t size = field && pn_data_size(field) > 0 ? pn_data_encoded_size(field) : 0;
    if (size <= 0)
        return amqp::encodeNull();
    QByteArray encoded(size, Qt::Uninitialized);
    const ssize_t written = pn_data_encode(field, encoded.data(), size_t(size));
    return written > 0 ? encoded.first(written) : amqp::encodeNull();
}

void setEncodedField(pn_data_t *field, const QByteArray &encoded)
{
    pn_data_clear(field);
    pn_data_decode(field, encoded.constData(), size_t(encoded.size()));
    pn_data_rewind(field);
}

QStringList symbolsOf(pn_data_t *field)
{
    return decodedField(field).toStringList();
}

void setSymbols(pn_data_t *field, const QStringList &symbols)
{
    pn_data_clear(field);
    if (symbols.isEmpty())
        return;
    pn_data_put_array(field, false, PN_SYMBOL);
    pn_data_enter(field);
    for (const QString &symbol : symbols) {
        const QByteArray ascii = symbol.toLatin1();
        pn_data_put_symbol(field, pn_bytes(size_t(ascii.size()), ascii.constData()));
    }
    pn_data_rewind(field);
}

QVariantMap mapOf(pn_data_t *field)
{
    return decodedField(field).toMap();
}

std::vector<amqp::EncodedValue> encodedItems(QByteArrayView encoded)
{
    const std::optional<amqp::EncodedValue> value = amqp::takeValue(encoded);
    auto items = value ? amqp::itemsOf(*value) : std::nullopt;
    return items ? std::move(*items) : std::vector<amqp::EncodedValue>();
}

QVariant itemAt(const std::vector<amqp::EncodedValue> &items, size_t index)
{
    return index < items.size() ? amqp::decodeValue(items[index]).value_or(QVariant()) : QVariant();
}

bool isDescribedAs(const amqp::EncodedValue &value, quint64 code, const char *name)
{
    QByteArrayView rest = value.descriptor;
    const std::optional<amqp::EncodedValue> descriptor = amqp::takeValue(rest);
    if (!descriptor)
        return false;
    if (descriptor->isSymbol())
        return descriptor->content == QByteArrayView(name);
    return amqp::decodeValue(*descriptor) == QVariant(code);
}

QByteArray idToBytes(qint64 id)
{
    QByteArray bytes(sizeof id, Qt::Uninitialized);
    qToBigEndian(id, bytes.data());
    return bytes;
}

qint64 idFromBytes(QByteArrayView bytes)
{
    return bytes.size() == sizeof(qint64) ? qFromBigEndian<qint64>(bytes.data()) : -1;
}

} // namespace millrace::broker::wire
