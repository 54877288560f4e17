// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/filter_transformer.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/channel/warnings/kept_bytes_check.h"
#include "engine/channel/warnings/known_damage.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/split_segments.h"
#include "engine/datatype/hl7v2/hl7v2_properties.h"
#include "engine/datatype/json/json_keys.h"
#include "engine/datatype/json/json_numbers.h"
#include "engine/datatype/part_order.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/message/run_record.h"
#include "engine/model/values/live_object.h"
#include "engine/script/trace/script_trace.h"
#include "engine/text/xml/original_value.h"
#include "engine/text/xml/xml_reader.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>

#include <algorithm>

namespace millrace {

namespace {

constexpr char strictWritingKey[] = "deserializationProperties/useStrictParser";

MessageForm formOf(SerializationKind kind)
{
    switch (kind) {
    case SerializationKind::Xml: return MessageForm::Xml;
    case SerializationKind::Json: return MessageForm::Json;
    case SerializationKind::Raw: return MessageForm::Raw;
    }
    return MessageForm::Raw;
}

// What a script adds to the message, such as a document from a file, counts as input.
void allowForGrowth(qint64 inputBytes, qint64 outputBytes)
{
    Budget::addInput(std::max<qint64>(0, outputBytes - inputBytes));
}

Content serializedContent(const QByteArray &serialized, const DataType &type)
{
    return {withoutOriginalValues(serialized), serializationKindName(type.serializationKind())};
}

void setTransformed(ConnectorMessage &message, std::optional<Content> content)
{
    message.transformed = std::move(content);
    message.deferredTransformed.reset();
}

template<typename Text>
void deferTransformed(ConnectorMessage &message, const DataType &type, Text text)
{
    message.transformed.reset();
    message.deferredTransformed = std::make_shared<const std::function<Content()>>(
        [text = std::move(text), kind = type.serializationKind()] {
            return Content{text(), serializationKindName(kind)};
        });
}

// Formats the error in OIE's layout.
QString serializerError(const DataType &type, const Error &error)
{
    return u"%1 serializer error\nERROR MESSAGE: %2"_s.arg(type.name(), error.message);
}

// Warnings are logged, and names can come from the message, so this one quotes only regular ones.
Diagnostic descendingPartWarning(const DescendingPart &part)
{
    static const QRegularExpression regular(uR"(^[A-Z0-9]{2,3}(\.\d+)+$)"_s);
    if (part.name.contains(regular) && part.previous.contains(regular))
        return diagnostic("descending-fields"_code, {part.name, part.previous});
    return diagnostic("descending-fields/unnamed"_code);
}

Hl7v2Properties hl7PropertiesOf(const QString &dataType, const PropertyTree &properties)
{
    if (dataType != u"HL7V2")
        return {};
    const Result<Hl7v2Properties> read = Hl7v2Properties::from(properties);
    return read ? *read : Hl7v2Properties();
}

// Whether a destination can still send what is made of a text.
enum class ReadText { Message, Response };

void addReadingWarning(ConnectorMessage &message, const DataType &type, const QByteArray &content,
                       ReadText text = ReadText::Message)
{
    const std::optional<Diagnostic> warning = type.warningInReading(content);
    if (!warning)
        return;

    if (text == ReadText::Message && warning->is("broken-segment"_code))
        noteCutValues(message, content);

    // A source also reads the text without a script, to split a batch.
    if (message.isSource())
        message.addWarning(*warning);
    else if (!warning->is("broken-segment"_code)) // The source has reported it, whoever broke it.
        message.addWarning(scriptWarning(*warning));
}

// Returns why `serialized` is malformed XML, if the reason is in `content`. The first word of a
// segment becomes the name of an element, and the script's error would only be about that XML.
std::optional<Error> reasonForMalformedXml(const DataType &type, const QByteArray &content,
                                           const QByteArray &serialized)
{
    const DataFormat format = DataTypeRegistry::shared().formatOf(type.name());
    if (format.serialization != SerializationKind::Xml || format.syntax == TextKind::Xml
        || serialized.isEmpty() || serialized == content)
        return {};

    using enum XmlReader::Token;
    constexpr qsizetype segmentDepth = 2;
    XmlReader reader(serialized);
    qsizetype complete = 0;
    QByteArrayView previous;
    for (auto token = reader.next(); token != Bad; token = reader.next()) {
        if (token == EndOfDocument)
            return {};
        if (token == End && reader.depth() == segmentDepth - 1) {
            ++complete;
            previous = reader.name();
        }
    }

    const std::optional<Diagnostic> warning = type.warningInReading(content);
    if (warning && warning->is("broken-segment"_code))
        return Error{ErrorCode::Invalid, warning->text()};
    if (format.records == RecordLayout::Rows)
        return Error{ErrorCode::Invalid,
                     u"Row %1 cannot be read. Check the Column names."_s.arg(complete + 1)};

    // A longer name may be data.
    const bool isNamed = !previous.isEmpty() && previous.size() <= 3;
    return Error{ErrorCode::Invalid,
                 u"Segment %1%2 does not begin with a valid ID. Check the data type and its "
                 "delimiters."_s.arg(QString::number(complete + 1),
                                     isNamed ? u", after %1,"_s.arg(QString::fromUtf8(previous))
                                             : QString())};
}

// In "MSH|||A", A is MSH-3 if the text was written from XML without MSH.1 and MSH.2, which is how
// scripts read it. But to a sender that has left two fields empty, it is MSH-4. The place of the
// message type tells them apart.
void warnOfAmbiguousHeader(ConnectorMessage &message, const DataType &type,
                           const QByteArray &content)
{
    if (!content.startsWith("MSH|||") || type.name() != u"HL7V2")
        return;
    static const QRegularExpression typeInMsh9(
        uR"(\AMSH(\|[^|\r\n]*){7}\|[A-Z]{3}[\^|](?![A-Z]{3}[\^|]))"_s);
    constexpr qsizetype headerBytes = 1024;
    if (QString::fromUtf8(content.left(headerBytes)).contains(typeInMsh9))
        message.addWarning(scriptWarning("ambiguous-msh"_code));
}

// OIE drops the earlier values too.
void warnOfRepeatedKey(ConnectorMessage &message, const FilterTransformerInput &input)
{
    if (input.form == MessageForm::Json && hasRepeatedJsonKey(input.message)) {
        message.addWarning(scriptWarning("repeated-json-key"_code));
    }
}

// Runs the script, and adds what it reads with JSON.parse() to `numbers`.
auto runCollecting(ScriptPool &scripts, ScriptId script, ScriptContext &context,
                   const FilterTransformerInput &input, JsonNumbers &numbers)
{
    auto previous = std::exchange(context.parsedJson,
                                  std::bind_front(&JsonNumbers::collect, &numbers));
    const auto restore = qScopeGuard([&] { context.parsedJson = std::move(previous); });
    return scripts.runFilterTransformer(script, context, input);
}

// Gives the numbers that the script has not changed their digits back. Returns a note if there were
// any.
std::optional<Diagnostic> restoreNumbers(const FilterTransformerInput &input, JsonNumbers &numbers,
                                         const QByteArrayList &computedKeys, QByteArray &output)
{
    if (input.form == MessageForm::Json)
        numbers.collect(input.message);
    if (input.outboundTemplate && input.outboundForm == MessageForm::Json)
        numbers.collect(*input.outboundTemplate);
    if (numbers.isEmpty())
        return {};

    const QByteArray written = std::exchange(output, numbers.restore(output, computedKeys));
    return written == output ? std::nullopt
                             : std::optional(diagnostic("oie-number-format/digits"_code));
}

// Notes the numbers that are still rounded in `encoded` or in the message's maps.
void noteRoundedNumbers(ConnectorMessage &message, const JsonNumbers &numbers,
                        const QByteArray &encoded)
{
    if (numbers.roundedTexts().isEmpty())
        return;

    QByteArrayList results{encoded};
    for (const ValueMap *map : {&message.connectorMap, &message.channelMap, &message.responseMap})
        results += textsOfValues(*map);
    noteDamage(message, diagnostic("rounded-number"_code),
               numbersIn(results.join(' '), numbers.roundedTexts()));
}

// `lazy` may be null, and otherwise replaces `output`.
void warnOfDescendingPart(ConnectorMessage &message, const QByteArray &output, const LazyXml *lazy,
                          const DataType &outbound)
{
    if (outbound.writesPartsInDocumentOrder()) {
        if (const auto part = lazy ? findDescendingPart(*lazy) : findDescendingPart(output))
            message.addWarning(scriptWarning(descendingPartWarning(*part)));
    }
}

// The strict parser gives scripts `F` for `F^Female`, and keeps the original with the element. That
// is lost if the XML becomes a string on its way, and the output then has the bare `F`.
void warnOfDroppedOriginal(ConnectorMessage &message, const QByteArray &input,
                           const QByteArray &output)
{
    if (!input.contains(originalValueAttribute) || output.contains(originalValueAttribute))
        return;

    static const QRegularExpression element(uR"re(<([A-Z\d_]+\.\d+) %1="([^"]*)">([^<]*)<)re"_s.arg(
        QString::fromLatin1(originalValueAttribute)));
    static const QRegularExpression surplus(uR"((?:\^|&amp;)[^\^&\s])"_s);
    constexpr int maxSearches = 20; // Each one reads the whole message.
    QSet<QByteArray> searched;
    for (const QRegularExpressionMatch &match : element.globalMatch(QString::fromUtf8(input))) {
        const QByteArray bare = u"<%1>%2<"_s.arg(match.captured(1), match.captured(3)).toUtf8();
        if (!match.captured(2).contains(surplus) || searched.contains(bare))
            continue;
        if (output.count(bare) > input.count(bare)) {
            return message.addWarning(
                scriptWarning("strict-parser-loss/components"_code, {match.captured(1)}));
        }
        searched.insert(bare);
        if (searched.size() == maxSearches)
            return;
    }
}

void warnOfSplitSegment(ConnectorMessage &message, const SplitSegmentCheck *check,
                        const QByteArray &input, const QByteArray &encoded)
{
    if (const QByteArray name = check ? check->splitSegment(input, encoded) : QByteArray();
        !name.isEmpty()) {
        message.addWarning(scriptWarning("split-segments"_code, {QString::fromUtf8(name)}));
    }
}

} // namespace

QByteArrayList textsOfValues(const ValueMap &map)
{
    QByteArrayList texts;
    for (const Value &value : map) {
        if (!value.isNull())
            texts += LiveObject::dataOf(value).toText().toUtf8();
    }
    return texts;
}

OutputSources outputSourcesOf(const ConnectorMessage &message)
{
    OutputSources sources{textsOfValues(message.sourceMap), runOf(message).outsideMarks};
    for (const Value &value : message.responseMap) {
        if (const Response *response = value.response())
            sources.received += response->message;
    }
    return sources;
}

bool isStrictOnlyInbound(const TransformerConfig &transformer)
{
    return transformer.inbound.name == u"HL7V2" && transformer.outbound.name == u"HL7V2"
        && transformer.inbound.properties.flag("serializationProperties/useStrictParser", false)
        && !transformer.outbound.properties.flag(strictWritingKey, false);
}

Result<std::unique_ptr<FilterTransformer>, CompileError> FilterTransformer::create(
    const Origin &origin, const FilterConfig &filter, const TransformerConfig &transformer,
    ScriptPool &scripts, const DataTypeRegistry &dataTypes)
{
    std::unique_ptr<FilterTransformer> self(new FilterTransformer);
    self->m_scripts = &scripts;
    self->m_context = origin.context;
    auto inbound = dataTypes.create(transformer.inbound.name, transformer.inbound.properties);
    if (!inbound)
        return CompileError(inbound.error(), origin.name + u", inbound data type"_s);
    const Hl7v2Properties hl7 = hl7PropertiesOf(transformer.inbound.name,
                                                transformer.inbound.properties);
    PropertyTree outboundProperties = transformer.outbound.properties;
    if (hl7.readsLineFeedsAsText() && transformer.outbound.name == u"HL7V2")
        outboundProperties.set(Hl7v2Properties::lineFeedsAreTextKey, "true");
    auto outbound = dataTypes.create(transformer.outbound.name, outboundProperties);
    if (!outbound)
        return CompileError(outbound.error(), origin.name + u", outbound data type"_s);
    self->m_inbound = std::move(*inbound);
    self->m_outbound = std::move(*outbound);
    self->m_outputCheck.templateText = transformer.outboundTemplate;
    self->m_outputCheck.readDelimiter = hl7.reading.segmentDelimiter;
    self->m_outputCheck.writtenDelimiter = hl7PropertiesOf(transformer.outbound.name,
                                                           transformer.outbound.properties)
                                               .writtenDelimiter;
    if (isStrictOnlyInbound(transformer)) {
        PropertyTree strict;
        strict.set(strictWritingKey, "true");
        if (auto made = dataTypes.create(transformer.outbound.name, strict))
            self->m_strictOutbound = std::move(*made);
    }

    const bool hasTemplate = !transformer.outboundTemplate.trimmed().isEmpty();
    self->m_active = filter.hasEnabledRule() || transformer.hasEnabledStep()
        || self->m_inbound->name() != self->m_outbound->name()
        || self->m_inbound->needsSerialization() || self->m_outbound->needsDeserialization()
        || hasTemplate;
    if (!self->m_active)
        return self;

    FilterTransformerSource source{origin.name, filter.rules, transformer.steps, origin.context};
    if (!filter.hasEnabledRule() && !transformer.hasEnabledStep()) {
        // Even without steps, the message must be serialized and deserialized.
        ScriptElement empty;
        empty.className = "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
        empty.properties.set("script", "");
        source.steps.push_back(std::move(empty));
    }
    ASSIGN_OR_RETURN(const auto script, scripts.compileFilterTransformer(source));
    self->m_script = script;
    for (const ScriptElement &step : transformer.steps) {
        if (step.enabled)
            self->m_computedKeys += computedKeysOf(step.properties.value("script"));
    }
    self->m_splitCheck = SplitSegmentCheck::create(transformer);
    for (size_t i = 0; i < filter.rules.size(); ++i) {
        if (filter.rules[i].enabled)
            self->m_rules.push_back(
                {origin.context, SourceLocation::Kind::Rule, int(i), filter.rules[i].name, 1});
    }
    for (size_t i = 0; i < transformer.steps.size(); ++i) {
        if (transformer.steps[i].enabled)
            self->m_steps.push_back({origin.context, SourceLocation::Kind::Step,
                                     listedIndex(transformer.steps, i), transformer.steps[i].name,
                                     1});
    }

    if (hasTemplate) {
        auto serialized = self->m_outbound->serializeTemplate(transformer.outboundTemplate);
        if (!serialized)
            return CompileError(serialized.error(), origin.name + u", outbound template"_s);
        self->m_outboundTemplate = std::move(*serialized);
        self->m_templateView = self->m_outbound->view(transformer.outboundTemplate);
    }
    return self;
}

FilterTransformerInput FilterTransformer::newInput() const
{
    FilterTransformerInput input;
    input.form = formOf(m_inbound->serializationKind());
    input.outboundTemplate = m_outboundTemplate;
    input.templateView = m_templateView;
    input.outboundForm = formOf(m_outbound->serializationKind());
    return input;
}

FilterTransformer::Verdict FilterTransformer::run(ConnectorMessage &message, ScriptContext &context,
                                                  const StorageSettings &storage,
                                                  Timings &timings) const
{
    const QByteArray content = message.processedRaw ? message.processedRaw->data
        : message.raw                               ? message.raw->data
                                                    : QByteArray();

    const MessageMetaData metaData = m_inbound->metaData(content);
    const auto put = [&message](const QString &key, const std::optional<QString> &value) {
        if (value)
            message.connectorMap.insert(key, *value);
    };
    put(u"mirth_source"_s, metaData.source);
    put(u"mirth_type"_s, metaData.type);
    put(u"mirth_version"_s, metaData.version);

    noteReading(message, content);
    const bool wasSplit = message.isSource() && message.sourceMap.contains(u"batchSequenceId"_s);
    if (m_active || wasSplit)
        addReadingWarning(message, *m_inbound, content);
    if (!m_active) {
        message.encoded = Content{
            m_inbound->adjustWithoutSerializing(content, *m_outbound).value_or(content),
            m_outbound->name()};
        // Converting the line breaks of HL7 turns one in a value into the end of its segment.
        if (!wasSplit && m_inbound->name() == u"HL7V2" && message.encoded->data != content)
            addReadingWarning(message, *m_inbound, content);
        return Verdict::Accepted;
    }

    warnOfAmbiguousHeader(message, *m_inbound, content);
    const Verdict verdict = transform(content, message, context, timings);
    reportKeptBytes(message, *m_inbound, content, verdict);
    if (storage.storeTransformed)
        setTransformed(message, message.transformedContent());
    if (verdict == Verdict::Accepted && message.transformed)
        noteWriting(message, message.transformed->data, message.encoded->data);
    return verdict;
}

FilterTransformer::Verdict FilterTransformer::transform(const QByteArray &content,
                                                        ConnectorMessage &message,
                                                        ScriptContext &context,
                                                        Timings &timings) const
{
    FilterTransformerInput input = newInput();
    // Steps would make a message with blank values of a Kafka record that has none.
    input.skipsSteps = content.isEmpty() && input.form != MessageForm::Raw
        && message.sourceMap.value(u"tombstone"_s).toText() == u"true";
    input.messageView = input.skipsSteps ? nullptr : m_inbound->view(content);
    if (input.skipsSteps) {
        input.message = input.form == MessageForm::Json ? "{}" : "<tombstone/>";
    } else if (input.messageView) { // Content that has a view can be serialized.
        deferTransformed(message, *m_inbound,
                         [type = m_inbound, content] { return *type->serialize(content); });
    } else {
        auto serialized = m_inbound->serialize(content);
        if (!serialized) {
            message.setError(ErrorKind::Processing,
                             serializerError(*m_inbound, serialized.error()));
            context.reportError(ErrorEventType::Serializer, message.processingError);
            return Verdict::Failed;
        }
        input.message = std::move(*serialized);
        // Raw messages have no serialized form.
        if (m_inbound->serializationKind() != SerializationKind::Raw)
            setTransformed(message, serializedContent(input.message, *m_inbound));
    }

    JsonNumbers numbers;
    auto outcome = runCollecting(*m_scripts, m_script, context, input, numbers);
    if (outcome.failure && outcome.failure->kind == ScriptFailure::Kind::Threw) {
        if (const auto reason = reasonForMalformedXml(*m_inbound, content, input.message)) {
            message.setError(ErrorKind::Processing, serializerError(*m_inbound, *reason));
            context.reportError(ErrorEventType::Serializer, message.processingError);
            return Verdict::Failed;
        }
    }
    if (outcome.failure) {
        const bool inFilter = outcome.failure->inFilter;
        message.setError(ErrorKind::Processing,
                         outcome.failure->text(inFilter ? u"Filter"_s : u"Transformer"_s),
                         outcome.failure->location);
        if (outcome.failure->kind != ScriptFailure::Kind::Stopped)
            context.reportError(inFilter ? ErrorEventType::Filter : ErrorEventType::Transformer,
                                message.processingError);
        return Verdict::Failed;
    }
    if (input.skipsSteps && outcome.value->accepted) {
        message.setError(ErrorKind::Processing,
                         u"The record has no value. Filter it out by $('tombstone'), or make a "
                         "message of it in the preprocessor."_s);
        context.reportError(ErrorEventType::Serializer, message.processingError);
        return Verdict::Failed;
    }
    warnOfRepeatedKey(message, input);
    if (const auto note = restoreNumbers(input, numbers, m_computedKeys, outcome.value->message);
        m_scripts->trace())
        noteDifference(message, note);
    addTimes(timings, message.metaDataId, Timings::Stage::Transformer, *outcome.value);
    // Store the transformed content even if the message was filtered.
    std::shared_ptr<const LazyXml> lazy;
    if (outcome.value->lazyMessage) {
        lazy = std::make_shared<const LazyXml>(std::move(*outcome.value->lazyMessage));
        deferTransformed(message, *m_outbound, [lazy] { return lazy->toText(); });
    } else {
        setTransformed(message, serializedContent(outcome.value->message, *m_outbound));
    }
    if (!outcome.value->accepted) {
        for (const size_t rule : outcome.value->failedRules)
            message.filteredBy.push_back(m_rules[rule]);
        return Verdict::Rejected;
    }
    allowForGrowth(input.messageView ? content.size() : input.message.size(),
                   lazy ? lazy->contentBytes() : outcome.value->message.size());
    auto encoded = lazy ? m_outbound->deserializeLazy(*lazy)
                        : encode(outcome.value->message, message);
    if (!encoded) {
        message.setError(ErrorKind::Processing, serializerError(*m_outbound, encoded.error()));
        context.reportError(ErrorEventType::Serializer, message.processingError);
        return Verdict::Failed;
    }
    warnOfDescendingPart(message, outcome.value->message, lazy.get(),
                         m_strictOutbound ? *m_strictOutbound : *m_outbound);
    noteRoundedNumbers(message, numbers, *encoded);
    if (!m_outboundTemplate && m_inbound->needsSerialization() && m_outbound->name() == u"HL7V2")
        warnOfDroppedOriginal(message, input.message, outcome.value->message);
    warnOfSplitSegment(message, m_splitCheck.get(), content, *encoded);
    message.encoded = Content{std::move(*encoded), m_outbound->name()};
    return Verdict::Accepted;
}

// The non-strict writer would make garbage of the strict parser's XML. A script or a template may
// have replaced that with the other kind, whose root is HL7Message.
Result<QByteArray> FilterTransformer::encode(const QByteArray &serialized,
                                             ConnectorMessage &message) const
{
    if (!m_strictOutbound)
        return m_outbound->deserialize(serialized);
    if (XmlReader reader(serialized);
        reader.next() != XmlReader::Token::Start || reader.name() == "HL7Message")
        return m_outbound->deserialize(serialized);
    const Result<QByteArray> strict = m_strictOutbound->deserialize(serialized);
    const Result<QByteArray> plain = strict ? strict : m_outbound->deserialize(serialized);
    if (!strict && plain)
        message.addWarning(scriptWarning("strict-parser-loss/writing"_code));
    return plain ? plain : strict;
}

bool FilterTransformer::parsesHl7() const
{
    return m_active && m_inbound->name() == u"HL7V2";
}

OutputCheck FilterTransformer::outputCheck(std::function<OutputSources()> sources) const
{
    OutputCheck check = m_outputCheck;
    check.sources = std::move(sources);
    return check;
}

void FilterTransformer::noteReading(const ConnectorMessage &message,
                                    const QByteArray &content) const
{
    if (m_scripts->trace())
        noteDifference(message, m_inbound->differenceInReading(content));
}

void FilterTransformer::noteWriting(const ConnectorMessage &message, const QByteArray &serialized,
                                    const QByteArray &written) const
{
    if (m_scripts->trace())
        noteDifference(message, m_outbound->differenceInWriting(serialized, written));
}

void FilterTransformer::noteDifference(const ConnectorMessage &message,
                                       const std::optional<Diagnostic> &note) const
{
    if (note)
        m_scripts->trace()->addDifference({*note, {message.metaDataId, {m_context}}});
}

void FilterTransformer::addTimes(Timings &timings, MetaDataId connector, Timings::Stage stage,
                                 const FilterTransformerOutput &output) const
{
    for (const auto &[rule, time] : output.ruleTimes)
        timings.add(connector, stage, m_rules[rule], time);
    for (size_t i = 0; i < std::min(output.stepTimes.size(), m_steps.size()); ++i)
        timings.add(connector, stage, m_steps[i], output.stepTimes[i]);
}

bool FilterTransformer::isActiveFor(const Response &response) const
{
    return m_active
        && (!response.message.isEmpty()
            || m_inbound->serializationKind() == SerializationKind::Raw);
}

FilterTransformer::Verdict FilterTransformer::runOnResponse(ConnectorMessage &message,
                                                            Response &response,
                                                            ScriptContext &context,
                                                            Timings &timings) const
{
    const auto fail = [&](const QString &text, const SourceLocation &location = {}) {
        message.setError(ErrorKind::Response, text, location);
        response.status = MessageStatus::Error;
        response.error = text;
        return Verdict::Failed;
    };
    noteReading(message, response.message);
    addReadingWarning(message, *m_inbound, response.message, ReadText::Response);
    auto serialized = m_inbound->serialize(response.message);
    if (!serialized)
        return fail(serializerError(*m_inbound, serialized.error()));
    if (m_inbound->serializationKind() != SerializationKind::Raw)
        message.responseTransformed = serializedContent(*serialized, *m_inbound);

    FilterTransformerInput input = newInput();
    input.message = std::move(*serialized);
    input.templateView.reset(); // The result is needed as text.
    QString statusText;
    input.response = &response;
    input.responseStatusText = &statusText;
    JsonNumbers numbers;
    auto outcome = runCollecting(*m_scripts, m_script, context, input, numbers);
    if (outcome.failure) {
        const QString text = outcome.failure->text(u"Response Transformer"_s);
        if (outcome.failure->kind != ScriptFailure::Kind::Stopped)
            context.reportError(ErrorEventType::ResponseTransformer, text);
        return fail(text, outcome.failure->location);
    }

    warnOfRepeatedKey(message, input);
    if (const auto note = restoreNumbers(input, numbers, m_computedKeys, outcome.value->message);
        m_scripts->trace())
        noteDifference(message, note);
    addTimes(timings, message.metaDataId, Timings::Stage::ResponseTransformer, *outcome.value);
    message.responseTransformed = serializedContent(outcome.value->message, *m_outbound);
    allowForGrowth(input.message.size(), outcome.value->message.size());
    auto encoded = encode(outcome.value->message, message);
    if (!encoded)
        return fail(serializerError(*m_outbound, encoded.error()));
    warnOfDescendingPart(message, outcome.value->message, nullptr,
                         m_strictOutbound ? *m_strictOutbound : *m_outbound);
    noteRoundedNumbers(message, numbers, *encoded);
    warnOfSplitSegment(message, m_splitCheck.get(), response.message, *encoded);
    const OutputCheck check = outputCheck([&] {
        OutputSources sources = outputSourcesOf(message);
        sources.received << response.message << message.raw.value_or(Content()).data;
        return sources;
    });
    for (const Diagnostic &warning : check.checkValues(*encoded))
        message.addWarning(scriptWarning(warning));
    noteWriting(message, outcome.value->message, *encoded);
    response.message = std::move(*encoded);
    if (!statusText.isEmpty()) {
        response.status = MessageStatus::Error;
        message.setError(
            ErrorKind::Response,
            u"Invalid response status: %1. Status updated to ERROR."_s.arg(statusText));
    }
    return Verdict::Accepted;
}

std::optional<QByteArray> FilterTransformer::adjustResponse(const Response &response) const
{
    if (m_active || response.message.isEmpty())
        return std::nullopt;
    auto adjusted = m_inbound->adjustWithoutSerializing(response.message, *m_outbound);
    if (adjusted && *adjusted == response.message)
        return std::nullopt;
    return adjusted;
}

} // namespace millrace
