// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/warnings/send_checks.h"

#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/warnings/known_damage.h"
#include "engine/channel/warnings/payload_structure.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/datatype/hl7v2/response_validator.h"
#include "engine/model/message/run_record.h"
#include "engine/script/analysis/script_tokens.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// The template can send another header than that of Encoded, so Sent is searched for one too.
bool answersMessage(const QByteArray &controlId, const ConnectorMessage &message)
{
    const QByteArray encoded = message.encoded ? message.encoded->data : QByteArray();
    const QByteArray own = controlIdOf(encoded, {});
    if (controlId.isEmpty() || controlId == own)
        return true;

    const QByteArray sent = message.sent ? message.sent->data : QByteArray();
    if (own.isEmpty())
        return encoded.contains(controlId) || sent.contains(controlId);
    const qsizetype header = sent.indexOf("MSH|");
    return header >= 0 && controlId == controlIdOf(sent.sliced(header), {});
}

// Returns the text of a setting and of all its entries.
QByteArrayList textsOfSetting(const PropertyTree &setting)
{
    QByteArrayList texts;
    if (!setting.text.isEmpty())
        texts += setting.text;
    for (const PropertyTree &child : setting.children)
        texts += textsOfSetting(child);
    return texts;
}

// Returns the source's Raw content. If the store cannot tell, Encoded stands in for it, so that the
// channel is not blamed.
QByteArray receivedContentOf(const CompiledChannel &compiled, const ProcessingContext &processing,
                             const ConnectorMessage &message)
{
    if (processing.received)
        return *processing.received;
    if (message.isSource() && message.raw)
        return message.raw->data;

    const auto stored = compiled.store->openReader()->load(compiled.config.id, message.messageId);
    const ConnectorMessage *source = stored ? connectorAt(*stored, sourceMetaDataId) : nullptr;
    return source && source->raw ? source->raw->data : message.encoded.value_or(Content()).data;
}

// Binary content, such as DICOM, arrives as Base64.
QByteArray decodedIfBase64(const QByteArray &content)
{
    static const QRegularExpression base64(uR"(^[A-Za-z\d+/=\s]*$)"_s);
    return QString::fromLatin1(content.left(200)).contains(base64) ? QByteArray::fromBase64(content)
                                                                   : QByteArray();
}

QByteArrayList sharedTextsOf(const CompiledChannel &compiled)
{
    const ScriptMaps maps = sharedMaps(compiled);
    QByteArrayList texts = maps.configuration ? textsOfValues(*maps.configuration)
                                              : QByteArrayList();
    for (const SharedMap *map : {maps.globalChannel, maps.global}) {
        if (map)
            texts += textsOfValues(map->snapshot());
    }
    return texts;
}

// An alert may quote a message, and add lines that are no segments.
bool addsLinesOfText(const OwnWording &wording)
{
    static const QRegularExpression line(uR"([\r\n](?![A-Z\d]{3}(\||$))\S)"_s);
    return std::ranges::any_of(wording.literals, [](const QByteArray &literal) {
        return QString::fromUtf8(literal).contains(line);
    });
}

bool hasEntries(const PropertyTree &properties, QByteArrayView key)
{
    const PropertyTree *list = properties.find(key);
    return list && !list->children.empty();
}

OutputSources withDecodedContent(OutputSources sources)
{
    sources.received += decodedIfBase64(sources.received.first());
    return sources;
}

// Returns a check for text that a script of the channel has made.
OutputCheck checkOfScripts(const CompiledChannel &compiled, std::function<OutputSources()> sources)
{
    return {std::move(sources), [&compiled] { return compiled.wording.own(); },
            [&compiled] { return sharedTextsOf(compiled); }};
}

// Another channel may expect XML and escape sequences, as the scripts of this one do.
Diagnostics withoutMarkupAndEscapes(Diagnostics found)
{
    found.removeIf([](const Diagnostic &each) {
        return each.is("hl7-escape"_code) || each.is("field-as-xml"_code);
    });
    return found;
}

