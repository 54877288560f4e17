// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/byte_builder.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2_strict/strict_parser.h"
#include "engine/datatype/hl7v2_strict/strict_value.h"
#include "engine/text/xml/original_value.h"
#include "engine/text/xml/xml_reader.h"

namespace millrace {

namespace {

struct V2Element
{
    const V2Element *child(QByteArrayView wanted) const
    {
        const auto found = std::ranges::find(children, wanted, &V2Element::name);
        return found == children.end() ? nullptr : &*found;
    }
    bool hasText() const
    {
        return std::ranges::any_of(text, [](const Hl7TextRun &run) {
            return run.isCommand || !trimmed(run.text).isEmpty();
        });
    }
    // The text of the element or of its first component.
    QByteArray firstText() const
    {
        if (!children.empty())
            return children.front().firstText();
        return text.empty() ? QByteArray() : text.front().text.trimmed();
    }

    QByteArrayView name; // Without a prefix.
    Hl7Text text;
    QByteArray original;
    std::vector<V2Element> children;
    bool isMisplaced = false;
};

QByteArray attributeNamed(const XmlReader &reader, QByteArrayView wanted)
{
    for (const auto &[name, value] : reader.attributes()) {
        if (name == wanted)
            return value;
    }
    return {};
}

// Reads the element that has just started. Returns false for malformed XML.
bool readV2Element(XmlReader &reader, V2Element &element)
{
    Budget::checkDepth(size_t(reader.depth()));
    element.name = reader.name().sliced(reader.name().indexOf(':') + 1);
    element.original = attributeNamed(reader, originalValueAttribute);
    element.isMisplaced = attributeNamed(reader, misplacedAttribute) == "true";
    Budget::charge(qint64(sizeof element) + element.original.size());
    for (XmlReader::Token token; (token = reader.next()) != XmlReader::Token::End;) {
        if (token == XmlReader::Token::Text) {
            if (!element.children.empty() && trimmed(reader.text()).isEmpty())
                continue;
            Budget::charge(qint64(sizeof(Hl7TextRun)) + reader.text().size());
            element.text.push_back({reader.text().toByteArray()});
            continue;
        }
        if (token != XmlReader::Token::Start)
            return false;
        const QByteArray command = attributeNamed(reader, "V").trimmed();
        V2Element child;
        if (!readV2Element(reader, child))
            return false;
        if (child.name != "escape")
            element.children.push_back(std::move(child));
        else if (!command.isEmpty())
            element.text.push_back({command, true});
    }
    return true;
}

// A child of a group, and the index of its definition or of the one that it follows.
struct PlacedElement
{
    const V2Element *element;
    const Hl7Structure *definition;
    size_t place;
};

// Scripts append segments and rely on the standard order being restored. A segment that is
// undefined or arrived out of order stays with its predecessor. If a segment occurs too often, it
// is unclear what belongs to which, so nothing moves.
std::vector<PlacedElement> inStandardOrder(const V2Element &group, const Hl7Structure *structure)
{
    std::vector<PlacedElement> placed;
    const size_t count = structure ? structure->children.size() : 0;
    std::vector<bool> isFull(count);
    bool isAmbiguous = false;
    size_t place = 0;
    for (const V2Element &element : group.children) {
        Budget::spend(1);
        const Hl7Structure *found = nullptr;
        bool isDefined = false;
        for (size_t step = 0; step < count && !found && !element.isMisplaced; ++step) {
            const size_t index = (place + step) % count;
            const Hl7Structure &candidate = structure->children[index];
            if (candidate.name != element.name)
                continue;
            isDefined = true;
            if (!isFull[index]) {
                found = &candidate;
                isFull[index] = !candidate.repeats;
                place = index;
            }
        }
        isAmbiguous = isAmbiguous || (isDefined && !found);
        placed.push_back({&element, found, place});
    }

    if (!isAmbiguous)
        std::ranges::stable_sort(placed, {}, &PlacedElement::place);
    return placed;
}

class StrictWriter
{
public:
    explicit StrictWriter(const V2Element &root) : m_root(root), m_out(1024) {}

