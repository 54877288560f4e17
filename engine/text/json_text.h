// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Appends JSON values (RFC 8259) to a UTF-8 buffer. Each message stores about a dozen maps, and
/// building QJsonObjects for them costs more than inserting the rows. The functions are reentrant
/// and do not validate their input.

#include <QByteArray>
#include <QStringView>

namespace millrace {

/// Appends `text` as a quoted string. Lone surrogates are written as Unicode escapes.
void appendJsonString(QByteArray &out, QStringView text);
/// Appends `utf8`, which must be valid UTF-8, as a quoted string.
void appendJsonString(QByteArray &out, QByteArrayView utf8);
/// Appends `number`, which must be finite. Integers are written without a fraction.
void appendJsonNumber(QByteArray &out, double number);

/// Returns `json` with each U+FEFF written as an escape. QJsonDocument drops that character from
/// the start of a string unless it is escaped.
QByteArray escapeByteOrderMarks(QByteArray json);

} // namespace millrace
