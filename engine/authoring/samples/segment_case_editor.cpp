// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/hl7_names.h"
#include "engine/authoring/samples/case_editor.h"
#include "engine/base/literals.h"
#include "engine/model/matching/hl7_repetition.h"

#include <QRegularExpression>

#include <span>

namespace millrace::authoring {

namespace {

struct CaseSegment
{
    QByteArrayList fields; // The first is the name.
    QByteArray end; // With the white space after it. The last segment may have none.

    QString name() const { return QString::fromLatin1(fields.front()); }
};

struct CaseDelimiters
{
    bool isHl7 = true;
    char field = '|';
    QByteArray parts; // Of repetitions, components and subcomponents. X12 has a line feed for two.
    char escape = '\\';
    QByteArray segmentEnds;
};

// The numbers in a path, of which 0 is one that it does not give.
struct CasePlace
{
    QString segment;
    int occurrence = mapping::PathPart::single;
    int field = 0;
    int repetition = mapping::PathPart::single;
    std::vector<int> parts = {}; // The component and the subcomponent.
};

CasePlace casePlaceOf(const mapping::Path &path)
{
    const QStringList numbers = path.back().name.split(u'.');
    CasePlace place{.segment = numbers.front(), .field = numbers.value(1).toInt()};
    constexpr int maxNumber = 999; // A larger one would only be padded with delimiters.
    place.field = std::clamp(place.field, 0, maxNumber);
    for (const QString &number : numbers.mid(2, 2))
        place.parts.push_back(std::clamp(number.toInt(), 1, maxNumber));
    for (const mapping::PathPart &part : path) {
        if (part.name == place.segment)
            place.occurrence = part.index;
        else if (part.name.count(u'.') == 1)
            place.repetition = part.index;
    }
    return place;
}

QByteArray casePartOf(QByteArray text, std::span<const int> parts, QByteArrayView delimiters)
{
    for (size_t level = 0; level < parts.size(); ++level)
        text = text.split(delimiters[qsizetype(level)]).value(parts[level] - 1);
    return text;
}

QByteArray withCasePart(const QByteArray &text, std::span<const int> parts,
                        QByteArrayView delimiters, const QByteArray &value)
{
    if (parts.empty())
        return value;
    QByteArrayList pieces = text.split(delimiters.front());
    if (pieces.size() < parts.front() && value.isEmpty())
        return text;
    pieces.resize(std::max<qsizetype>(pieces.size(), parts.front()));
    QByteArray &piece = pieces[parts.front() - 1];
    piece = withCasePart(piece, parts.subspan(1), delimiters.sliced(1), value);
    return pieces.join(delimiters.front());
}

CasePlace firstLeafOf(CasePlace place)
{
    place.parts.resize(2, 1);
    return place;
}

class SegmentCaseEditor final : public CaseEditor
{
public:
    SegmentCaseEditor(const QByteArray &message, qsizetype start, CaseDelimiters delimiters)
        : m_prefix(message.first(start)), m_marks(std::move(delimiters)),
          m_names(Hl7Names::ofMessage(QString::fromUtf8(message.mid(start, 4096))))
    {
        const auto isEnd = [&](qsizetype at) { return m_marks.segmentEnds.contains(message[at]); };
        while (start < message.size()) {
            qsizetype end = start;
            while (end < message.size() && !isEnd(end))
                ++end;
            qsizetype next = end;
            while (next < message.size() && (isEnd(next) || QChar::isSpace(uchar(message[next]))))
                ++next;
            m_segments.push_back({message.sliced(start, end - start).split(m_marks.field),
                                  message.sliced(end, next - end)});
            start = next;
        }
    }

    QStringList values(const mapping::Path &field) const override
    {
        return valuesAt(casePlaceOf(field));
    }

    QString firstText(const mapping::Path &field) const override
    {
        const CasePlace place = casePlaceOf(field);
        QStringList texts = place.field == 0 ? QStringList() : valuesAt(firstLeafOf(place));
        texts.removeAll(QString());
        texts.removeAll(u"\"\""_s);
        return texts.value(0);
    }

    QString dataType(const mapping::Path &field) const override
    {
        const CasePlace place = casePlaceOf(field);
        const QString type = elementAt(place).dataType;
        const QString ofField = elementAt({place.segment, 0, place.field}).dataType;
        return ofField == u"TS" && casePlaceOf(field).parts <= std::vector{1, 1} ? ofField : type;
    }

    QString segmentOf(const mapping::Path &field) const override
    {
        return casePlaceOf(field).segment;
    }