// Finds `$('name')`, `$c('name')` and `channelMap.get('name')`, except in a call of the logger.
bool readsVariable(const QByteArray &script, const QString &name)
{
    const ScriptTokens tokens(script);
    for (size_t at = 1; at < tokens.size(); ++at) {
        if (tokens.is(at, "logger") && tokens.is(at + 3, "("))
            at = tokens.closing(at + 3);
        const bool isGetter = tokens[at].isOneOf("$ $c $co")
            || (tokens.is(at, "get") && tokens[at - 2].isOneOf("channelMap connectorMap"));
        if (isGetter && tokens.is(at + 1, "(") && tokens.text(at + 2) == name
            && tokens.is(at + 3, ")"))
            return true;
    }
    return false;
}

QByteArrayList textsOfRouted(const RawMessage &routed)
{
    QByteArrayList texts = textsOfValues(routed.sourceMap);
    if (routed.form == ContentForm::Text)
        texts += routed.content;
    return texts;
}

// Returns what the target of `router` is told about `damage`.
Diagnostic warningForTarget(const CompiledChannel &compiled, const Diagnostic &damage)
{
    if (isRoutedWord(damage))
        return damage;
    if (damage.is("undefined-in-output"_code))
        return diagnostic("routed-damage/word"_code, {compiled.config.name, wordOf(damage)});
    return diagnostic("routed-damage/own"_code,
                      {compiled.config.name, QString::fromUtf8(damage.code)});
}

std::vector<const ConnectorMessage *> rowsSeenByScript(const ConnectorMessage &message,
                                                       const Message *whole)
{
    std::vector<const ConnectorMessage *> rows{&message};
    if (whole) {
        for (const ConnectorMessage &row : whole->connectorMessages)
            rows.push_back(&row);
    }
    return rows;
}

// A script that runs after a failure may report it, and quote what has failed. The error then has
// the word too.
QByteArray errorsOf(const std::vector<const ConnectorMessage *> &rows)
{
    QStringList errors;
    for (const ConnectorMessage *row : rows) {
        errors << row->processingError << row->responseError;
        if (row->response)
            errors << row->response->statusMessage << row->response->error;
    }
    return errors.join(u'\n').toUtf8();
}

// A destination may report the failure of one before it in its chain.
QByteArrayList errorsQuotedIn(const QByteArray &text, const ConnectorMessage &message)
{
    QByteArrayList errors;
    for (const Value &value : message.responseMap) {
        if (const Response *response = value.response())
            errors << response->statusMessage.toUtf8() << response->error.toUtf8();
    }
    errors.removeIf([&text](const QByteArray &error) { return !text.contains(error); });
    return errors;
}

// Checks the rendered properties of one message.
class OutgoingCheck
{
public:
    OutgoingCheck(const CompiledChannel &compiled, const ProcessingContext &processing,
                  const Destination &destination, const ConnectorMessage &message,
                  const PropertyTree &properties)
        : m_compiled(compiled), m_processing(processing), m_outgoing(destination.properties()),
          m_configured(destination.config().properties), m_message(message),
          m_properties(properties), m_received(processing.received),
          m_connector(destination.connector()),
          m_check(destination.filterTransformer().outputCheck([this] { return sources(); }))
    {
        m_check.wording = [&compiled] { return compiled.wording.own(); };
        m_check.sharedValues = [&compiled] { return sharedTextsOf(compiled); };
        m_check.isFromHl7Writer = message.encoded && message.encoded->dataType == u"HL7V2";
    }
    Q_DISABLE_COPY_MOVE(OutgoingCheck)

    Diagnostics run()
    {
        for (const QByteArray &key : m_outgoing.outputKeys()) {
            const PropertyTree *setting = m_properties.find(key);
            if (setting && !(setting->children.empty() && isRelayed(setting->text)))
                checkSetting(key, *setting);
        }
        if (m_outgoing.hasScriptPayload()) {
            checkContentOfScript();
            checkVariablesOfScript();
        }
        checkPassedVariables();
        return m_found;
    }

