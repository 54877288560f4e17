// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/template_text.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log_redirect.h"
#include "engine/channel/spi/template_values.h"
#include "engine/script/template/template_tools.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QRegularExpression>
#include <QUuid>

#include <algorithm>
#include <atomic>
#include <cctype>

namespace millrace {

namespace {

// The configuration map values that references last resolved to, by the name of the reference.
using ConfiguredTexts = QHash<QByteArray, QByteArray>;
// Likewise, the values of the built-ins that RenderedText::serial names.
using SerialTexts = QHash<QByteArray, QByteArray>;

// Implements $maps.get('key'). As in OIE, the lookup order differs from that of plain names: the
// global channel map precedes the response map.
class MapsTool final : public TemplateObject
{
public:
    MapsTool(const TemplateScope &scope, ConfiguredTexts &configured)
        : m_scope(scope), m_configured(configured)
    {}
    QByteArray className() const override { return "com.mirth.connect.util.ValueReplacer.MapTool"; }
    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method != "get" || arguments.size() != 1 || arguments[0].isNull())
            return {};

        const QString key = QString::fromUtf8(arguments[0].text());
        const ScriptMaps &maps = m_scope.maps;
        if (maps.configuration && maps.configuration->contains(key)) {
            const TemplateValue value = toTemplateValue(maps.configuration->value(key));
            m_configured.insert("maps", value.text());
            return TemplateCall::done(value);
        }

        m_configured.remove("maps");
        for (const SharedMap *map : {maps.global, maps.globalChannel}) {
            if (map && map->contains(key))
                return TemplateCall::done(currentTemplateValue(map->entry(key)));
        }

        if (const ConnectorMessage *m = m_scope.message) {
            for (const ValueMap *map :
                 {&m->sourceMap, &m->channelMap, &m->connectorMap, &m->responseMap}) {
                if (const auto found = map->find(key); found != map->end())
                    return TemplateCall::done(toTemplateValue(*found));
            }
            return TemplateCall::done(
                toTemplateValue(m->connectorMap.value(maps.fallbackKey(key))));
        }
        return TemplateCall::done({});
    }

private:
    const TemplateScope &m_scope;
    ConfiguredTexts &m_configured;
};

// Implements ${COUNT}, a process-wide counter that increases on each read, as in OIE.
class CountTool final : public TemplateObject
{
public:
    explicit CountTool(SerialTexts &serials) : m_serials(serials) {}
    QByteArray className() const override
    {
        return "com.mirth.connect.util.ValueReplacer.CountTool";
    }
    QByteArray text() const override
    {
        // A preview, which is what redirects the log, must leave no gap in the numbers that
        // receivers see.
        static std::atomic<quint64> count{0};
        static std::atomic<quint64> previewed{0};
        const bool isPreview = LogRedirect::receiver() != nullptr;
        const QByteArray next = QByteArray::number(isPreview ? count + ++previewed : ++count);
        m_serials.insert("COUNT", next);
        return next;
    }
    TemplateCall call(const QByteArray &, const TemplateArguments &) override { return {}; }

private:
    SerialTexts &m_serials;
};

class MessageContext final : public TemplateContext
{
public:
    MessageContext(const TemplateScope &scope, const QByteArray &source, NullRule emptiesNull = {})
        : m_scope(scope), m_source(source), m_emptiesNull(std::move(emptiesNull))
    {}

    std::optional<TemplateValue> find(const QByteArray &name) override
    {
        if (name == "maps") // A map variable cannot shadow it.
            return TemplateValue(
                std::shared_ptr<TemplateObject>(std::make_shared<MapsTool>(m_scope, m_configured)));

        const QString key = QString::fromLatin1(name);
        if (m_scope.variables && m_scope.variables->contains(key))
            return toTemplateValue(m_scope.variables->value(key));

        if (const ConnectorMessage *m = m_scope.message) {
            for (const ValueMap *map :
                 {&m->responseMap, &m->connectorMap, &m->channelMap, &m->sourceMap}) {
                if (const auto found = map->find(key); found != map->end())
                    return toTemplateValue(*found);
            }
        }

        const auto &configuration = m_scope.maps.configuration;
        const Value configured = configuration ? configuration->value(key) : Value();
        if (!configured.isNull())
            m_configured.insert(name, configured.toText().toUtf8());
        for (const SharedMap *map : {m_scope.maps.globalChannel, m_scope.maps.global}) {
            if (const Value entry = map ? map->entry(key) : Value(); !entry.isNull())
                return currentTemplateValue(entry);
        }

        if (!configured.isNull())
            return toTemplateValue(configured);
        if (const ConnectorMessage *m = m_scope.message) {
            const auto found = m->connectorMap.find(m_scope.maps.fallbackKey(key));
            if (found != m->connectorMap.end())
                return toTemplateValue(*found);
        }
        if (std::optional<TemplateValue> value = findOfMessage(name))
            return value;
        if (std::optional<TemplateValue> value = findBuiltin(name))
            return value;

        for (const SharedMap *map : {m_scope.maps.globalChannel, m_scope.maps.global}) {
            if (map && map->contains(key))
                return TemplateValue();
        }
        return std::nullopt;
    }

