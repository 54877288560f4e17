// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts the saved searches of earlier versions, so that they find what they found then.
/// Thread-safe.

#include <QString>

namespace millrace {

/// The grammar in which a search was saved.
enum class SavedGrammar {
    WithoutStages, ///< Up to version 1.3, a field was searched in all stages.
    WithoutConnectives, ///< Up to version 1.6, a space ended each term.
};

/// Returns the search that means what `line` meant in `grammar`.
QString migratedSearch(const QString &line, SavedGrammar grammar);

} // namespace millrace
