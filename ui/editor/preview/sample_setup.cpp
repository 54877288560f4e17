// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_setup.h"

#include "engine/authoring/content/outline.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/table_problems.h"
#include "ui/common/core/message_text.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/table_edits.h"
#include "ui/editor/preview/preview_input.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct SampleSetup
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SampleSetup)
};

// Returns the source, followed by the destinations to which it passes its rows on.
std::vector<StepList> readersOfSourceCsv(const PropertyTree &document)
{
    std::vector<StepList> readers(1);
    const PropertyTree *destinations = document.child("destinationConnectors");
    for (const PropertyTree &destination :
         destinations ? destinations->children : std::vector<PropertyTree>()) {
        const auto id = MetaDataId(destination.number("metaDataId", 0));
        if (mapping::maySplitIntoRows(document, id)
            && destination.trimmed("transformer/inboundDataType") == u"DELIMITED")
            readers.push_back({id});
    }
    return readers;
}

// A connector that reads and writes the same delimiter goes on doing so. Otherwise it would begin
// to convert the messages that it passes on.
void useColumnDelimiter(PropertyTree &document, const QByteArray &delimiter)
{
    const char readKey[] = "inboundProperties/serializationProperties/columnDelimiter";
    const char writeKey[] = "outboundProperties/deserializationProperties/columnDelimiter";
    for (const StepList &list : readersOfSourceCsv(document)) {
        PropertyTree &transformer = *transformerElement(document, list);
        const bool passesOn = transformer.trimmed("outboundDataType") == u"DELIMITED"
            && transformer.trimmed("outboundTemplate").isEmpty()
            && transformer.value(writeKey) == transformer.value(readKey);
        transformer.set(readKey, delimiter);
        if (passesOn)
            transformer.set(writeKey, delimiter);
        else if (list.connector == sourceMetaDataId)
            return;
    }
}

// Returns the cells of the first row, as `type` reads them.
QStringList firstCsvRow(const DataTypeConfig &type, const QByteArray &sample)
{
    constexpr size_t maxColumns = 20'000;
    TextFormat format(TextKind::Records);
    format.dataType = type;
    const Outline rows = authoring::outline(sample, format, maxColumns);
    QStringList cells;
    for (const OutlineNode &node : rows.nodes) {
        if (node.parent == 1)
            cells << node.value.trimmed();
    }
    return cells;
}

bool hasStepsOrRules(const ConnectorConfig &connector)
{
    return !connector.transformer.steps.empty() || !connector.filter.rules.empty();
}

} // namespace

std::optional<authoring::SampleFormat> formatToOffer(const PreviewRun &run,
                                                     const PreviewSample &sample)
{
    if (sample.kind != PreviewSample::Kind::Content || sample.test || sample.original)
        return std::nullopt;
    const QByteArray start = sample.content.left(16 << 10);
    std::optional<authoring::SampleFormat> format = authoring::guessSampleFormat(start);
    const DataTypeConfig &current = run.channel.source.transformer.inbound;
    // A guess cannot recognize such data types, so their messages may look like those of any other.
    const DataFormat declared = authoring::dataFormat(current.name);
    const bool isOpaque = declared.records == RecordLayout::Fields
        || (declared.syntax == TextKind::Plain && declared.serialization != SerializationKind::Raw);
    if (!format || isOpaque)
        return std::nullopt;

    // Steps that were written for Raw expect a string.
    const bool isNew = !hasStepsOrRules(run.channel.source)
        && std::ranges::none_of(run.channel.destinations, hasStepsOrRules);
    if (current.name == u"RAW" && !isNew)
        return std::nullopt;

    // A preprocessor may convert the sample, so that the data type rightly differs.
    if (!run.messages().empty()) {
        const ConnectorMessage &source = run.messages().front().connectorMessages.front();
        if (source.raw && source.processedRaw
            && source.processedRaw->data.trimmed() != source.raw->data.trimmed())
            return std::nullopt;
    }

    const bool isXmlOfHl7 = format->dataType == u"XML"
        && (declared.syntax == TextKind::Xml
            || (current.name == u"HL7V2" && start.contains("MSH>")));
    if (format->dataType != current.name)
        return isXmlOfHl7 ? std::nullopt : format;
    if (current.name != u"DELIMITED")
        return std::nullopt;

    format->hasHeader &= isNew && !formatsOf(run.channel.document, {}).inbound.hasHeader
        && current.properties.number("batchProperties/batchSkipRecords", 0) == 0;
    DataTypeConfig proposed = current;
    proposed.properties.set("serializationProperties/columnDelimiter", format->delimiter);
    const bool findsMoreColumns = firstCsvRow(proposed, start).size()
        > firstCsvRow(current, start).size();
    return findsMoreColumns || format->hasHeader ? format : std::nullopt;
}

