// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/message_results.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/documents.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/preview/simulated_connectors.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/settings/encoding_setting.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace millrace {

namespace {

QByteArray withoutAttachmentIds(QByteArray text)
{
    while (const std::optional<AttachmentToken> token = findAttachmentToken(text))
        text.replace(token->start, token->size, "${ATTACH}");
    return text;
}

// Gives the same text for a value and its stored form.
QByteArray mapValueText(const Value &value)
{
    if (const QString *text = value.get<QString>())
        return text->toUtf8();
    if (const Response *response = value.response())
        return response->message;
    const QJsonValue json = valueToPlainJson(value);
    if (json.isString())
        return json.toString().toUtf8();
    return QJsonDocument(QJsonArray{json}).toJson(QJsonDocument::Compact).sliced(1).chopped(1);
}

const ValueMap &mapNamed(const ConnectorMessage &message, const QString &name)
{
    return name == u"channelMap" ? message.channelMap
        : name == u"responseMap" ? message.responseMap
                                 : message.connectorMap;
}

// The engine sets these to the responses of the destinations.
bool isDestinationResponse(const QString &key, const Value &value)
{
    return value.response() && key.startsWith(u'd') && key.mid(1).toInt() > 0;
}

// Returns whether the setting at `path` is about queueing or retrying. A run without either says
// nothing about that, so a change is reported as an edit that was not checked.
bool isQueueSetting(const QString &path)
{
    return path.startsWith(u"settings/destinationConnectorProperties/")
        && !path.endsWith(u"/reattachAttachments") && !path.endsWith(u"/validateResponse");
}

// Adds the parts of one connector message.
class ResultCollector
{
public:
    ResultCollector(TestResults &results, const ConnectorMessage &message, const ResultScope &scope)
        : m_results(results), m_message(message), m_scope(scope),
          m_prefix(connectorPart(message.metaDataId) + u'/')
    {}

    void collect(const ConnectorMessage &source, const ConnectorConfig *config)
    {
        add(u"status"_s, statusName(m_message.status).toLatin1());
        addErrors();
        if (m_message.encoded)
            add(u"encoded"_s, m_message.encoded->data);
        for (const QString &map : m_scope.maps)
            addMap(map, source);
        if (!m_message.isSource() && config)
            addDestination(*config);
        else if (m_message.isSource() && m_message.response)
            add(u"response"_s, m_message.response->message);
    }

private:
    void add(const QString &name, const QByteArray &value)
    {
        m_results.insert(m_prefix + name, withoutAttachmentIds(value));
    }

    void addErrors()
    {
        // The source's response error is about the connection to the sender.
        QStringList errors{m_message.processingError, m_message.postprocessorError,
                           m_message.isSource() ? QString() : m_message.responseError};
        errors.removeAll(QString());
        for (QString &error : errors)
            error = errorSummary(error);
        if (!errors.isEmpty())
            add(u"error"_s, errors.join(u'\n').toUtf8());
    }

    // Leaves out what a destination has inherited from the source.
    void addMap(const QString &name, const ConnectorMessage &source)
    {
        const ValueMap &map = mapNamed(m_message, name);
        const ValueMap &inherited = mapNamed(source, name);
        const bool inherits = !m_message.isSource() && name != u"connectorMap";
        for (auto entry = map.begin(); entry != map.end(); ++entry) {
            if (isDestinationResponse(entry.key(), entry.value()))
                continue;
            const QByteArray text = mapValueText(entry.value());
            const auto original = inherits ? inherited.find(entry.key()) : inherited.end();
            if (original == inherited.end() || mapValueText(*original) != text)
                add(name + u'/' + entry.key(), text);
        }
    }

    void addDestination(const ConnectorConfig &config)
    {
        const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                          config.transportName, config.mode);
        const QByteArray payloadKey = type ? type->payloadKey : QByteArray();
        const bool isScript =
            type && std::ranges::any_of(type->properties, [&payloadKey](const PropertySpec &spec) {
                return spec.key == payloadKey && spec.kind == PropertyKind::Script;
            });

        // The reply of a peer is an input of the test, whereas that of a script is a result. The
        // tests of version 1.3 expect none of a connector that only has the option of a script.
        const bool hasScriptReply = type && m_message.response
            && !m_message.response->message.isEmpty() && sendsByScript(*type, config.properties);
        if (hasScriptReply || (isScript && m_message.response))
            add(u"response"_s, m_message.response->message);
        // Between two versions of a channel, a new step that leaves the reply alone is no change.
        const bool isPassedOn = m_scope.settings == ResultScope::Settings::All && m_message.response
            && m_message.processedResponse
            && m_message.processedResponse->message.trimmed()
                == m_message.response->message.trimmed();
        if (m_message.processedResponse && !isPassedOn && config.responseTransformer
            && config.responseTransformer->hasEnabledStep())
            add(u"processedResponse"_s, m_message.processedResponse->message);
        if (isScript || !m_message.sent)
            return;

