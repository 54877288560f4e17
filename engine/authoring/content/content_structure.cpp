// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/content_structure.h"

#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/model/matching/field_search.h"
#include "engine/text/json_tree.h"

#include <QHash>
#include <QStringBuilder>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <map>
#include <span>

namespace millrace::authoring {

namespace {

using ContentFields = std::vector<ContentField>;

ContentField namedField(const QString &name, const QString &value, qsizetype start, qsizetype end)
{
    return {{FieldPath{name}, int(start), int(end), int(start), int(end)}, value};
}

// Unlike a split, gives no empty line after the last line end.
std::vector<QByteArrayView> linesOf(QByteArrayView text)
{
    std::vector<QByteArrayView> lines;
    while (!text.isEmpty())
        lines.push_back(takeLine(text));
    return lines;
}

ContentFields lineFields(const QByteArray &content)
{
    const std::vector<QByteArrayView> lines = linesOf(content);
    ContentFields fields;
    for (const QByteArrayView line : lines) {
        const qsizetype start = line.data() - content.data();
        fields.push_back(
            namedField(lines.size() > 1 ? u"line %1"_s.arg(fields.size() + 1) : QString(),
                       QString::fromUtf8(line), start, start + line.size()));
    }
    return fields;
}

// A line without any value is an empty segment, or text that is not a segment. It counts as one
// field, so that no change goes unnoticed.
ContentFields er7Fields(const QByteArray &content, const TextFormat &format)
{
    std::vector<FieldRange> ranges = hl7Fields(content, format);
    ContentFields fields;
    fields.reserve(ranges.size());
    auto range = ranges.begin();
    int otherLines = 0;
    for (const QByteArrayView line : linesOf(content)) {
        const qsizetype start = line.data() - content.data();
        const qsizetype end = start + line.size();
        const size_t first = fields.size();
        bool hasValue = false;
        for (; range != ranges.end() && range->start <= end; ++range) {
            const QByteArrayView value(content.data() + range->start, range->end - range->start);
            hasValue = hasValue || !value.isEmpty();
            fields.push_back({std::move(*range), QString::fromUtf8(value)});
        }
        if (hasValue || trimmed(line).isEmpty())
            continue;
        if (first == fields.size()) {
            fields.push_back(namedField(numberedName(u"(text)"_s, ++otherLines),
                                        QString::fromUtf8(line), start, end));
        } else {
            const FieldPath path = fields[first].range.path;
            fields.push_back(
                namedField(numberedName(path.segment, path.occurrence), path.segment, start, end));
        }
    }
    return fields;
}

QString jsonLeafValue(const QByteArray &content, const OutlineNode &node)
{
    const QByteArrayView text = trimmed(QByteArrayView(content).first(node.end).sliced(node.start));
    if (text.startsWith('{') || text.startsWith('['))
        return node.isArray ? u"[]"_s : u"{}"_s;
    if (const std::optional<QString> string = unquoteJson(text))
        return u'"' + *string + u'"';
    return QString::fromUtf8(text);
}

// Collects parts in document order, and derives their links and hashes.
class StructureBuilder
{
public:
    using enum ContentPart::Role;

    StructureBuilder(size_t fields, size_t parts)
    {
        m_result.fields.reserve(fields);
        m_result.parts.reserve(parts);
    }

    int open(ContentPart part)
    {
        part.parent = m_open;
        part.firstField = int(m_fieldCount);
        part.kind = qHashMulti(m_result.part(m_open).kind, part.name, part.number);
        m_result.parts.push_back(std::move(part));
        return m_open = int(m_result.parts.size()) - 1;
    }

    void addValue(ContentField field, ContentPart part)
    {
        part.start = field.range.start;
        part.end = field.range.end;
        if (part.role == Value && !field.value.isEmpty())
            part.hash = qHash(field.value) | 1;
        open(std::move(part));
        addWithoutPart(std::move(field));
        close();
    }

