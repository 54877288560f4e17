// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/lookup_files.h"

#include "engine/authoring/mapping/inputs.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/model/matching/list_columns.h"
#include "engine/text/byte_order_mark.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace millrace::authoring::mapping {

namespace {

// Removes the apostrophes by which csvRecord() keeps a spreadsheet from running a cell.
QString withoutFormulaGuard(QString cell)
{
    static const QRegularExpression guard(
        uR"((\A|[;\t\r\n])'(?=[\p{Z}\p{C}"]*+[-=+@\x{FF0D}\x{FF1D}\x{FF0B}\x{FF20}]))"_s);
    return cell.replace(guard, u"\\1"_s);
}

// Replaces a caption above the headings with blank lines, so that the rows keep their numbers.
Result<QByteArray> withoutLookupCaption(const QByteArray &text)
{
    static const QRegularExpression headings(
        uR"(\A[\s"]*(key|value)[ "]*([,;\t])[ "]*(?!\1)(key|value)[\s"]*\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression oneCell(uR"(\A("[^"]*"|[^,;\t]*)[,;\s]*\z)"_s);
    constexpr qsizetype maxCaptionLines = 10;

    QByteArrayList lines = withPlainLineEnds(withoutByteOrderMark(text), {}).split('\n');
    for (qsizetype at = 0; at < std::min(lines.size(), maxCaptionLines + 1); ++at) {
        const QString line = QString::fromUtf8(lines[at]);
        const QRegularExpressionMatch match = headings.match(line);
        if (!match.hasMatch() && !line.contains(oneCell))
            break;
        if (!match.hasMatch())
            continue;
        if (match.captured(1).toLower() != u"key") {
            return Error{ErrorCode::Invalid,
                         u"The column \"value\" comes before \"key\". Put the keys first"_s};
        }
        return lines.sliced(at).join('\n').prepend(QByteArray(at, '\n'));
    }
    return text;
}

} // namespace

Result<CodeTable> readLookupRows(const QByteArray &text)
{
    ASSIGN_OR_RETURN(const QByteArray table, withoutLookupCaption(text));
    ASSIGN_OR_RETURN(CodeTable rows, readCodeTable(table));
    if (!rows.empty() && rows.front().first.toLower() == u"key"
        && rows.front().second.toLower() == u"value")
        rows.erase(rows.begin());
    for (auto &[key, value] : rows) {
        key = withoutFormulaGuard(key);
        value = withoutFormulaGuard(value);
    }
    return rows;
}

Result<LookupTable> readLookupFile(const QString &fileName, const QByteArray &content)
{
    if (fileName.endsWith(u".json", Qt::CaseInsensitive) || content.trimmed().startsWith('{'))
        return readLookupJson(content);
    if (!content.isValidUtf8())
        return Error{ErrorCode::Invalid, u"The file is not in UTF-8"_s};
    ASSIGN_OR_RETURN(const CodeTable rows, readLookupRows(content));
    // This is usually the output of a command that failed, and must not empty a table.
    if (rows.empty()) {
        return Error{ErrorCode::Invalid,
                     u"The file ends in line %1 without a row"_s.arg(content.count('\n') + 1)};
    }
    LookupTable table{QFileInfo(fileName).completeBaseName()};
    for (const auto &[key, value] : rows)
        table.values.insert(key, value);
    return table;
}

Result<QByteArray> writeLookupCsv(const LookupTable &table)
{
    QByteArray csv = csvRecord({u"key"_s, u"value"_s});
    for (auto row = table.values.begin(); row != table.values.end(); ++row)
        csv += csvRecord({row.key(), *row});
    const Result<CodeTable> read = readLookupRows(csv);
    const auto isUnchanged = [&table](const auto &row) {
        return table.values.contains(row.first) && table.values.value(row.first) == row.second;
    };
    if (read && std::ssize(*read) == table.values.size() && std::ranges::all_of(*read, isUnchanged))
        return csv;
    return Error{
        ErrorCode::Invalid,
        u"CSV cannot hold this table exactly, because of spaces around a key or value, a "
        "carriage return, an apostrophe before a formula, an empty row, or the key \"key\". Export it as JSON"_s};
}

} // namespace millrace::authoring::mapping
