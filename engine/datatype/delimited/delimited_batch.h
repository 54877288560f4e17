// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/batch_splitter.h"
#include "engine/datatype/delimited/delimited_properties.h"
#include "engine/model/diagnostics/diagnostic.h"

namespace millrace {

/// The batch settings of the Delimited Text data type.
struct DelimitedBatchRule
{
    /// A message ends after each record, at a record that starts with `delimiter`, or when the
    /// value of the grouping column changes.
    enum class Kind { Record, Delimiter, GroupingColumn };
    Kind kind = Kind::Record;
    qint64 headerRecords = 0; ///< The number of leading records to drop.
    QStringList titles; ///< See expectedHeader().
    /// Whether those are known to be the titles of the files. Column names need not be.
    bool hasRecordedTitles = false;
    QByteArray delimiter; ///< Separates messages.
    bool includesDelimiter = false;
    qsizetype groupingColumn = 0; ///< Zero-based. A missing column counts as empty.
    DelimitedReadOptions reading;
};

/// What the header of a batch means for one of its messages.
struct HeaderVerdict
{
    std::optional<Diagnostic> warning = {};
    QString error = {}; ///< Set if the message stood in place of the header, or was not split.
    qsizetype columns = 0; ///< Set if the header has more than the rule has titles.
    qsizetype titledColumns = 0; ///< Up to the last title. 0 unless the line is surely a header.
    QStringList order = {}; ///< See HeaderComparison::order.
};

/// Splits a batch of delimited records, reading one record ahead.
///
/// Messages keep their original text, except for carriage returns if those are ignored. If the rule
/// has a header or Column names, blank rows are dropped. Without recorded titles, a header record
/// ends at the first record delimiter, even within quotes. next() fails with Invalid if a message
/// exceeds the size limit, or with the source's error. Not thread-safe.
class DelimitedSplitter final : public BatchSplitter
{
public:
    DelimitedSplitter(const SplitterInput &input, std::shared_ptr<const DelimitedBatchRule> rule);

    Result<std::optional<QByteArray>> next() override;
    void annotate(RawMessage &message) const override;
    std::optional<DroppedInput> dropped() const override { return m_dropped; }
    std::optional<qint64> headerLines() const override { return m_headerLines; }
    /// Returns the verdict for the message that next() has returned last.
    const HeaderVerdict &verdict() const { return m_verdict; }

private:
    struct BatchRecord
    {
        qsizetype length = 0; ///< In bytes, with the delimiter. 0 at the end.
        qsizetype columns = 0;
        QByteArray groupValue;
    };

    QByteArrayView rest() const { return QByteArrayView(m_buffer).sliced(m_at); }

    Result<void> readTo(qsizetype size);
    Result<void> readStart();
    Result<void> skipHeader();
    void checkSkippedLine(const QByteArray &line);
    void skipCaption();
    Result<QByteArray> readHeader();
    Result<BatchRecord> peekRecord();
    Result<BatchRecord> peekFilledRecord();
    Result<void> skipRepeatedHeaders();
    Result<QByteArray> readMessage();
    void checkColumnDelimiter(const QByteArray &message);
    QStringList cellsOf(const BatchRecord &record) const;
    BatchRecord parseRecord(QByteArrayView text) const;

    const SplitterInput m_input;
    const std::shared_ptr<const DelimitedBatchRule> m_rule;
    const qsizetype m_lookahead;
    QByteArray m_buffer; ///< Input that has been read from the source.
    qsizetype m_at = 0; ///< The start of the next record in m_buffer.
    HeaderVerdict m_verdict;
    std::optional<DroppedInput> m_dropped;
    qint64 m_headerLines = 0;
    qsizetype m_columns = 0; ///< Of the narrowest record of the last message.
    QChar m_otherDelimiter; ///< Set if the header is one column, with this between its titles.
    bool m_headerSkipped = false;
    bool m_hasCrRecords = false;
    bool m_ended = false; ///< Whether the source is exhausted.
};

/// Reads the batch properties. Fails with Invalid, naming the property.
Result<BatchFormat> delimitedBatchFormat(const PropertyTree &properties);

} // namespace millrace
