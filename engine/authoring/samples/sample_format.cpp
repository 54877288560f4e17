// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/sample_format.h"

#include "engine/base/literals.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace millrace::authoring {

namespace {

// Titles differ from each other and have no numbers or dates among them.
bool lookLikeTitles(QStringList cells)
{
    static const QRegularExpression title(uR"(^[\s"#_]*\p{L}(?!.*(\d{3}|@)))"_s);
    if (cells.back().isEmpty())
        cells.removeLast();
    return cells.removeDuplicates() == 0
        && std::ranges::all_of(cells, [](const QString &cell) { return cell.contains(title); });
}

// Takes the delimiter that gives the most rows as many columns as the first. A comma loses a tie,
// since it also occurs in names and numbers.
std::optional<SampleFormat> guessCsv(QString text)
{
    constexpr qsizetype maxRows = 20;
    static const QRegularExpression lineEnd(u"[\r\n]"_s);
    const QString delimiters = u"\t;|,"_s;
    bool isQuoted = false;
    for (QChar &c : text) {
        isQuoted ^= c == u'"';
        if (isQuoted && (delimiters.contains(c) || c == u'\r' || c == u'\n'))
            c = u' ';
    }

    const QStringList rows = text.split(lineEnd, Qt::SkipEmptyParts).mid(0, maxRows);
    std::optional<SampleFormat> best;
    std::pair<qsizetype, qsizetype> bestFit;
    for (const QChar delimiter : delimiters) {
        const qsizetype count = rows.value(0).count(delimiter);
        const qsizetype agreeing = std::ranges::count_if(
            rows, [&](const QString &row) { return row.count(delimiter) == count; });
        const bool isTable = count >= (rows.size() == 1 ? 2 : 1) && 2 * agreeing > rows.size();
        if (!isTable || std::pair(agreeing, count) <= bestFit)
            continue;
        bestFit = {agreeing, count};
        best = {u"DELIMITED"_s, QString(delimiter).toUtf8().replace('\t', "\\t"),
                rows.size() > 1 && lookLikeTitles(rows.front().split(delimiter))};
    }
    return best;
}

} // namespace

std::optional<SampleFormat> guessSampleFormat(const QByteArray &content)
{
    static const QRegularExpression hl7(uR"(^(MSH|FHS|BHS)\W\W|^[A-Z][A-Z0-9]{2}\|.*\^)"_s);
    static const QRegularExpression x12(uR"(^ISA\W\d\d)"_s);
    static const QRegularExpression json(uR"(^(\{\s*["}]|\[\s*[\[{"\]]))"_s);
    const QString start =
        QString::fromUtf8(content.left(64 << 10)).remove(QChar::ByteOrderMark).trimmed();
    if (start.contains(QChar()))
        return std::nullopt;
    if (start.contains(hl7))
        return SampleFormat{u"HL7V2"_s};
    if (start.contains(x12))
        return SampleFormat{u"EDI/X12"_s};
    if (start.contains(json))
        return SampleFormat{u"JSON"_s};
    if (start.startsWith(u'<'))
        return SampleFormat{u"XML"_s};
    return guessCsv(start);
}

} // namespace millrace::authoring
