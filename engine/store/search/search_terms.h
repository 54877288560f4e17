// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns content and searches into the terms of the SearchIndex. See docs/reference/storage.md.

#include "engine/base/secret_key.h"
#include "engine/model/channel_config.h"
#include "engine/model/message_query.h"

#include <QSet>

namespace millrace {

/// A keyed hash of a piece of text, so that the index holds no patient data. Part of the database
/// format.
using SearchTerm = qint32;

/// Collects the distinct terms of a group of messages. Not thread-safe.
class MessageTerms
{
public:
    void addContent(const QByteArray &content);
    void addMetaData(const Value &value);
    /// Makes the group a candidate of every search, because something in it is not indexed.
    void setIncomplete();
    bool isIncomplete() const { return m_isIncomplete; }

    /// Returns the terms in ascending order. Fails with Io if OpenSSL does.
    Result<std::vector<SearchTerm>> hashed(const SecretKey &workspaceKey) const;

private:
    void addPieces(const QByteArray &folded);

    QSet<quint64> m_pieces;
    bool m_isIncomplete = false;
};

/// A group of messages can match a query only if it has all of `required`, or any of `sufficient`.
struct QueryTerms
{
    /// Returns the terms of `query` on a channel with the given columns. `required` is empty if the
    /// index cannot narrow the search. Fails with Io if OpenSSL does.
    static Result<QueryTerms> of(const MessageQuery &query,
                                 const std::vector<MetaDataColumn> &columns,
                                 const SecretKey &workspaceKey);

    std::vector<SearchTerm> required;
    std::vector<SearchTerm> sufficient;
};

} // namespace millrace
