// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/searchable_content.h"

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/dicom/dicom_charset.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"
#include "engine/datatype/dicom/dicom_values.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/hl7v2_strict/structures.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/text/kept_bytes.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr size_t maxSearchedParts = 2'000'000;

// A channel that only passes images on often has the data type Raw.
bool mayBeDicom(const QByteArray &content, const QString &dataType)
{
    constexpr qsizetype preambleBytes = 128;
    const std::string_view start(content.constData(),
                                 size_t(std::min(content.size(), 2 * preambleBytes)));
    // "DICM" after the preamble is encoded with these letters, which rules out most content.
    return dataType == "DICOM"_L1
        || (start.find("SUNN") != start.npos
            && QByteArray::fromBase64(content.left(2 * preambleBytes)).mid(preambleBytes, 4)
                == "DICM");
}

void appendDicomText(const std::vector<DicomElement> &elements, DicomCharset &outer,
                     QByteArray &text)
{
    std::optional<DicomCharset> own;
    if (const DicomElement *declared = findDicomElement(elements, DicomTag::characterSet))
        own.emplace(declared->value);
    DicomCharset &charset = own ? *own : outer;
    for (const DicomElement &element : elements) {
        if (traitsOf(element.vr).isText())
            text.append(withKeptBytesShown(dicomValueText(element.value, element.vr, charset)))
                .append('\n');
        for (const DicomItem &item : element.items)
            appendDicomText(item.elements, charset, text);
    }
}

// The elements of ISA are padded to fixed widths.
void removeIsaPadding(FieldRange &range, const QByteArray &content)
{
    while (range.path.segment == "ISA"_L1 && range.end > range.start
           && content[range.end - 1] == ' ')
        --range.end;
}

// Gives the elements of X12 the paths of HL7 v2 fields, as the Message Browser does: CLM-1.
// `start` is the offset of ISA.
Outline x12FieldOutline(const QByteArray &content, int start, size_t maxParts)
{
    // ISA ends with the component separator, in its 16th element, and the segment terminator.
    const char element = content[start + 3];
    qsizetype last = start + 3;
    for (int count = 1; count < 16 && last >= 0; ++count)
        last = content.indexOf(element, last + 1);
    Outline outline;
    if (last < 0 || last + 2 >= content.size())
        return outline;
    const char component = content[last + 1];
    const char terminator = content[last + 2];

    QHash<QString, int> occurrences;
    FieldRange range;
    FieldPath &path = range.path;
    path.field = 0;
    range.start = range.outerStart = start;
    for (int at = start; at <= content.size() && !outline.isTruncated; ++at) {
        const char c = at < content.size() ? content[at] : terminator;
        const bool isSeparatorItself = at == last + 1;
        if (isSeparatorItself || (c != element && c != component && c != terminator))
            continue;

        range.end = range.outerEnd = at;
        if (path.field == 0) {
            path.segment = QString::fromLatin1(
                content.sliced(range.start, at - range.start).trimmed());
            path.occurrence = ++occurrences[path.segment];
        } else {
            removeIsaPadding(range, content);
            outline.fields.push_back(range);
            outline.isTruncated = outline.fields.size() >= maxParts;
        }

        range.start = range.outerStart = at + 1;
        path.component = c == component ? path.component + 1 : 1;
        if (c != component)
            path.field = c == element ? path.field + 1 : 0;
    }
    return outline;
}

// The nodes of EDI have names such as "NM1", "NM1.03" and "NM1.03.1". The segments are the children
// of the node `root`.
std::vector<FieldRange> ediFieldRanges(const std::vector<OutlineNode> &nodes, int root)
{
    std::vector<FieldRange> ranges;
    QHash<QString, int> occurrences;
    FieldPath path;
    for (size_t i = size_t(root) + 1; i < nodes.size(); ++i) {
        const OutlineNode &node = nodes[i];
        if (node.parent == root) {
            path = {node.name, ++occurrences[node.name]};
        } else if (i + 1 == nodes.size() || nodes[i + 1].parent != int(i)) {
            path.field = node.name.section(u'.', 1, 1).toInt();
            path.component = std::max(1, node.name.section(u'.', 2, 2).toInt());
            ranges.push_back({path, node.start, node.end, node.start, node.end});
        }
    }
    return ranges;
}

