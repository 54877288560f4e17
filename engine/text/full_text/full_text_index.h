// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace millrace {

/// Finds English texts by their words. It is an FTS5 table of SQLite in memory. Use it from one
/// thread.
class FullTextIndex
{
public:
    struct Entry
    {
        QString heading;
        QString topic;
        QString text;
        double boost = 1; ///< Its score is multiplied by this.
    };
    struct Hit
    {
        size_t entry = 0; ///< The position among the entries of create().
        QString excerpt; ///< A few words around the best match in its text.
    };

    /// Fails with Io, for example if SQLite lacks FTS5.
    static Result<std::unique_ptr<FullTextIndex>> create(const std::vector<Entry> &entries);
    ~FullTextIndex();
    Q_DISABLE_COPY_MOVE(FullTextIndex)

    /// Returns up to 50 entries that have any of `words` or another form of one, the best first.
    /// They are ranked by BM25, with a preference for headings and then topics. A word that occurs
    /// nowhere finds those that start like it. An entry that has `typed`, the whole query, word for
    /// word gets a higher rank. `words` must not be empty. Fails with Io.
    Result<std::vector<Hit>> search(const QStringList &words, const QString &typed) const;

private:
    FullTextIndex();

    const QString m_connectionName;
};

} // namespace millrace
