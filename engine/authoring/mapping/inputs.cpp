// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/inputs.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/datatype/hl7v2_strict/structures.h"

#include <QSet>

namespace millrace::authoring::mapping {

namespace {

// A group that does not repeat separates nothing, so its members count as those of its parent.
QString membersOf(const Hl7Structure &group)
{
    QStringList members;
    for (const Hl7Structure &member : group.children) {
        if (member.isGroup())
            members << (member.repeats ? u"(%1)"_s.arg(membersOf(member)) : membersOf(member));
        else
            members << QString::fromLatin1(member.name) + (member.repeats ? u"*"_s : QString());
    }
    return members.join(u' ');
}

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

Result<QString> hl7Structure(const QByteArray &version, const QByteArray &type)
{
    if (const Hl7Definitions *definitions = Hl7Definitions::of(version)) {
        for (const Hl7Structure *structure :
             {definitions->structure(type), definitions->structureOfEvent(type)}) {
            if (structure)
                return membersOf(*structure);
        }
    }
    return Error{ErrorCode::NotFound,
                 u"HL7 %1 has no message type %2"_s.arg(QString::fromUtf8(version),
                                                        QString::fromUtf8(type))};
}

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
