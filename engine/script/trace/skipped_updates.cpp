// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace/skipped_updates.h"

#include "engine/base/literals.h"
#include "engine/model/testing/outside_call.h"

#include <QRegularExpression>

namespace millrace {

namespace {

QStringList wordsOfSql(const QString &statement)
{
    static const QRegularExpression separator(uR"(\W+)"_s);
    return statement.toLower().split(separator, Qt::SkipEmptyParts);
}

// Returns the numbers and the quoted texts of a statement or of its parameters.
QStringList valuesOfSql(const QString &text)
{
    static const QRegularExpression value(uR"re('([^']*)'|"([^"]*)"|\b(\d+)\b)re"_s);
    QStringList values;
    for (const QRegularExpressionMatch &match : value.globalMatch(text))
        values += match.captured(match.lastCapturedIndex());
    return values;
}

} // namespace

bool SkippedUpdates::add(const ListedCall &call)
{
    const QString kind = callKindName(OutsideCall::Kind::Update) + u' ';
    if (call.handling != ListedCall::Handling::Skipped || !call.name.startsWith(kind))
        return false;

    static const QRegularExpression target(uR"(\b(into|update|from)\s+([^\s(]+))"_s);
    const QRegularExpressionMatch match = target.match(call.name.sliced(kind.size()).toLower());
    const QStringList name = wordsOfSql(match.captured(2)); // It may have a schema and quotes.
    if (name.isEmpty())
        return true;

    m_tables.insert(name.last());
    if (match.captured(1) == u"into")
        m_lastInsertions.insert(name.last(), call.name.toUtf8() + call.content);
    return true;
}

bool SkippedUpdates::writesTableOf(const QString &query) const
{
    return std::ranges::any_of(wordsOfSql(query),
                               [this](const QString &word) { return m_tables.contains(word); });
}

bool SkippedUpdates::insertsRowOf(const QString &query, const QByteArray &parameters) const
{
    static const QRegularExpression condition(uR"(\bwhere\b.*?(?=\b(?:order|limit|fetch)\b|$))"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    QStringList keys = valuesOfSql(QString::fromUtf8(parameters));
    if (keys.isEmpty())
        keys = valuesOfSql(condition.match(query).captured());
    return std::ranges::any_of(wordsOfSql(query), [&](const QString &word) {
        const QStringList insertion = valuesOfSql(QString::fromUtf8(m_lastInsertions.value(word)));
        const auto isInserted = [&insertion](const QString &key) {
            return insertion.contains(key);
        };
        return !insertion.isEmpty() && std::ranges::all_of(keys, isInserted);
    });
}

} // namespace millrace