    // Only what the contents of attachments can break is looked for.
    Diagnostics runOnReattached()
    {
        const PropertyTree *payload = m_properties.find(m_outgoing.payloadKey());
        if (!payload)
            return {};

        m_check.templateText = m_configured.value(m_outgoing.payloadKey());
        m_found = m_check.checkValues(payload->text);
        m_found.removeIf([](const Diagnostic &each) { return !each.is("broken-segment"_code); });
        checkSyntaxOf(payload->text);
        return m_found;
    }

private:
    void checkSetting(const QByteArray &key, const PropertyTree &setting)
    {
        const PropertySpec *spec = m_outgoing.specOf(key);
        const PropertyTree *configured = m_configured.find(key);
        m_check.templateText = configured ? textsOfSetting(*configured).join(' ') : QByteArray();
        m_check.label = spec ? spec->label : QString();

        const QByteArrayList texts = textsOfSetting(setting);
        for (const QByteArray &text : texts)
            m_found += damageIn(text);
        if (spec && targetOf(*spec) == TemplateTarget::FileName && hasReceivedSlash(setting.text))
            m_found += diagnostic("odd-file-name/folder"_code);

        if (key == m_outgoing.payloadKey()) {
            checkPayload(setting.text);
            m_found += checkEnvelope(setting.text, m_check.sources);
        }
        const bool isContent = key == m_outgoing.payloadKey() || key == SqlTemplate::parametersKey;
        if (isContent && !runOf(m_message).knownDamage.empty())
            m_found += cutValuesRead(texts.join(), m_message, m_compiled.wording);
    }

    // Returns whether `text` is known to be what a sender wrote, without reading the store.
    bool isRelayed(const QByteArray &text) const
    {
        return text == m_received
            && std::ranges::none_of(runOf(m_message).knownDamage, isRoutedWord,
                                    &KnownDamage::warning);
    }

    Diagnostics damageIn(const QByteArray &text)
    {
        Diagnostics known = knownDamageIn(text, m_message);
        if (!known.isEmpty() && text == received())
            known.removeIf(std::not_fn(isRoutedWord));
        return m_check.checkValues(text) + known;
    }

    void checkPayload(const QByteArray &content)
    {
        if (QByteArrayView(content).trimmed().isEmpty()) {
            if (!mayBeEmpty())
                m_found += diagnostic("empty-content"_code, {m_check.label});
            return;
        }
        checkSyntaxOf(content);
    }

    void checkSyntaxOf(const QByteArray &content)
    {
        // A token stands for content that is not here.
        if (!hasAttachmentTokens(content)) {
            m_found += m_outgoing.hasXmlPayload() ? OutputCheck::checkMarkup(content)
                                                  : m_check.checkSyntax(content);
        }
    }

    bool mayBeEmpty()
    {
        const QByteArray &text = m_check.templateText;
        const bool choosesWhatToAppend = m_properties.flag("outputAppend", false)
            && (text.contains("#if") || isSharedFile());
        const bool sendsOtherData = hasEntries(m_properties, "attachments")
            || hasEntries(m_properties, "mapVariables")
            || m_configured.value("subject").contains('$');
        return !text.contains('$') || m_connector.discards(m_properties) || choosesWhatToAppend
            || sendsOtherData || (text.contains("message.") && received().trimmed().isEmpty());
    }

    // An export for a day may have nothing to add for a message.
    bool isSharedFile() const
    {
        static const QRegularExpression ofMessage(uR"(\$(?!!?\{?date\.))"_s);
        return !QString::fromUtf8(m_configured.value("outputPattern")).contains(ofMessage);
    }

    // Finds "${accession}.xml" as "26/0042.xml". A path that a script has put together is meant,
    // and so is a value that is the whole name or is followed by a slash.
    bool hasReceivedSlash(const QByteArray &name)
    {
        const qsizetype slash = name.lastIndexOf('/');
        if (slash < 0)
            return false;

        const QByteArrayList values = textsOfValues(m_message.channelMap)
            + textsOfValues(m_message.connectorMap);
        return std::ranges::any_of(values, [&](const QByteArray &value) {
            const qsizetype begin = value.contains('/') ? name.lastIndexOf(value, slash) : -1;
            const qsizetype end = begin + value.size();
            return begin >= 0 && slash + 1 < end && end < name.size() && received().contains(value);
        });
    }

    // What a script sends is not known, but one that asks for Encoded is going to use it. It may
    // well replace the escape sequences.
    void checkContentOfScript()
    {
        m_check.templateText = m_configured.value(m_outgoing.payloadKey());
        m_check.label.clear();
        const bool readsEncoded = m_check.templateText.contains("getEncoded");
        if (!readsEncoded || !m_message.encoded || isRelayed(m_message.encoded->data))
            return;

        Diagnostics found = damageIn(m_message.encoded->data);
        found.removeIf([](const Diagnostic &each) { return each.is("hl7-escape"_code); });
        m_found += found;
    }