    Result<QByteArray> write();

private:
    using NumberedElement = std::pair<int, const V2Element *>;

    void writeGroup(const V2Element &group, const Hl7Structure *structure);
    void writeLeadingSegment(const std::vector<PlacedElement> &children, const Hl7Structure &group);
    void writeSegment(const V2Element &segment);
    QByteArray encodeValue(const V2Element &element, int depth, Hl7Spacing spacing);
    QByteArray encodePrimitive(const V2Element &element, int depth, Hl7Spacing spacing) const;
    std::vector<NumberedElement> numberedChildren(const V2Element &element);
    void fail(const V2Element &element, const QString &problem);

    const V2Element &m_root;
    QByteArray m_headerStart; // m_delimiters points into it.
    Er7Delimiters m_delimiters;
    ByteBuilder m_out;
    std::optional<Error> m_failure;
};

Result<QByteArray> StrictWriter::write()
{
    const V2Element *header = m_root.child("MSH");
    const auto headerField = [&](QByteArrayView name) {
        const V2Element *field = header ? header->child(name) : nullptr;
        return field ? field->firstText() : QByteArray();
    };

    const QByteArray separator = headerField("MSH.1");
    const QByteArray encoding = headerField("MSH.2");
    m_headerStart = "MSH" + separator + encoding + separator;
    m_delimiters = Er7Delimiters::of(m_headerStart);
    if (utf16Length(separator) != 1 || utf16Length(encoding) > 5
        || m_delimiters.subcomponent.isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"MSH.1 must have one character, and MSH.2 four or five"_s};
    }

    const QByteArray version = headerField("MSH.12");
    const Hl7Definitions *definitions = Hl7Definitions::of(version);
    if (!definitions) {
        return Error{
            ErrorCode::Invalid,
            u"MSH.12: the HL7 version \"%1\" is unknown"_s.arg(QString::fromUtf8(version))};
    }