    std::optional<QByteArray> changed(const mapping::Path &field, Change change,
                                      const QString &text) const override
    {
        static const QRegularExpression segmentName(u"^[A-Z][A-Z0-9]{1,2}$"_s);
        const CasePlace place = casePlaceOf(field);
        const bool hasFixedForm = place.segment == u"ISA"
            || (place.segment == u"MSH" && place.field < 3);
        if (hasFixedForm || !place.segment.contains(segmentName))
            return std::nullopt;

        const QByteArray value = text.toUtf8();
        switch (change) {
        case Change::Text: return withValue(firstLeafOf(place), value);
        case Change::Whole: return withValue(place, spelled(text, place));
        case Change::Absent: return withoutSegments(place);
        case Change::Repeated: return withRepetitions(place, value);
        case Change::RepeatedSegment: return withSegmentCopies(place, value);
        case Change::Null: return m_marks.isHl7 ? withValue(place, "\"\"") : std::nullopt;
        case Change::Parts: return withParts(place, value);
        case Change::Escaped:
            if (!m_marks.isHl7)
                return std::nullopt;
            return withValue(firstLeafOf(place),
                             value + QByteArray(R"( \T\ Co)").replace('\\', m_marks.escape));
        }
        return std::nullopt;
    }

private:
    using Segments = std::vector<CaseSegment>;

    char repetitionMark() const { return m_marks.parts[0]; }
    QByteArrayView partMarks() const { return QByteArrayView(m_marks.parts).sliced(1); }
    static int indexOfField(const CasePlace &place)
    {
        return place.segment == u"MSH" ? place.field - 1 : place.field;
    }

    static bool isEnvelope(const QString &segment)
    {
        static const QStringList names = u"MSH ISA GS ST SE GE IEA"_s.split(u' ');
        return names.contains(segment);
    }

    std::vector<size_t> segmentsAt(const CasePlace &place) const
    {
        std::vector<size_t> found;
        int occurrence = 0;
        for (size_t at = 0; at < m_segments.size(); ++at) {
            if (m_segments[at].name() == place.segment
                && (occurrence++ == place.occurrence || place.occurrence < 0))
                found.push_back(at);
        }
        return found;
    }

    Hl7Element elementAt(const CasePlace &place) const
    {
        if (!m_marks.isHl7 || place.field == 0)
            return {};
        const QString valueType = place.segment == u"OBX"
            ? valuesAt({.segment = place.segment, .field = 2}).value(0)
            : QString();
        const auto part = [&](size_t level) {
            return level < place.parts.size() ? place.parts[level] : 0;
        };
        return m_names.element(place.segment, place.field, part(0), part(1), valueType);
    }

    QStringList valuesAt(const CasePlace &place) const
    {
        QStringList found;
        for (const size_t at : segmentsAt(place)) {
            if (place.field == 0) {
                found << place.segment;
                continue;
            }
            const QByteArrayList items =
                m_segments[at].fields.value(indexOfField(place)).split(repetitionMark());
            for (const QByteArray &item :
                 place.repetition < 0 ? items : QByteArrayList{items.value(place.repetition)})
                found << QString::fromUtf8(casePartOf(item, place.parts, partMarks()));
        }
        return found;
    }

    // A constant names components with "^", whatever delimiter the message has.
    QByteArray spelled(QString text, const CasePlace &place) const
    {
        const QChar component = QLatin1Char(partMarks()[0]);
        if (place.parts.empty() && m_marks.isHl7)
            text.replace(u'^', component);
        return text.replace(mapping::componentMark, component)
            .replace(mapping::subcomponentMark, QLatin1Char(partMarks()[1]))
            .toUtf8();
    }

    QByteArray withValueInField(const QByteArray &field, const CasePlace &place,
                                const QByteArray &value) const
    {
        QByteArrayList items = field.split(repetitionMark());
        constexpr int maxRepetitions = 100;
        if (!value.isEmpty() && place.repetition >= items.size()
            && place.repetition < maxRepetitions)
            items.resize(place.repetition + 1);
        for (qsizetype at = 0; at < items.size(); ++at) {
            if (place.repetition < 0 || at == place.repetition)
                items[at] = withCasePart(items[at], place.parts, partMarks(), value);
        }
        const bool isBlank = items.join().isEmpty();
        const bool isNull = place.parts.empty() && place.repetition < 0 && value == "\"\"";
        return isBlank || isNull ? value : items.join(repetitionMark());
    }

    void setValue(CaseSegment &segment, const CasePlace &place, const QByteArray &value) const
    {
        const int index = indexOfField(place);
        if (segment.fields.size() <= index && value.isEmpty())
            return;
        segment.fields.resize(std::max<qsizetype>(segment.fields.size(), index + 1));
        segment.fields[index] = withValueInField(segment.fields[index], place, value);
    }

    QByteArray textOf(const Segments &segments) const
    {
        const QByteArray &headerEnd = m_segments.front().end;
        QByteArray text = m_prefix;
        for (const CaseSegment &segment : segments) {
            text += segment.fields.join(m_marks.field) + segment.end;
            if (segment.end.isEmpty() && &segment != &segments.back())
                text += headerEnd.isEmpty() ? m_marks.segmentEnds.first(1) : headerEnd;
        }
        return text;
    }

    // With the sample's count in SE01, a case would fail whatever the step does.
    Segments recounted(Segments segments) const
    {
        if (m_marks.isHl7)
            return segments;
        int count = 0;
        for (CaseSegment &segment : segments) {
            count = segment.name() == u"ST" ? 1 : count + 1;
            if (segment.name() == u"SE" && segment.fields.size() > 1)
                segment.fields[1] = QByteArray::number(count);
        }
        return segments;
    }

