// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The entries of the script reference, and the search in them. Nothing can fail. Reentrant.

#include "engine/model/config/code_template.h"

#include <QHash>

namespace millrace::ui {

/// Something that the user can insert into a script.
struct ReferenceEntry
{
    enum class Kind { Snippet, Name };
    Kind kind = Kind::Name;
    QString group;
    QString title; ///< The task of a snippet, or else a name with its parameters.
    QString text;
    QString code; ///< What is inserted.
    QString keywords = {};
    /// Set for a snippet that is written for another kind of script, such as "preprocessor".
    QString otherPlace = {};
};

/// Lists the user's code templates, the snippets, the API and the members of its types.
class ReferenceIndex
{
public:
    ReferenceIndex() = default;
    /// Has the templates of `libraries` and the API that are available in `context`, and all
    /// snippets. CodeContext::None makes everything available.
    ReferenceIndex(CodeContext context, const std::vector<CodeTemplateLibrary> &libraries);

    const std::vector<ReferenceEntry> &entries() const { return m_entries; }
    /// Returns the indexes of the entries that fit `query`, best first. An entry need not have all
    /// words. Other forms of a word, synonyms, its start and a single typing error match too.
    std::vector<size_t> search(const QString &query) const;

private:
    void add(ReferenceEntry entry);
    std::vector<double> scoresOfWord(const QString &word) const;

    std::vector<ReferenceEntry> m_entries;
    /// For each stem, the entries that have it, and the weight of the part in which they have it.
    QHash<QString, QHash<size_t, double>> m_stems;
};

} // namespace millrace::ui