bool isEdiAsXml(QByteArrayView text)
{
    if (text.startsWith("<?xml"))
        text = text.sliced(text.indexOf('>') + 1).trimmed();
    return text.startsWith("<X12Transaction") || text.startsWith("<EDIMessage");
}

// hl7XmlFields() would skip the segments whose names have two characters, such as ST.
Outline ediXmlOutline(const QByteArray &content, size_t maxParts)
{
    constexpr int documentElement = 1;
    Outline outline = xmlOutline(content, maxParts);
    outline.fields = ediFieldRanges(outline.nodes, documentElement);

    for (FieldRange &range : outline.fields) { // The value is between the tags.
        const QByteArrayView element(content.data() + range.outerStart,
                                     range.outerEnd - range.outerStart);
        range.start = range.outerStart + int(element.indexOf('>')) + 1;
        range.end = std::max(range.start, range.outerStart + int(element.lastIndexOf('<')));
        removeIsaPadding(range, content);
    }
    return outline;
}

Outline recordOutline(const QByteArray &content, const StageFormat &format, size_t maxParts)
{
    const auto type = DataTypeRegistry::shared().create(format.dataType.name,
                                                        format.dataType.properties);
    if (!type)
        return {};

    const bool isInbound = format.content == ContentType::Raw
        || format.content == ContentType::ProcessedRaw || format.content == ContentType::Response;
    Outline outline = (*type)->outline(
        content, isInbound ? ContentDirection::Inbound : ContentDirection::Outbound, maxParts);
    if (recordLayoutOf(format) == RecordLayout::Segments)
        outline.fields = ediFieldRanges(outline.nodes, 0);
    return outline;
}

} // namespace

RecordLayout recordLayoutOf(const StageFormat &format)
{
    return DataTypeRegistry::shared().formatOf(format.dataType.name).records;
}

const StageFormat *findRecordFormat(const std::vector<StageFormat> &formats, MetaDataId connector,
                                    ContentType type)
{
    const auto found = std::ranges::find_if(formats, [&](const StageFormat &format) {
        return format.connector == connector && format.content == type;
    });
    const bool hasRecords = found != formats.end() && recordLayoutOf(*found) != RecordLayout::None;
    return hasRecords ? &*found : nullptr;
}

bool isReadAsRecords(FieldSelector::Syntax syntax, const QByteArray &content,
                     const StageFormat *format)
{
    if (!format)
        return false;
    const QByteArrayView text =
        QByteArrayView(content).sliced(content.startsWith("\xef\xbb\xbf") ? 3 : 0).trimmed();
    if (text.isEmpty() || text.startsWith('<') || text.startsWith('{') || text.startsWith("MSH|"))
        return false;

    if (recordLayoutOf(*format) == RecordLayout::Segments)
        return syntax == FieldSelector::Syntax::Hl7 && !text.startsWith("ISA");
    return syntax == FieldSelector::Syntax::Xml;
}

std::optional<DicomFile> dicomFileIn(const QByteArray &content, const QString &dataType)
{
    if (!mayBeDicom(content, dataType))
        return std::nullopt;
    const Result<QByteArray> bytes = dicomFromBase64(content);
    Result<DicomFile> file = bytes ? readDicom(*bytes) : bytes.error();
    return file ? std::optional(std::move(file).value()) : std::nullopt;
}

QByteArray searchableContent(const QByteArray &content, const QString &dataType)
{
    const std::optional<DicomFile> file = dicomFileIn(content, dataType);
    if (!file)
        return content;
    QByteArray text;
    DicomCharset undeclared;
    appendDicomText(file->data, undeclared, text);
    return text;
}

Outline outlineIn(FieldSelector::Syntax syntax, const QByteArray &content,
                  const StageFormat *format)
{
    constexpr size_t maxParts = maxSearchedParts;
    if (isReadAsRecords(syntax, content, format))
        return recordOutline(content, *format, maxParts);

    const qsizetype start = content.startsWith("\xef\xbb\xbf") ? 3 : 0;
    const QByteArrayView text = QByteArrayView(content).sliced(start).trimmed();
    const bool isXml = text.startsWith('<');
    Outline outline;
    switch (syntax) {
    case FieldSelector::Syntax::Hl7:
        if (text.startsWith("ISA") && text.size() > 3)
            return x12FieldOutline(content, int(text.data() - content.data()), maxParts);
        if (!isXml)
            return er7Outline(content, "\r", maxParts);
        if (isEdiAsXml(text))
            return ediXmlOutline(content, maxParts);
        outline.fields = hl7XmlFields(content);
        break;
    case FieldSelector::Syntax::Xml: return isXml ? xmlOutline(content, maxParts) : outline;
    case FieldSelector::Syntax::Json: {
        static const auto json = DataTypeRegistry::shared().create(u"JSON"_s, {});
        return (*json)->outline(content, ContentDirection::Inbound, maxParts);
    }
    }
    return outline;
}

