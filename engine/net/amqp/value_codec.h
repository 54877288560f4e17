// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The encoding of single values (AMQP 1.0, section 1.6). Unlike Proton's decoder, it skips values
/// without copying them and bounds the work that untrusted input can cause.

#include <QByteArrayView>
#include <QVariant>

#include <optional>
#include <vector>

namespace millrace::amqp {

/// A view of one encoded value, whose content has not been checked.
struct EncodedValue
{
    QByteArrayView bytes; ///< All of it, including the descriptor.
    QByteArrayView descriptor; ///< The outermost one. Empty if the value is not described.
    quint8 code = 0x40; ///< The format code. The default is null.
    QByteArrayView content; ///< What follows the format code and the size.

    bool isNull() const { return code == 0x40; }
    bool isBinary() const { return code == 0xa0 || code == 0xb0; }
    bool isString() const { return code == 0xa1 || code == 0xb1; }
    bool isSymbol() const { return code == 0xa3 || code == 0xb3; }
    bool isList() const { return code == 0x45 || code == 0xc0 || code == 0xd0; }
    bool isMap() const { return code == 0xc1 || code == 0xd1; }
};

/// What becomes of a value that its usual Qt type cannot hold.
enum class Decoding {
    /// The nearest value of that type. Of map keys that have the same text, the last one counts.
    KeepTypes,
    /// A map with keys such as 1 and "1" becomes a list of pairs, text that is not Unicode a map
    /// from "invalidText" to its bytes, and a time outside the years 1 to 9999 its milliseconds.
    KeepContent,
};

/// Removes the first value from `rest`. Returns nothing if it is incomplete.
std::optional<EncodedValue> takeValue(QByteArrayView &rest);
/// Returns the items of a list or an array, or the alternating keys and values of a map. Null has
/// none. Returns nothing for other types, for malformed content and for over 100,000 items.
std::optional<std::vector<EncodedValue>> itemsOf(const EncodedValue &value);
/// Decodes to the types that AmqpMessage lists, dropping descriptors. Returns nothing for malformed
/// content, more than 32 levels or more than 100,000 values.
std::optional<QVariant> decodeValue(const EncodedValue &value,
                                    Decoding decoding = Decoding::KeepTypes);

/// Returns nothing if `value` is or contains a type that AMQP lacks.
std::optional<QByteArray> encodeValue(const QVariant &value);
QByteArray encodeNull();
QByteArray encodeBool(bool value);
QByteArray encodeUnsignedByte(quint8 value);
QByteArray encodeUnsignedInt(quint32 value);
QByteArray encodeTimestamp(qint64 milliseconds);
QByteArray encodeBinary(QByteArrayView bytes);
QByteArray encodeString(QByteArrayView utf8);
QByteArray encodeSymbol(QByteArrayView ascii);
QByteArray encodeList(const QByteArrayList &encodedItems);
QByteArray encodeMap(const QByteArrayList &encodedKeysAndValues);

} // namespace millrace::amqp
