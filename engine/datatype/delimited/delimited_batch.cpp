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
    rule.titles = expectedHeader(properties);
    rule.hasRecordedTitles = !rule.titles.isEmpty() && !recordedHeader(properties).isEmpty();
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

// A header is within this many bytes of the start.
constexpr qsizetype comparedBytes = 65'536;

qsizetype countFilledCells(const QStringList &cells)
{
    return std::ranges::count_if(cells,
                                 [](const QString &cell) { return !cell.trimmed().isEmpty(); });
}

bool isNumberCell(const QString &cell)
{
    return !cell.isEmpty() && cell.front().isDigit() && cell.back().isDigit();
}

bool isWholeHeader(const HeaderComparison &header, const QStringList &cells)
{
    return header.found >= 2 && (header.found >= cells.size() || header.missing.isEmpty());
}

HeaderVerdict verdictOfHeader(const HeaderComparison &header, const DelimitedBatchRule &rule,
                              QStringList cells)
{
    HeaderVerdict verdict;
    verdict.columns = cells.size() > rule.titles.size() ? cells.size() : 0;
    while (!cells.isEmpty() && cells.last().trimmed().isEmpty())
        cells.removeLast();
    if (header.hasMostTitles() || cells.size() == rule.titles.size())
        verdict.titledColumns = cells.size();

    // Column names that the header lacks may simply be other words for its titles.
    if (rule.hasRecordedTitles || (header.hasMostTitles() && !header.moved.isEmpty())) {
        verdict.warning = header.warning();
        verdict.order = header.order;
    }
    return verdict;
}

// Returns the character between the titles of a header that was read as one column, or a null one.
QChar otherDelimiterOf(const QStringList &cells, const QStringList &titles)
{
    if (cells.size() != 1 || titles.size() < 2)
        return {};

    const QString &line = cells.front();
    const auto isInLine = [&line](const QString &title) {
        return line.contains(title, Qt::CaseInsensitive);
    };
    const qsizetype needed = std::ranges::count_if(titles, isInLine) > 1 ? 1 : titles.size() - 1;
    for (const QChar delimiter : QStringView(u";\t|,")) {
        if (line.count(delimiter) >= needed)
            return delimiter;
    }
    return {};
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
        if (m_hasCrRecords)
            piece.replace('\r', '\n');
        m_buffer += m_rule->reading.ignoresCr ? withoutCr(piece) : piece;
    }
    return {};
}

// Reads until it is known how the records end.
Result<void> DelimitedSplitter::readStart()
{
    const DelimitedReadOptions &reading = m_rule->reading;
    if (!reading.ignoresCr || reading.format.recordDelimiter != "\n")
        return {};

    QByteArray start;
    const auto hasOnlyLf = [&start] { return start.contains('\n') && !start.contains('\r'); };
    while (!m_ended && start.size() < comparedBytes && !hasOnlyLf() && !start.contains("\r\n")) {
        ASSIGN_OR_RETURN(const bool more, readMore(m_input.payload, start));
        m_ended = !more;
    }
    m_hasCrRecords = hasCrRecords(start, reading.format);
    m_buffer = m_hasCrRecords ? start.replace('\r', '\n') : withoutCr(start);
    return {};
}

// Judges the only header record by the next one, which is at the start of rest().
void DelimitedSplitter::checkSkippedLine(const QByteArray &line)
{
    const QStringList cells = cellsOfLine(line, m_rule->reading.format);
    const QStringList next = cellsOfLine(rest(), m_rule->reading.format);
    const bool isLikeNext = rest().isEmpty()
        ? cells.size() == m_rule->titles.size()
        : std::ranges::equal(cells, next, {}, isNumberCell, isNumberCell);
    if (isLikeNext && cells.size() > 1 && std::ranges::any_of(cells, isNumberCell)
        && HeaderComparison(m_rule->titles, cells).found == 0)
        m_dropped = DroppedInput{diagnostic("skipped-record"_code), line};
}

