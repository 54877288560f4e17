// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/template_values.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/model/message/response.h"
#include "engine/model/message/response_xml.h"
#include "engine/model/values/decimal_value.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"
#include "engine/model/values/script_array.h"
#include "engine/model/values/sql_date_value.h"
#include "engine/model/values/stored_object.h"
#include "engine/script/callable_object.h"
#include "engine/script/template/template_methods.h"
#include "engine/script/template/template_tools.h"
#include "engine/text/byte_order_mark.h"
#include "engine/text/java/java_hash_order.h"

#include <algorithm>
#include <variant>

namespace millrace {

namespace {

// A template object with properties but no other methods.
class PropertiesObject : public TemplateObject
{
public:
    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (!arguments.empty() || !method.startsWith("get") || method.size() < 4)
            return {};
        const std::optional<TemplateValue> value = property(method.mid(3));
        return value ? TemplateCall::done(*value) : TemplateCall();
    }

protected:
    // `name` is a property name such as "EncodedData".
    virtual std::optional<TemplateValue> property(const QByteArray &name) const = 0;
};

// A constant of Status or ContentType.
class EnumObject final : public TemplateObject
{
public:
    EnumObject(QByteArray type, QByteArray label, qint32 ordinal)
        : m_type(std::move(type)), m_label(std::move(label)), m_ordinal(ordinal)
    {}
    QByteArray className() const override { return "com.mirth.connect.userutil." + m_type; }
    QByteArray text() const override { return m_label; }
    TemplateValue data() const override { return m_label; }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "name" && arguments.empty())
            return TemplateCall::done(m_label.toUpper().replace(' ', '_'));
        if (method == "ordinal" && arguments.empty())
            return TemplateCall::done(m_ordinal);
        return {};
    }

private:
    const QByteArray m_type;
    const QByteArray m_label;
    const qint32 m_ordinal;
};

TemplateValue statusValue(MessageStatus status)
{
    const auto ordinal = std::ranges::find(allMessageStatuses, status) - allMessageStatuses.begin();
    return TemplateValue(
        std::make_shared<EnumObject>("Status", statusName(status).toLatin1(), qint32(ordinal)));
}

// Returns the number or date that a decimal or a date of java.sql stands for, and otherwise null.
TemplateValue operandOf(const Value &data)
{
    if (DecimalValue::in(data))
        return data.toText().toDouble();
    const SqlDateValue *date = SqlDateValue::in(data);
    return date ? TemplateValue(TemplateDate{date->date().time}) : TemplateValue();
}

// The data of such a value, without the object and its methods.
class PrintedObject final : public TemplateObject
{
public:
    explicit PrintedObject(Value data) : m_data(std::move(data)) {}

    QByteArray className() const override
    {
        return DecimalValue::in(m_data) ? "java.math.BigDecimal" : "java.util.Date";
    }
    QByteArray text() const override { return m_data.toText().toUtf8(); }
    TemplateValue data() const override { return operandOf(m_data); }
    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        return method == "toString" && arguments.empty() ? TemplateCall::done(text())
                                                         : TemplateCall();
    }

private:
    const Value m_data;
};

// The text that the database has kept of an object. It has the methods of a string.
class TextOfObject final : public TemplateObject
{
public:
    explicit TextOfObject(const QString &text) : m_text(text) {}

    QByteArray className() const override { return m_text.className(); }
    QByteArray text() const override { return m_text.text(); }
    TemplateValue data() const override { return m_text; }
    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        const TemplateCall result = callMethod(m_text, method, arguments);
        if (result.outcome != TemplateCall::Outcome::NoSuchMethod)
            return result;
        return TemplateCall::unsupported(
            u"the message was read back from the database, which keeps only the text of this "
            "object. Put the result into the map instead, and reprocess the message"_s);
    }

private:
    const TemplateValue m_text;
};

// A Java object other than a collection, whose methods run in a script runtime.
class JavaObject final : public TemplateObject
{
public:
    JavaObject(Value value, Value data, const CallableObject &object)
        : m_value(std::move(value)), m_data(std::move(data)), m_object(object)
    {}

