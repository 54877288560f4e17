// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/inputs.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_reader.h"

#include <QSet>

namespace millrace::authoring::mapping {

namespace {

std::vector<QStringList> recordsOf(const QByteArray &text, const char *delimiter)
{
    DelimitedFormat format;
    format.columnDelimiter = delimiter;
    std::vector<QStringList> records;
    for (DelimitedReader reader(text, format); !reader.atEnd();) {
        QStringList &columns = records.emplace_back();
        for (bool hasMore = true; hasMore;) {
            QByteArrayView value;
            hasMore = reader.nextColumn(value);
            columns << QString::fromUtf8(value).trimmed();
        }
    }
    return records;
}

} // namespace

Result<CodeTable> readCodeTable(const QByteArray &text)
{
    const QByteArray plain = withoutCr(text.startsWith("\xEF\xBB\xBF") ? text.mid(3) : text);
    const auto isBlank = [](const QStringList &record) { return record.join(u""_s).isEmpty(); };
    std::vector<QStringList> records;
    for (const char *delimiter : {"\t", ";", ","}) {
        records = recordsOf(plain, delimiter);
        const auto first = std::ranges::find_if_not(records, isBlank);
        if (first == records.end() || first->size() > 1)
            break;
    }
    CodeTable codes;
    QSet<QString> known;
    for (size_t at = 0; at < records.size(); ++at) {
        const QStringList &record = records[at];
        if (isBlank(record))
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
