// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_reports.h"

namespace millrace {

/// Returns whether the messages that show `change` are in the baseline, because it is a value or
/// type that has become missing or rare. For a field, they are the compared messages that lack it.
bool isShownByBaseline(const FieldChange &change);
/// Returns the search terms that select those messages among the others of their side. A path that
/// a search cannot name is left out. Thread-safe.
QString fieldChangeTerms(const FieldChange &change);

} // namespace millrace