QString sampleFormatText(const authoring::SampleFormat &format)
{
    if (format.dataType != u"DELIMITED")
        return dataTypeLabel(format.dataType);
    const QString type = format.hasHeader ? SampleSetup::tr("CSV with header") : u"CSV"_s;
    if (format.delimiter == "\\t")
        return SampleSetup::tr("%1, separated by tabs").arg(type);
    return SampleSetup::tr("%1, separated by “%2”").arg(type, QString::fromUtf8(format.delimiter));
}

Result<void> useSampleFormat(PropertyTree &document, const authoring::SampleFormat &format,
                             const QByteArray &sample)
{
    const PropertyTree before = document;
    setTransformerDataType(
        document, {}, TemplateSide::Inbound,
        *std::ranges::find(authoring::dataTypes(), format.dataType, &DataTypeDescription::name));
    if (!format.delimiter.isEmpty())
        useColumnDelimiter(document, format.delimiter);
    followFormatChanges(before, document);

    for (const StepList &list :
         format.hasHeader ? readersOfSourceCsv(document) : std::vector<StepList>()) {
        RETURN_IF_ERROR(
            chooseCsvHeader(document, list, TemplateSide::Inbound, CsvHeader::Yes, sample));
        if (formatsOf(document, {}).arrival == mapping::Arrival::Split)
            break; // That has given the destinations their column names too.
    }
    return {};
}

Result<void> chooseCsvHeader(PropertyTree &document, const StepList &list, TemplateSide side,
                             CsvHeader header, const QByteArray &sample)
{
    const bool isSplit = side == TemplateSide::Inbound && list.part != StepPart::ResponseTransformer
        && formatsOf(document, {}).arrival == mapping::Arrival::Split
        && mapping::maySplitIntoRows(document, list.connector);
    if (isSplit && header == CsvHeader::Yes)
        return splitCsvRows(document, list, header, sample);
    return setCsvHeader(document, list, side, header == CsvHeader::Yes);
}

Result<void> setSourceCsvHeader(PropertyTree &document, CsvHeader header)
{
    for (const StepList &list : readersOfSourceCsv(document))
        RETURN_IF_ERROR(
            setCsvHeader(document, list, TemplateSide::Inbound, header == CsvHeader::Yes));
    return {};
}

Result<void> splitCsvRows(PropertyTree &document, const StepList &list, CsvHeader header,
                          const QByteArray &sample)
{
    if (header == CsvHeader::No)
        return mapping::splitIntoRows(document, {});
    const PropertyTree *properties = transformerElement(document, list)->child("inboundProperties");
    const QStringList titles = firstCsvRow(
        {u"DELIMITED"_s, properties ? *properties : PropertyTree()}, sample);
    if (titles.isEmpty())
        return Error{ErrorCode::Invalid,
                     SampleSetup::tr("Choose a sample that begins with the header row first.")};
    return mapping::splitIntoRows(document, titles);
}

Result<void> recordCsvHeader(PropertyTree &document, const QByteArray &sample)
{
    PropertyTree &transformer = *transformerElement(document, {});
    const PropertyTree *properties = transformer.child("inboundProperties");
    return mapping::recordTitles(
        transformer,
        firstCsvRow({u"DELIMITED"_s, properties ? *properties : PropertyTree()}, sample));
}

} // namespace millrace::ui
