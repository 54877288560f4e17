// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the fields of frames that Proton leaves to the application.

#include "engine/base/result.h"
#include "engine/net/amqp/value_codec.h"

#include <proton/codec.h>
#include <proton/condition.h>

namespace millrace::broker::wire {

/// An AMQP error (AMQP 1.0, section 2.8.14).
struct Condition
{
    const char *name = ""; ///< A string literal.
    QString description = {};
};

/// Translates an error of the Broker.
Condition conditionFor(const Error &error);
void setCondition(pn_condition_t *field, const Condition &condition);

/// Returns the encoded value of `field`, which may be null. An empty field gives an encoded null.
QByteArray encodedField(pn_data_t *field);
void setEncodedField(pn_data_t *field, const QByteArray &encoded);
/// Returns a field that holds no symbol, one, or an array of them.
QStringList symbolsOf(pn_data_t *field);
void setSymbols(pn_data_t *field, const QStringList &symbols);
/// Returns an empty map if `field` holds anything else.
QVariantMap mapOf(pn_data_t *field);

/// Returns views of the items of an encoded list or map, or none if it is malformed.
std::vector<amqp::EncodedValue> encodedItems(QByteArrayView encoded);
/// Returns null if the item is missing or malformed.
QVariant itemAt(const std::vector<amqp::EncodedValue> &items, size_t index);
/// Returns whether the descriptor of `value` is either form of the given one.
bool isDescribedAs(const amqp::EncodedValue &value, quint64 code, const char *name);

/// Returns the form of an ID in delivery tags and transaction IDs.
QByteArray idToBytes(qint64 id);
/// Returns -1, which is never an ID, if `bytes` does not have that form.
qint64 idFromBytes(QByteArrayView bytes);

} // namespace millrace::broker::wire
