// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/field_values.h"

#include "engine/authoring/content/field_comparison.h"
#include "engine/base/literals.h"
#include "engine/model/matching/credential_fields.h"
#include "engine/model/matching/field_condition.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/list_columns.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/secrets/quoted_credentials.h"
#include "engine/store/message_cursor.h"
#include "engine/store/search/patient_identity.h"
#include "engine/store/search/searchable_content.h"
#include "engine/store/search/shown_text.h"

namespace millrace {

namespace {

struct ColumnStage
{
    MetaDataId connector;
    ContentType type;
    QByteArray content;
    DataTypeConfig dataType = {};
    ContentDirection direction = ContentDirection::Outbound;
    std::optional<StageFormat> records = {};
};

// Returns the stages in the order in which a field is looked for.
std::vector<ColumnStage> columnStagesOf(const Message &message, const ChannelConfig &channel)
{
    using enum ContentType;
    std::vector<ColumnStage> stages;
    for (const ConnectorMessage &row : message.connectorMessages) {
        const ConnectorConfig *connector = channel.connector(row.metaDataId);
        const TransformerConfig &types = (connector ? *connector : channel.source).transformer;
        const MetaDataId id = row.metaDataId;
        if (row.raw && row.isSource())
            stages.push_back({id, Raw, row.raw->data, types.inbound, ContentDirection::Inbound});
        if (row.processedRaw && row.isSource())
            stages.push_back({id, ProcessedRaw, row.processedRaw->data, types.inbound,
                              ContentDirection::Inbound});
        if (row.encoded)
            stages.push_back({id, Encoded, row.encoded->data, types.outbound});
        if (row.transformed)
            stages.push_back({id, Transformed, row.transformed->data});
        if (row.sent)
            stages.push_back({id, Sent, shownMessage(Sent, row.sent->data), types.outbound});
    }

    // What a receiver has answered matters more than the source's own acknowledgment.
    std::vector<ConnectorMessage> rows = message.connectorMessages;
    std::ranges::stable_partition(rows, std::not_fn(&ConnectorMessage::isSource));
    for (const ConnectorMessage &row : rows) {
        if (row.response)
            stages.push_back({row.metaDataId, Response, row.response->message});
        if (row.processedResponse)
            stages.push_back({row.metaDataId, ProcessedResponse, row.processedResponse->message});
        if (row.responseTransformed)
            stages.push_back({row.metaDataId, ResponseTransformed, row.responseTransformed->data});
    }

    const std::vector<StageFormat> formats = stageFormatsOf(channel);
    for (ColumnStage &stage : stages) {
        if (const StageFormat *format = findRecordFormat(formats, stage.connector, stage.type))
            stage.records = *format;
    }
    return stages;
}

QStringList valuesInStage(const ColumnStage &stage, const QString &field)
{
    if (const Result<FieldSelector> selector = FieldSelector::parse(field)) {
        const StageFormat *records = stage.records ? &*stage.records : nullptr;
        return wholeValuesOf(*selector, stage.content,
                             outlineIn(selector->syntax(), stage.content, records));
    }

    // What remains is a line of text, or a column that an earlier version has saved.
    TextFormat format(authoring::textKindOf(stage.content, stage.dataType.name));
    format.dataType = stage.dataType;
    format.direction = stage.direction;
    QStringList values;
    for (const authoring::ContentField &each : authoring::contentFields(stage.content, format)) {
        if (each.name() != field && authoring::slashedName(each.name(), format) != field)
            continue;
        const bool isQuoted = format.kind == TextKind::Json && each.value.size() > 1
            && each.value.startsWith(u'"');
        values += isQuoted ? withoutJsonEscapes(each.value.sliced(1).chopped(1)) : each.value;
    }
    return values;
}

// A condition of the search on the field of a column.
class ColumnTest
{
public:
    explicit ColumnTest(const ContentCondition &condition)
        : m_selector(FieldSelector::parse(condition.field)), m_wanted(condition.wanted)
    {
        if (condition.kind != ContentCondition::Kind::Condition)
            m_pattern = fieldValuePattern(condition);
        else if (const Result<FieldCondition> words = FieldCondition::parse(condition.text))
            m_words = *words;
    }

    bool hasWhere() const { return m_words && !m_words->written().where.empty(); }