    std::optional<QByteArray> withValue(const CasePlace &place, const QByteArray &value) const
    {
        if (place.field == 0)
            return std::nullopt;
        Segments segments = m_segments;
        std::vector<size_t> changed = segmentsAt(place);
        if (changed.empty() && m_marks.isHl7 && place.occurrence <= 0 && !value.isEmpty()) {
            changed.push_back(segments.size());
            segments.push_back({{place.segment.toLatin1()}, segments.back().end});
        }
        for (const size_t at : changed)
            setValue(segments[at], place, value);
        return textOf(segments);
    }

    std::optional<QByteArray> withoutSegments(const CasePlace &place) const
    {
        if (isEnvelope(place.segment))
            return std::nullopt;
        Segments segments = m_segments;
        std::erase_if(segments,
                      [&](const CaseSegment &one) { return one.name() == place.segment; });
        return textOf(recounted(std::move(segments)));
    }

    // All items are copied, so that a `where` finds two of whichever it selects.
    std::optional<QByteArray> withRepetitions(CasePlace place, const QByteArray &value) const
    {
        const Hl7Element element = elementAt({place.segment, 0, place.field});
        const bool mayRepeat = element.repeats || element.isEmpty();
        if (!m_marks.isHl7 || place.field == 0 || !mayRepeat)
            return std::nullopt;

        place.repetition = mapping::PathPart::single;
        Segments segments = m_segments;
        for (const size_t at : segmentsAt(place)) {
            const QByteArray field = segments[at].fields.value(indexOfField(place));
            if (!field.isEmpty())
                segments[at].fields[indexOfField(place)] += repetitionMark()
                    + withValueInField(field, firstLeafOf(place), value);
        }
        return textOf(segments);
    }

    std::optional<QByteArray> withSegmentCopies(CasePlace place, const QByteArray &value) const
    {
        place.occurrence = mapping::PathPart::single;
        const std::vector<size_t> originals = segmentsAt(place);
        if (originals.empty() || isEnvelope(place.segment)
            || (m_marks.isHl7 && !hl7SegmentMayRepeat(place.segment)))
            return std::nullopt;

        const auto copyOf = [&](CaseSegment segment) {
            if (segment.name() == place.segment && place.field > 0)
                setValue(segment, firstLeafOf(place), value);
            return segment;
        };
        const auto beginsOrder = [](const QString &name) {
            return name == u"ORC" || name == u"OBR";
        };
        Segments segments;
        for (const CaseSegment &segment : m_segments) {
            segments.push_back(segment);
            if (segment.name() == place.segment && !beginsOrder(place.segment))
                segments.push_back(copyOf(segment));
        }
        if (beginsOrder(place.segment)) {
            std::transform(std::ranges::find_if(m_segments, beginsOrder, &CaseSegment::name),
                           m_segments.end(), std::back_inserter(segments), copyOf);
        }
        return textOf(recounted(std::move(segments)));
    }

    std::optional<QByteArray> withParts(const CasePlace &place, const QByteArray &value) const
    {
        const size_t levels = m_marks.isHl7 ? 2 : 1;
        if (place.parts.size() >= levels)
            return std::nullopt;
        const char mark = partMarks()[qsizetype(place.parts.size())];
        if (valuesAt(place).join(QString()).contains(QLatin1Char(mark)))
            return std::nullopt;
        return withValue(place, value + mark + "B" + mark + "C");
    }

    const QByteArray m_prefix;
    const CaseDelimiters m_marks;
    const Hl7Names m_names;
    Segments m_segments;
};

} // namespace

std::unique_ptr<CaseEditor> segmentCaseEditor(const QByteArray &message)
{
    static const QRegularExpression hl7(
        uR"((?:^(?:\xEF\xBB\xBF)?[\s\x0B]*|[\r\n])\KMSH([^\w\s])([^\w\s])([^\w\s])([^\w\s])([^\w\s]))"_s);
    static const QRegularExpression x12(
        uR"(^(?:\xEF\xBB\xBF)?\s*\KISA([^\w\s])(?:(?:(?!\1).)*\1){15}(.)([^\w ]))"_s);
    const QString start = QString::fromLatin1(message.left(4096)); // One character for each byte.

    if (const QRegularExpressionMatch match = x12.match(start); match.hasMatch()) {
        const auto mark = [&match](int group) { return match.captured(group).toLatin1(); };
        return std::make_unique<SegmentCaseEditor>(
            message, match.capturedStart(),
            CaseDelimiters{false, mark(1).front(), '\n' + mark(2) + '\n', '\\', mark(3)});
    }
    const QRegularExpressionMatch match = hl7.match(start);
    if (!match.hasMatch())
        return nullptr;
    const auto mark = [&match](int group) { return match.captured(group).toLatin1(); };
    return std::make_unique<SegmentCaseEditor>(message, match.capturedStart(),
                                               CaseDelimiters{true, mark(1).front(),
                                                              mark(3) + mark(2) + mark(5),
                                                              mark(4).front(), "\r\n"});
}

} // namespace millrace::authoring
