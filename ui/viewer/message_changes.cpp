// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/message_changes.h"

#include "engine/authoring/content/dicom_view.h"
#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "ui/core/message_text.h"
#include "ui/core/script_target.h"
#include "ui/viewer/named_fields.h"
#include "ui/viewer/patient_mask.h"
#include "ui/viewer/sent_properties.h"
#include "ui/viewer/stage_content.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>

namespace millrace::ui {

namespace {

struct MessageChangesTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageChanges)
};

constexpr qsizetype maxComparedBytes = 16 << 20;
constexpr qsizetype maxReplayedBytes = 256 << 10; // A preview does not trace larger messages.

// The message at one stage.
struct MessageVersion
{
    MessageVersion(Content content, const std::optional<DataTypeConfig> &type, ContentType stage)
        : dataType(content.dataType)
    {
        if (dataType == authoring::dicomTypeName) { // Only its XML has fields.
            if (const Result<QByteArray> xml = authoring::serialize({dataType, {}}, content.data))
                content.data = *xml;
        }
        bytes = content.data;
        fields = NamedFields(bytes, formatOf(content, type, stage));
    }

    QString dataType;
    QByteArray bytes;
    NamedFields fields;
};

// What a step or rule did in the replay.
struct ReplayedStep
{
    SourceLocation location;
    QHash<FieldPath, QString> written;
};

// The filter and transformer of one connector.
struct TransformerHop
{
    MetaDataId connector;
    MessageVersion result;
    std::vector<ReplayedStep> steps = {};
};

std::vector<ReplayedStep> replayedSteps(const PreviewResult &replay, const ConnectorConfig &config)
{
    const DataTypeConfig &type = config.transformer.outbound;
    const auto versionOf = [&type](const QByteArray &serialized) {
        const Result<QByteArray> encoded = authoring::deserialize(type, serialized);
        return MessageVersion({encoded ? *encoded : serialized, type.name}, type,
                              ContentType::Encoded);
    };
    std::vector<ReplayedStep> steps;
    for (const ElementOutcome &element : replay.elements) {
        const SourceLocation &location = element.position.location;
        if (element.position.connector != config.metaDataId || element.after.isEmpty()
            || location.context == CodeContext::ResponseTransformer)
            continue;
        const MessageVersion before = versionOf(element.before);
        const MessageVersion after = versionOf(element.after);
        steps.push_back({location, {}});
        for (const auto &[was, is] :
             authoring::changedFields(before.fields.all(), after.fields.all()))
            steps.back().written.insert((is ? is : was)->range.path, is ? is->value : QString());
    }
    return steps;
}

bool hasPreprocessor(const ChannelConfig &channel)
{
    static const QRegularExpression filler(uR"(//[^\n]*|/\*[\s\S]*?\*/|[\s;])"_s);
    const QString code = QString(channel.scripts.preprocessing).remove(filler);
    return !code.isEmpty() && code != u"returnmessage" && code != u"return";
}

// Knows the versions of a message on its way to one destination, and who made each.
class ChangeHistory
{
public:
    // `source` must have Raw and Encoded content. `target` and `replay` may be null.
    ChangeHistory(const ConnectorMessage &source, const ConnectorMessage *target,
                  const ChannelConfig &channel, const PreviewResult *replay)
        : m_channel(channel), m_replay(replay),
          m_raw(*source.raw, channel.source.transformer.inbound, ContentType::Raw),
          // The one storage mode that keeps Transformed also keeps Processed Raw.
          m_knowsProcessed(source.processedRaw || source.transformed
                           || (target && target->transformed))
    {
        addTransformer(source);
        takeProcessed(source);
        if (!m_knowsProcessed && replay && !replay->outputs.empty()
            && replay->outputs.front().messages.size() == 1) {
            const ConnectorMessage *again = findConnector(replay->outputs.front().messages.front(),
                                                          sourceMetaDataId);
            m_knowsProcessed = again && again->encoded
                && again->encoded->data == source.encoded->data;
            if (m_knowsProcessed)
                takeProcessed(*again);
        }
        if (target && target->encoded) {
            addTransformer(*target);
            takeSent(*target);
        }
    }

