// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/sample_row.h"

#include "engine/base/literals.h"
#include "engine/connectors/database/row_formatter.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Returns the name of each item between the outermost SELECT and FROM: its last word, which is a
// column or an alias.
QStringList selectedColumns(const QString &sql)
{
    static const QRegularExpression token(
        uR"re(--[^\n]*|(?s:/\*.*?\*/)|'([^']*)'|"([^"]*)"|`([^`]*)`|\[([^\]]*)\]|([\p{L}_][\w$#]*)|\$\{[^}]*\}|\w+|\S)re"_s,
        QRegularExpression::UseUnicodePropertiesOption);
    QStringList columns;
    QString name;
    int depth = 0;
    bool isInList = false;
    bool followsAs = false;
    for (const QRegularExpressionMatch &match : token.globalMatch(sql)) {
        const QString text = match.captured().toLower();
        if (text.startsWith(u"--") || text.startsWith(u"/*"))
            continue;
        depth += int(text == u"(") - int(text == u")");
        if (depth > 0)
            continue;
        if (!isInList) {
            isInList = text == u"select";
            continue;
        }
        if (text == u"from" || text == u"union" || text == u";")
            break;
        if (text == u",")
            columns << name;
        const int group = match.lastCapturedIndex();
        const bool isName = (group > 1 && text != u"end") || (group == 1 && followsAs);
        name = isName ? match.captured(group).toLower() : QString();
        followsAs = text == u"as";
    }
    columns << name;
    columns.removeAll(QString());
    columns.removeDuplicates();
    return columns;
}

} // namespace

QByteArray sampleRow(const PropertyTree &properties)
{
    ValueObject row;
    if (!properties.flag("useScript", false)) {
        for (const QString &column : selectedColumns(properties.string("select")))
            row.emplace_back(column, Value(column));
    }
    const bool aggregates = properties.flag("aggregateResults", false);
    const QByteArray result = *RowFormatter(Charset()).format(row, aggregates ? "    " : "");
    return aggregates ? QByteArray("<results>\n" + result + "</results>\n") : result;
}

} // namespace millrace