    // Comparing the text keeps #set, methods and other maps from passing data off as configured.
    void substituted(const QByteArray &name, qsizetype offset, QByteArrayView text) override
    {
        const auto found = m_configured.constFind(name);
        if (found == m_configured.constEnd() || QByteArrayView(*found) != text)
            m_data.push_back({offset, offset + text.size()});

        const auto serial = m_serials.constFind(name);
        if (serial != m_serials.constEnd() && text.startsWith(*serial))
            m_serial = {offset, offset + serial->size()};
    }

    void leftAsText(const QByteArray &written) override
    {
        // A reference that #evaluate found may be message data, which must not be reported.
        const QByteArray reference = m_source.contains(written) ? written : QByteArray("${...}");
        if (reference.isEmpty() || m_unresolved.contains(reference))
            return;

        m_unresolved += reference;
        if (const QByteArray name = nameOfBareReference(reference); !name.isEmpty() && find(name))
            m_existingNames += name;
    }

    bool emptiesNull(const QByteArray &written) override
    {
        return m_emptiesNull && m_emptiesNull(written);
    }

    RenderedText finish(QByteArray text)
    {
        return {std::move(text), std::move(m_data), std::move(m_unresolved), m_serial,
                std::move(m_existingNames)};
    }

private:
    Timestamp now() const { return m_scope.time.value_or(QDateTime::currentMSecsSinceEpoch()); }

    QByteArray noteSerial(const QByteArray &name, const QByteArray &text)
    {
        m_serials.insert(name, text);
        return text;
    }

    std::optional<TemplateValue> findOfMessage(const QByteArray &name)
    {
        const ConnectorMessage *m = m_scope.message;
        if (!m)
            return std::nullopt;
        if (name == "message")
            return messageTemplateValue(*m, m_scope.maps.serverId);
        if (name == "channelId")
            return TemplateValue(m->channelId);
        if (name == "channelName")
            return TemplateValue(m->channelName);
        if (name == "HASH" && (m->encoded || m->raw)) {
            const QByteArray &content = m->encoded ? m->encoded->data : m->raw->data;
            return TemplateValue(
                QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex());
        }
        if (name == "originalFilename")
            return TemplateValue(noteSerial(name, QByteArray::number(now())) + ".dat");
        return std::nullopt;
    }

    std::optional<TemplateValue> findBuiltin(const QByteArray &name)
    {
        if (name == "UUID")
            return TemplateValue(QUuid::createUuid().toByteArray(QUuid::WithoutBraces));
        if (name == "SYSTIME")
            return TemplateValue(noteSerial(name, QByteArray::number(now())));
        if (name == "DATE")
            return TemplateValue(
                noteSerial(name, formattedDate("dd-MM-yy_HH-mm-ss.SS", now()).text()));
        if (name == "COUNT")
            return TemplateValue(
                std::shared_ptr<TemplateObject>(std::make_shared<CountTool>(m_serials)));
        return findTemplateTool(name);
    }

    const TemplateScope &m_scope;
    const QByteArray &m_source;
    const NullRule m_emptiesNull;
    QByteArrayList m_unresolved;
    QByteArrayList m_existingNames;
    ConfiguredTexts m_configured;
    std::vector<RenderedText::Span> m_data;
    SerialTexts m_serials;
    RenderedText::Span m_serial;
};

// The output limit grows with the message, so that large messages can be rendered.
TemplateLimits limitsFor(const ConnectorMessage *message)
{
    TemplateLimits limits;
    if (!message)
        return limits;
    qint64 largest = 0;
    for (const auto *content :
         {&message->raw, &message->processedRaw, &message->transformed, &message->encoded})
        largest = std::max<qint64>(largest, *content ? (*content)->data.size() : 0);
    if (message->deferredTransformed)
        largest *= Budget::inputFactor;
    limits.bytes = std::max(limits.bytes, 4 * largest);
    return limits;
}

// Finds what was meant as a reference but is not parsed as one, such as ${lab pw} or ${env:PW}.
bool keepsPlaceholder(const QByteArray &source, const QByteArray &output)
{
    for (qsizetype begin = source.indexOf("${"); begin >= 0;
         begin = source.indexOf("${", begin + 1)) {
        const qsizetype end = source.indexOf('}', begin);
        if (end >= 0 && output.contains(source.sliced(begin, end + 1 - begin)))
            return true;
    }
    return false;
}

// Reports what Velocity copies as plain text although it looks like a reference, such as ${ name }.
void reportMistypedReferences(const QByteArray &source, const QByteArray &output,
                              MessageContext &context)
{
    const auto startsName = [](char c) { return std::isalpha(uchar(c)) || c == '_'; };
    const auto continuesName = [](char c) { return std::isalnum(uchar(c)) || c == '_'; };
    for (qsizetype begin = source.indexOf("${"); begin >= 0;
         begin = source.indexOf("${", begin + 1)) {
        const qsizetype end = source.indexOf('}', begin);
        if (end < 0)
            return;
        const QByteArrayView written = QByteArrayView(source).sliced(begin, end + 1 - begin);
        const char afterName = *std::find_if_not(written.begin() + 2, written.end(), continuesName);
        const bool isReference = startsName(written[2]) && afterName != ':';
        if (isReference)
            continue;
        const bool isEscaped = (begin > 0 && source[begin - 1] == '\\')
            || source.lastIndexOf("#[[", begin) > source.lastIndexOf("]]#", begin);
        if (!isEscaped && !written.startsWith("${ATTACH:") && output.contains(written))
            context.leftAsText(written.toByteArray());
    }
}