    const MessageVersion &raw() const { return m_raw; }
    const MessageVersion &last() const { return m_sent ? *m_sent : m_hops.back().result; }
    bool endsWithSent() const { return m_sent.has_value(); }

    std::optional<ChangedField> dataTypeChange() const
    {
        const QString &lastType = m_hops.back().result.dataType;
        if (lastType == m_raw.dataType || lastType.isEmpty() || m_raw.dataType.isEmpty())
            return std::nullopt;
        ChangedField change{{},
                            MessageChangesTr::tr("Data type"),
                            dataTypeLabel(m_raw.dataType),
                            dataTypeLabel(lastType)};
        QString type = m_raw.dataType;
        for (const TransformerHop &hop : m_hops) {
            if (std::exchange(type, hop.result.dataType) != hop.result.dataType)
                change.authors.push_back(transformer(hop.connector));
        }
        return change;
    }

    std::vector<ChangeAuthor> authorsOf(const FieldPath &path) const
    {
        // A version in another format than the last has none of its fields.
        const auto valueIn = [&](const MessageVersion &version) {
            return version.fields.isComparableTo(last().fields) ? version.fields.value(path)
                                                                : QString();
        };
        QString value = valueIn(m_raw);
        const auto isChangedIn = [&](const MessageVersion &version) {
            const QString now = valueIn(version);
            return std::exchange(value, now) != now;
        };
        std::vector<ChangeAuthor> authors;
        if (m_processed && isChangedIn(*m_processed))
            authors.push_back(preprocessor());
        for (const TransformerHop &hop : m_hops) {
            if (!isChangedIn(hop.result) || addSteps(hop, path, value, authors))
                continue;
            // Even a channel without a preprocessor may have had one, or run the global one.
            const bool isAmbiguous = hop.connector == sourceMetaDataId && !m_knowsProcessed;
            if (isAmbiguous)
                authors.push_back(preprocessor());
            authors.push_back(transformer(hop.connector));
            authors.back().isAlternative = isAmbiguous;
        }
        if (m_sent && isChangedIn(*m_sent)) {
            const MetaDataId id = m_hops.back().connector;
            authors.push_back({MessageChangesTr::tr("Template"),
                               ifPresent(id, {PageId::Channel, m_channel.id, ConnectorPlace{id}})});
        }
        return authors;
    }

private:
    std::optional<DataTypeConfig> outboundType(MetaDataId connector) const
    {
        const ConnectorConfig *config = m_channel.connector(connector);
        return config ? std::optional(config->transformer.outbound) : std::nullopt;
    }

    void addTransformer(const ConnectorMessage &connector)
    {
        const MetaDataId id = connector.metaDataId;
        m_hops.push_back({id, {*connector.encoded, outboundType(id), ContentType::Encoded}});
        if (const ConnectorConfig *config = m_channel.connector(id); config && m_replay)
            m_hops.back().steps = replayedSteps(*m_replay, *config);
    }

    void takeProcessed(const ConnectorMessage &source)
    {
        if (source.processedRaw) {
            m_processed.emplace(Content{source.processedRaw->data, m_raw.dataType},
                                m_channel.source.transformer.inbound, ContentType::Raw);
        }
    }

    // A template can also send SQL, or wrap the message in an envelope. Then it counts as Encoded.
    void takeSent(const ConnectorMessage &target)
    {
        const auto sent = target.sent ? readSentProperties(target.sent->data) : std::nullopt;
        const NamedFields &encoded = m_hops.back().result.fields;
        if (!sent || !sent->isPayloadSent || encoded.all().empty())
            return;
        m_sent.emplace(sentMessage(sent->payload, target.encoded), outboundType(target.metaDataId),
                       ContentType::Sent);
        if (!m_sent->fields.isComparableTo(encoded)
            || !m_sent->fields.find(encoded.all().front().range.path))
            m_sent.reset();
    }

