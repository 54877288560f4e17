// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/field_counts.h"

#include "engine/base/literals.h"
#include "engine/model/matching/credential_fields.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/matching/value_patterns.h"
#include "engine/runtime/search_aids/content_values.h"
#include "engine/store/search/searchable_content.h"

namespace millrace::search_aids {

namespace {

// Returns `field` with `test` before its `where`, if it has one.
QString withTest(const QString &field, const QString &test)
{
    const qsizetype stage = field.size() - StagedField::parse(field).path.size();
    const qsizetype where = field.indexOf(u" where ", stage);
    return QString(field).insert(where < 0 ? field.size() : where, u' ' + test);
}

// Messages that have the same in the field meet the same conditions on it. So only one of each
// kind is kept and tested, which are few for the fields that are worth counting.
class FieldTally
{
public:
    FieldTally(const FieldCountRequest &request, FieldCondition filled)
        : m_request(request), m_field(StagedField::parse(request.field)),
          m_filled(std::move(filled))
    {}

    std::set<ContentType> types() const
    {
        const std::vector<ContentType> types = FieldStages(condition()).types();
        return {types.begin(), types.end()};
    }

    bool isFull(const Limits &limits) const
    {
        return m_kinds.size() >= limits.messages || m_bytes >= limits.bytes;
    }

    bool hasFit() const { return m_hasFit; }

    void add(SampledMessage message)
    {
        QStringList values;
        bool hasEmptyStage = false;
        QByteArray key = message.channel->query.channelId.toUtf8();
        const FieldStages stages = stagesIn(*message.channel);
        for (const StageContent &content : message.contents) {
            if (stages.roleOf(content.connector, content.type) == FieldStages::Role::None)
                continue;
            const qsizetype known = values.size();
            read(content, values, key);
            hasEmptyStage = hasEmptyStage || values.size() == known;
        }

        ++m_messages;
        Kind &kind = m_kinds[key];
        if (kind.messages++ > 0)
            return;
        m_bytes += message.bytes();
        values.removeDuplicates();
        m_hasFit = m_hasFit || std::ranges::any_of(values, [this](const QString &value) {
                       return m_request.typed.fitOf(value) != Fit::None;
                   });
        kind.values = values;
        kind.hasEmptyStage = hasEmptyStage;
        kind.example = std::move(message);
    }

    Facet facet() const
    {
        Facet facet{.counts = {}, .messages = m_messages};
        for (const FacetCount &candidate : candidates()) {
            if (!canBeOffered(candidate.value) || facet.counts.size() == m_request.maxValues) {
                facet.hasOtherValues = true;
                if (facet.counts.size() == m_request.maxValues)
                    break;
            } else if (const qint64 count = countOf(candidate.value); count > 0) {
                facet.counts.push_back({candidate.value, count});
            }
        }
        sortByRank(facet.counts);
        if (m_request.typed.isEmpty())
            facet.counts.push_back({{}, countOf({})});
        return facet;
    }

private:
    struct Kind
    {
        SampledMessage example;
        QStringList values;
        bool hasEmptyStage = false;
        qint64 messages = 0;
    };

    ContentCondition condition() const
    {
        return {.text = {}, .types = m_field.types, .field = m_field.path};
    }

    FieldStages stagesIn(const SampledChannel &channel) const
    {
        constexpr MetaDataId ofAnotherChannel = -1;
        ContentCondition own = condition();
        if (!m_field.connector.isEmpty())
            own.connector =
                connectorNamed(*channel.config, m_field.connector).value_or(ofAnotherChannel);
        return FieldStages(own, channel.query.connectors);
    }

    // `key` gets all that a condition on the field can depend on.
    void read(const StageContent &content, QStringList &values, QByteArray &key) const
    {
        const FieldSelector &selector = m_filled.field();
        const QByteArray &message = content.message;
        const Outline outline = outlineFor(m_filled, message, content.records);
        const auto found = m_filled.passingValues(message, outline);
        key += '\0' + QByteArray::number(content.connector) + char('A' + int(content.type));
        for (const FieldSelector::Selected &each : found) {
            // A number of JSON has a mark, which is no character.
            QString value = each.value;
            value.removeIf([](QChar c) { return c.isNonCharacter(); });
            values += ignoresPadding(selector) ? value.trimmed() : value;
            key += '\1' + message.mid(each.start, each.end - each.start) + each.value.toUtf8();
        }
        if (!found.empty())
            return;

        const QString &segment = selector.field().segment;
        const bool hasSegment = std::ranges::any_of(
            outline.fields, [&](const FieldRange &range) { return range.path.segment == segment; });
        key += hasSegment ? 'S' : '-';
        key += hasFormatOfPath(message, selector.syntax(), segment) ? 'F' : '-';
        key += outline.nodes.size() > 1 ? 'N' : '-';
    }

