// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_search.h"

#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "engine/model/matching/base64_runs.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/search_pattern.h"
#include "ui/common/viewer/text/named_fields.h"

#include <algorithm>

namespace millrace::ui {

namespace {

// The original characters of a DisplayText, with a mapping to display positions.
class OriginalCharacters
{
public:
    explicit OriginalCharacters(const DisplayText &shown)
    {
        m_text.reserve(shown.text.size());
        auto fold = shown.folds.begin();
        qsizetype from = 0;
        m_pieces.push_back({0, 0, Piece::Text});
        for (const LineEnd end : shown.ends) {
            const qsizetype newLine = shown.text.indexOf(QLatin1Char('\n'), from);
            const qsizetype stop = newLine < 0 ? shown.text.size() : newLine;
            for (; fold != shown.folds.end() && fold->end <= stop; ++fold) {
                m_text += QStringView(shown.text).sliced(from, fold->start - from);
                m_pieces.push_back({m_text.size(), fold->start, Piece::Fold});
                m_text += QString::fromUtf8(fold->hidden);
                from = fold->end;
                m_pieces.push_back({m_text.size(), int(from), Piece::Text});
            }
            m_text += QStringView(shown.text).sliced(from, stop - from);
            from = std::min(stop + 1, shown.text.size());
            const QLatin1String lineEnd = originalLineEnd(end);
            m_text += lineEnd;
            if (lineEnd.size() != 1)
                m_pieces.push_back({m_text.size(), int(from), Piece::Text});
        }
        m_pieces.push_back({m_text.size() + 1, int(shown.text.size()), Piece::Text});
    }

    const QString &text() const { return m_text; }
    TextRange shown(qsizetype start, qsizetype end) const
    {
        const auto first = pieceAt(start);
        const auto last = pieceAt(end - 1);
        return {first->kind == Piece::Fold ? first->shown : displayOffsetIn(first, start),
                last->kind == Piece::Fold ? (last + 1)->shown : displayOffsetIn(last, end)};
    }

private:
    struct Piece
    {
        enum Kind { Text, Fold };
        qsizetype start = 0; // In the original text.
        int shown = 0; // In the display text.
        Kind kind = Text;
    };
    using NavigationTarget = std::vector<Piece>::const_iterator;

    NavigationTarget pieceAt(qsizetype at) const
    {
        return std::partition_point(m_pieces.begin(), m_pieces.end() - 1,
                                    [at](const Piece &piece) { return piece.start <= at; })
            - 1;
    }
    static int displayOffsetIn(NavigationTarget piece, qsizetype at)
    {
        return int(std::min<qsizetype>(piece->shown + (at - piece->start), (piece + 1)->shown));
    }