    // Likewise for the variables that it asks for. It may take an object, markup or lines apart,
    // and may test for a missing value, so only the words in a string count.
    void checkVariablesOfScript()
    {
        const QByteArray &script = m_check.templateText;
        const bool parsesNumbers = script.contains("parseFloat") || script.contains("parseInt")
            || script.contains("Number(");
        const auto mayBeHandled = [&](const Diagnostic &each) {
            if (parsesNumbers && each.arguments.contains(u"NaN"))
                return true;
            if (isRoutedWord(each))
                return m_compiled.wording.looksFor(each.arguments.last());
            return !each.is("undefined-in-output"_code)
                || m_compiled.wording.looksFor(each.arguments.first());
        };

        ValueMap variables = m_message.channelMap;
        variables.insert(m_message.connectorMap);
        for (auto variable = variables.cbegin(); variable != variables.cend(); ++variable) {
            const QString *text = variable->get<QString>();
            if (!text || !script.contains(variable.key().toUtf8()))
                continue;
            Diagnostics found = damageIn(text->toUtf8());
            found.removeIf(mayBeHandled);
            if (!found.isEmpty() && readsVariable(script, variable.key()))
                m_found += found;
        }
    }

    // The target of a Channel Writer would take damage in them for something that a sender wrote.
    void checkPassedVariables()
    {
        const PropertyTree *names = m_properties.child("mapVariables");
        if (!names || names->children.empty())
            return;

        ValueMap passed;
        for (const PropertyTree &name : names->children) {
            const QString key = QString::fromUtf8(name.text);
            passed.insert(key, m_message.connectorMap.value(key, m_message.channelMap.value(key)));
        }

        const PropertySpec *spec = m_outgoing.specOf("mapVariables");
        m_check.templateText.clear();
        m_check.label = spec ? spec->label : QString();
        for (const QByteArray &text : textsOfValues(passed))
            m_found += withoutMarkupAndEscapes(damageIn(text));
    }

    const QByteArray &received()
    {
        if (!m_received)
            m_received = receivedContentOf(m_compiled, m_processing, m_message);
        return *m_received;
    }

    OutputSources sources()
    {
        return withDecodedContent(sourcesAtDestination(m_compiled, m_processing, m_message));
    }

    const CompiledChannel &m_compiled;
    const ProcessingContext &m_processing;
    const OutgoingProperties &m_outgoing;
    const PropertyTree &m_configured;
    const ConnectorMessage &m_message;
    const PropertyTree &m_properties;
    std::optional<QByteArray> m_received; // The source's Raw content.
    const DestinationConnector &m_connector;
    OutputCheck m_check;
    Diagnostics m_found;
};

} // namespace

OutputSources sourcesAtDestination(const CompiledChannel &compiled,
                                   const ProcessingContext &processing,
                                   const ConnectorMessage &message)
{
    // The defect may have been moved into an attachment.
    const QByteArray received = receivedContentOf(compiled, processing, message);
    const auto whole = Reattacher(compiled, processing.storage, message)
                           .replaceTokens(received, Reattach::Contents);
    OutputSources sources = outputSourcesOf(message);
    sources.received.prepend(whole ? *whole : received);
    return sources;
}

Diagnostics checkOutgoing(const CompiledChannel &compiled, const ProcessingContext &processing,
                          const Destination &destination, const ConnectorMessage &message,
                          const PropertyTree &properties)
{
    return OutgoingCheck(compiled, processing, destination, message, properties).run()
        + checkJoinedPayloads(destination, message);
}

Diagnostics checkReattached(const CompiledChannel &compiled, const ProcessingContext &processing,
                            const Destination &destination, const ConnectorMessage &message,
                            const PropertyTree &properties)
{
    if (destination.connector().discards(properties))
        return {};
    return OutgoingCheck(compiled, processing, destination, message, properties).runOnReattached();
}

Diagnostics checkRouted(const CompiledChannel &compiled, const ProcessingContext &processing,
                        const ConnectorMessage &message, const RawMessage &routed)
{
    const OutputCheck check = checkOfScripts(compiled, [&] {
        return withDecodedContent(sourcesAtDestination(compiled, processing, message));
    });

    Diagnostics warnings;
    for (const QByteArray &text : textsOfRouted(routed)) {
        Diagnostics known = knownDamageIn(text, message);
        if (!known.isEmpty() && text == receivedContentOf(compiled, processing, message))
            known.removeIf(std::not_fn(isRoutedWord));
        for (const Diagnostic &each : withoutMarkupAndEscapes(check.checkValues(text)) + known) {
            if (compiled.warningPolicy.check({each}, runOf(message).contentCheck))
                continue;
            if (each.is("broken-segment"_code) && addsLinesOfText(compiled.wording.own()))
                continue;
            warnings += warningForTarget(compiled, each);
        }
    }
    return warnings;
}

