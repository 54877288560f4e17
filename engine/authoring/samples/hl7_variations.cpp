// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/hl7_variations.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "engine/datatype/hl7v2_strict/group_tracker.h"

#include <QCoreApplication>
#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

struct SampleTraits
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::SampleTraits)
};

struct VariedSegment
{
    QString name;
    qsizetype start = 0;
    qsizetype end = 0; // Before the line end.
    QByteArrayList fields; // The first is the name.
};

// Consecutive segments that may repeat or be missing together: a group, or a single one.
struct SegmentRun
{
    size_t first = 0;
    size_t last = 0;
    bool isOptional = false;
    bool mayRepeat = false;
    const Hl7Structure *definition = nullptr;
};

std::vector<VariedSegment> segmentsOfFirstMessage(const QByteArray &message)
{
    static const QRegularExpression header(
        uR"((?:^(?:\xEF\xBB\xBF|\x0B)?|[\r\n])\KMSH[^\w\s]{5})"_s);
    static const QRegularExpression line(uR"([^\r\n]+)"_s);
    const QString text = QString::fromLatin1(message); // One character for each byte.
    const qsizetype start = text.indexOf(header);
    if (start < 0)
        return {};

    std::vector<VariedSegment> segments;
    for (const QRegularExpressionMatch &match : line.globalMatch(text, start)) {
        const QByteArrayList fields = match.captured().toLatin1().split(message[start + 3]);
        const QString name = QString::fromLatin1(fields.front());
        if (!segments.empty() && (name == u"MSH" || name == u"BTS" || name == u"FTS"))
            break;
        if (name.size() == 3)
            segments.push_back({name, match.capturedStart(), match.capturedEnd(), fields});
    }
    return segments;
}

// Returns a run for each segment and group. Without a structure, each segment is judged by itself.
std::vector<SegmentRun> segmentRuns(const std::vector<VariedSegment> &segments,
                                    const Hl7Structure *message)
{
    std::vector<SegmentRun> runs;
    const auto addUndefined = [&](size_t at) {
        const bool isListed = mapping::hl7SegmentMayRepeat(segments[at].name);
        const bool isLocal = segments[at].name.startsWith(u'Z');
        runs.push_back({at, at, isListed, isListed && !isLocal});
    };
    const auto addDefined = [&](size_t at, const Hl7Structure &part) {
        runs.push_back({at, at, !part.isRequired, part.repeats, &part});
    };
    if (!message) {
        for (size_t at = 0; at < segments.size(); ++at)
            addUndefined(at);
        return runs;
    }

    GroupTracker tracker(*message);
    std::vector<size_t> open; // The runs of the groups around the segment.
    for (size_t at = 0; at < segments.size(); ++at) {
        const QByteArray &name = segments[at].fields.front();
        const GroupTracker::Transition transition = tracker.place(name);
        open.resize(open.size() - std::min(open.size(), transition.closed.size()));
        for (const Hl7Structure *group : transition.opened) {
            open.push_back(runs.size());
            addDefined(at, *group);
        }
        for (const size_t group : open) {
            if (transition.hasPlace)
                runs[group].last = at;
        }

        const std::vector<Hl7Structure> &members =
            (open.empty() ? message : runs[open.back()].definition)->children;
        const auto member = std::ranges::find(members, name, &Hl7Structure::name);
        if (transition.hasPlace && member != members.end())
            addDefined(at, *member);
        else
            addUndefined(at);
    }
    return runs;
}

bool isFreeText(const Hl7Element &element)
{
    static const QRegularExpression wording(
        u"(?i)name|text|street|city|comment|description|observation value|information"_s);
    const QString &type = element.dataType;
    const bool isString = type == u"ST" || type == u"FN" || type == u"SAD";
    return type == u"TX" || type == u"FT"
        || (isString && element.name.contains(wording)
            && !element.name.contains(u"system", Qt::CaseInsensitive));
}

// Returns a value of the same length and form that differs in its last digit or letter.
QByteArray similarValue(QByteArray value)
{
    if (value.isEmpty())
        return value;
    char &last = value.data()[value.size() - 1];
    for (const auto &[lowest, highest] :
         {std::pair('0', '9'), std::pair('a', 'z'), std::pair('A', 'Z')}) {
        if (last >= lowest && last <= highest)
            last = last == highest ? lowest : char(last + 1);
    }
    return value;
}

class VariationMaker
{
public:
    VariationMaker(const QByteArray &message, std::vector<VariedSegment> segments)
        : m_message(message), m_segments(std::move(segments)),
          m_marks(message.mid(m_segments.front().start + 3, 5)),
          m_version(componentsOf(m_segments.front().fields.value(11)).front()),
          m_names(QString::fromLatin1(m_version))
    {}