        const Result<PropertyTree> sent = authoring::readElement(m_message.sent->data);
        if (!sent)
            return add(u"sent"_s, m_message.sent->data);

        const PropertyTree *payload = payloadKey.isEmpty() ? nullptr : sent->find(payloadKey);
        if (payload)
            add(u"sent"_s, payload->text);
        addSettings(u"settings"_s, *sent, &config.properties, payload);
    }

    void addSettings(const QString &path, const PropertyTree &sent, const PropertyTree *configured,
                     const PropertyTree *payload)
    {
        if (&sent == payload || sent.name == "resourceIds") // No receiver sees the resources.
            return;
        const bool isWanted = m_scope.settings == ResultScope::Settings::All
            ? !isQueueSetting(path)
            : !configured || configured->text.contains('$');
        if (sent.children.empty() && isWanted)
            add(path, isEncodingAsDeclared(sent) ? QByteArray("As declared") : sent.text);
        QHash<QByteArray, int> counts;
        for (const PropertyTree &child : sent.children) {
            const int number = ++counts[child.name];
            addSettings(path + u'/' + QString::fromUtf8(child.name)
                            + (number > 1 ? u"[%1]"_s.arg(number) : QString()),
                        child, configured ? nthChild(*configured, child.name, number) : nullptr,
                        payload);
        }
    }

    static const PropertyTree *nthChild(const PropertyTree &parent, const QByteArray &name, int n)
    {
        for (const PropertyTree &child : parent.children) {
            if (child.name == name && --n == 0)
                return &child;
        }
        return nullptr;
    }

    TestResults &m_results;
    const ConnectorMessage &m_message;
    const ResultScope &m_scope;
    const QString m_prefix;
};

// A part's name has the form [message2/]connector/kind[/key].
struct PartName
{
    explicit PartName(const QString &part)
    {
        const qsizetype start = part.startsWith(u"message") ? part.indexOf(u'/') + 1 : 0;
        message = part.left(start);
        connector = part.mid(start).section(u'/', 0, 0);
        kind = part.mid(start + connector.size() + 1);
    }
    bool isSource() const { return connector == u"source"; }

    QString message;
    QString connector;
    QString kind;
};

// Most destinations pass a message on as it is, so the same contents come up several times.
class ContentComparer
{
public:
    const std::vector<authoring::ContentDifference> &compare(const QByteArray &before,
                                                             const QByteArray &after,
                                                             const TextFormat &format)
    {
        const auto [entry, isNew] = m_results.try_emplace({before, after, format.dataType.name});
        // The delimiters of records are a setting of each connector.
        if (isNew || format.kind == TextKind::Records)
            entry->second = authoring::compareContents(before, after, format);
        return entry->second;
    }

private:
    std::map<std::tuple<QByteArray, QByteArray, QString>, std::vector<authoring::ContentDifference>>
        m_results;
};

std::optional<QString> unlessEmpty(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

// A rule names a position, and the pairing by content does not know the rules. So two cases are
// decided by position. Ignored values, such as counters, may be all that has made items look added
// or moved. And after an ignored removal, another item may have slipped into the ignored position.
void reconcileWithRules(std::vector<TestDifference> &found, const QByteArray &before,
                        const QByteArray &after, const TextFormat &format, const IgnoreRules &rules)
{
    const auto isOneSided = [](const TestDifference &each) {
        return !each.expected || !each.actual;
    };
    const auto isOfPairing = [](const TestDifference &each) {
        return each.field.endsWith(u"(order)") || each.field == u"(pairing)";
    };
    if (rules.isEmpty()
        || (std::ranges::none_of(found, isOneSided) && std::ranges::none_of(found, isOfPairing)))
        return;

    const std::vector<authoring::ContentField> was = authoring::contentFields(before, format);
    const std::vector<authoring::ContentField> is = authoring::contentFields(after, format);
    const auto pathOf = [](const authoring::ContentField &field) { return field.range.path; };
    const IgnoreRules::Content content = rules.examine(after, format);
    const auto isIgnored = [&](const authoring::ContentField &field) {
        return rules.matches({found.front().part, field.name(), {}, {}}, content);
    };
    const auto differsOnlyInIgnored = [&](const auto &own, const auto &others) {
        QHash<FieldPath, QString> values;
        for (const authoring::ContentField &other : others)
            values.insert(other.range.path, other.value);
        return std::ranges::all_of(own, [&](const auto &field) {
            return field.value == values.value(field.range.path) || isIgnored(field);
        });
    };
    const bool passesByPosition = differsOnlyInIgnored(was, is) && differsOnlyInIgnored(is, was);
    const bool hasSameShape = before.isValidUtf8() && after.isValidUtf8()
        && std::ranges::equal(was, is, {}, pathOf, pathOf)
        && !std::ranges::equal(was, is, {}, &authoring::ContentField::value,
                               &authoring::ContentField::value);
    const bool passesByContent = std::ranges::all_of(found, [](const TestDifference &each) {
        return each.isIgnored || each.field == u"(pairing)";
    });

    for (TestDifference &each : found) {
        if (passesByPosition && (hasSameShape || passesByContent) && each.field != u"(line ends)")
            each.isIgnored = true;
        else if (passesByContent && !passesByPosition && isOneSided(each))
            each.isIgnored = false;
    }
}

} // namespace