    // Adds the steps that wrote to `path`, and returns true, if they have arrived at `stored`.
    bool addSteps(const TransformerHop &hop, const FieldPath &path, const QString &stored,
                  std::vector<ChangeAuthor> &authors) const
    {
        std::vector<const ReplayedStep *> writers;
        for (const ReplayedStep &step : hop.steps) {
            if (step.written.contains(path))
                writers.push_back(&step);
        }
        if (writers.empty() || writers.back()->written.value(path) != stored)
            return false;
        for (const ReplayedStep *step : writers) {
            SourceLocation location = step->location;
            location.line = lineOf(hop.connector, *step, path);
            const bool isSource = hop.connector == sourceMetaDataId;
            const QString pattern = location.kind == SourceLocation::Kind::Rule
                ? (isSource ? MessageChangesTr::tr("Source rule %1")
                            : MessageChangesTr::tr("Rule %1"))
                : (isSource ? MessageChangesTr::tr("Source step %1")
                            : MessageChangesTr::tr("Step %1"));
            QString label = pattern.arg(location.index + 1);
            if (location.line > 0)
                label = MessageChangesTr::tr("%1, line %2").arg(label).arg(location.line);
            authors.push_back({label, scriptTarget(m_channel, {}, hop.connector, location)});
        }
        return true;
    }

    // Returns the only line of a script that names the field and computed its new value, or 0.
    int lineOf(MetaDataId connector, const ReplayedStep &step, const FieldPath &path) const
    {
        const std::vector<ScriptElement> *elements = elementsAt(m_channel, connector,
                                                                step.location);
        if (!elements || size_t(step.location.index) >= elements->size())
            return 0;
        const QStringList script =
            QString::fromUtf8((*elements)[size_t(step.location.index)].properties.value("script"))
                .split(u'\n');
        const QRegularExpression name(
            path.field > 0
                ? uR"(\b%1\.0?%2\b)"_s.arg(QRegularExpression::escape(path.segment)).arg(path.field)
                : uR"(\b%1\b)"_s.arg(QRegularExpression::escape(
                      path.segment.section(u'/', -1).section(u'[', 0, 0).remove(u'@'))));
        const QString value = step.written.value(path);
        QSet<int> found;
        for (const LineValues &line : m_replay->lines) {
            const SourceLocation &at = line.position.location;
            const bool isOfStep = line.position.connector == connector
                && at.context == step.location.context && at.kind == step.location.kind
                && at.index == step.location.index;
            if (isOfStep && script.value(at.line - 1).contains(name)
                && (line.values.contains(value) || line.values.contains(u"\"%1\""_s.arg(value))))
                found.insert(at.line);
        }
        return found.size() == 1 ? *found.begin() : 0;
    }

    NavigationTarget ifPresent(MetaDataId connector, const NavigationTarget &target) const
    {
        return m_channel.connector(connector) ? target : NavigationTarget();
    }

    ChangeAuthor transformer(MetaDataId connector) const
    {
        return {connector == sourceMetaDataId ? MessageChangesTr::tr("Source transformer")
                                              : MessageChangesTr::tr("Transformer"),
                ifPresent(connector, {PageId::Steps, m_channel.id, StepPlace{connector}})};
    }

    ChangeAuthor preprocessor() const
    {
        const CodeContext context = hasPreprocessor(m_channel) ? CodeContext::Preprocessor
                                                               : CodeContext::GlobalPreprocessor;
        return {MessageChangesTr::tr("Preprocessor"),
                scriptTarget(m_channel, {}, sourceMetaDataId, {context})};
    }

    const ChannelConfig &m_channel;
    const PreviewResult *m_replay;
    const MessageVersion m_raw;
    bool m_knowsProcessed; // Otherwise a missing m_processed may just not have been stored.
    std::optional<MessageVersion> m_processed;
    std::vector<TransformerHop> m_hops;
    std::optional<MessageVersion> m_sent;
};

// Shows a value only if the pane of its content does. `hidden` is that content after masking.
QString shownValue(const NamedFields::Field *field, const QByteArray &bytes,
                   const QByteArray &hidden)
{
    if (!field)
        return {};
    const auto part = [field](const QByteArray &content) {
        return QByteArrayView(content).first(field->range.end).sliced(field->range.start);
    };
    return part(bytes) == part(hidden) ? field->value : masked(field->value);
}