    std::vector<Hl7Variation> make() &&
    {
        constexpr int maxOccurrences = 10;
        QHash<QString, int> occurrences;
        // The MSH describes the sender, and does not vary with the patient.
        for (size_t at = 1; at < m_segments.size(); ++at) {
            if (const int occurrence = ++occurrences[m_segments[at].name];
                occurrence <= maxOccurrences)
                varyFields(m_segments[at], occurrence);
        }
        varySegments();
        return std::move(m_variations);
    }

private:
    using Kind = SampleTrait::Kind;
    enum Mark { Field, Component, Repetition, Escape, Subcomponent };

    QByteArrayList componentsOf(const QByteArray &field) const
    {
        return field.split(m_marks[Repetition]).front().split(m_marks[Component]);
    }

    Hl7Element elementOf(const VariedSegment &segment, int field, int component = 0) const
    {
        const QByteArray valueType = segment.name == u"OBX" ? segment.fields.value(2)
                                                            : QByteArray();
        return m_names.element(segment.name, field, component, 0, QString::fromLatin1(valueType));
    }

    void varyFields(const VariedSegment &segment, int occurrence)
    {
        // The dictionary calls these optional, but the standard requires them under conditions
        // that hold in ordinary messages.
        static const QStringList conditional =
            u"OBX-2 OBR-2 OBR-3 OBR-7 OBR-22 OBR-25 ORC-2 ORC-3 SCH-1 SCH-2"_s.split(u' ');
        // A result repeats only to give the parts of one answer.
        static const QStringList multipart = u"ST TX FT CE CWE CNE"_s.split(u' ');

        qsizetype start = segment.start;
        for (int field = 1; field < segment.fields.size(); ++field) {
            start += segment.fields[field - 1].size() + 1;
            const QByteArray &value = segment.fields[field];
            const Hl7Element element = elementOf(segment, field);
            if (componentsOf(value).join().isEmpty() || value == "\"\"" || element.isEmpty()
                || element.dataType == u"SI")
                continue;

            const QString id = u"%1-%2"_s.arg(segment.name).arg(field);
            const QString name = occurrence == 1
                ? id
                : u"%1[%2]-%3"_s.arg(segment.name).arg(occurrence).arg(field);
            const bool mayRepeat = element.repeats
                && (id != u"OBX-5" || multipart.contains(element.dataType));
            if (mayRepeat && !value.contains(m_marks[Repetition]))
                m_variations.push_back({{Kind::Repeats, name},
                                        {{start + value.size(), 0,
                                          m_marks[Repetition] + otherRepetition(segment, field)}}});
            if (element.use != Hl7Element::Use::Required && !conditional.contains(id))
                m_variations.push_back({{Kind::Empty, name}, {{start, value.size()}}});
            varyTexts(segment, field, name, start);
        }
    }

    // Real repetitions differ in their kind, by which a channel may choose one: the second of
    // "1001^^^GH^MR" is "1002^^^^". An invented kind would be missing from the channel's tables.
    QByteArray otherRepetition(const VariedSegment &segment, int field) const
    {
        static const QStringList coded = u"ID IS HD CE CWE CNE"_s.split(u' ');
        static const QStringList changeable = u"ST TX FT FN SAD TN NM"_s.split(u' ');
        if (coded.contains(elementOf(segment, field).dataType))
            return segment.fields[field];

        QByteArrayList components = componentsOf(segment.fields[field]);
        for (int at = 0; at < components.size(); ++at) {
            const Hl7Element part = elementOf(segment, field, at + 1);
            const bool isKind = at > 0 && coded.contains(part.dataType);
            const bool isTypeOfIdentifier = part.inType == u"CX" && at == 4;
            if (isTypeOfIdentifier && part.use == Hl7Element::Use::Required)
                components[at] = components[at] == "PI" ? "PT" : "PI";
            else if (isKind)
                components[at].clear();
            else if (changeable.contains(part.dataType) && (at == 0 || isFreeText(part)))
                components[at] = similarValue(components[at]);
        }
        return components.join(m_marks[Component]);
    }

    void varyTexts(const VariedSegment &segment, int field, const QString &name, qsizetype start)
    {
        static const QRegularExpression word(uR"(\p{L}{2})"_s);
        const QByteArray addition = QByteArray(" \\T\\ Co").replace('\\', m_marks[Escape]);
        const QByteArrayList components = componentsOf(segment.fields[field]);
        for (int at = 0; at < components.size(); start += components[at++].size() + 1) {
            const QByteArray text = components[at].split(m_marks[Subcomponent]).front();
            if (!isFreeText(elementOf(segment, field, at + 1))
                || !QString::fromUtf8(text).contains(word))
                continue;
            const QString part = components.size() == 1 ? name : u"%1.%2"_s.arg(name).arg(at + 1);
            m_variations.push_back({{Kind::Escape, part}, {{start + text.size(), 0, addition}}});
        }
    }

