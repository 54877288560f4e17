// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/full_text/full_text_index.h"

#include "engine/base/literals.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QUuid>
#include <QVariant>

namespace millrace {

namespace {

Result<void> executeOnIndex(QSqlQuery &query, const QString &sql, const QVariantList &values = {})
{
    if (!query.prepare(sql))
        return Error{ErrorCode::Io, query.lastError().text()};
    for (const QVariant &value : values)
        query.addBindValue(value);
    if (!query.exec())
        return Error{ErrorCode::Io, query.lastError().text()};
    return {};
}

// Returns `word` as a phrase of FTS5, in which nothing is an operator: PID.3 finds "PID-3".
Result<QString> phraseFor(QSqlQuery &query, QString word)
{
    word.replace(u'"', u' ');

    // An unknown word may be incomplete, or misspelled after its start, like "reproccess".
    constexpr qsizetype minGuess = 5;
    constexpr qsizetype maxGuess = 12;
    QStringList candidates{u"\"%1\""_s.arg(word), u"\"%1\"*"_s.arg(word)};
    for (qsizetype length = std::min(word.size() - 1, maxGuess); length >= minGuess; --length)
        candidates += u"\"%1\"*"_s.arg(word.first(length));

    for (const QString &phrase : std::as_const(candidates)) {
        RETURN_IF_ERROR(executeOnIndex(query, u"SELECT 1 FROM entries(?) LIMIT 1"_s, {phrase}));
        if (query.next())
            return phrase;
    }
    return candidates.front();
}

} // namespace

FullTextIndex::FullTextIndex() : m_connectionName(QUuid::createUuid().toString())
{
    QSqlDatabase::addDatabase(u"QSQLITE"_s, m_connectionName).setDatabaseName(u":memory:"_s);
}

FullTextIndex::~FullTextIndex()
{
    QSqlDatabase::removeDatabase(m_connectionName);
}

Result<std::unique_ptr<FullTextIndex>> FullTextIndex::create(const std::vector<Entry> &entries)
{
    std::unique_ptr<FullTextIndex> index(new FullTextIndex);
    QSqlQuery query(QSqlDatabase::database(index->m_connectionName));
    RETURN_IF_ERROR(executeOnIndex(query,
                                   u"CREATE VIRTUAL TABLE entries USING fts5(heading, topic, text,"
                                   " entry UNINDEXED, boost UNINDEXED,"
                                   " tokenize = 'porter unicode61')"_s));

    RETURN_IF_ERROR(executeOnIndex(query, u"BEGIN"_s));
    for (size_t at = 0; at < entries.size(); ++at) {
        const auto &[heading, topic, text, boost] = entries[at];
        RETURN_IF_ERROR(executeOnIndex(query, u"INSERT INTO entries VALUES (?, ?, ?, ?, ?)"_s,
                                       {heading, topic, text, qint64(at), boost}));
    }
    RETURN_IF_ERROR(executeOnIndex(query, u"COMMIT"_s));
    return index;
}

Result<std::vector<FullTextIndex::Hit>> FullTextIndex::search(const QStringList &words,
                                                              const QString &typed) const
{
    QSqlQuery query(QSqlDatabase::database(m_connectionName));
    QStringList phrases;
    for (const QString &word : words) {
        ASSIGN_OR_RETURN(const QString phrase, phraseFor(query, word));
        phrases += phrase;
    }
    // The label of a setting consists of common words, which are rare only in their sequence.
    phrases += u"\"%1\""_s.arg(QString(typed).replace(u'"', u' ').replace(QChar(), u' '));

    // The arguments of bm25() are the weights of the columns. Its best score is the most negative.
    RETURN_IF_ERROR(
        executeOnIndex(query,
                       u"SELECT entry, snippet(entries, 2, '', '', '… ', 8) FROM entries(?)"
                       " ORDER BY boost * bm25(entries, 10, 3, 1) LIMIT 50"_s,
                       {phrases.join(u" OR "_s)}));
    std::vector<Hit> hits;
    while (query.next())
        hits.push_back({size_t(query.value(0).toLongLong()), query.value(1).toString()});
    return hits;
}

} // namespace millrace