    // Takes over the memory of `fields`, and returns them. They must then be added in order.
    std::span<ContentField> adopt(ContentFields fields)
    {
        return m_result.fields = std::move(fields);
    }

    void addWithoutPart(ContentField field)
    {
        if (m_fieldCount < m_result.fields.size())
            m_result.fields[m_fieldCount] = std::move(field);
        else
            m_result.fields.push_back(std::move(field));
        ++m_fieldCount;
    }

    void close()
    {
        ContentPart &part = m_result.parts[size_t(m_open)];
        ContentPart &parent = m_result.parts[size_t(part.parent)];
        m_open = part.parent;
        part.next = int(m_result.parts.size());
        part.lastField = int(m_fieldCount) - 1;
        parent.end = std::max(parent.end, part.end);

        const bool countsIfEmpty = (part.isItem() && parent.role != Field) || part.role == Member;
        if (part.hash != 0 || countsIfEmpty)
            part.hash = ::qHash(part.hash ^ part.kind, 1);
        // A sum is the same in any order, which is right for all but items.
        parent.hash = (part.isItem() ? parent.hash * 31 : parent.hash) + part.hash;
    }

    void closeUpTo(int part)
    {
        while (m_open > part)
            close();
    }

    ContentStructure take()
    {
        closeUpTo(0);
        m_result.parts.front().next = int(m_result.parts.size());
        return std::move(m_result);
    }

private:
    ContentStructure m_result;
    size_t m_fieldCount = 0;
    int m_open = 0;
};

// Returns whether `value`, the first of a segment, only counts such segments.
bool isSetId(const QString &segment, int occurrence, const QString &value)
{
    static const QStringList counted =
        u"AIG AIL AIP AIS AL1 ARV DB1 DG1 DSP FT1 GT1 IAM IN1 IN3 NK1 NTE OBR OBX PID PR1 PV1 RGS "
        "SPM TQ1 TQ2 TXA UB1 UB2 ENT HL IT1 LX PO1"_s.split(u' ');
    bool isNumber = false;
    const int number = value.toInt(&isNumber);
    return isNumber
        && (counted.contains(segment) || (segment.startsWith(u'Z') && number == occurrence));
}

ContentStructure lineStructure(const QByteArray &content)
{
    ContentFields lines = lineFields(content);
    StructureBuilder builder(lines.size(), 2 * lines.size() + 1);
    for (ContentField &line : lines) {
        builder.open({ContentPart::Role::Item,
                      {},
                      0,
                      line.range.start,
                      line.range.end,
                      int(line.name().size())});
        builder.addValue(std::move(line), {ContentPart::Role::Value});
        builder.close();
    }

    ContentStructure structure = builder.take();
    structure.isLines = true;
    return structure;
}

// Turns an outline into a structure.
class OutlineStructurer
{
public:
    enum class Paths { Named, Omitted }; // Only XML can do without them.

    OutlineStructurer(const QByteArray &content, const Outline &tree, TextKind kind,
                      RecordLayout records, Paths paths = Paths::Named)
        : m_content(content), m_nodes(tree.nodes), m_kind(kind), m_records(records), m_paths(paths),
          m_builder(2 * m_nodes.size(), 3 * m_nodes.size())
    {}

    ContentStructure read(size_t root)
    {
        m_lastValue = m_nodes.size() - 1;
        while (m_lastValue > 0 && m_nodes[m_lastValue].value.isEmpty())
            --m_lastValue;
        m_at = root;
        addChildren(rootPath(), 0);
        return m_builder.take();
    }

private:
    using enum ContentPart::Role;

    bool isNextIn(size_t parent) const
    {
        return m_at + 1 < m_nodes.size() && m_nodes[m_at + 1].parent == int(parent);
    }

