// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/message_results.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/content/content_pieces.h"
#include "engine/authoring/content/field_comparison.h"
#include "engine/authoring/documents.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/preview/simulated_connectors.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/settings/encoding_setting.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <deque>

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
        // If the payload is the Encoded content, one copy of it is enough.
        if (payload && m_message.encoded && payload->text == m_message.encoded->data)
            add(u"sent"_s, m_message.encoded->data);
        else if (payload)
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

// The differences of one part; see compareResults().
class PartDifferences
{
public:
    explicit PartDifferences(const DifferenceClass &classOf) : m_classOf(classOf) {}

    void add(TestDifference difference)
    {
        constexpr size_t alwaysDescribed = 500;
        if (!m_classOf || list.size() < alwaysDescribed)
            return list.push_back(std::move(difference));

        // The names of JSON members can be data. "(order)" and the like must stay apart.
        constexpr size_t maxKinds = 1000;
        Kind kind{effectField(difference), m_classOf(difference), difference.isIgnored,
                  difference.expected.has_value(), difference.actual.has_value()};
        if (m_counters.size() >= maxKinds && !m_counters.contains(kind)) {
            QString &field = std::get<0>(kind);
            field = field.endsWith(u')') ? field.mid(field.lastIndexOf(u'(')) : QString();
        }

        const auto [counter, isNew] = m_counters.try_emplace(std::move(kind), list.size());
        if (isNew)
            list.push_back(std::move(difference));
        else
            ++list[counter->second].count;
    }

    std::vector<TestDifference> list;

private:
    using Kind = std::tuple<QString, QString, bool, bool, bool>;

    const DifferenceClass &m_classOf;
    std::map<Kind, size_t> m_counters; // Indexes of `list`.
};

// Which value a content has at which position, as hashes.
class FieldDigest
{
public:
    FieldDigest(const QByteArray &content, const TextFormat &format)
    {
        authoring::forEachField(content, format, [this](const authoring::ContentField &field) {
            shape = qHashMulti(shape, field.range.path);
            values = qHashMulti(values, field.value);
            if (!field.value.isEmpty())
                m_filled.emplace_back(qHash(field.range.path), qHash(field.value));
        });
        std::ranges::sort(m_filled);
    }

    // An empty field equals a missing one.
    bool has(const authoring::ContentField &field) const
    {
        const auto found = std::ranges::equal_range(m_filled, qHash(field.range.path), {},
                                                    &std::pair<size_t, size_t>::first);
        if (field.value.isEmpty())
            return found.empty();
        const size_t value = qHash(field.value);
        return !found.empty() && found.front().second == value && found.back().second == value;
    }

    size_t shape = 0; // Of all paths, in their order.
    size_t values = 0; // Likewise.

private:
    std::deque<std::pair<size_t, size_t>> m_filled;
};

std::optional<QString> unlessEmpty(const QString &text)
{
    return text.isEmpty() ? std::nullopt : std::optional(text);
}

// A rule names a position, and the pairing by content does not know the rules. So two cases are
// decided by position. Ignored values, such as counters, may be all that has made items look added
// or moved. And after an ignored removal, another item may have slipped into the ignored position.
void reconcileWithRules(std::vector<TestDifference> &found, const QByteArray &before,
                        const QByteArray &after, const IgnoreRules::Content &content,
                        const IgnoreRules &rules)
{
    const TextFormat &format = content.format;
    const auto isOneSided = [](const TestDifference &each) {
        return !each.expected || !each.actual;
    };
    const auto isOfPairing = [](const TestDifference &each) {
        return each.field.endsWith(u"(order)") || each.field == u"(pairing)";
    };
    if (rules.isEmpty()
        || (std::ranges::none_of(found, isOneSided) && std::ranges::none_of(found, isOfPairing)))
        return;

    const FieldDigest was(before, format);
    const FieldDigest is(after, format);
    bool passesByPosition = true;
    const auto compareByPosition = [&](const QByteArray &own, const FieldDigest &other) {
        authoring::forEachField(own, format, [&](const authoring::ContentField &field) {
            passesByPosition = passesByPosition
                && (other.has(field)
                    || rules.matches({found.front().part, field.name(), {}, {}}, content));
        });
    };
    compareByPosition(before, is);
    if (passesByPosition)
        compareByPosition(after, was);
    const bool hasSameShape = before.isValidUtf8() && after.isValidUtf8() && was.shape == is.shape
        && was.values != is.values;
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

// Returns the differences of the part `first` and of each later one that has the same two contents,
// as most destinations pass a message on as it is.
std::map<QString, std::vector<TestDifference>> compareLikeParts(
    TestResults::const_iterator first, const TestResults &expected, const TestResults &actual,
    const ChannelConfig &channel, const IgnoreRules &rules, const DifferenceClass &classOf)
{
    const QByteArray &before = *first;
    const QByteArray after = actual.value(first.key());
    const TextFormat format = partFormat(first.key(), before, channel);
    std::map<QString, PartDifferences> parts;
    for (auto part = first; part != expected.end(); ++part) {
        if (*part != before || !actual.contains(part.key()) || actual.value(part.key()) != after)
            continue;
        // The delimiters of records are a setting of each connector.
        const DataTypeConfig type = partFormat(part.key(), before, channel).dataType;
        if (type.name == format.dataType.name
            && (format.kind != TextKind::Records || type.properties == format.dataType.properties))
            parts.try_emplace(part.key(), classOf);
    }

    const IgnoreRules::Content content = rules.examine(after, format);
    authoring::forEachDifference(before, after, format, [&](const auto &found) {
        for (auto &[part, differences] : parts) {
            TestDifference difference{part, found.field, unlessEmpty(found.before),
                                      unlessEmpty(found.after)};
            difference.isIgnored = rules.matches(difference, content);
            differences.add(std::move(difference));
        }
    });

    std::map<QString, std::vector<TestDifference>> lists;
    for (auto &[part, differences] : parts) {
        reconcileWithRules(differences.list, before, after, content, rules);
        lists[part] = std::move(differences.list);
    }
    return lists;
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
                                           const ChannelConfig &channel, const IgnoreRules &rules,
                                           const DifferenceClass &classOf)
{
    std::vector<TestDifference> differences;
    std::map<QString, std::vector<TestDifference>> compared;
    const auto judged = [&rules](TestDifference difference) {
        difference.isIgnored = rules.matches(difference);
        return difference;
    };
    for (auto was = expected.begin(); was != expected.end(); ++was) {
        const auto is = actual.find(was.key());
        if (is == actual.end()) {
            differences.push_back(judged({was.key(), {}, QString::fromUtf8(*was), {}}));
        } else if (*is != *was) {
            if (!compared.contains(was.key()))
                compared.merge(compareLikeParts(was, expected, actual, channel, rules, classOf));
            std::ranges::move(compared[was.key()], std::back_inserter(differences));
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
