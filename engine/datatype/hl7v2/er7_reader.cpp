// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"
#include "engine/datatype/hl7v2/er7_view.h"
#include "engine/datatype/numbered_names.h"
#include "engine/datatype/xml_text_writer.h"
#include "engine/text/byte_search.h"

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

// The segment name, the field separator and two encoding characters.
constexpr qsizetype shortestMessage = 6;

class Er7XmlWriter final : public XmlView::Visitor
{
public:
    explicit Er7XmlWriter(const Er7View &view)
        : xml(view.root().source.size() * 6 + 256), m_view(view)
    {}

    void element(QByteArrayView name, XmlPart content) override
    {
        xml.open(name);
        if (!content.source.isEmpty())
            m_view.read(name, content, *this);
        xml.close(name);
    }
    void text(QByteArrayView text) override { xml.text(text); }

    XmlTextWriter xml;

private:
    const Er7View &m_view;
};

// Reports the pieces of `text` as the children NAME.1, NAME.2 and so on.
void readNumbered(QByteArrayView name, QByteArrayView text, QByteArrayView delimiter,
                  Er7View::Kind kind, XmlView::Visitor &visitor)
{
    ElementPath path;
    path.begin(name);
    int number = 0;
    PieceReader pieces(text, delimiter);
    for (QByteArrayView piece; pieces.next(piece);) {
        const ElementPath::Child child(path, ++number);
        visitor.element(path, {piece, kind});
    }
}

// HL7 2.7 adds a fifth encoding character, which separates nothing. Longer text there is a mistake,
// such as "&amp;", and is dropped as in OIE.
QByteArrayView truncationCharacter(QByteArrayView message, const Er7Delimiters &delimiters)
{
    const QByteArray start = delimiters.field.toByteArray()
                                 .append(delimiters.component)
                                 .append(delimiters.repetition)
                                 .append(delimiters.escape)
                                 .append(delimiters.subcomponent);
    if (message.size() < 3 || !isHeaderSegment(message.first(3))
        || !message.sliced(3).startsWith(start))
        return {};
    const QByteArrayView rest = message.sliced(3 + start.size());
    const QByteArrayView character = characterAt(rest, 0);
    const bool isFifth = !character.isEmpty() && uchar(character.front()) > ' '
        && character != delimiters.field
        && rest.sliced(character.size()).startsWith(delimiters.field);
    return isFifth ? character : QByteArrayView();
}

bool isOrdinarySegmentName(QByteArrayView name)
{
    const auto isLetter = [](char c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z'; };
    return !name.isEmpty() && name.size() <= 16 && isLetter(name.front())
        && std::ranges::all_of(name, [&](char c) { return isLetter(c) || (c >= '0' && c <= '9'); });
}

} // namespace

bool isHeaderSegment(QByteArrayView id)
{
    return id == "MSH" || id == "FHS" || id == "BHS";
}

void skipExtraHeaderSeparator(QByteArrayView encodingCharacters, PieceReader &fields)
{
    PieceReader ahead = fields;
    QByteArrayView next;
    if (encodingCharacters.isEmpty() && ahead.next(next) && next.isEmpty())
        fields = ahead;
}

Er7Delimiters Er7Delimiters::assumingHeader(QByteArrayView message)
{
    Er7Delimiters delimiters;
    qsizetype at = 0;
    for (int skipped = 0; skipped < 3; ++skipped)
        at += characterAt(message, at).size();
    if (at >= message.size())
        return delimiters;

    delimiters.field = characterAt(message, at);
    QByteArrayView encoding = message.sliced(at + delimiters.field.size());
    // Some systems omit the escape character.
    if (encoding.startsWith("^~&|"))
        encoding = "^~\\&";
    const qsizetype first = characterAt(encoding, 0).size();
    if (const qsizetype end = findDelimiter(encoding.sliced(first), delimiters.field); end >= 0)
        encoding = encoding.first(first + end);
    for (QByteArrayView *delimiter : {&delimiters.component, &delimiters.repetition,
                                      &delimiters.escape, &delimiters.subcomponent}) {
        if (encoding.isEmpty())
            break;
        *delimiter = characterAt(encoding, 0);
        encoding = encoding.sliced(delimiter->size());
    }
    return delimiters;
}

Er7Delimiters Er7Delimiters::of(QByteArrayView message)
{
    const QByteArrayView start = message.first(std::min<qsizetype>(3, message.size()));
    if (!isHeaderSegment(start) && !isHeaderSegment(start.toByteArray().toUpper()))
        return {};
    Er7Delimiters delimiters = assumingHeader(message);
    if (delimiters.component == delimiters.field) { // "MSH||A" declares no encoding characters.
        const QByteArrayView field = delimiters.field;
        delimiters = {};
        delimiters.field = field;
    }
    return delimiters;
}