    // Adds the values that pass to `found`, by their positions and with all of their parts.
    void addMatches(const ColumnStage &stage, std::map<int, QString> &found) const
    {
        if (!m_selector || m_wanted == Wanted::Absent)
            return;
        const StageFormat *records = stage.records ? &*stage.records : nullptr;
        const Outline outline = outlineIn(m_selector->syntax(), stage.content, records);
        const std::vector<FieldSelector::Selected> all = m_selector->select(stage.content, outline);

        std::set<int> starts;
        for (const auto &value : m_words ? m_words->passingValues(stage.content, outline) : all) {
            const auto decoded = decodedHl7Value(value.value, *m_selector, stage.content);
            if (m_words || value.value.contains(m_pattern)
                || (decoded && decoded->contains(m_pattern)))
                starts.insert(value.start);
        }
        for (const FieldSelector::Selected &value : all) {
            if (starts.contains(value.start))
                found[value.start] = value.value; // The longest comes last.
        }
    }

private:
    Result<FieldSelector> m_selector;
    Wanted m_wanted;
    QRegularExpression m_pattern;
    std::optional<FieldCondition> m_words; // Replaces m_pattern.
};

struct ColumnField
{
    QString path;
    FieldStages stages;
    QStringList patients = {}; // See MessageQuery::shownPatient.
    std::vector<ColumnTest> tests = {}; // Unless empty, only the values that pass one are shown.
};

ColumnField columnFieldOf(const QString &name, const ChannelConfig &channel,
                          const MessageQuery &query)
{
    constexpr MetaDataId ofAnotherChannel = -1;
    const StagedField field = StagedField::parse(name);
    ContentCondition condition{.text = {}, .types = field.types, .field = field.path};
    if (!field.connector.isEmpty())
        condition.connector = connectorNamed(channel, field.connector).value_or(ofAnotherChannel);
    std::vector<ColumnTest> tests;
    for (const ContentCondition &searched : query.allContents()) {
        if (searchedFieldName(searched, &channel) == name)
            tests.emplace_back(searched);
    }
    const FieldStages stages(condition,
                             tests.empty() ? std::vector<MetaDataId>() : query.connectors);
    return {field.path, stages, query.shownPatient + searchedPatients(query), tests};
}

QStringList matchesInStage(const ColumnStage &stage, const std::vector<ColumnTest> &tests)
{
    std::map<int, QString> found;
    for (const ColumnTest &test : tests)
        test.addMatches(stage, found);
    const auto values = std::views::values(found);
    return {values.begin(), values.end()};
}

QString textInStage(const ColumnStage &stage, const ColumnField &field)
{
    const QString &path = field.path;
    if (path == patientField)
        return patientCellText(stage.content, stage.dataType.name, field.patients);

    const QStringList values = field.tests.empty() ? valuesInStage(stage, path)
                                                   : matchesInStage(stage, field.tests);
    if (std::ranges::all_of(values, &QString::isEmpty))
        return {};
    if (isCredentialField(path))
        return QString::fromLatin1(credentialMask);

    constexpr qsizetype maxLength = 2000; // A field can hold a whole document.
    const QString text = withoutCredentials(values.join(u" ~ "_s));
    return text.size() > maxLength ? QString(text.first(maxLength) + u'…') : text;
}

QString fieldCell(const std::vector<ColumnStage> &stages, const ColumnField &field,
                  const ChannelConfig &channel)
{
    const auto isRawWithSegment = [&field](const ColumnStage &stage) {
        return stage.type == ContentType::Raw
            && containsSegment(stage.content, segmentOfPath(field.path));
    };
    const bool fallsBack = field.stages.hasFallback()
        && std::ranges::none_of(stages, isRawWithSegment);
    const auto role = fallsBack ? FieldStages::Role::Fallback : FieldStages::Role::Read;

    QStringList texts;
    QStringList namedTexts;
    for (const ColumnStage &stage : stages) {
        if (field.stages.roleOf(stage.connector, stage.type) != role)
            continue;
        const QString text = textInStage(stage, field);
        if (text.isEmpty())
            continue;
        if (field.stages.coversAllStages())
            return text;

        texts += text;
        namedTexts += u"%1: %2"_s.arg(nameInStage(channel, stage.connector), text);
    }

    texts.removeDuplicates();
    return texts.size() > 1 ? namedTexts.join(u" | "_s) : texts.value(0);
}

// A message can match by another condition, or by lacking a value. Then the cell has all values,
// unless those would be taken for the ones that `where` selects.
QString matchedCell(const std::vector<ColumnStage> &stages, ColumnField field,
                    const ChannelConfig &channel)
{
    QString text = fieldCell(stages, field, channel);
    if (!text.isEmpty() || field.tests.empty()
        || std::ranges::any_of(field.tests, &ColumnTest::hasWhere))
        return text;
    field.tests.clear();
    return fieldCell(stages, field, channel);
}

} // namespace

Result<void> addFieldValues(MessageReader &reader, const ChannelConfig &channel,
                            const MessageQuery &query, std::vector<MessageSummary> &messages)
{
    std::vector<ColumnField> columns;
    std::set<ContentType> needed;
    for (const QString &name : query.fields) {
        columns.push_back(columnFieldOf(name, channel, query));
        std::ranges::copy(columns.back().stages.types(), std::inserter(needed, needed.end()));
    }
    std::vector<MessageId> ids;
    std::ranges::transform(messages, std::back_inserter(ids), &MessageSummary::messageId);

    MessageCursor cursor(reader, channel.id, ids, MessageCursor::Parts::only(needed));
    for (MessageSummary &summary : messages) {
        ASSIGN_OR_RETURN(const std::optional<Message> message, cursor.nextIfReadable());
        const auto stages = message ? columnStagesOf(*message, channel)
                                    : std::vector<ColumnStage>();
        for (const ColumnField &column : columns)
            summary.fields += matchedCell(stages, column, channel);
    }
    return {};
}

} // namespace millrace