    QString rootPath() const
    {
        if (m_kind == TextKind::Json)
            return u"$"_s;
        return m_records == RecordLayout::Rows || m_records == RecordLayout::Fields ? u"/"_s
                                                                                    : QString();
    }

    QString childPath(const QString &path, const OutlineNode &node, int number, int depth) const
    {
        if (m_nodes[size_t(node.parent)].isArray)
            return path + u'[' + QString::number(number - 1) + u']';
        if (m_kind == TextKind::Json)
            return numberedName(jsonMemberPath(path, node.name), number);
        if (m_records != RecordLayout::Segments)
            return path % u'/' % numberedName(node.name, number);

        if (depth == 0)
            return numberedName(node.name, number);
        return path + QChar(depth == 1 ? u'-' : u'.')
            + QString::number(node.name.section(u'.', -1).toInt());
    }

    void addChildren(const QString &path, int depth)
    {
        const size_t parent = m_at;
        std::map<QStringView, int> counts;
        while (isNextIn(parent)) {
            const OutlineNode &node = m_nodes[++m_at];
            if (m_paths == Paths::Omitted) {
                addElement(node, {});
                continue;
            }

            const int number = ++counts[node.name];
            const QString own = childPath(path, node, number, depth);
            if (m_kind == TextKind::Xml)
                addElement(node, own);
            else if (m_kind == TextKind::Json)
                addJson(node, own, number);
            else if (depth == 0)
                addRecord(node, own, number);
            else
                addColumn(node, own, number, depth);
        }
    }

    void addElement(const OutlineNode &node, const QString &path)
    {
        m_builder.open({Item, node.name, 0, node.start, node.end, int(path.size())});
        const QByteArrayView text = QByteArrayView(m_content).first(node.end);

        // The outline has no ranges for attributes, but only their values are quoted in a tag.
        qsizetype at = node.start;
        for (const OutlineAttribute &attribute : node.attributes) {
            const qsizetype start = std::min(at + findAnyOf(text.sliced(at), "\"'") + 1,
                                             text.size());
            const qsizetype end = std::max(start, text.indexOf(text[start - 1], start));
            ContentField field = namedField(
                path.isEmpty() ? path : QString(path % u"/@" % attribute.name),
                attribute.value.isEmpty() ? u"\"\""_s : attribute.value, start, end);
            field.range.outerStart = int(at);
            at = std::min(end + 1, text.size());
            field.range.outerEnd = int(at);
            m_builder.addValue(std::move(field), {Value, attribute.name});
        }

        if (!node.value.isEmpty()) {
            const qsizetype start = std::max(at, text.indexOf('>', at) + 1);
            const qsizetype endTag = text.lastIndexOf('<');
            ContentField field = namedField(path, node.value, start,
                                            endTag < start ? node.end : endTag);
            field.range.outerStart = int(at);
            field.range.outerEnd = node.end;
            m_builder.addValue(std::move(field), {Value});
        } else if (node.attributes.empty() && !isNextIn(m_at)) {
            m_builder.addValue(namedField(path, u"<%1/>"_s.arg(node.name), node.start, node.end),
                               {Markup});
        }
        addChildren(path, 0);
        m_builder.close();
    }

    void addJson(const OutlineNode &node, const QString &path, int number)
    {
        const bool isItem = m_nodes[size_t(node.parent)].isArray;
        const QString name = isItem ? QString() : numberedName(node.name, number);
        const QString value = jsonLeafValue(m_content, node);
        const bool isContainer = value == u"[]" || value == u"{}";
        if (!isItem && !isContainer)
            return m_builder.addValue(namedField(path, value, node.start, node.end), {Value, name});

        // The bracket keeps an object, an array and a plain value from corresponding.
        const int bracket = isContainer ? value.front().unicode() : 0;
        m_builder.open(
            {isItem ? Item : Member, name, bracket, node.start, node.end, int(path.size())});
        if (!isNextIn(m_at))
            m_builder.addValue(namedField(path, value, node.start, node.end),
                               {isContainer ? Markup : Value});
        addChildren(path, 0);
        m_builder.close();
    }

