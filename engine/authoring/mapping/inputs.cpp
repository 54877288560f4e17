// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/inputs.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/text/byte_order_mark.h"

#include <QSet>

namespace millrace::authoring::mapping {

namespace {

struct CodeRecords
{
    std::vector<QStringList> records;
    qsizetype unclosedQuoteLine = 0; ///< Counts from 1, and is 0 if all quotes are closed.
    bool hasStrayQuote = false; ///< There is a quote in a column that does not start with one.
};

bool isBlankCodeRecord(const QStringList &record)
{
    return record.join(u""_s).isEmpty();
}

CodeRecords recordsOf(const QByteArray &text, const char *delimiter)
{
    DelimitedFormat format;
    format.columnDelimiter = delimiter;
    CodeRecords read;
    for (DelimitedReader reader(text, format); !reader.atEnd();) {
        QStringList &columns = read.records.emplace_back();
        for (bool hasMore = true; hasMore;) {
            const qsizetype begin = reader.position();
            QByteArrayView value;
            hasMore = reader.nextColumn(value);
            columns << QString::fromUtf8(value).trimmed();
            const QByteArray raw = text.mid(begin, reader.columnEnd() - begin);
            // An unclosed quote extends to the end of the text, or to a quote in a later row.
            const bool isUnbalanced = raw.count('"') % 2 != 0
                || (raw.contains('\n') && !raw.trimmed().endsWith('"'));
            if (!raw.startsWith('"'))
                read.hasStrayQuote = read.hasStrayQuote || raw.contains('"');
            else if (isUnbalanced && read.unclosedQuoteLine == 0)
                read.unclosedQuoteLine = text.left(begin).count('\n') + 1;
        }
    }
    return read;
}

// Tabs come first, because a spreadsheet's clipboard does not quote commas and semicolons.
Result<CodeRecords> splitCodeRecords(const QByteArray &text)
{
    const auto splitsFirstRow = [](const CodeRecords &read) {
        const auto first = std::ranges::find_if_not(read.records, isBlankCodeRecord);
        return first == read.records.end() || first->size() > 1;
    };

    const auto fits = [](const CodeRecords &read) {
        return std::ranges::all_of(read.records, [](const QStringList &record) {
            return record.size() == 2 || isBlankCodeRecord(record);
        });
    };

    const CodeRecords tabs = recordsOf(text, "\t");
    if (splitsFirstRow(tabs))
        return tabs;

    const CodeRecords semicolons = recordsOf(text, ";");
    const CodeRecords commas = recordsOf(text, ",");
    if (!splitsFirstRow(semicolons))
        return commas;
    if (!splitsFirstRow(commas) || !fits(commas))
        return semicolons;
    if (!fits(semicolons))
        return commas;
    if (semicolons.hasStrayQuote != commas.hasStrayQuote)
        return commas.hasStrayQuote ? semicolons : commas;

    return Error{ErrorCode::Invalid,
                 u"Both commas and semicolons give two columns. Put quotes around the values."_s};
}

} // namespace

Result<CodeTable> readCodeTable(const QByteArray &text)
{
    const QByteArray plain = withPlainLineEnds(withoutByteOrderMark(text), {});
    ASSIGN_OR_RETURN(const CodeRecords read, splitCodeRecords(plain));
    if (read.unclosedQuoteLine > 0) {
        return Error{ErrorCode::Invalid,
                     u"Line %1 has a quote that is not closed"_s.arg(read.unclosedQuoteLine)};
    }

    const std::vector<QStringList> &records = read.records;
    CodeTable codes;
    QSet<QString> known;
    for (size_t at = 0; at < records.size(); ++at) {
        const QStringList &record = records[at];
        if (isBlankCodeRecord(record))
            continue;
        if (record.size() != 2)
            return Error{ErrorCode::Invalid, u"Row %1 does not have two columns"_s.arg(at + 1)};
        if (known.contains(record[0])) {
            return Error{ErrorCode::Invalid,
                         u"Row %1 repeats the code %2"_s.arg(at + 1).arg(record[0])};
        }
        known << record[0];
        codes.emplace_back(record[0], record[1]);
    }
    return codes;
}

} // namespace millrace::authoring::mapping
