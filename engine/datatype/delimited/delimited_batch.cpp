// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/delimited/delimited_batch.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/datatype/delimited/delimited_header.h"
#include "engine/datatype/delimited/delimited_reader.h"
#include "engine/datatype/delimiter.h"
#include "engine/model/message/message.h"

#include <utility>

namespace millrace {

namespace {

Error batchPropertyError(const char *key, const QString &problem)
{
    return Error{ErrorCode::Invalid,
                 u"Delimited property batchProperties/%1: %2"_s.arg(QLatin1String(key), problem)};
}

// Finds the column by name, or by a numeric suffix as in "column3". Defaults to the first column.
qsizetype groupingColumnOf(const QByteArray &name, const QByteArrayList &columnNames)
{
    if (const qsizetype index = columnNames.indexOf(name); index >= 0)
        return index;
    qsizetype digits = 0;
    while (digits < name.size() && name[name.size() - 1 - digits] >= '0'
           && name[name.size() - 1 - digits] <= '9')
        ++digits;
    const int number = columnNames.isEmpty() ? name.last(digits).toInt() : 0;
    if (number > 0)
        return number - 1;
    Log::warning("datatype",
                 u"The grouping column was not found; batches are grouped by the first column"_s,
                 {{"column", QString::fromUtf8(name)}});
    return 0;
}

ValueMap scriptVariables(const DelimitedReadOptions &reading, qint64 headerRecords)
{
    ValueMap variables;
    const DelimitedFormat &format = reading.format;
    const auto put = [&](const char *name, Value value) {
        variables.insert(QLatin1String(name), std::move(value));
    };
    put("columnDelimiter", QString::fromUtf8(format.columnDelimiter));
    put("recordDelimiter", QString::fromUtf8(format.recordDelimiter));
    put("columnWidths",
        format.columnWidths.empty()
            ? Value()
            : Value(ValueList(format.columnWidths.begin(), format.columnWidths.end())));
    put("quoteToken", QString::fromUtf8(format.quoteToken));
    put("escapeWithDoubleQuote", format.escapesWithDoubleQuote);
    put("quoteEscapeToken", QString::fromUtf8(format.quoteEscapeToken));
    put("ignoreCR", reading.ignoresCr);
    put("skipRecords", qint32(headerRecords));
    return variables;
}

Result<DelimitedBatchRule> ruleFrom(const PropertyTree &properties, const QString &splitType,
                                    DelimitedReadOptions reading)
{
    DelimitedBatchRule rule;
    rule.reading = std::move(reading);
    rule.headerRecords = properties.number("batchProperties/batchSkipRecords", 0);
    if (rule.headerRecords > 0)
        rule.titles = recordedHeader(properties);
    if (splitType == QLatin1String("Record"))
        return rule;

    if (splitType == QLatin1String("Delimiter")) {
        rule.kind = DelimitedBatchRule::Kind::Delimiter;
        rule.delimiter = unescapeDelimiter(
            properties.value("batchProperties/batchMessageDelimiter"));
        rule.includesDelimiter = properties.flag("batchProperties/batchMessageDelimiterIncluded",
                                                 false);
        if (rule.delimiter.isEmpty())
            return batchPropertyError("batchMessageDelimiter", u"no delimiter was set"_s);
        return rule;
    }

    if (splitType == QLatin1String("Grouping_Column")) {
        rule.kind = DelimitedBatchRule::Kind::GroupingColumn;
        const QByteArray column = properties.value("batchProperties/batchGroupingColumn");
        if (column.isEmpty())
            return batchPropertyError("batchGroupingColumn", u"no column was set"_s);
        rule.groupingColumn = groupingColumnOf(column, rule.reading.columnNames);
        return rule;
    }
    return batchPropertyError("splitType", u"\"%1\" is not known"_s.arg(splitType));
}

QStringList cellsOfLine(QByteArrayView line, const DelimitedFormat &format)
{
    constexpr qsizetype maxCells =
        20'000; // No header has more, and a sender must not fill the memory.
    QStringList cells;
    DelimitedReader reader(line, format);
    for (bool continues = true; continues && cells.size() < maxCells;) {
        QByteArrayView value;
        continues = reader.nextColumn(value);
        cells << QString::fromUtf8(value);
    }
    return cells;
}

HeaderVerdict verdictOfHeader(const HeaderComparison &header, const QStringList &titles,
                              const QStringList &cells)
{
    return {header.warning(), {}, cells.size() > titles.size() ? cells.size() : 0, header.order};
}

// Of several header records at the start of `text`, the one with the most titles counts.
HeaderVerdict verdictOfHeaderRecords(QByteArrayView text, const DelimitedBatchRule &rule)
{
    const QByteArray &delimiter = rule.reading.format.recordDelimiter;
    HeaderVerdict verdict;
    qsizetype mostFound = -1;
    for (qint64 left = rule.headerRecords; left > 0; --left) {
        const qsizetype length = text.indexOf(delimiter);
        if (length < 0)
            break;

        const QStringList cells = cellsOfLine(text.first(length + delimiter.size()),
                                              rule.reading.format);
        if (const HeaderComparison header(rule.titles, cells); header.found > mostFound) {
            mostFound = header.found;
            verdict = verdictOfHeader(header, rule.titles, cells);
        }
        text = text.sliced(length + delimiter.size());
    }
    return verdict;
}

} // namespace

DelimitedSplitter::DelimitedSplitter(const SplitterInput &input,
                                     std::shared_ptr<const DelimitedBatchRule> rule)
    : m_input(input), m_rule(std::move(rule)),
      m_lookahead(std::max(delimitedLookahead(m_rule->reading.format), m_rule->delimiter.size()))
{}

// Reads until `size` bytes are available or the payload ends.
Result<void> DelimitedSplitter::readTo(qsizetype size)
{
    if (m_at > m_buffer.size() / 2)
        m_buffer.remove(0, std::exchange(m_at, 0));
    while (!m_ended && rest().size() < size) {
        QByteArray piece;
        ASSIGN_OR_RETURN(const bool more, readMore(m_input.payload, piece));
        m_ended = !more;
        m_buffer += m_rule->reading.ignoresCr ? withoutCr(piece) : piece;
    }
    return {};
}

Result<void> DelimitedSplitter::skipHeader()
{
    if (!m_rule->titles.isEmpty()) {
        constexpr qsizetype comparedBytes = 65'536;
        RETURN_IF_ERROR(readTo(comparedBytes));
        m_verdict = verdictOfHeaderRecords(rest(), *m_rule);
    }

    const QByteArray &delimiter = m_rule->reading.format.recordDelimiter;
    for (qint64 left = m_rule->headerRecords; left > 0;) {
        RETURN_IF_ERROR(readTo(delimiter.size()));
        const qsizetype length = rest().indexOf(delimiter);
        if (length >= 0) {
            m_at += length + delimiter.size();
            --left;
        } else if (m_ended) {
            m_at = m_buffer.size();
            return {};
        } else {
            // Keep only the bytes that could start a delimiter.
            m_at = m_buffer.size() - (delimiter.size() - 1);
        }
    }
    return {};
}

DelimitedSplitter::BatchRecord DelimitedSplitter::parseRecord(QByteArrayView text) const
{
    BatchRecord record;
    DelimitedReader reader(text, m_rule->reading.format);
    bool continues = true;
    for (qsizetype column = 0; continues; ++column) {
        QByteArrayView value;
        Budget::spend(1);
        continues = reader.nextColumn(value);
        if (m_rule->kind == DelimitedBatchRule::Kind::GroupingColumn
            && column == m_rule->groupingColumn)
            record.groupValue = value.toByteArray();
    }
    record.length = reader.position();
    return record;
}

// Parses the next record without consuming it.
Result<DelimitedSplitter::BatchRecord> DelimitedSplitter::peekRecord()
{
    for (qsizetype wanted = m_lookahead + 1;;) {
        RETURN_IF_ERROR(readTo(wanted));
        if (rest().isEmpty())
            return BatchRecord();
        BatchRecord record = parseRecord(rest());
        if (m_ended || record.length + m_lookahead <= rest().size())
            return record;
        if (m_input.isTooLong(rest().size() - m_lookahead))
            return m_input.tooLong();
        wanted = 2 * rest().size(); // Doubling limits how often a long record is parsed.
        if (m_input.maxMessageBytes > 0)
            wanted = std::min<qint64>(wanted, m_input.maxMessageBytes + m_lookahead + 1);
    }
}

// Like peekRecord(), but first consumes blank lines, and those such as ";;;" that spreadsheets
// write for an empty row.
Result<DelimitedSplitter::BatchRecord> DelimitedSplitter::peekFilledRecord()
{
    const auto isLetterOrDigit = [](char c) { return std::isalnum(uchar(c)) != 0; };
    for (;;) {
        ASSIGN_OR_RETURN(const BatchRecord record, peekRecord());
        const bool isFilled = std::ranges::any_of(rest().first(record.length), isLetterOrDigit)
            || !cellsOf(record).join(QString()).trimmed().isEmpty();
        if (record.length == 0 || isFilled)
            return record;
        m_at += record.length;
    }
}

QStringList DelimitedSplitter::cellsOf(const BatchRecord &record) const
{
    return cellsOfLine(rest().first(record.length), m_rule->reading.format);
}

// Consumes the first record. Returns it if it may have data, and otherwise an empty text.
Result<QByteArray> DelimitedSplitter::readHeader()
{
    ASSIGN_OR_RETURN(const BatchRecord record, peekFilledRecord());
    const QByteArray line = rest().first(record.length).toByteArray();
    const QStringList cells = cellsOf(record);
    const HeaderComparison header(m_rule->titles, cells);
    m_at += record.length;
    m_verdict = verdictOfHeader(header, m_rule->titles, cells);

    // With other line endings or an open quote, the whole file is one record that begins with
    // titles.
    ASSIGN_OR_RETURN(const BatchRecord following, peekFilledRecord());
    const bool mayBeWholeFile = following.length == 0
        && (!header.missing.isEmpty() || header.hasNumber
            || cells.size() >= 2 * m_rule->titles.size() || cells.last().contains(u'\n'));
    if (!header.isData() && !mayBeWholeFile)
        return QByteArray();

    m_verdict.columns = 0;
    m_hasOtherDelimiter = cells.size() == 1 && m_rule->titles.size() > 1
        && std::ranges::count_if(m_rule->titles,
                                 [&cells](const QString &title) {
                                     return cells.front().contains(title, Qt::CaseInsensitive);
                                 })
            > 1;
    m_verdict.error =
        u"The first line of the batch is not the expected header. If it is a record, reprocess this message."_s;
    return line;
}

// Files that were joined have a header each, and some exports put a caption above theirs.
Result<void> DelimitedSplitter::skipRepeatedHeaders()
{
    const QStringList &titles = m_rule->titles;
    for (;;) {
        ASSIGN_OR_RETURN(const BatchRecord record, peekFilledRecord());
        const QStringList cells = cellsOf(record);
        // Most records have a number, which saves comparing them.
        const auto isNumber = [&titles](const QString &cell) {
            return !cell.isEmpty() && cell.front().isDigit() && cell.back().isDigit()
                && !titles.contains(cell);
        };
        if (std::ranges::any_of(cells, isNumber))
            return {};

        const HeaderComparison header(titles, cells);
        if (header.found < 2 || (header.found < cells.size() && !header.missing.isEmpty()))
            return {};
        m_verdict = verdictOfHeader(header, titles, cells);
        m_at += record.length;
    }
}

void DelimitedSplitter::annotate(RawMessage &message) const
{
    if (!m_verdict.error.isEmpty())
        message.error = m_verdict.error;
    else if (m_verdict.warning)
        message.warnings += *m_verdict.warning;
    recordColumnOrder(message.sourceMap, m_verdict.order);
    if (m_verdict.columns > 0) // A mapping table warns of rows that are wider than their header.
        message.sourceMap.insert(u"batchColumns"_s, qint32(m_verdict.columns));
}

Result<std::optional<QByteArray>> DelimitedSplitter::next()
{
    const bool isFirst = !std::exchange(m_headerSkipped, true);
    const bool readsHeader = !m_rule->titles.isEmpty() && m_rule->headerRecords == 1;
    m_verdict.error.clear();
    if (isFirst && readsHeader) {
        ASSIGN_OR_RETURN(const QByteArray line, readHeader());
        if (m_input.isTooLong(line.size()))
            return m_input.tooLong();
        if (!line.isEmpty())
            return std::optional(line);
    } else if (isFirst) {
        RETURN_IF_ERROR(skipHeader());
    }
    if (readsHeader)
        RETURN_IF_ERROR(skipRepeatedHeaders());

    QByteArray message;
    std::optional<QByteArray> group;
    for (;;) {
        ASSIGN_OR_RETURN(const auto record, peekRecord());
        if (record.length == 0 || (group && *group != record.groupValue))
            break;
        message += rest().first(record.length);
        m_at += record.length;
        if (m_input.isTooLong(message.size()))
            return m_input.tooLong();
        if (m_rule->kind == DelimitedBatchRule::Kind::Record)
            break;
        if (m_rule->kind == DelimitedBatchRule::Kind::GroupingColumn) {
            group = record.groupValue;
        } else if (rest().startsWith(m_rule->delimiter)) { // The lookahead covers it.
            m_at += m_rule->delimiter.size();
            if (m_rule->includesDelimiter)
                message += m_rule->delimiter;
            break;
        }
    }

    if (m_hasOtherDelimiter && cellsOfLine(message, m_rule->reading.format).size() == 1) {
        m_verdict.error =
            u"The row has one column instead of %1. The file seems to have another column delimiter."_s
                .arg(m_rule->titles.size());
    }
    return message.isEmpty() ? std::optional<QByteArray>() : std::optional(std::move(message));
}

Result<BatchFormat> delimitedBatchFormat(const PropertyTree &properties)
{
    ASSIGN_OR_RETURN(auto own, DelimitedProperties::from(properties));
    const QString splitType = properties.trimmed("batchProperties/splitType", u"Record"_s);
    if (splitType == QLatin1String("JavaScript")) {
        auto format = scriptBatchFormat(properties);
        const qint64 headerRecords = properties.number("batchProperties/batchSkipRecords", 0);
        if (format) {
            format->scriptVariables = [reading = own.reading, headerRecords](qint64 runsBefore) {
                return scriptVariables(reading, runsBefore == 0 ? headerRecords : 0);
            };
        }
        return format;
    }

    auto rule = ruleFrom(properties, splitType, std::move(own.reading));
    if (!rule)
        return rule.error();

    BatchFormat format;
    format.createSplitter = [rule = std::make_shared<const DelimitedBatchRule>(std::move(*rule))](
                                const SplitterInput &input) {
        return std::make_unique<DelimitedSplitter>(input, rule);
    };
    return format;
}

} // namespace millrace
