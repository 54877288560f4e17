// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/template_values.h"

#include "engine/base/literals.h"
#include "engine/model/live_object.h"
#include "engine/model/multi_map.h"
#include "engine/model/response.h"
#include "engine/script/script_array.h"
#include "engine/text/java_hash_order.h"

#include <QDateTime>

#include <algorithm>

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

class CalendarObject final : public TemplateObject
{
public:
    explicit CalendarObject(Timestamp time) : m_time(time) {}
    QByteArray className() const override { return "java.util.GregorianCalendar"; }
    QByteArray text() const override { return TemplateValue(TemplateDate{m_time}).text(); }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "getTime" && arguments.empty())
            return TemplateCall::done(TemplateDate{m_time});
        if (method == "getTimeInMillis" && arguments.empty())
            return TemplateCall::done(qint64(m_time));
        if (method != "get" || arguments.size() != 1 || !arguments[0].get<qint32>())
            return {};
        const QDateTime local = QDateTime::fromMSecsSinceEpoch(m_time);
        switch (const qint32 field = *arguments[0].get<qint32>()) { // Calendar's constants
        case 1: return TemplateCall::done(local.date().year());
        case 2: return TemplateCall::done(local.date().month() - 1);
        case 5: return TemplateCall::done(local.date().day());
        case 6: return TemplateCall::done(local.date().dayOfYear());
        case 7: return TemplateCall::done(local.date().dayOfWeek() % 7 + 1);
        case 11: return TemplateCall::done(local.time().hour());
        case 12: return TemplateCall::done(local.time().minute());
        case 13: return TemplateCall::done(local.time().second());
        case 14: return TemplateCall::done(local.time().msec());
        default:
            return TemplateCall::failed(
                u"java.util.Calendar.get(%1) is not supported"_s.arg(field));
        }
    }

private:
    const Timestamp m_time;
};

class ContentObject final : public PropertiesObject
{
public:
    ContentObject(const ConnectorMessage &message, Content content, QByteArray type)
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
            return TemplateValue(m_type);
        if (name == "MessageId")
            return TemplateValue(m_message.messageId);
        if (name == "MetaDataId")
            return TemplateValue(qint32(m_message.metaDataId));
        return std::nullopt;
    }

private:
    const ConnectorMessage &m_message;
    const Content m_content;
    const QByteArray m_type;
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

class MessageObject final : public PropertiesObject
{
public:
    MessageObject(const ConnectorMessage &message, QString serverId)
        : m_message(message), m_serverId(std::move(serverId))
    {}
    QByteArray className() const override
    {
        return "com.mirth.connect.userutil.ValueReplacerConnectorMessage";
    }

protected:
    std::optional<TemplateValue> property(const QByteArray &name) const override
    {
        const ConnectorMessage &m = m_message;
        if (name == "MessageId" || name == "Id")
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
        if (name == "Status") // QUEUED while sending, as in OIE.
            return TemplateValue(
                statusName(m.status == MessageStatus::Received ? MessageStatus::Queued : m.status));
        if (std::optional<TemplateValue> value = ofContent(name))
            return value;
        return ofMetaData(name);
    }

private:
    static TemplateValue textOrNull(const QString &text)
    {
        return text.isEmpty() ? TemplateValue() : TemplateValue(text);
    }

    static TemplateValue calendar(Timestamp time)
    {
        return time == 0 ? TemplateValue() : TemplateValue(std::make_shared<CalendarObject>(time));
    }

    // Returns a content object for a name such as "Raw", and its text for "RawData".
    std::optional<TemplateValue> ofContent(const QByteArray &name) const
    {
        static constexpr struct
        {
            QByteArrayView name;
            const char *type;
            std::optional<Content> ConnectorMessage::*member;
        } stages[] = {
            {"Encoded", "Encoded", &ConnectorMessage::encoded},
            {"Raw", "Raw", &ConnectorMessage::raw},
            {"Transformed", "Transformed", &ConnectorMessage::transformed},
            {"ProcessedRaw", "Processed Raw", &ConnectorMessage::processedRaw},
            {"ResponseTransformed", "Response Transformed", &ConnectorMessage::responseTransformed},
        };
        const bool isText = name.endsWith("Data");
        for (const auto &stage : stages) {
            if (QByteArrayView(name).chopped(isText ? 4 : 0) != stage.name)
                continue;
            const std::optional<Content> &content = m_message.*stage.member;
            if (!content)
                return TemplateValue();
            if (isText)
                return TemplateValue(content->data);
            return TemplateValue(std::make_shared<ContentObject>(m_message, *content, stage.type));
        }
        return std::nullopt;
    }

    // Returns metadata extracted by the data type; missing values are empty.
    std::optional<TemplateValue> ofMetaData(const QByteArray &name) const
    {
        if (name != "Source" && name != "Type" && name != "Version")
            return std::nullopt;
        const Value value = m_message.connectorMap.value(u"mirth_"_s
                                                         + QString::fromLatin1(name.toLower()));
        return TemplateValue(value.isNull() ? QString() : value.toText());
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
    QByteArray text() const override { return m_response->message; }

protected:
    std::optional<TemplateValue> property(const QByteArray &name) const override
    {
        if (name == "Message")
            return TemplateValue(m_response->message);
        if (name == "Status")
            return TemplateValue(statusName(m_response->status));
        if (name == "StatusMessage")
            return TemplateValue(m_response->statusMessage);
        if (name == "Error")
            return TemplateValue(m_response->error);
        return std::nullopt;
    }

private:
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
        if (const auto *array = dynamic_cast<const ScriptArray *>(v.get()))
            return toTemplateList(*array->items().list(), TemplateList::Kind::JavaScript);
        if (const auto *record = dynamic_cast<const ScriptRecord *>(v.get()))
            return toTemplateMap(**record->members().get<std::shared_ptr<const ValueObject>>(),
                                 TemplateMap::Kind::JavaScript);
        if (const auto *map = dynamic_cast<const MultiMap *>(v.get()))
            return std::shared_ptr<TemplateObject>(std::make_shared<MultiMapObject>(*map));
        return v->text();
    }
    TemplateValue operator()(const auto &plain) const { return plain; }
};

} // namespace

TemplateValue toTemplateValue(const Value &value)
{
    return std::visit(ToTemplate(), LiveObject::dataOf(value).variant());
}

TemplateValue messageTemplateValue(const ConnectorMessage &message, const QString &serverId)
{
    return std::shared_ptr<TemplateObject>(std::make_shared<MessageObject>(message, serverId));
}

} // namespace millrace