    void sortByRank(std::vector<FacetCount> &counts) const
    {
        std::ranges::sort(counts, {}, [this](const FacetCount &count) {
            return std::tuple<Fit, qint64, const QString &>(m_request.typed.fitOf(count.value),
                                                            -count.messages, count.value);
        });
    }

    // Of the spellings that differ only in case, the most frequent one stands for all.
    std::vector<FacetCount> candidates() const
    {
        QHash<QString, qint64> bySpelling;
        for (const Kind &kind : m_kinds) {
            for (const QString &value : kind.values) {
                if (m_request.typed.fitOf(value) != Fit::None)
                    bySpelling[value] += kind.messages;
            }
        }
        std::vector<FacetCount> spellings;
        for (auto each = bySpelling.cbegin(); each != bySpelling.cend(); ++each)
            spellings.push_back({each.key(), each.value()});
        sortByRank(spellings);

        std::vector<FacetCount> values;
        QHash<QString, size_t> positions;
        for (const FacetCount &spelling : spellings) {
            const QString folded = spelling.value.toCaseFolded();
            if (positions.contains(folded)) {
                values[positions.value(folded)].messages += spelling.messages;
            } else {
                positions.insert(folded, values.size());
                values.push_back(spelling);
            }
        }
        sortByRank(values);
        return values;
    }

    qint64 countOf(const QString &value) const
    {
        // A value of HL7 also matches by its leading parts, and the number 1.5 equals "1.50".
        const auto mayEqual = [&value](const QString &other) {
            return other.startsWith(value, Qt::CaseInsensitive) || value.startsWith(other);
        };
        ConditionCheck check(fieldCondition(m_request.field, value));
        qint64 count = 0;
        for (const Kind &kind : m_kinds) {
            const bool mayHold = value.isEmpty() ? kind.hasEmptyStage
                                                 : std::ranges::any_of(kind.values, mayEqual);
            count += mayHold && check.holds(kind.example) ? kind.messages : 0;
        }
        return count;
    }

    const FieldCountRequest &m_request;
    StagedField m_field;
    FieldCondition m_filled;
    QHash<QByteArray, Kind> m_kinds;
    qint64 m_messages = 0;
    qint64 m_bytes = 0;
    bool m_hasFit = false;
};

} // namespace

Result<Facet> countFieldValues(const Context &context, const FieldCountRequest &request,
                               const IsOver &isOver)
{
    const QString path = withDashedX12Element(StagedField::parse(request.field).path);
    Result<FieldCondition> filled = FieldCondition::parse(withTest(path, u"is not empty"_s));
    if (!filled || filled->testsWholeSegment() || isCredentialField(filled->field().toString()))
        return Facet();
    const std::vector<FieldSelector::Step> &steps = filled->field().steps();
    if (!steps.empty() && steps.back().name == u"*") // One of these may be a credential.
        return Facet();

    // The delimiters between the parts of a value need not be the ones that were typed.
    static const QRegularExpression betweenWords(uR"([\s^&]+)"_s);
    const QStringList words = request.typed.text().split(betweenWords, Qt::SkipEmptyParts);
    FieldTally tally(request, std::move(filled).value());
    const IsOver isHopeless = words.isEmpty() ? isOver : overAfter(context.limits.patience);
    const auto isDone = [&] {
        return tally.isFull(context.limits) || (tally.hasFit() ? isOver() : isHopeless());
    };
    ASSIGN_OR_RETURN(
        const bool isComplete,
        sampleMessages(context, {request.queries, tally.types(), words}, isDone,
                       [&tally](SampledMessage message) { tally.add(std::move(message)); }));
    Facet facet = tally.facet();
    facet.isPartial = !isComplete;
    return facet;
}

QString fieldCondition(const QString &field, const QString &value)
{
    return withTest(field, value.isEmpty() ? u"is empty"_s : u"is %1"_s.arg(quotedConstant(value)));
}

QString barePath(const QString &field)
{
    return withDashedX12Element(
        withDashedFields(StagedField::parse(field).path.section(u" where "_s, 0, 0)));
}

} // namespace millrace::search_aids