Er7View::Er7View(const QByteArray &message, const Er7ReadOptions &options)
    : m_message(options.convertLineBreaks ? convertLineBreaks(message, options.segmentDelimiter)
                                          : message),
      m_segmentDelimiter(options.segmentDelimiter), m_text(trimmed(m_message)),
      m_delimiters(Er7Delimiters::of(m_text))
{
    for (const QByteArrayView delimiter : {m_delimiters.component, m_delimiters.repetition,
                                           m_delimiters.escape, m_delimiters.subcomponent})
        m_encodingCharacters.append(delimiter);
    m_encodingCharacters.append(truncationCharacter(m_text, m_delimiters));
    if (!options.handleRepetitions)
        m_delimiters.repetition = {};
    if (!options.handleSubcomponents)
        m_delimiters.subcomponent = {};
}

Result<void> Er7View::check() const
{
    if (m_text.size() < shortestMessage * 3 && utf16Length(m_text) < shortestMessage)
        return Error{ErrorCode::Invalid,
                     u"Unable to parse message. It is NULL or too short. %1"_s.arg(
                         QString::fromUtf8(m_text))};
    SegmentReader segments(m_text, m_segmentDelimiter);
    for (QByteArrayView segment; segments.next(segment);) {
        if (segment.startsWith(m_delimiters.field)
            && segment.toByteArray().replace(m_delimiters.field, QByteArrayView()).isEmpty())
            return Error{ErrorCode::Invalid,
                         u"Unable to parse message. A segment consists of separators only."_s};
    }
    return {};
}

bool Er7View::isRegular() const
{
    if (m_text.size() < shortestMessage * 3 || m_text.size() > std::numeric_limits<qint32>::max()
        || m_text.contains('\0') || !m_text.isValidUtf8())
        return false;

    // All children of an element are created at once, before any memory limit can stop that.
    constexpr qsizetype maxChildren = 500'000;
    const auto hasTooManyPieces = [this](QByteArrayView segment) {
        qsizetype pieces = 0;
        for (const QByteArrayView delimiter : {m_delimiters.field, m_delimiters.repetition,
                                               m_delimiters.component, m_delimiters.subcomponent}) {
            for (qsizetype at = -1; !delimiter.isEmpty() && pieces <= maxChildren
                 && (at = findBytes(segment, delimiter, at + 1)) >= 0;)
                ++pieces;
        }
        return pieces > maxChildren;
    };

    qsizetype count = 0;
    SegmentReader segments(m_text, m_segmentDelimiter);
    for (QByteArrayView segment; segments.next(segment);) {
        if (++count > maxChildren || !isOrdinarySegmentName(nameOf(segment))
            || (segment.size() > maxChildren && hasTooManyPieces(segment)))
            return false;
    }
    return true;
}

QByteArrayView Er7View::nameOf(QByteArrayView segment) const
{
    PieceReader(segment, m_delimiters.field).next(segment);
    return segment;
}

void Er7View::read(QByteArrayView name, XmlPart content, Visitor &visitor) const
{
    const QByteArrayView source = content.source;
    switch (Kind(content.kind)) {
    case Message: {
        SegmentReader segments(source, m_segmentDelimiter);
        for (QByteArrayView segment; segments.next(segment);)
            visitor.element(trimmed(nameOf(segment)), {segment, Segment});
        return;
    }
    case Segment: return readSegment(name, source, visitor);
    case Field: return readNumbered(name, source, m_delimiters.component, Component, visitor);
    case Component:
        if (findDelimiter(source, m_delimiters.subcomponent) >= 0)
            return readNumbered(name, source, m_delimiters.subcomponent, Text, visitor);
        [[fallthrough]];
    case Text: return visitor.text(source);
    }
}

void Er7View::readSegment(QByteArrayView name, QByteArrayView segment, Visitor &visitor) const
{
    ElementPath path;
    path.begin(name);
    PieceReader fields(segment, m_delimiters.field);
    QByteArrayView field;
    fields.next(field);
    int number = 0;
    if (isHeaderSegment(name) && fields.next(field)) { // Skips the encoding characters.
        for (const QByteArrayView text :
             {m_delimiters.field, QByteArrayView(m_encodingCharacters)}) {
            const ElementPath::Child child(path, ++number);
            visitor.element(path, {text, Text});
        }
        skipExtraHeaderSeparator(field, fields);
    }
    while (fields.next(field)) {
        const ElementPath::Child child(path, ++number);
        PieceReader repetitions(field, m_delimiters.repetition);
        for (QByteArrayView repetition; repetitions.next(repetition);)
            visitor.element(path, {repetition, Field});
    }
}

Result<QByteArray> er7ToXml(const QByteArray &message, const Er7ReadOptions &options)
{
    const Er7View view(message, options);
    RETURN_IF_ERROR(view.check());
    Er7XmlWriter writer(view);
    writer.xml.raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>");
    writer.element(view.rootName(), view.root());
    return writer.xml.take();
}

} // namespace millrace