// Of several header records, the one with the most titles counts, or else the last.
Result<void> DelimitedSplitter::skipHeader()
{
    if (m_rule->headerRecords <= 0)
        return {};

    RETURN_IF_ERROR(readTo(comparedBytes));
    const QByteArray &delimiter = m_rule->reading.format.recordDelimiter;
    QByteArray line;
    qsizetype mostFound = 0;
    qint64 left = m_rule->headerRecords;
    for (; left > 0 && rest().contains(delimiter); --left) {
        line = rest().first(rest().indexOf(delimiter) + delimiter.size()).toByteArray();
        m_at += line.size();
        const QStringList cells = cellsOfLine(line, m_rule->reading.format);
        const HeaderComparison header(m_rule->titles, cells);
        if (m_rule->titles.isEmpty() || header.found < mostFound || countFilledCells(cells) == 0)
            continue;
        mostFound = header.found;
        m_verdict = verdictOfHeader(header, *m_rule, cells);
        m_otherDelimiter = otherDelimiterOf(cells, m_rule->titles);
    }
    m_headerLines = m_rule->headerRecords;
    if (m_rule->headerRecords == 1 && left == 0)
        checkSkippedLine(line);

    while (left > 0) {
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

// Spreadsheets often have a caption above the header. Consumes it if the header follows in the
// buffer.
void DelimitedSplitter::skipCaption()
{
    constexpr int maxCaptionRows = 10;
    constexpr qsizetype maxCaptionCells = 2; // Such as a label and a date.
    const qsizetype captionCells = std::min(maxCaptionCells, m_rule->titles.size() - 1);
    QByteArrayView text = rest();
    for (int row = 0; row <= maxCaptionRows && !text.isEmpty(); ++row) {
        const QStringList cells = cellsOfLine(text, m_rule->reading.format);
        if (isWholeHeader(HeaderComparison(m_rule->titles, cells), cells)) {
            m_at = m_buffer.size() - text.size();
            m_headerLines += row;
            return;
        }
        if (countFilledCells(cells) > captionCells)
            return;
        text = text.sliced(parseRecord(text).length);
    }
}

DelimitedSplitter::BatchRecord DelimitedSplitter::parseRecord(QByteArrayView text) const
{
    BatchRecord record;
    DelimitedReader reader(text, m_rule->reading.format);
    bool continues = true;
    for (; continues; ++record.columns) {
        QByteArrayView value;
        Budget::spend(1);
        continues = reader.nextColumn(value);
        if (m_rule->kind == DelimitedBatchRule::Kind::GroupingColumn
            && record.columns == m_rule->groupingColumn)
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
// write for an empty row, and the end-of-file mark of DOS.
Result<DelimitedSplitter::BatchRecord> DelimitedSplitter::peekFilledRecord()
{
    const auto isLetterOrDigit = [](char c) { return std::isalnum(uchar(c)) != 0; };
    for (;;) {
        ASSIGN_OR_RETURN(const BatchRecord record, peekRecord());
        const bool isFilled = std::ranges::any_of(rest().first(record.length), isLetterOrDigit)
            || !cellsOf(record).join(QString()).remove(u'\x1a').trimmed().isEmpty();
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
    RETURN_IF_ERROR(readTo(comparedBytes));
    skipCaption();
    ++m_headerLines;
    ASSIGN_OR_RETURN(const BatchRecord record, peekFilledRecord());
    const QByteArray line = rest().first(record.length).toByteArray();
    const QStringList cells = cellsOf(record);
    const HeaderComparison header(m_rule->titles, cells);
    m_at += record.length;
    m_verdict = verdictOfHeader(header, *m_rule, cells);

    // With other line endings or an open quote, the whole file is one record that begins with
    // titles.
    ASSIGN_OR_RETURN(const BatchRecord following, peekFilledRecord());
    const bool mayBeWholeFile = following.length == 0
        && (!header.missing.isEmpty() || header.hasNumber
            || cells.size() >= 2 * m_rule->titles.size() || cells.last().contains(u'\n'));
    if (!header.isData() && !mayBeWholeFile)
        return QByteArray();

    m_verdict.columns = 0;
    m_verdict.titledColumns = 0;
    m_otherDelimiter = otherDelimiterOf(cells, m_rule->titles);
    m_verdict.error =
        u"The first line of the batch is not the expected header. If it is a record, reprocess this message."_s;
    return line;
}

// Files that were joined have a header each.
Result<void> DelimitedSplitter::skipRepeatedHeaders()
{
    const QStringList &titles = m_rule->titles;
    for (;;) {
        ASSIGN_OR_RETURN(const BatchRecord record, peekFilledRecord());
        const QStringList cells = cellsOf(record);
        // Most records have a number, which saves comparing them.
        const auto isNumber = [&titles](const QString &cell) {
            return isNumberCell(cell) && !titles.contains(cell);
        };
        if (std::ranges::any_of(cells, isNumber))
            return {};

        const HeaderComparison header(titles, cells);
        if (!isWholeHeader(header, cells))
            return {};
        m_verdict = verdictOfHeader(header, *m_rule, cells);
        m_otherDelimiter = {};
        ++m_headerLines;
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

    // A mapping table fails for rows that are wider or narrower than their header. The map is
    // reused for the next message.
    const auto put = [&message](const QString &key, qsizetype columns) {
        if (columns > 0)
            message.sourceMap.insert(key, qint32(columns));
        else
            message.sourceMap.remove(key);
    };
    put(u"batchColumns"_s, m_verdict.columns);
    put(u"batchExpectedColumns"_s,
        m_columns < m_verdict.titledColumns ? m_verdict.titledColumns : 0);
}

Result<QByteArray> DelimitedSplitter::readMessage()
{
    // Without a header or names, the lines may be any text. A message delimiter may be a blank one.
    const bool isTable = m_rule->headerRecords > 0 || !m_rule->reading.columnNames.isEmpty();
    const bool dropsBlankRows = isTable && m_rule->kind != DelimitedBatchRule::Kind::Delimiter;
    QByteArray message;
    std::optional<QByteArray> group;
    for (;;) {
        ASSIGN_OR_RETURN(const auto record, dropsBlankRows ? peekFilledRecord() : peekRecord());
        if (record.length == 0 || (group && *group != record.groupValue))
            break;
        m_columns = message.isEmpty() ? record.columns : std::min(m_columns, record.columns);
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
    return message;
}

// Decimal commas can give such a row several columns.
void DelimitedSplitter::checkColumnDelimiter(const QByteArray &message)
{
    if (m_otherDelimiter.isNull() || !message.contains(m_otherDelimiter.toLatin1()))
        return;
    const QString shown = m_otherDelimiter == u'\t' ? u"\\t"_s : QString(m_otherDelimiter);
    m_verdict.error = u"The file seems to have another column delimiter: \"%1\". Set the data "
                      "type's Column delimiter, or have the file sent again."_s.arg(shown);
}

Result<std::optional<QByteArray>> DelimitedSplitter::next()
{
    const bool isFirst = !std::exchange(m_headerSkipped, true);
    const bool readsHeader = m_rule->hasRecordedTitles && m_rule->headerRecords == 1;
    // Between message delimiters, each message may have a header of its own.
    const bool findsHeaders = readsHeader
        || (!m_rule->titles.isEmpty() && m_rule->kind != DelimitedBatchRule::Kind::Delimiter);
    m_verdict.error.clear();
    if (isFirst)
        RETURN_IF_ERROR(readStart());
    if (isFirst && readsHeader) {
        ASSIGN_OR_RETURN(const QByteArray line, readHeader());
        if (m_input.isTooLong(line.size()))
            return m_input.tooLong();
        checkColumnDelimiter(line);
        if (!line.isEmpty())
            return std::optional(line);
    } else if (isFirst) {
        RETURN_IF_ERROR(skipHeader());
        if (findsHeaders && m_verdict.titledColumns == 0)
            skipCaption();
    }
    if (findsHeaders)
        RETURN_IF_ERROR(skipRepeatedHeaders());

    ASSIGN_OR_RETURN(QByteArray message, readMessage());
    checkColumnDelimiter(message);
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
