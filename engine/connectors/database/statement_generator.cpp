// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/database/statement_generator.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"

#include <QMap>
#include <QRegularExpression>

namespace millrace {

namespace {

struct CatalogTable
{
    QStringList path; // The schema, if any, and the name.
    QStringList columns;
};

QMap<QString, CatalogTable> catalogTables(const std::vector<ValueList> &catalog)
{
    QMap<QString, CatalogTable> tables;
    for (const ValueList &row : catalog) {
        QStringList path(row[1].toText());
        if (!row[0].isNull() && !row[0].toText().isEmpty())
            path.prepend(row[0].toText());
        CatalogTable &table = tables[path.join(u'.')];
        table.path = path;
        table.columns << row[2].toText();
    }
    return tables;
}

std::vector<ActionOption> optionsNamed(const QStringList &names)
{
    std::vector<ActionOption> options;
    for (const QString &name : names)
        options.push_back({name});
    return options;
}

// Names are always quoted, because each database reserves other words.
QStringList quotedNames(QStringList names, const QString &url)
{
    const bool isMySql = url.startsWith("jdbc:mysql:"_L1) || url.startsWith("jdbc:mariadb:"_L1);
    const QString quote = isMySql ? u"`"_s : u"\""_s;
    for (QString &name : names)
        name = u"%1%2%1"_s.arg(quote, name.replace(quote, quote.repeated(2)));
    return names;
}

// Returns `pattern` once for each column, with a variable name in place of '@'.
QString forEachColumn(QStringList columns, const QString &pattern)
{
    static const QRegularExpression unusable(uR"(^\d|\W)"_s);
    for (QString &column : columns)
        column = QString(pattern).replace(u'@', column.replace(unusable, u"_"_s));
    return columns.join(u", "_s);
}

QString scriptLiteral(QString text)
{
    return u"'%1'"_s.arg(
        text.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s).replace(u'\n', u' '));
}

// Secrets are not copied into the script.
QString withConnection(const PropertyTree &properties, const QString &body)
{
    const QByteArray url = properties.value("url").trimmed();
    return u"var dbConn = DatabaseConnectionFactory.createDatabaseConnection(%1, %2, %3, %4);\n"
           "try {\n    %5;\n} finally {\n    dbConn.close();\n}"_s.arg(
               scriptLiteral(properties.trimmed("driver")),
               maskedUrl(url) == url ? scriptLiteral(QString::fromUtf8(url))
                                     : u"$cfg('databaseUrl')"_s,
               scriptLiteral(properties.string("username")),
               properties.value("password").isEmpty() ? u"''"_s : u"$cfg('databasePassword')"_s,
               body);
}

QString statementFor(StatementKind kind, const CatalogTable &table, const PropertyTree &properties)
{
    const bool isScript = properties.flag("useScript", false);
    const QString name = quotedNames(table.path, properties.trimmed("url")).join(u'.');
    const QString columns = quotedNames(table.columns, properties.trimmed("url")).join(u", "_s);
    const QString sql = kind == StatementKind::Select
        ? u"SELECT %1\nFROM %2"_s.arg(columns, name)
        : u"INSERT INTO %1 (%2)\nVALUES (%3)"_s.arg(
              name, columns, forEachColumn(table.columns, isScript ? u"?"_s : u"${@}"_s));
    if (!isScript)
        return sql;
    const QString call = kind == StatementKind::Select
        ? u"return dbConn.executeCachedQuery(%1)"_s.arg(scriptLiteral(sql))
        : u"dbConn.executeUpdate(%1, [%2])"_s.arg(scriptLiteral(sql),
                                                  forEachColumn(table.columns, u"$('@')"_s));
    return withConnection(properties, call);
}

} // namespace

Result<ActionOutcome> generateStatement(StatementKind kind, const QByteArray &key,
                                        const ActionRequest &request,
                                        const std::vector<ValueList> &catalog)
{
    const QMap<QString, CatalogTable> tables = catalogTables(catalog);
    if (tables.isEmpty())
        return Error{ErrorCode::NotFound, u"The database has no tables that this user can see."_s};
    if (request.answers.empty()) {
        return ActionOutcome{.question = ActionQuestion{ActionQuestion::Kind::PickOne,
                                                        SpecText::tr("Select a table."),
                                                        optionsNamed(tables.keys())}};
    }

    const QString name = request.answers[0].first();
    if (!tables.contains(name))
        return Error{ErrorCode::NotFound, u"There is no table \"%1\"."_s.arg(name)};

    const CatalogTable table = tables.value(name);
    if (request.answers.size() == 1) {
        const ActionOption all{u"*"_s, name, optionsNamed(table.columns)};
        return ActionOutcome{.question = ActionQuestion{ActionQuestion::Kind::PickMany,
                                                        SpecText::tr("Select the columns."),
                                                        {all}}};
    }

    for (const QString &column : request.answers[1]) {
        if (!table.columns.contains(column))
            return Error{ErrorCode::NotFound, u"The table has no column \"%1\"."_s.arg(column)};
    }

    const QString text = statementFor(kind, {table.path, request.answers[1]}, request.properties);
    return ActionOutcome{.changes = {SettingChange{key, text.toUtf8()}}};
}

} // namespace millrace
