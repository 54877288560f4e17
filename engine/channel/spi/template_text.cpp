// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/template_text.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/template_values.h"
#include "engine/template/template_tools.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QUuid>

#include <algorithm>
#include <atomic>

namespace millrace {

namespace {

// The configuration map values that references last resolved to, by the name of the reference.
using ConfiguredTexts = QHash<QByteArray, QByteArray>;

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
    QByteArray className() const override
    {
        return "com.mirth.connect.util.ValueReplacer.CountTool";
    }
    QByteArray text() const override
    {
        static std::atomic<quint64> count{0};
        return QByteArray::number(++count);
    }
    TemplateCall call(const QByteArray &, const TemplateArguments &) override { return {}; }
};

class MessageContext final : public TemplateContext
{
public:
    explicit MessageContext(const TemplateScope &scope) : m_scope(scope) {}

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
        if (std::optional<TemplateValue> value = findOfMessage(name))
            return value;
        return findBuiltin(name);
    }

    // Comparing the text keeps #set, methods and other maps from passing data off as configured.
    void substituted(const QByteArray &name, qsizetype offset, QByteArrayView text) override
    {
        const auto found = m_configured.constFind(name);
        if (found == m_configured.constEnd() || QByteArrayView(*found) != text)
            m_data.push_back({offset, offset + text.size()});
    }

    std::vector<RenderedText::Span> takeData() { return std::move(m_data); }

private:
    std::optional<TemplateValue> findOfMessage(const QByteArray &name) const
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
            return TemplateValue(QByteArray::number(QDateTime::currentMSecsSinceEpoch()) + ".dat");
        return std::nullopt;
    }

    static std::optional<TemplateValue> findBuiltin(const QByteArray &name)
    {
        if (name == "UUID")
            return TemplateValue(QUuid::createUuid().toByteArray(QUuid::WithoutBraces));
        if (name == "SYSTIME")
            return TemplateValue(QByteArray::number(QDateTime::currentMSecsSinceEpoch()));
        if (name == "DATE")
            return formattedDate("dd-MM-yy_HH-mm-ss.SS", QDateTime::currentMSecsSinceEpoch());
        if (name == "COUNT")
            return TemplateValue(std::shared_ptr<TemplateObject>(std::make_shared<CountTool>()));
        return findTemplateTool(name);
    }

    const TemplateScope &m_scope;
    ConfiguredTexts m_configured;
    std::vector<RenderedText::Span> m_data;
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

RenderedText TemplateText::trace(const TemplateScope &scope) const
{
    if (!m_template)
        return {m_text};
    MessageContext context(scope);
    Result<QByteArray> text = m_template->render(context, limitsFor(scope.message));
    if (text)
        return {std::move(*text), context.takeData()};
    Log::debug("channel", u"A template failed and is used as literal text"_s,
               {{"channel", scope.message ? scope.message->channelName : QString()},
                {"connector", scope.message ? scope.message->connectorName : QString()},
                {"message", QString::number(scope.message ? scope.message->messageId : 0)},
                Log::reason(text.error())});
    return {m_text};
}

QByteArrayList TemplateText::variables() const
{
    if (!m_template)
        return {};
    ConnectorMessage anyMessage; // Only the set of names matters, not the values.
    anyMessage.encoded = Content();
    const TemplateScope scope{&anyMessage, {}};
    MessageContext context(scope);
    QByteArrayList names = m_template->references();
    names.removeIf([&](const QByteArray &name) { return context.find(name).has_value(); });
    return names;
}

QByteArray replaceValues(const QByteArray &text, const ConnectorMessage *message,
                         const ScriptMaps &maps, const ValueMap &variables)
{
    return TemplateText(text).render({message, maps, &variables});
}

} // namespace millrace