// The name of a segment is whatever its line begins with, so it can be patient data too.
QString shownFieldName(const NamedFields::Field &field, const QString &description,
                       const PatientMask *mask)
{
    const QString name = field.name();
    const FieldPath &path = field.range.path;
    if (name.isEmpty())
        return MessageChangesTr::tr("Content");
    if (!description.isEmpty())
        return name + u' ' + description;
    if (mask && path.field > 0 && (path.segment.size() != 3 || !path.segment.startsWith(u'Z')))
        return masked(path.segment) + name.mid(path.segment.size());
    return mask ? mask->withoutKnown(name) : name;
}

} // namespace

QString ChangedField::authorsText() const
{
    QString text;
    for (const ChangeAuthor &author : authors) {
        text = text.isEmpty()      ? author.label
            : author.isAlternative ? MessageChangesTr::tr("%1 or %2").arg(text, author.label)
                                   : QString(text + u"; "_s + author.label);
    }
    return text;
}

MessageChanges messageChanges(const Message &message, const ChannelConfig &channel,
                              MetaDataId destination, const PatientMask *mask,
                              const PreviewResult *replay)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    const ConnectorMessage *target = destination == sourceMetaDataId
        ? nullptr
        : findConnector(message, destination);
    if (!source || !source->raw || !source->encoded)
        return {};
    if (std::max({source->raw->data.size(), source->encoded->data.size(),
                  target && target->encoded ? target->encoded->data.size() : 0})
        > maxComparedBytes)
        return {MessageChanges::State::TooLarge};

    const ChangeHistory history(*source, target, channel, replay);
    const MessageVersion &raw = history.raw();
    const MessageVersion &last = history.last();
    MessageChanges changes{MessageChanges::State::Compared,
                           history.endsWithSent() ? ContentType::Sent : ContentType::Encoded};
    if (const std::optional<ChangedField> type = history.dataTypeChange())
        changes.fields.push_back(*type);
    const std::vector<NamedFields::Field> none;
    const auto found = authoring::changedFields(
        raw.fields.isComparableTo(last.fields) ? raw.fields.all() : none, last.fields.all());
    changes.count = changes.fields.size() + found.size();
    changes.wantsReplay = !found.empty() && source->raw->data.size() <= maxReplayedBytes;

    const QByteArray hiddenRaw = mask ? mask->hidden(raw.bytes) : raw.bytes;
    const QByteArray hiddenLast = mask ? mask->hidden(last.bytes) : last.bytes;
    for (const auto &[before, after] : found) {
        if (changes.fields.size() == MessageChanges::maxFields)
            break;
        // "PID-5.1" says more than "PID-5".
        const bool isNamedByRaw = !after || (before && before->range.hasComponents);
        const NamedFields::Field &field = isNamedByRaw ? *before : *after;
        changes.fields.push_back(
            {field.range.path, shownFieldName(field, last.fields.description(field), mask),
             shownValue(before, raw.bytes, hiddenRaw), shownValue(after, last.bytes, hiddenLast),
             history.authorsOf(field.range.path)});
    }
    return changes;
}

std::optional<PreviewRequest> replayRequest(const Message &message, const ChannelConfig &channel,
                                            const ChannelSnapshot &snapshot)
{
    const ConnectorMessage *source = findConnector(message, sourceMetaDataId);
    if (!source || !source->raw || message.importId || snapshot.needsReview
        || snapshot.isChangedSinceDeployed() || channel.lastModified > source->receivedDate)
        return std::nullopt;
    // A revision can have been saved before the message arrived, and deployed after it.
    if (source->revision > 0 && source->revision != channel.revision)
        return std::nullopt;
    RawMessage input;
    input.content = source->raw->data;
    input.sourceMap = source->sourceMap;
    // This says which destinations were to get the message, and the replay needs them all.
    input.sourceMap.remove(MapKey::destinationSet);
    return PreviewRequest{{channel}, {input}, PreviewRequest::Detail::Values};
}

} // namespace millrace::ui