    void addRecord(const OutlineNode &node, const QString &path, int number)
    {
        const bool isRow = m_records == RecordLayout::Rows;
        if (isRow && m_at > m_lastValue) { // Only blank rows are left.
            m_at = m_nodes.size();
            return;
        }

        m_occurrence = number;
        m_hasColumn = false;
        // The name of a row can contain its number.
        m_builder.open(
            {Segment, isRow ? QString() : node.name, 0, node.start, node.end, int(path.size())});
        addChildren(path, 1);
        if (!m_hasColumn)
            m_builder.addValue(namedField(path, {}, node.start, node.end), {Markup});
        m_builder.close();
    }

    void addColumn(const OutlineNode &node, const QString &path, int number, int depth)
    {
        // A divided element counts by its parts, unless it is only the separator, as ISA16 is.
        const bool isDivided = isNextIn(m_at) && node.value.size() != 1;
        if (isDivided || (node.value.isEmpty() && m_records != RecordLayout::Rows))
            return addChildren(path, depth + 1);

        m_hasColumn = true;
        ContentField field = namedField(path, node.value, node.start, node.end);
        const QString &owner = m_nodes[size_t(node.parent)].name;
        if (m_records == RecordLayout::Fields) { // Fields can repeat, and their order groups them.
            m_builder.open({Item, node.name, 0, node.start, node.end, int(path.size())});
            m_builder.addValue(std::move(field), {Value});
            m_builder.close();
        } else {
            const bool isFirstComponent = depth > 1 && node.name.endsWith(u".1");
            const bool counts = node.name.endsWith(u".01")
                && isSetId(owner, m_occurrence, node.value);
            m_builder.addValue(
                std::move(field),
                {counts ? SetId : Value, isFirstComponent ? owner : node.name, number});
        }
        addChildren(path, depth + 1);
    }

