// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/full_text/full_text_index.h"
#include "ui/shell/help/help_library.h"

namespace millrace::ui {

/// A section that a search has found.
struct HelpHit
{
    HelpLink link;
    QString heading;
    QString excerpt; ///< A few words around the best match in the section's text.
};

/// Returns the words of `query` that are searched for, at most twelve. Those such as "how" and
/// "the" are left out, unless there are no others.
QStringList helpSearchWords(const QString &query);

/// A full-text index of the documentation for users, which is all of it but `internals/` and the
/// table of contents. The first search builds it. Use it from one thread.
class HelpIndex
{
public:
    /// `library` must outlive this object.
    explicit HelpIndex(const HelpLibrary &library) : m_library(library) {}

    /// Returns the sections that have any of the helpSearchWords() of `query`, with a preference
    /// for recipes. Fails with Io, for example if SQLite lacks FTS5.
    Result<std::vector<HelpHit>> search(const QString &query);

private:
    Result<void> build();

    const HelpLibrary &m_library;
    std::unique_ptr<FullTextIndex> m_index;
    std::vector<HelpHit> m_sections; ///< Those of the index, without excerpts.
};

} // namespace millrace::ui
