// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Records in a message's RunRecord what its scripts have read and damaged, so that each
/// destination can judge its own output, also in a queue or after a restart. The functions cannot
/// fail, and are reentrant.

#include "engine/model/message/message.h"

namespace millrace {

class ChannelWording;

/// Notes that a script has read `text` from a database, a file or another place outside the
/// message.
void noteOutsideText(ConnectorMessage &message, const QByteArray &text);
/// Notes that an output that contains one of `signs` has the damage of `warning`. The warning is
/// added at once at a source, and for a script that runs during or after the send.
void noteDamage(ConnectorMessage &message, const Diagnostic &warning, const QByteArrayList &signs);
/// Notes each value of the HL7 message `content` that a line break has cut off.
void noteCutValues(ConnectorMessage &message, const QByteArray &content);
/// Returns whether `warning` names a word such as `undefined` that another channel has routed here.
bool isRoutedWord(const Diagnostic &warning);
/// Notes those words among the warnings of `source`, which would otherwise pass as received text.
void noteRoutedWords(ConnectorMessage &source);

/// Returns the warnings of the noted damage that is in `output`.
Diagnostics knownDamageIn(const QByteArray &output, const ConnectorMessage &message);
/// Returns the warnings of the values that were cut off in a segment that a script may have read,
/// unless `payload` has them as they were received.
Diagnostics cutValuesRead(const QByteArray &payload, const ConnectorMessage &message,
                          const ChannelWording &wording);

} // namespace millrace