Outline outlineFor(const FieldSelector &selector, const QByteArray &content,
                   const StageFormat *format)
{
    const bool isEr7 = selector.syntax() == FieldSelector::Syntax::Hl7 && content.startsWith("MSH")
        && !isReadAsRecords(selector.syntax(), content, format);
    return isEr7 ? er7OutlineOfFields(content, selector.field().segment, selector.fieldNumbers(),
                                      maxSearchedParts)
                 : outlineIn(selector.syntax(), content, format);
}

Outline outlineFor(const FieldCondition &condition, const QByteArray &content,
                   const StageFormat *format)
{
    const FieldSelector::Syntax syntax = condition.field().syntax();
    if (syntax != FieldSelector::Syntax::Hl7)
        return outlineIn(syntax, content, format);

    const QString &segment = condition.field().field().segment;
    const std::vector<int> numbers = condition.fieldNumbers();
    Outline outline = content.startsWith(R"(MSH|^~\&|)") && !numbers.empty()
        ? er7OutlineOfFields(content, segment, numbers, maxSearchedParts)
        : outlineIn(syntax, content, format);

    // Segments without fields have no ranges. A later range shows that they are there.
    FieldRange last{{segment, 0, 1}};
    for (const FieldRange &range : outline.fields) {
        if (range.path.segment == segment)
            last = {{segment, range.path.occurrence, 1}, range.end};
    }
    const int known = last.path.occurrence;
    const QByteArray name = segment.toLatin1();
    const auto endsLine = [&content](qsizetype at) {
        return at == content.size() || content[at] == '\r' || content[at] == '\n';
    };
    for (qsizetype at = last.start; (at = content.indexOf(name, at + 1)) > 0;)
        last.path.occurrence += endsLine(at - 1) && endsLine(at + name.size()) ? 1 : 0;
    if (last.path.occurrence > known)
        outline.fields.push_back({last.path});
    return outline;
}

bool containsSegment(const QByteArray &content, const QString &segment)
{
    if (!content.contains(segment.toLatin1()))
        return false;
    const Outline outline = outlineIn(FieldSelector::Syntax::Hl7, content);
    return std::ranges::any_of(outline.fields, [&segment](const FieldRange &each) {
        return each.path.segment == segment;
    });
}

bool hasOwnHexEscapes(const QByteArray &content)
{
    if (content.startsWith(R"(MSH|^~\)") || !content.left(1024).contains("MSH"))
        return false;
    const QByteArrayView escape = findEr7Delimiters(content).escape;
    return !escape.isEmpty() && escape != "\\" && content.contains(escape.toByteArray() + 'X');
}

bool isHl7SegmentName(const QString &segment)
{
    // Later versions have dropped some segments, such as QRD.
    const QByteArray name = segment.toLatin1();
    return name.startsWith('Z') || Hl7Definitions::of("2.5")->segment(name)
        || Hl7Definitions::of("2.8")->segment(name);
}

bool hasFormatOfPath(const QByteArray &content, FieldSelector::Syntax syntax,
                     const QString &segment)
{
    const qsizetype start = content.startsWith("\xef\xbb\xbf") ? 3 : 0;
    const QByteArrayView text = QByteArrayView(content).sliced(start).trimmed();
    if (syntax == FieldSelector::Syntax::Xml)
        return text.startsWith('<');
    if (syntax == FieldSelector::Syntax::Json)
        return text.startsWith('{') || text.startsWith('[');

    const bool hasHeader = isHl7SegmentName(segment)
        ? text.startsWith("MSH") || containsSegment(content, u"MSH"_s)
        : text.startsWith("ISA") || isEdiAsXml(text);
    return hasHeader || containsSegment(content, segment);
}

} // namespace millrace