    const QByteArray &m_content;
    const std::vector<OutlineNode> &m_nodes;
    const TextKind m_kind;
    const RecordLayout m_records;
    const Paths m_paths;
    StructureBuilder m_builder;
    size_t m_at = 0; // The node that was read last.
    size_t m_lastValue = 0;
    int m_occurrence = 0; // Of the open record.
    bool m_hasColumn = false; // Likewise.
};

bool isUsableOutline(const Outline &tree, ContentExtent extent)
{
    const bool isMalformed = tree.error && extent == ContentExtent::Whole;
    // Text outside the root element means that this is not a document.
    return !isMalformed && !tree.isTruncated && tree.nodes.size() > 1
        && tree.nodes.front().value.isEmpty();
}

QString derivedXmlPath(const ContentStructure &content, int index)
{
    const ContentPart &part = content.part(index);
    const QString above = part.parent > 0 ? derivedXmlPath(content, part.parent) : QString();
    if (part.isValue())
        return part.name.isEmpty() ? above : above + u"/@"_s + part.name;

    int number = 0;
    for (int at = part.parent + 1; at <= index; at = content.part(at).next)
        number += content.part(at).isItem() && content.part(at).kind == part.kind;
    return above + u'/' + numberedName(part.name, number);
}

ContentStructure decodedStructure(const QByteArray &content, const TextFormat &format,
                                  ContentExtent extent)
{
    if (format.kind == TextKind::Plain)
        return lineStructure(content);
    if (format.kind == TextKind::Hl7)
        return segmentStructure(er7Fields(content, format), content);

    // Half a tag would count as text of its parent.
    const bool isCutXml = format.kind == TextKind::Xml && extent == ContentExtent::Start;
    const Outline tree = outline(isCutXml ? content.left(content.lastIndexOf('>') + 1) : content,
                                 format, SIZE_MAX);
    if (!isUsableOutline(tree, extent))
        return lineStructure(content);
    return OutlineStructurer(content, tree, format.kind, format.records()).read(0);
}

// Writes a byte that is not UTF-8 as "\xFC", because decoding makes all such bytes equal.
QString withEscapedBytes(QByteArrayView bytes)
{
    QByteArray text;
    while (!bytes.isEmpty()) {
        const qsizetype size = std::clamp<qsizetype>(std::countl_one(uchar(bytes[0])), 1,
                                                     bytes.size());
        const bool isValid = bytes.first(size).isValidUtf8();
        const QByteArray taken = bytes.first(isValid ? size : 1).toByteArray();
        text += isValid ? taken : QByteArray("\\x" + taken.toHex().toUpper());
        bytes = bytes.sliced(taken.size());
    }
    return QString::fromUtf8(text);
}

// Adds the values of one HL7 v2 field.
void addRepetitions(StructureBuilder &builder, std::span<ContentField> values)
{
    using enum ContentPart::Role;
    int lastFilled = 1;
    for (const ContentField &value : values) {
        if (!value.value.isEmpty())
            lastFilled = std::max(lastFilled, value.range.path.repetition);
    }

    const int field = builder.open({Field, {}, values[0].range.path.field, values[0].range.start});
    int repetition = 0;
    for (ContentField &value : values) {
        const FieldPath path = value.range.path;
        if (path.repetition > lastFilled && repetition > 0) {
            builder.addWithoutPart(std::move(value));
            continue;
        }
        if (std::exchange(repetition, path.repetition) != path.repetition) {
            builder.closeUpTo(field);
            builder.open({Item, {}, 0, value.range.start});
        }
        const bool counts = path.field == 1 && values.size() == 1
            && isSetId(path.segment, path.occurrence, value.value);
        builder.addValue(
            std::move(value),
            {counts ? SetId : Value, {}, (qint64(path.component) << 32) + path.subcomponent});
    }
    builder.closeUpTo(field - 1);
}

} // namespace

QString numberedName(const QString &name, int number)
{
    return number > 1 ? name + u'[' + QString::number(number) + u']' : name;
}

QByteArrayView takeLine(QByteArrayView &text)
{
    const QByteArrayView line = text.first(findAnyOf(text, "\r\n"));
    text = text.sliced(line.size());
    text = text.sliced(text.startsWith("\r\n") ? 2 : std::min<qsizetype>(1, text.size()));
    return line;
}

int ContentStructure::partOf(const ContentField &field) const
{
    const int index = int(&field - fields.data());
    const auto last = std::ranges::upper_bound(parts, index, {}, &ContentPart::firstField) - 1;
    return last->firstField == index ? int(last - parts.begin()) : -1;
}

const QString &ContentStructure::valueOf(int index) const
{
    static const QString none;
    const bool hasText = index >= 0 && part(index).isValue()
        && part(index).role != ContentPart::Role::Markup;
    return hasText ? fieldOf(index).value : none;
}

QString ContentStructure::nameOf(int index) const
{
    const ContentField &first = fieldOf(index);
    const FieldPath &path = first.range.path;
    const bool hasRootElement = part(1).role == ContentPart::Role::Item && !part(1).name.isEmpty();
    if (hasRootElement && path.segment.isEmpty())
        return derivedXmlPath(*this, index);
    if (part(index).isValue())
        return first.name();
    if (path.field == 0)
        return path.segment.left(part(index).nameLength);
    if (part(index).role == ContentPart::Role::Segment)
        return numberedName(path.segment, path.occurrence);
    return FieldRange{path}.name();
}

QString ContentStructure::textOf(int index, const QByteArray &content) const
{
    if (index < 0)
        return {};

    const ContentPart &whole = part(index);
    const bool isOneValue = whole.next == index + 2 && part(index + 1).name.isEmpty()
        && nameOf(index + 1) == nameOf(index) && whole.role != ContentPart::Role::Segment;
    if (whole.isValue() || isOneValue)
        return fieldOf(index).value;
    return QString::fromUtf8(content.mid(whole.start, whole.end - whole.start));
}

std::vector<int> ContentStructure::positions() const
{
    std::vector<int> counts(parts.size());
    std::vector<int> found(parts.size());
    for (size_t at = 1; at < parts.size(); ++at) {
        if (parts[at].isItem())
            found[at] = ++counts[size_t(parts[at].parent)];
    }
    return found;
}

std::vector<ContentField> contentFields(const QByteArray &content, const TextFormat &format)
{
    if (!content.isValidUtf8())
        return lineFields(content);
    return format.kind == TextKind::Hl7 ? er7Fields(content, format)
                                        : contentStructure(content, format).fields;
}

QString slashedName(const QString &name, const TextFormat &format)
{
    const bool isEdi = format.records() == RecordLayout::Segments;
    return isEdi ? slashedEdiPath(name) : slashedPath(name);
}

ContentStructure contentStructure(const QByteArray &content, const TextFormat &format,
                                  ContentExtent extent)
{
    ContentStructure structure = decodedStructure(content, format, extent);
    if (content.isValidUtf8())
        return structure;

    for (ContentField &field : structure.fields) {
        if (field.value.contains(QChar(QChar::ReplacementCharacter)))
            field.value = withEscapedBytes(
                QByteArrayView(content).first(field.range.end).sliced(field.range.start));
    }
    return structure;
}

ContentStructure xmlStructureWithoutPaths(const QByteArray &xml)
{
    const Outline tree = outline(xml, TextKind::Xml, SIZE_MAX);
    if (!isUsableOutline(tree, ContentExtent::Whole))
        return lineStructure(xml);
    return OutlineStructurer(xml, tree, TextKind::Xml, RecordLayout::None,
                             OutlineStructurer::Paths::Omitted)
        .read(0);
}

ContentStructure segmentStructure(std::vector<ContentField> fields, const QByteArray &content)
{
    using enum ContentPart::Role;
    StructureBuilder builder(0, 4 * fields.size() + 1);
    const std::span<ContentField> all = builder.adopt(std::move(fields));
    FieldPath open;
    for (auto first = all.begin(); first != all.end();) {
        const FieldRange range = first->range;
        const FieldPath &path = range.path;
        if (path.field == 0) { // A line without values; see er7Fields().
            const bool isEmptySegment = path.segment == numberedName(open.segment, open.occurrence);
            if (!isEmptySegment) {
                builder.closeUpTo(0);
                builder.open({Item, {}, 0, range.start, range.end, int(path.segment.size())});
            }
            builder.addValue(std::move(*first++), {isEmptySegment ? Markup : Value});
            continue;
        }

        const auto isInOpenSegment = [&open](const FieldPath &other) {
            return open.field > 0 && other.occurrence == open.occurrence
                && other.segment == open.segment;
        };
        if (!isInOpenSegment(path)) {
            constexpr int farthestName = 64;
            const int from = std::max(0, range.outerStart - farthestName);
            const qsizetype name =
                content.mid(from, range.outerStart - from).lastIndexOf(path.segment.toUtf8());
            builder.closeUpTo(0);
            builder.open(
                {Segment, path.segment, 0, name < 0 ? range.outerStart : from + int(name)});
            open = path;
        }

        const auto end = std::find_if(first + 1, all.end(), [&](const ContentField &other) {
            return other.range.path.field != path.field || !isInOpenSegment(other.range.path);
        });
        addRepetitions(builder, {first, end});
        first = end;
    }
    return builder.take();
}

ContentStructure rowStructure(const QByteArray &xml)
{
    const Outline tree = outline(xml, TextKind::Xml, SIZE_MAX);
    return OutlineStructurer(xml, tree, TextKind::Records, RecordLayout::Rows).read(1);
}

} // namespace millrace::authoring