// Tells a template with a syntax error from text that merely contains '$', such as "pa$word[".
bool isMeantAsTemplate(const QByteArray &source, MessageContext &context)
{
    static const QRegularExpression reference(uR"(\$!?(\{?)([A-Za-z_][\w-]*)(:?))"_s);
    const QString text = QString::fromLatin1(source);
    const qsizetype lastBrace = text.lastIndexOf(u'}');
    for (const QRegularExpressionMatch &match : reference.globalMatch(text)) {
        const bool isBraced = match.capturedLength(1) > 0 && match.capturedEnd() <= lastBrace;
        const bool isToken = match.capturedLength(3) > 0;
        if (isBraced ? !isToken : context.find(match.captured(2).toLatin1()).has_value())
            return true;
    }
    return false;
}

} // namespace

TemplateText::TemplateText(const QByteArray &text) : m_text(text)
{
    if (!text.contains('$'))
        return;
    Result<VelocityTemplate> parsed = VelocityTemplate::parse(text);
    if (parsed)
        m_template = std::move(*parsed);
    else
        m_problem = parsed.error().message;
}

TemplateText TemplateText::literalIfInvalid(const QByteArray &text)
{
    TemplateText result(text);
    result.m_problem.clear();
    return result;
}

Result<QByteArray> TemplateText::render(const TemplateScope &scope) const
{
    ASSIGN_OR_RETURN(RenderedText rendered, trace(scope));
    return std::move(rendered.text);
}

Result<RenderedText> TemplateText::trace(const TemplateScope &scope,
                                         const NullRule &emptiesNull) const
{
    MessageContext context(scope, m_text, emptiesNull);
    if (!m_problem.isEmpty() && isMeantAsTemplate(m_text, context))
        return Error{ErrorCode::Script, u"A template cannot be parsed: "_s + m_problem};
    if (!m_template)
        return RenderedText{m_text};
    Result<QByteArray> text = m_template->render(context, limitsFor(scope.message));
    if (!text)
        return Error{text.error().code,
                     u"A template cannot be rendered: "_s + text.error().message};
    reportMistypedReferences(m_text, *text, context);
    return context.finish(std::move(*text));
}

Result<RenderedText> TemplateText::traceCredential(const TemplateScope &scope) const
{
    return asCredential(trace(scope));
}

Result<RenderedText> TemplateText::asCredential(Result<RenderedText> rendered) const
{
    if (!rendered) // The reason may quote an argument.
        return Error{rendered.error().code,
                     u"the template of a credential or security setting failed"_s};
    if (!rendered->missingValues().isEmpty() || keepsPlaceholder(m_text, rendered->text))
        return Error{ErrorCode::Invalid,
                     u"a variable in a credential or security setting is not set"_s};
    return rendered;
}

QByteArrayList TemplateText::variables() const
{
    if (!m_template)
        return {};
    ConnectorMessage anyMessage; // Only the set of names matters, not the values.
    anyMessage.encoded = Content();
    const TemplateScope scope{&anyMessage, {}};
    MessageContext context(scope, m_text);
    QByteArrayList names = m_template->references();
    names.removeIf([&](const QByteArray &name) { return context.find(name).has_value(); });
    return names;
}

bool needsGlobalMap(const QString &name, const TemplateScope &scope)
{
    if (const ConnectorMessage *m = scope.message) {
        for (const ValueMap *map :
             {&m->responseMap, &m->connectorMap, &m->channelMap, &m->sourceMap}) {
            if (map->contains(name))
                return false;
        }
    }

    const Value configured = scope.maps.configuration ? scope.maps.configuration->value(name)
                                                      : Value();
    return configured.isNull() || scope.maps.shared(name).toText() != configured.toText();
}

bool hasMillisecondPattern(const QByteArray &text)
{
    static const QRegularExpression pattern(uR"(date\..*(ss[\W_]?S|ystemTime))"_s);
    return QString::fromUtf8(text).contains(pattern);
}

Result<RenderedText> traceForScript(const QByteArray &text, const TemplateScope &scope)
{
    Result<RenderedText> replaced = TemplateText(text).trace(scope);
    if (Budget *budget = Budget::current();
        budget && !replaced && replaced.error().code != ErrorCode::Script) {
        budget->fail(replaced.error().message);
        Budget::check();
    }
    return replaced;
}

Result<QByteArray> replaceValues(const QByteArray &text, const ConnectorMessage *message,
                                 const ScriptMaps &maps, const ValueMap &variables)
{
    ASSIGN_OR_RETURN(RenderedText replaced, traceForScript(text, {message, maps, &variables}));
    return std::move(replaced.text);
}

} // namespace millrace
