// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Encodes, decodes and edits messages (AMQP 1.0, section 3.2). The functions are thread-safe and
/// accept untrusted input. They fail with Invalid, naming the section but quoting no content.

#include "engine/base/result.h"
#include "engine/model/messaging/amqp_message.h"

namespace millrace::amqp {

/// How much of a message decodeMessage() returns. It always checks that the sections are complete.
enum class Sections {
    Routing, ///< The header and the fields of the properties section. The fastest.
    AllButBody, ///< Sets `bodyKind` too, which is Binary for all data sections.
    All, ///< Data with a textual content type becomes Text, if it is valid in its charset.
};

/// Fails for a body of the kind Other, and for text that is not UTF-8.
Result<QByteArray> encodeMessage(const AmqpMessage &message);
Result<AmqpMessage> decodeMessage(QByteArrayView encoded, Sections sections = Sections::All);

/// Replaces or adds the header and removes the delivery annotations. Other bytes are unchanged.
Result<QByteArray> withHeader(QByteArrayView encoded, const AmqpHeader &header);
/// Removes the application properties `removed` and sets `added`. Other properties keep their
/// types and order, and other sections their bytes.
Result<QByteArray> withProperties(QByteArrayView encoded, const QVariantMap &added,
                                  const QStringList &removed = {});
/// Sets the absolute expiry time to null. Everything else keeps its bytes.
Result<QByteArray> withoutExpiryTime(QByteArrayView encoded);
/// Turns a string body into a data section, and sets the content type if there is none. Everything
/// else keeps its bytes.
Result<QByteArray> withTextAsData(const QByteArray &encoded);
/// Replaces the body with a null value.
Result<QByteArray> withoutBody(QByteArrayView encoded);

} // namespace millrace::amqp