    const Hl7Structure *structure() const
    {
        const Hl7Definitions *definitions = Hl7Definitions::of(m_version);
        const QByteArray type =
            componentsOf(m_segments.front().fields.value(8)).mid(0, 2).join('_');
        return definitions ? definitions->structureOfEvent(type) : nullptr;
    }

    // Includes the line end before the run, since the last segment may have none after it.
    Hl7Variation::Edit removalOf(const SegmentRun &run) const
    {
        const qsizetype start = m_segments[run.first - 1].end;
        return {start, m_segments[run.last].end - start};
    }

    QByteArray copyOf(const SegmentRun &run) const
    {
        const qsizetype headerEnd = m_segments.front().end;
        const QByteArray lineEnd = m_message.mid(headerEnd,
                                                 m_message.mid(headerEnd, 2) == "\r\n" ? 2 : 1);
        QByteArray copy;
        for (size_t at = run.first; at <= run.last; ++at) {
            const VariedSegment &segment = m_segments[at];
            QByteArrayList fields = segment.fields;
            for (int field = 1; field < fields.size(); ++field) {
                const QString type = elementOf(segment, field).dataType;
                QByteArrayList components = fields[field].split(m_marks[Component]);
                if ((type == u"SI" && at == run.first) || type == u"EI"
                    || isFreeText(elementOf(segment, field, 1)))
                    components.front() = similarValue(components.front());
                fields[field] = components.join(m_marks[Component]);
            }
            copy += lineEnd + fields.join(m_marks[Field]);
        }
        return copy;
    }

    void varySegments()
    {
        std::vector<SegmentRun> runs = segmentRuns(m_segments, structure());
        // Some types allow no patient or several, but an interface is agreed for exactly one.
        std::erase_if(runs, [this](const SegmentRun &run) {
            return run.first == 0 || m_segments[run.first].name == u"PID";
        });

        QHash<std::pair<const Hl7Structure *, QString>, std::vector<Hl7Variation::Edit>> removals;
        for (const SegmentRun &run : runs)
            removals[{run.definition, m_segments[run.first].name}].push_back(removalOf(run));

        for (const SegmentRun &run : runs) {
            const QString &leader = m_segments[run.first].name;
            const std::vector<Hl7Variation::Edit> all = removals.take({run.definition, leader});
            const QString name = run.first == run.last
                ? leader
                : QString(leader + u'…' + m_segments[run.last].name);
            if (run.mayRepeat && all.size() == 1)
                addOnce({{Kind::Repeats, name}, {{m_segments[run.last].end, 0, copyOf(run)}}});
            if (run.isOptional && !all.empty())
                addOnce({{Kind::Missing, name}, all});
        }
    }

    // A group of one segment gives the same variations as that segment.
    void addOnce(const Hl7Variation &variation)
    {
        const auto isSame = [&variation](const Hl7Variation &other) {
            return other.change == variation.change
                && other.edits.front().start == variation.edits.front().start;
        };
        if (std::ranges::none_of(m_variations, isSame))
            m_variations.push_back(variation);
    }

    const QByteArray m_message;
    const std::vector<VariedSegment> m_segments;
    const QByteArray m_marks; // By Mark.
    const QByteArray m_version;
    const Hl7Names m_names;
    std::vector<Hl7Variation> m_variations;
};

} // namespace

QByteArray Hl7Variation::appliedTo(QByteArray message) const
{
    for (auto edit = edits.rbegin(); edit != edits.rend(); ++edit)
        message.replace(edit->start, edit->size, edit->text);
    return message;
}

std::vector<Hl7Variation> hl7Variations(const QByteArray &message)
{
    std::vector<VariedSegment> segments = segmentsOfFirstMessage(message);
    if (segments.empty())
        return {};
    return VariationMaker(message, std::move(segments)).make();
}

QString traitText(const SampleTrait &trait)
{
    using Kind = SampleTrait::Kind;
    switch (trait.kind) {
    case Kind::None: break;
    case Kind::Repeats: return SampleTraits::tr("%1 repeats").arg(trait.part);
    case Kind::Missing: return SampleTraits::tr("no %1").arg(trait.part);
    case Kind::Empty: return SampleTraits::tr("%1 is empty").arg(trait.part);
    case Kind::Present: return SampleTraits::tr("with %1").arg(trait.part);
    case Kind::Escape: return SampleTraits::tr("%1 has an escape sequence").arg(trait.part);
    case Kind::OtherValue: return SampleTraits::tr("another kind of %1").arg(trait.part);
    }
    return {};
}

} // namespace millrace::authoring