    // Returns null unless `value` is such an object.
    static std::shared_ptr<JavaObject> of(const Value &value, const Value &data)
    {
        const auto *callable = dynamic_cast<const CallableObject *>(LiveObject::in(value));
        if (!callable)
            return nullptr;
        const auto object = std::make_shared<JavaObject>(value, data, *callable);
        // An object with only private fields has the data of {}.
        const auto *held = data.get<std::shared_ptr<const ScriptObject>>();
        const auto *record = held ? dynamic_cast<const ScriptRecord *>(held->get()) : nullptr;
        const bool isOpaque = record
            && (*record->members().get<std::shared_ptr<const ValueObject>>())->empty();
        return !object->data().isNull() || (isOpaque && !object->className().isEmpty()) ? object
                                                                                        : nullptr;
    }

    QByteArray className() const override { return textOfCall("getClass").value_or(QByteArray()); }
    QByteArray text() const override
    {
        const TemplateValue plain = data();
        return plain.get<QByteArray>() ? plain.text()
                                       : textOfCall("toString").value_or(plain.text());
    }
    TemplateValue data() const override
    {
        return m_data.get<QString>() || m_data.get<DateValue>() ? toTemplateValue(m_data)
                                                                : operandOf(m_data);
    }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "getClass")
            return {};
        ValueList values;
        for (const TemplateValue &argument : arguments) {
            const std::optional<Value> value = std::visit(ToArgument(), argument.variant());
            if (!value)
                return TemplateCall::unsupported(
                    u"a template cannot pass a %1"_s.arg(QString::fromUtf8(argument.className())));
            values.push_back(*value);
        }
        const Result<std::optional<Value>> result = m_object.call(method, values);
        if (result)
            return *result ? TemplateCall::done(toTemplateValue(**result)) : TemplateCall();
        return result.error().code == ErrorCode::Script
            ? TemplateCall::failed(result.error().message)
            : TemplateCall::unsupported(result.error().message);
    }

private:
    struct ToArgument
    {
        using Argument = std::optional<Value>;
        Argument operator()(std::monostate) const { return Value(); }
        Argument operator()(const QByteArray &v) const { return Value(stringWithByteOrderMark(v)); }
        Argument operator()(TemplateDate v) const { return Value(DateValue{v.time}); }
        Argument operator()(const std::shared_ptr<TemplateList> &) const { return std::nullopt; }
        Argument operator()(const std::shared_ptr<TemplateMap> &) const { return std::nullopt; }
        Argument operator()(const std::shared_ptr<TemplateObject> &v) const
        {
            const auto *object = dynamic_cast<const JavaObject *>(v.get());
            return object ? Argument(object->m_value) : std::nullopt;
        }
        Argument operator()(const auto &plain) const { return Value(plain); }
    };

    std::optional<QByteArray> textOfCall(const QByteArray &method) const
    {
        const Result<std::optional<Value>> result = m_object.call(method, {});
        if (Budget *budget = Budget::current(); budget && !result) {
            budget->fail(u"A template cannot be rendered: "_s + result.error().message);
            Budget::check();
        }
        return result && *result ? std::optional((*result)->toText().toUtf8()) : std::nullopt;
    }

    const Value m_value; // Keeps m_object alive.
    const Value m_data;
    const CallableObject &m_object;
};

class ContentObject final : public PropertiesObject
{
public:
    ContentObject(const ConnectorMessage &message, Content content, TemplateValue type)
        : m_message(message), m_content(std::move(content)), m_type(std::move(type))
    {}
    QByteArray className() const override
    {
        return "com.mirth.connect.userutil.ImmutableMessageContent";
    }

protected:
    std::optional<TemplateValue> property(const QByteArray &name) const override
    {
        if (name == "Content")
            return TemplateValue(m_content.data);
        if (name == "DataType")
            return TemplateValue(m_content.dataType);
        if (name == "ContentType")
            return m_type;
        if (name == "MessageId")
            return TemplateValue(m_message.messageId);
        if (name == "MetaDataId")
            return TemplateValue(qint32(m_message.metaDataId));
        return std::nullopt;
    }

private:
    const ConnectorMessage &m_message;
    const Content m_content;
    const TemplateValue m_type;
};