WordFinder wordFinder(const CompiledChannel &compiled, const ProcessingContext &processing,
                      const ConnectorMessage &message, const Message *whole)
{
    return [&compiled, &processing, &message, whole](const QByteArray &text) {
        const std::vector<const ConnectorMessage *> rows = rowsSeenByScript(message, whole);
        const auto sources = [&] {
            OutputSources all = withDecodedContent(
                sourcesAtDestination(compiled, processing, message));
            all.received += errorsOf(rows);
            all.received += errorsQuotedIn(text, message);
            for (const ConnectorMessage *row : rows) {
                all.marks += runOf(*row).outsideMarks;
                if (row->response)
                    all.received += row->response->message;
            }
            return all;
        };

        Diagnostics routed = knownDamageIn(text, message);
        routed.removeIf([&rows](const Diagnostic &each) {
            return !isRoutedWord(each) || errorsOf(rows).contains(wordOf(each).toUtf8());
        });
        return checkOfScripts(compiled, sources).checkWords(text) + routed;
    };
}

WordFinder wordFinder(const CompiledChannel &compiled, std::shared_ptr<const OutputSources> read)
{
    return [&compiled, read = std::move(read)](const QByteArray &text) {
        return checkOfScripts(compiled, [&read] { return *read; }).checkWords(text);
    };
}

QString wordOf(const Diagnostic &warning)
{
    return isRoutedWord(warning) ? warning.arguments.last() : warning.arguments.first();
}

Diagnostics checkRoutedWords(const CompiledChannel &compiled, const WordFinder &findWords,
                             ContentCheck contentCheck, const RawMessage &routed)
{
    Diagnostics warnings;
    for (const QByteArray &text : textsOfRouted(routed)) {
        for (const Diagnostic &each : findWords(text)) {
            if (!compiled.warningPolicy.check({each}, contentCheck))
                warnings += warningForTarget(compiled, each);
        }
    }
    return warnings;
}

Diagnostics checkReply(const CompiledChannel &compiled, const ProcessingContext &processing,
                       const ConnectorMessage &source,
                       const std::vector<const ConnectorMessage *> &destinations,
                       const QByteArray &reply)
{
    // A response in the map, or that of a JavaScript Writer, may have been made by a script.
    const auto sources = [&] {
        ConnectorMessage received = source;
        received.responseMap.clear();
        OutputSources all = withDecodedContent(
            sourcesAtDestination(compiled, processing, received));
        for (const ConnectorMessage *row : destinations) {
            const auto isItsScript = [row](const auto &each) {
                return each->config().metaDataId == row->metaDataId
                    && each->properties().hasScriptPayload();
            };
            all.marks += runOf(*row).outsideMarks;
            if (row->response && std::ranges::none_of(compiled.destinations, isItsScript))
                all.received += row->response->message;
        }
        return all;
    };

    Diagnostics warnings;
    for (const Diagnostic &each : checkOfScripts(compiled, sources).checkValues(reply)) {
        if (!each.is("undefined-in-output"_code))
            continue;
        const bool isAllowed = compiled.warningPolicy.check({each}).ok();
        warnings += isAllowed ? each
                              : diagnostic("undefined-in-reply"_code, {each.arguments.first()});
    }
    return warnings;
}

std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response)
{
    const bool isValidated = response.check == ResponseCheck::Validate
        && destination.responseTransformer().inbound().name() == u"HL7V2";
    if (response.status != MessageStatus::Sent || isValidated)
        return std::nullopt;

    // This takes linear time. Interrupting it would make recovery send the message again.
    const Budget::Suspension suspension;
    if (!isNegativeAcknowledgement(response.message))
        return std::nullopt;

    // A late answer to another message says nothing about this one.
    return answersMessage(refusedControlId(response.message), message) ? SendResult::Refused
                                                                       : SendResult::MayHaveArrived;
}

} // namespace millrace