TestResults resultsOf(const Message &message, const ChannelConfig &channel,
                      const ResultScope &scope)
{
    TestResults results;
    for (const ConnectorMessage &connector : message.connectorMessages) {
        ResultCollector(results, connector, scope)
            .collect(message.connectorMessages.front(), channel.connector(connector.metaDataId));
    }
    return results;
}

TextFormat partFormat(const QString &part, const QByteArray &content, const ChannelConfig &channel)
{
    const PartName name(part);
    const ConnectorConfig *connector = channel.connector(
        name.isSource() ? sourceMetaDataId : name.connector.mid(1).toInt());
    TextFormat format;
    format.direction = ContentDirection::Outbound;
    if (connector && (name.kind == u"encoded" || name.kind == u"sent"))
        format.dataType = connector->transformer.outbound;
    else if (connector && connector->responseTransformer && name.kind == u"processedResponse")
        format.dataType = connector->responseTransformer->outbound;
    format.kind = authoring::textKindOf(content, format.dataType.name);
    return format;
}

std::vector<TestDifference> compareResults(const TestResults &expected, const TestResults &actual,
                                           const ChannelConfig &channel, const IgnoreRules &rules)
{
    std::vector<TestDifference> differences;
    ContentComparer contents;
    const auto judged = [&rules](TestDifference difference,
                                 const IgnoreRules::Content &content = {}) {
        difference.isIgnored = rules.matches(difference, content);
        return difference;
    };
    for (auto was = expected.begin(); was != expected.end(); ++was) {
        const auto is = actual.find(was.key());
        if (is == actual.end()) {
            differences.push_back(judged({was.key(), {}, QString::fromUtf8(*was), {}}));
        } else if (*is != *was) {
            const TextFormat format = partFormat(was.key(), *was, channel);
            const IgnoreRules::Content content = rules.examine(*is, format);
            std::vector<TestDifference> own;
            for (const authoring::ContentDifference &found : contents.compare(*was, *is, format))
                own.push_back(judged(
                    {was.key(), found.field, unlessEmpty(found.before), unlessEmpty(found.after)},
                    content));
            reconcileWithRules(own, *was, *is, format, rules);
            std::ranges::move(own, std::back_inserter(differences));
        }
    }
    for (auto is = actual.begin(); is != actual.end(); ++is) {
        if (!expected.contains(is.key()))
            differences.push_back(judged({is.key(), {}, {}, QString::fromUtf8(*is)}));
    }

    // A cause comes before its effects.
    std::ranges::stable_sort(differences, {}, [](const TestDifference &difference) {
        return std::pair(!difference.part.endsWith(u"/status"),
                         !difference.part.startsWith(u"source/"));
    });
    return differences;
}

void removeConsequences(std::vector<TestDifference> &differences)
{
    std::vector<PartName> changed;
    for (const TestDifference &difference : differences) {
        if (!difference.isIgnored && difference.part.endsWith(u"/status")
            && PartName(difference.part).kind == u"status")
            changed.emplace_back(difference.part);
    }
    std::erase_if(differences, [&changed](const TestDifference &difference) {
        return std::ranges::any_of(changed, [&difference](const PartName &status) {
            const PartName name(difference.part);
            if (name.message != status.message)
                return false;
            if (name.connector == status.connector)
                return name.kind != u"status" && name.kind != u"error";
            return status.isSource();
        });
    });
}

} // namespace millrace
