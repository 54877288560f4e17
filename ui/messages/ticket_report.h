// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"

namespace millrace::ui {

class PatientMask;

/// Describes the exchange of one connector with its peer as plain text, for that peer's vendor: the
/// times with their zone, the address, what was sent and answered, and the earlier attempts. It has
/// nothing of other connectors, and no credentials.
///
/// The source is described if `message` has not reached `connector`. `mask` may be null.
/// Thread-safe; cannot fail.
QString ticketReport(const Message &message, MetaDataId connector, const QString &channelName,
                     const PatientMask *mask);

} // namespace millrace::ui