    writeGroup(m_root, definitions->structure(m_root.name));
    if (m_failure)
        return *m_failure;
    return m_out.take();
}

void StrictWriter::writeGroup(const V2Element &group, const Hl7Structure *structure)
{
    if (group.hasText())
        fail(group, u"has text outside a segment"_s);
    const std::vector<PlacedElement> children = inStandardOrder(group, structure);
    if (structure)
        writeLeadingSegment(children, *structure);
    for (const PlacedElement &child : children) {
        if (child.definition ? child.definition->isGroup() : child.element->name.contains('.'))
            writeGroup(*child.element, child.definition);
        else
            writeSegment(*child.element);
    }
}

// A receiver recognizes a group by its first required segment, so OIE adds an empty one.
void StrictWriter::writeLeadingSegment(const std::vector<PlacedElement> &children,
                                       const Hl7Structure &group)
{
    const auto required = std::ranges::find_if(group.children, &Hl7Structure::isRequired);
    if (required == group.children.end() || required->isGroup() || required->isChoice
        || children.empty())
        return;
    const bool isMissing = std::ranges::all_of(children, [&](const PlacedElement &child) {
        return child.definition && child.definition > &*required && !child.definition->isRequired;
    });
    if (isMissing)
        writeSegment({.name = required->name, .text = {}, .original = {}, .children = {}});
}

void StrictWriter::writeSegment(const V2Element &segment)
{
    if (segment.name.size() != 3)
        fail(segment, u"is neither a segment nor a group"_s);
    if (segment.hasText())
        fail(segment, u"has text outside a field"_s);
    m_out.append(segment.name);
    m_out.append(m_delimiters.field);
    const bool isHeader = isHeaderSegment(segment.name);
    if (isHeader)
        m_out.append(QByteArrayView(m_headerStart)
                         .chopped(m_delimiters.field.size())
                         .sliced(3 + m_delimiters.field.size()));
    int written = isHeader ? 2 : 1;
    int previous = 0;
    qsizetype repetitions = 0; // Separators that are due before the next value of the field.
    for (const auto &[number, field] : numberedChildren(segment)) {
        repetitions = number == previous ? repetitions + 1 : 0;
        previous = number;
        if (isHeader && number <= 2)
            continue;
        const QByteArray value = encodeValue(*field, 0, spacingOfField(segment.name, number));
        if (value.isEmpty())
            continue;
        m_out.repeat(m_delimiters.field, number - std::exchange(written, number));
        m_out.repeat(m_delimiters.repetition, std::exchange(repetitions, 0));
        m_out.append(value);
    }
    m_out.append('\r');
}

// `depth` is 0 for a field, 1 for a component, and more for a subcomponent.
QByteArray StrictWriter::encodeValue(const V2Element &element, int depth, Hl7Spacing spacing)
{
    if (element.children.empty())
        return encodePrimitive(element, depth, spacing);

    const Budget::Scope temporary;
    ByteBuilder out(0);
    int written = 1;
    if (element.hasText())
        out.append(encodePrimitive(element, depth + 1, spacing));
    for (const auto &[number, part] : numberedChildren(element)) {
        const QByteArray value = encodeValue(*part, depth + 1, spacing);
        if (value.isEmpty())
            continue;
        if (number == written && out.size() > 0)
            fail(*part, u"has more than one value"_s);
        if (depth > 1 && number > 1)
            fail(*part, u"is nested too deeply for ER7"_s);
        out.repeat(depth == 0 ? m_delimiters.component : m_delimiters.subcomponent,
                   number - std::exchange(written, number));
        out.append(value);
    }
    return out.take();
}

// The original applies only while the text is unchanged and it cannot end the value early.
QByteArray StrictWriter::encodePrimitive(const V2Element &element, int depth,
                                         Hl7Spacing spacing) const
{
    const QByteArray value = encodeHl7Text(element.text, m_delimiters, spacing);
    if (element.original.isEmpty())
        return value;
    const QByteArrayView outer[] = {"\r",
                                    "\n",
                                    m_delimiters.field,
                                    m_delimiters.repetition,
                                    depth > 0 ? m_delimiters.component : QByteArrayView(),
                                    depth > 1 ? m_delimiters.subcomponent : QByteArrayView()};
    for (const QByteArrayView delimiter : outer) {
        if (findDelimiter(element.original, delimiter) >= 0)
            return value;
    }
    const Hl7Text text = decodeHl7Text(firstHl7Value(element.original, m_delimiters), m_delimiters);
    return encodeHl7Text(text, m_delimiters, spacing) == value ? element.original : value;
}

std::vector<StrictWriter::NumberedElement> StrictWriter::numberedChildren(const V2Element &element)
{
    std::vector<NumberedElement> numbered;
    for (const V2Element &child : element.children) {
        Budget::spend(1);
        const int number = child.name.sliced(child.name.lastIndexOf('.') + 1).toInt();
        if (number > 0)
            numbered.emplace_back(number, &child);
        else
            fail(child, u"in <%1> has no position number"_s.arg(QString::fromUtf8(element.name)));
    }
    std::ranges::stable_sort(numbered, {}, &NumberedElement::first);
    return numbered;
}

void StrictWriter::fail(const V2Element &element, const QString &problem)
{
    if (!m_failure) {
        m_failure = {ErrorCode::Invalid,
                     u"The element <%1> %2"_s.arg(QString::fromUtf8(element.name), problem)};
    }
}

} // namespace

Result<QByteArray> v2XmlToEr7(QByteArrayView xml, Hl7Validation validation)
{
    XmlReader reader(xml);
    V2Element root;
    if (reader.next() != XmlReader::Token::Start || !readV2Element(reader, root)
        || reader.next() != XmlReader::Token::EndOfDocument)
        return reader.error();
    Result<QByteArray> er7 = StrictWriter(root).write();
    if (er7 && validation == Hl7Validation::On)
        RETURN_IF_ERROR(checkEr7(*er7, validation));
    return er7;
}

} // namespace millrace
