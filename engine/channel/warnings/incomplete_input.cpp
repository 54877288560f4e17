// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/incomplete_input.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/batch.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/warnings/warning_policy.h"
#include "engine/datatype/delimiter.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>

namespace millrace {

namespace {

// In the source map, which stays with a message and its copies.
constexpr auto unsplitInputKey = "batchUnsplit"_L1;

bool hasLetterOrDigit(QByteArrayView text)
{
    return std::ranges::any_of(
        text, [](char c) { return uchar(c) >= 0x80 || std::isalnum(uchar(c)) != 0; });
}

// The root's own attributes, such as its namespaces, are its header.
bool hasXmlData(const QByteArray &document)
{
    using enum XmlReader::Token;
    XmlReader reader(document);
    for (auto token = reader.next(); token != EndOfDocument; token = reader.next()) {
        const bool hasAttributes = token == Start && reader.depth() > 1
            && !reader.attributes().empty();
        if (token == Bad || hasAttributes || (token == Text && hasLetterOrDigit(reader.text())))
            return true;
    }
    return false;
}

// In {"count": 0, "results": []}, all but the empty list is a header.
bool hasJsonData(const QByteArray &document)
{
    static const QRegularExpression filledList(uR"(\[\s*[^\]\s])"_s);
    if (document.contains('['))
        return QString::fromUtf8(document).contains(filledList);
    return hasLetterOrDigit(document);
}

bool hasDataLines(const QByteArray &text, std::optional<qint64> headerLines)
{
    QByteArrayList lines = convertLineBreaks(text, "\n").split('\n');
    lines.removeIf([](const QByteArray &line) { return !hasLetterOrDigit(line); });

    // With a record delimiter that the text lacks, all its records are on the line of the header.
    constexpr qsizetype maxHeaderBytes = 16'384;
    if (lines.size() > headerLines.value_or(1) || lines.join().size() > maxHeaderBytes)
        return true;

    // What a script has dropped is a header only if it has no value such as 5.4 or 2020-01-31.
    static const QRegularExpression number(uR"((?<!\w)\d+(?!\w))"_s);
    return !headerLines && QString::fromUtf8(lines.value(0)).contains(number);
}

} // namespace

bool checksEnvelopes(const CompiledChannel &compiled)
{
    const QString type = compiled.sourceInbound->name();
    return type == "HL7V2"_L1 || type == "EDI/X12"_L1 || (compiled.batching && type == "RAW"_L1);
}

Diagnostic cutOffWarning(const EnvelopeReport &envelope)
{
    return diagnostic("cut-off-message"_code, {QString::fromLatin1(envelope.missingTrailer)});
}

bool hasMoreThanHeader(const QByteArray &input, std::optional<qint64> headerLines)
{
    if (const EnvelopeReport envelope = EnvelopeScanner::scan(input); envelope.hasEnvelope)
        return envelope.messages > 0;

    const QByteArrayView text = trimmed(input);
    const bool isOfLines = headerLines.value_or(0) > 0;
    if (!isOfLines && text.startsWith('<'))
        return hasXmlData(input);
    if (!isOfLines && (text.startsWith('{') || text.startsWith('[')))
        return hasJsonData(input);

    // The envelope of an empty HL7 batch may lack a part.
    static const QRegularExpression hl7Envelope(uR"(\A[BF][HT]S\W(?!.*MSH\W))"_s,
                                                QRegularExpression::DotMatchesEverythingOption);
    return !QString::fromUtf8(text).contains(hl7Envelope) && hasDataLines(input, headerLines);
}

Result<void> recordInputFailure(const CompiledChannel &compiled, RawMessage input,
                                const Diagnostic &cause)
{
    const DiagnosticLevel level = compiled.warningPolicy.levels().levelOf(cause);
    if (level == DiagnosticLevel::Warn)
        publishWarningEvent(compiled, u"Input may be incomplete"_s, u"warning"_s, cause.text());
    if (level != DiagnosticLevel::Fail)
        return {};

    // The code is not stored as a warning too, which would have to be resolved separately.
    input.error = u"%1 [%2]"_s.arg(failureText({cause}), QString::fromUtf8(cause.code));
    if (!compiled.storage.enabled) {
        publishSourceError(compiled, input.error);
        return {};
    }

    if (!input.content.isEmpty())
        markAsUnsplit(input);
    ASSIGN_OR_RETURN(const ConnectorMessage failed, storeFailedInput(compiled, input));
    publishError(compiled, failed, ErrorEventType::SourceConnector, input.error);
    logFailure(compiled, failed, input.error);
    return {};
}

void recordWrongCounts(const CompiledChannel &compiled, const ValueMap &sourceMap,
                       const EnvelopeReport &envelope)
{
    for (const Diagnostic &wrongCount : envelope.wrongCounts) {
        RawMessage input;
        input.sourceMap = sourceMap;
        if (const auto stored = recordInputFailure(compiled, input, wrongCount); !stored) {
            Log::error("channel", u"A wrong count could not be stored"_s,
                       {{"channel", compiled.config.name},
                        {"warning", wrongCount.text()},
                        Log::reason(stored.error())});
        }
    }
}

void markAsUnsplit(RawMessage &input)
{
    input.sourceMap.insert(unsplitInputKey, true);
}

void refuseUnsplitInput(RawMessage &raw)
{
    if (raw.sourceMap.contains(unsplitInputKey)) {
        raw.error = u"This is input that was not split into messages, so it cannot be processed "
                    "as one. Save its content, send that to the channel, and resolve this error."_s;
    }
}

} // namespace millrace