// Returns a copy of `values` whose keys are in the order of a java.util.HashMap.
TemplateValue toHashMap(const ValueMap &values)
{
    const QStringList keys = inJavaHashOrder(values.keys());
    auto map = std::make_shared<TemplateMap>();
    for (const QString &key : keys)
        map->put(key, toTemplateValue(values.value(key)));
    return map;
}

struct ContentStage
{
    QByteArrayView name;
    const char *label;
    qint32 ordinal;
    std::optional<Content> (*of)(const ConnectorMessage &);
};

std::optional<Content> responseContent(const std::optional<Response> &response,
                                       const QString &dataType)
{
    return response ? std::optional(Content{responseXml(*response), dataType}) : std::nullopt;
}

constexpr ContentStage contentStages[] = {
    {"Raw", "Raw", 0, [](const ConnectorMessage &m) { return m.raw; }},
    {"ProcessedRaw", "Processed Raw", 1, [](const ConnectorMessage &m) { return m.processedRaw; }},
    {"Transformed", "Transformed", 2,
     [](const ConnectorMessage &m) { return m.transformedContent(); }},
    {"Encoded", "Encoded", 3, [](const ConnectorMessage &m) { return m.encoded; }},
    {"Response", "Response", 5,
     [](const ConnectorMessage &m) { return responseContent(m.response, m.responseDataType); }},
    {"ResponseTransformed", "Response Transformed", 6,
     [](const ConnectorMessage &m) { return m.responseTransformed; }},
    {"ProcessedResponse", "Processed Response", 7,
     [](const ConnectorMessage &m) {
         return responseContent(m.processedResponse, m.processedResponseDataType);
     }},
};

class MessageObject final : public PropertiesObject
{
public:
    MessageObject(const ConnectorMessage &message, QString serverId)
        : m_message(message), m_serverId(std::move(serverId))
    {}
    QByteArray className() const override
    {
        return "com.mirth.connect.userutil.ImmutableConnectorMessage";
    }
    QByteArray text() const override
    {
        return u"message %1-%2 (%3)"_s.arg(m_message.messageId)
            .arg(m_message.metaDataId)
            .arg(statusName(status()))
            .toUtf8();
    }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if ((method != "getMessageContent" && method != "getContent") || arguments.size() != 1)
            return PropertiesObject::call(method, arguments);
        // Velocity converts the name of a constant to the constant.
        const QByteArray name = arguments[0].text().replace('_', "").replace(' ', "");
        for (const ContentStage &stage : contentStages) {
            if (stage.name.compare(name, Qt::CaseInsensitive) == 0)
                return TemplateCall::done(contentObject(stage));
        }
        return TemplateCall::done({});
    }

protected:
    std::optional<TemplateValue> property(const QByteArray &name) const override
    {
        const ConnectorMessage &m = m_message;
        if (name == "MessageId")
            return TemplateValue(m.messageId);
        if (name == "MetaDataId")
            return TemplateValue(qint32(m.metaDataId));
        if (name == "ChannelId")
            return TemplateValue(m.channelId);
        if (name == "ChannelName")
            return TemplateValue(m.channelName);
        if (name == "ConnectorName")
            return TemplateValue(m.connectorName);
        if (name == "ServerId")
            return textOrNull(m_serverId);
        if (name == "ReceivedDate")
            return calendar(m.receivedDate);
        if (name == "SendDate")
            return calendar(m.sendDate);
        if (name == "ResponseDate")
            return calendar(m.responseDate);
        if (name == "SourceMap")
            return toHashMap(m.sourceMap);
        if (name == "ConnectorMap")
            return toHashMap(m.connectorMap);
        if (name == "ChannelMap")
            return toHashMap(m.channelMap);
        if (name == "ResponseMap")
            return toHashMap(m.responseMap);
        if (name == "ProcessingError")
            return textOrNull(m.processingError);
        if (name == "PostProcessorError")
            return textOrNull(m.postprocessorError);
        if (name == "ResponseError")
            return textOrNull(m.responseError);
        if (name == "ResponseData")
            return m.response ? toTemplateValue(Value(*m.response)) : TemplateValue();
        if (name == "ProcessedResponseData")
            return m.processedResponse ? toTemplateValue(Value(*m.processedResponse))
                                       : TemplateValue();
        if (name == "SendAttempts")
            return TemplateValue(qint32(m.sendAttempts));
        if (name == "Status")
            return statusValue(status());
        if (name == "PatientId") // OIE lacks this one.
            return TemplateValue(m.encoded ? patientIdOf(m.encoded->data).toByteArray()
                                           : QByteArray(""));
        if (name == "DestinationIdMap" || name == "DestinationNameMap")
            return TemplateValue(); // OIE gives these only to scripts.
        return ofContent(name);
    }