    QString m_text;
    std::vector<Piece> m_pieces; // Ends with a sentinel.
};

// Returns the format of records, and XML for anything else.
TextFormat recordsOrXml(const ContentCondition &condition, const QByteArray &content,
                        StageKey stage)
{
    const auto stored = std::ranges::find_if(condition.formats, [stage](const StageFormat &each) {
        return each.connector == stage.connector && each.content == stage.type
            && authoring::dataFormat(each.dataType.name).syntax == TextKind::Records;
    });
    if (stored == condition.formats.end() || authoring::textKindOf(content, {}) == TextKind::Xml)
        return TextKind::Xml;

    TextFormat format(TextKind::Records);
    format.dataType = stored->dataType;
    if (stage.type == ContentType::Encoded || stage.type == ContentType::Sent
        || stage.type == ContentType::ProcessedResponse)
        format.direction = ContentDirection::Outbound;
    return format;
}

// Returns the values of HL7 v2 or EDI.
std::vector<FieldRange> segmentValues(const QByteArray &content, const TextFormat &format)
{
    if (format.records() != RecordLayout::Segments)
        return authoring::hl7Fields(content, authoring::textKindOf(content, {}));

    std::vector<FieldRange> values;
    const NamedFields fields(content, format);
    for (const NamedFields::Field &field : fields.all()) {
        const FieldRange &range = field.range;
        values.push_back({range.path, range.start, range.end, range.start, range.end});
    }
    return values;
}

} // namespace

ContentSearch::ContentSearch(const std::vector<ContentCondition> &conditions,
                             std::vector<MetaDataId> connectors)
    : m_connectors(std::move(connectors))
{
    for (const ContentCondition &condition : conditions) {
        if (condition.wanted == Wanted::Absent || condition.text.isEmpty())
            continue;
        if (condition.kind == ContentCondition::Kind::Patient) // Its words could mark a doctor.
            continue;
        Term term{condition, {}};
        if (condition.kind == ContentCondition::Kind::Pattern)
            term.pattern = compileSearchPattern(condition.text);
        if (const Result<FieldSelector> field = FieldSelector::parse(condition.field)) {
            term.field = *field;
            term.pattern = fieldValuePattern(condition);
        }
        if (condition.kind == ContentCondition::Kind::Condition) {
            if (const Result<FieldCondition> words = FieldCondition::parse(condition.text))
                term.words = *words;
        }
        m_terms.push_back(std::move(term));
    }
}

bool ContentSearch::appliesTo(const Term &term, StageKey stage) const
{
    const StageKey stored = storedAs(stage);
    if (term.field) {
        const FieldStages stages(term.condition, m_connectors);
        return stages.roleOf(stored.connector, stored.type) != FieldStages::Role::None;
    }

    const std::vector<ContentType> &types = term.condition.types;
    return (types.empty() || std::ranges::count(types, stored.type) > 0)
        && (m_connectors.empty() || std::ranges::count(m_connectors, stored.connector) > 0);
}

bool ContentSearch::appliesTo(StageKey stage) const
{
    return std::ranges::any_of(m_terms,
                               [this, stage](const Term &term) { return appliesTo(term, stage); });
}

std::vector<ContentSearch::Span> ContentSearch::foundInField(const Term &term, const QString &text,
                                                             qsizetype from, StageKey stage)
{
    constexpr size_t maxNodes = 200000;
    const QByteArray bytes = text.toUtf8();
    const FieldSelector::Syntax syntax = term.field->syntax();
    Outline outline;
    if (syntax == FieldSelector::Syntax::Hl7)
        outline.fields = segmentValues(bytes, recordsOrXml(term.condition, bytes, stage));
    else if (syntax == FieldSelector::Syntax::Json)
        outline = authoring::outline(bytes, TextKind::Json, maxNodes);
    else
        outline = authoring::outline(bytes, recordsOrXml(term.condition, bytes, stage), maxNodes);

    const auto characters = [&bytes](int start, int end) {
        return QString::fromUtf8(QByteArrayView(bytes).sliced(start, end - start)).size();
    };

    std::vector<Span> spans;
    int offset = 0; // Values come in the order of their starts.
    qsizetype position = 0;
    for (const FieldSelector::Selected &selected : term.words
             ? term.words->passingValues(bytes, outline)
             : term.field->select(bytes, outline)) {
        const auto decoded = decodedHl7Value(selected.value, *term.field, bytes);
        const bool isMatch = term.words || selected.value.contains(term.pattern)
            || (decoded && decoded->contains(term.pattern));
        if (selected.start < offset || !isMatch)
            continue;
        position += characters(std::exchange(offset, selected.start), selected.start);
        if (position >= from && selected.end > selected.start && spans.size() < maxHits)
            spans.push_back({position, position + characters(selected.start, selected.end)});
    }
    return spans;
}

std::vector<ContentSearch::Span> ContentSearch::found(const QString &text, qsizetype from,
                                                      StageKey stage) const
{
    std::vector<Span> spans;
    if (!appliesTo(stage))
        return spans;

    const std::vector<Base64Run> runs = base64Runs(text.toLatin1()); // This keeps the offsets.
    const auto addOutsideBase64 = [&](qsizetype start, qsizetype end) {
        const auto run = std::ranges::lower_bound(runs, end, {}, &Base64Run::end);
        if (run == runs.end() || start < run->start)
            spans.push_back({start, end});
    };

    for (const Term &term : m_terms) {
        if (!appliesTo(term, stage))
            continue;
        if (term.field) {
            std::ranges::copy(foundInField(term, text, from, storedAs(stage)),
                              std::back_inserter(spans));
            continue;
        }
        const size_t maxCount = spans.size() + maxHits;
        if (term.condition.kind == ContentCondition::Kind::Text) {
            const QString &wanted = term.condition.text;
            for (qsizetype at = text.indexOf(wanted, from, Qt::CaseInsensitive);
                 at >= 0 && spans.size() < maxCount;
                 at = text.indexOf(wanted, at + wanted.size(), Qt::CaseInsensitive))
                addOutsideBase64(at, at + wanted.size());
            continue;
        }
        QRegularExpressionMatchIterator matches = term.pattern.globalMatch(text, from);
        for (size_t tried = 0; tried < 10 * maxHits && spans.size() < maxCount && matches.hasNext();
             ++tried) {
            const QRegularExpressionMatch match = matches.next();
            if (match.capturedLength() > 0)
                addOutsideBase64(match.capturedStart(), match.capturedEnd());
        }
    }

    // Merge overlapping hits of different terms.
    std::sort(spans.begin(), spans.end(),
              [](const Span &a, const Span &b) { return a.start < b.start; });
    std::vector<Span> apart;
    for (const Span &span : spans) {
        if (!apart.empty() && span.start < apart.back().end)
            apart.back().end = std::max(apart.back().end, span.end);
        else
            apart.push_back(span);
    }
    return apart;
}

std::vector<TextRange> ContentSearch::hits(const DisplayText &text, StageKey stage) const
{
    std::vector<TextRange> ranges;
    if (!appliesTo(stage))
        return ranges;
    const OriginalCharacters characters(text);
    for (const Span &span : found(characters.text(), 0, stage)) {
        const TextRange range = characters.shown(span.start, span.end);
        const bool isTheSameFold = !ranges.empty() && range.start < ranges.back().end;
        if (range.end > range.start && !isTheSameFold && ranges.size() < maxHits)
            ranges.push_back(range);
    }
    return ranges;
}

size_t ContentSearch::hitsInRemainder(const QByteArray &utf8, qsizetype shown, StageKey stage) const
{
    return shown < utf8.size()
        ? found(QString::fromUtf8(utf8), QString::fromUtf8(utf8.first(shown)).size(), stage).size()
        : 0;
}

} // namespace millrace::ui
