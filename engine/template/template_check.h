// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Describes the first call or directive of a template that is known to fail when it is reached,
/// or to change only a copy of a collection, and the remedy, in sentences without the last period.
/// Returns an empty string if there is none, or if `text` cannot be parsed. Reentrant.
QString findFailingCall(const QByteArray &text);

} // namespace millrace