private:
    static TemplateValue textOrNull(const QString &text)
    {
        return text.isEmpty() ? TemplateValue() : TemplateValue(text);
    }

    static TemplateValue calendar(Timestamp time)
    {
        return time == 0 ? TemplateValue() : templateCalendar(time);
    }

    // QUEUED while sending, as in OIE.
    MessageStatus status() const
    {
        return m_message.status == MessageStatus::Received ? MessageStatus::Queued
                                                           : m_message.status;
    }

    TemplateValue contentObject(const ContentStage &stage) const
    {
        const std::optional<Content> content = stage.of(m_message);
        if (!content)
            return {};
        const TemplateValue type(
            std::make_shared<EnumObject>("ContentType", stage.label, stage.ordinal));
        return TemplateValue(std::make_shared<ContentObject>(m_message, *content, type));
    }

    // Returns a content object for a name such as "Raw", and its text for "RawData".
    std::optional<TemplateValue> ofContent(const QByteArray &name) const
    {
        const bool isText = name.endsWith("Data");
        for (const ContentStage &stage : contentStages) {
            if (QByteArrayView(name).chopped(isText ? 4 : 0) != stage.name)
                continue;
            if (!isText)
                return contentObject(stage);
            const std::optional<Content> content = stage.of(m_message);
            return content ? TemplateValue(content->data) : TemplateValue();
        }
        return std::nullopt;
    }

    const ConnectorMessage &m_message;
    const QString m_serverId;
};

class ResponseObject final : public PropertiesObject
{
public:
    explicit ResponseObject(std::shared_ptr<const Response> response)
        : m_response(std::move(response))
    {}
    QByteArray className() const override { return "com.mirth.connect.userutil.Response"; }
    QByteArray text() const override
    {
        const QString &detail = m_response->statusMessage;
        return QString(statusName(m_response->status)
                       + (detail.isEmpty() ? QString() : u": "_s + detail))
            .toUtf8();
    }

protected:
    std::optional<TemplateValue> property(const QByteArray &name) const override
    {
        if (name == "Message")
            return TemplateValue(m_response->message);
        if (name == "Status")
            return statusValue(m_response->status);
        if (name == "StatusMessage")
            return nullable(m_response->statusMessage);
        if (name == "Error")
            return nullable(m_response->error);
        return std::nullopt;
    }

private:
    static TemplateValue nullable(const QString &text)
    {
        return text.isNull() ? TemplateValue() : TemplateValue(text);
    }

    std::shared_ptr<const Response> m_response;
};

class MultiMapObject final : public TemplateObject
{
public:
    explicit MultiMapObject(const MultiMap &map)
        : m_map(map), m_noun(map.kind() == MultiMap::Kind::Headers ? "Header" : "Parameter")
    {}
    QByteArray className() const override
    {
        return "com.mirth.connect.userutil.Message" + m_noun + 's';
    }
    QByteArray text() const override { return m_map.text().toUtf8(); }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "getKeys" && arguments.empty())
            return TemplateCall::done(toTemplateValue(Value(m_map.names())));
        if (arguments.size() != 1)
            return {};
        const Value values = m_map.values(QString::fromUtf8(arguments.front().text()));
        const QByteArray getter = "get" + m_noun;
        if (method == "contains")
            return TemplateCall::done(TemplateValue(!values.isNull()));
        if (method == QByteArray(getter + "List"))
            return TemplateCall::done(toTemplateValue(values));
        if (method != getter && method != "get")
            return {};
        const ValueList *list = values.list();
        return TemplateCall::done(
            toTemplateValue(list && !list->empty() ? list->front() : Value()));
    }

private:
    const MultiMap m_map;
    const QByteArray m_noun;
};

TemplateValue toTemplateList(const ValueList &values, TemplateList::Kind kind)
{
    auto list = std::make_shared<TemplateList>();
    list->kind = kind;
    list->items.reserve(values.size());
    for (const Value &item : values)
        list->items.push_back(toTemplateValue(item));
    return list;
}

TemplateValue toTemplateMap(const ValueObject &values, TemplateMap::Kind kind)
{
    auto map = std::make_shared<TemplateMap>();
    map->kind = kind;
    for (const auto &[key, item] : values)
        map->put(key, toTemplateValue(item));
    return map;
}

struct ToTemplate
{
    TemplateValue operator()(std::monostate) const { return {}; }
    TemplateValue operator()(const QByteArray &v) const { return v.toBase64(); }
    TemplateValue operator()(DateValue v) const { return TemplateDate{v.time}; }
    TemplateValue operator()(const std::shared_ptr<const Response> &v) const
    {
        return std::shared_ptr<TemplateObject>(std::make_shared<ResponseObject>(v));
    }
    TemplateValue operator()(const std::shared_ptr<const ValueList> &v) const
    {
        return toTemplateList(*v, TemplateList::Kind::Java);
    }
    TemplateValue operator()(const std::shared_ptr<const ValueObject> &v) const
    {
        return toTemplateMap(*v, TemplateMap::Kind::Java);
    }
    TemplateValue operator()(const std::shared_ptr<const ScriptObject> &v) const
    {
        if (const auto *map = dynamic_cast<const MultiMap *>(v.get()))
            return std::shared_ptr<TemplateObject>(std::make_shared<MultiMapObject>(*map));
        if (!operandOf(v).isNull())
            return std::shared_ptr<TemplateObject>(std::make_shared<PrintedObject>(v));
        return v->text();
    }
    TemplateValue operator()(const auto &plain) const { return plain; }
};

TemplateValue templateValueOf(const Value &value, const Value &data)
{
    if (const StoredObject *stored = StoredObject::in(value)) {
        if (const QString *text = stored->content().get<QString>())
            return std::shared_ptr<TemplateObject>(std::make_shared<TextOfObject>(*text));
        return toTemplateValue(stored->content());
    }
    if (const std::shared_ptr<TemplateObject> object = JavaObject::of(value, data))
        return object;
    const ScriptContainer *container = ScriptContainer::in(data);
    if (!container)
        return std::visit(ToTemplate(), data.variant());

    // Only the run that has put the object into its map knows where the numbers came from.
    const ScriptContainer *asPut = ScriptContainer::in(LiveObject::dataOf(value));
    const Value content = container->contentWith((asPut ? asPut : container)->wholeNumbers());
    if (const ValueList *items = content.list())
        return toTemplateList(*items, TemplateList::Kind::JavaScript);
    return toTemplateMap(**content.get<std::shared_ptr<const ValueObject>>(),
                         TemplateMap::Kind::JavaScript);
}

} // namespace

TemplateValue toTemplateValue(const Value &value)
{
    return templateValueOf(value, LiveObject::dataOf(value));
}

TemplateValue currentTemplateValue(const Value &entry)
{
    const LiveObject *object = LiveObject::in(entry);
    return templateValueOf(entry, object ? object->currentData() : entry);
}

TemplateValue messageTemplateValue(const ConnectorMessage &message, const QString &serverId)
{
    return std::shared_ptr<TemplateObject>(std::make_shared<MessageObject>(message, serverId));
}

} // namespace millrace
