// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/message_object.h"

#include "engine/base/literals.h"
#include "engine/model/message/message.h"
#include "engine/model/message/response_xml.h"
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/js/java_box.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/map_object.h"
#include "engine/script/realm/response_object.h"
#include "engine/script/realm/values.h"

namespace millrace {

namespace {

struct View
{
    quint64 run = 0; // the run it belongs to
    const ConnectorMessage *connectorMessage = nullptr;
    const Message *message = nullptr;
    std::unique_ptr<ConnectorMessage> merged = {}; // If set, `connectorMessage` points to it.
};

struct Classes
{
    JSClassID connectorMessage = 0;
    JSClassID message = 0;
    Classes()
    {
        JS_NewClassID(&connectorMessage);
        JS_NewClassID(&message);
    }
};

const Classes &classes()
{
    static const Classes ids;
    return ids;
}

void finalizeView(JSRuntime *, JSValue value)
{
    JSClassID id = 0;
    delete static_cast<View *>(JS_GetAnyOpaque(value, &id));
}

JSValue newView(JSContext *context, JSClassID classId, const ConnectorMessage *connectorMessage,
                const Message *message)
{
    const JSValue object = JS_NewObjectClass(context, int(classId));
    if (!JS_IsException(object))
        JS_SetOpaque(object, new View{Host::of(context).runNumber(), connectorMessage, message});
    return object;
}

const View *view(JSContext *context, JSValueConst self, JSClassID classId)
{
    const auto *v = static_cast<const View *>(JS_GetOpaque2(context, self, classId));
    if (v && v->run != Host::of(context).runNumber()) {
        JS_ThrowTypeError(context, "this message belongs to a run that is over");
        return nullptr;
    }
    return v;
}

JSValue javaInteger(JSContext *context, int number)
{
    return newJavaBox(context, JavaKind::Integer, JS_NewInt32(context, number));
}

JSValue calendar(JSContext *context, Timestamp time)
{
    if (time == 0)
        return JS_NULL;
    JSValueConst arguments[] = {JS_NewInt64(context, time)};
    return JS_Call(context, Host::of(context).helper(HostHelper::Calendar), JS_UNDEFINED, 1,
                   arguments);
}

JSValue contentText(JSContext *context, const std::optional<Content> &content)
{
    return content ? newJavaString(context, content->data) : JS_NULL;
}

// Creates the ImmutableMessageContent of `owner`. Takes ownership of `content`, which is a string.
// `type` names a constant of ContentType.
JSValue contentObject(JSContext *context, JSValueConst owner, const char *type, JSValue content,
                      const QString &dataType)
{
    const js::Owned owned(context, content);
    const js::Owned typeName(context, JS_NewString(context, type));
    const js::Owned dataTypeName(context, js::newString(context, dataType));
    if (owned.isException() || typeName.isException() || dataTypeName.isException())
        return JS_EXCEPTION;
    JSValueConst arguments[] = {owner, typeName, owned, dataTypeName};
    return JS_Call(context, Host::of(context).helper(HostHelper::MessageContent), JS_UNDEFINED, 4,
                   arguments);
}

JSValue responseOrNull(JSContext *context, const std::optional<Response> &response)
{
    return response ? newResponseObject(context, *response) : JS_NULL;
}

enum class Item {
    MessageId,
    MetaDataId,
    ChannelId,
    ChannelName,
    ConnectorName,
    Status,
    SendAttempts,
    OrderId,
    ChainId,
    ReceivedDate,
    SendDate,
    ResponseDate,
    RawData,
    ProcessedRawData,
    TransformedData,
    EncodedData,
    ResponseData,
    ResponseTransformedData,
    Raw,
    ProcessedRaw,
    Transformed,
    Encoded,
    Sent,
    Response,
    ResponseTransformed,
    ProcessedResponse,
    ProcessedResponseData,
    SourceMap,
    ConnectorMap,
    ChannelMap,
    ResponseMap,
    ProcessingError,
    PostprocessorError,
    ResponseError,
    ErrorCode,
};

JSValue connectorMap(JSContext *context, const ConnectorMessage &message, MapKind kind,
                     const ValueMap &values)
{
    // For the current message, expose the live maps instead of the message's copies.
    Host &host = Host::of(context);
    if (host.run()->context->connectorMessage == &message && !JS_IsUndefined(host.map(kind)))
        return JS_DupValue(context, host.map(kind));
    // In a postprocessor, the source has the responses of all destinations.
    const ScriptContext &run = *host.run()->context;
    if (kind == MapKind::Response && run.message && run.maps.response && message.isSource()) {
        storeLiveValues(host, LiveValues::Keep);
        return newMapView(context, *run.maps.response);
    }
    return newMapView(context, values);
}

JSValue errorText(JSContext *context, const QString &text)
{
    return text.isEmpty() ? JS_NULL : newJavaString(context, text.toUtf8());
}

// While it sends a message, OIE calls it QUEUED, and has not counted the attempt yet.
bool isBeingSent(JSContext *context, const ConnectorMessage &message)
{
    const HostRun &run = *Host::of(context).run();
    return run.stage == ScriptStage::Writer && run.context->connectorMessage == &message
        && message.sendAttempts > 0;
}

MessageStatus statusForScript(JSContext *context, const View &view)
{
    if (view.merged)
        e4x::noteDifference(context, "oie-missing-value/status"_code);
    return isBeingSent(context, *view.connectorMessage) ? MessageStatus::Queued
                                                        : view.connectorMessage->status;
}

JSValue getItem(JSContext *context, JSValueConst self, int, JSValueConst *, int item)
{
    const View *v = view(context, self, classes().connectorMessage);
    if (!v)
        return JS_EXCEPTION;

    const ConnectorMessage &m = *v->connectorMessage;
    const auto stage = [&](const char *type, const std::optional<Content> &content) {
        return content
            ? contentObject(context, self, type, contentText(context, content), content->dataType)
            : JS_NULL;
    };

    const auto responseStage = [&](const char *type, const std::optional<Response> &response,
                                   const QString &dataType) {
        return response ? contentObject(context, self, type,
                                        newJavaString(context, responseXml(*response)), dataType)
                        : JS_NULL;
    };

    switch (Item(item)) {
    case Item::MessageId: return JS_NewInt64(context, m.messageId);
    case Item::MetaDataId: return JS_NewInt32(context, m.metaDataId);
    case Item::ChannelId: return newJavaString(context, m.channelId.toUtf8());
    case Item::ChannelName:
        if (v->merged)
            e4x::noteDifference(context, "oie-missing-value/merged-name"_code);
        return newJavaString(context, m.channelName.toUtf8());
    case Item::ConnectorName:
        return v->merged ? JS_NULL : newJavaString(context, m.connectorName.toUtf8());
    case Item::Status:
        return JS_DupValue(context, Host::of(context).status(statusForScript(context, *v)));
    case Item::SendAttempts:
        return JS_NewInt32(context, m.sendAttempts - (isBeingSent(context, m) ? 1 : 0));
    case Item::OrderId: return javaInteger(context, m.orderId);
    case Item::ChainId: return javaInteger(context, m.chainId);
    case Item::ReceivedDate: return calendar(context, m.receivedDate);
    case Item::SendDate: return calendar(context, m.sendDate);
    case Item::ResponseDate: return calendar(context, m.responseDate);
    case Item::RawData: return contentText(context, m.raw);
    case Item::ProcessedRawData: return contentText(context, m.processedRaw);
    case Item::TransformedData: return contentText(context, m.transformedContent());
    case Item::EncodedData: return contentText(context, m.encoded);
    case Item::ResponseTransformedData: return contentText(context, m.responseTransformed);
    case Item::Raw: return stage("RAW", m.raw);
    case Item::ProcessedRaw: return stage("PROCESSED_RAW", m.processedRaw);
    case Item::Transformed: return stage("TRANSFORMED", m.transformedContent());
    case Item::Encoded: return stage("ENCODED", m.encoded);
    case Item::Sent: return stage("SENT", m.sentContent());
    case Item::Response: return responseStage("RESPONSE", m.response, m.responseDataType);
    case Item::ResponseData: return responseOrNull(context, m.response);
    case Item::ResponseTransformed: return stage("RESPONSE_TRANSFORMED", m.responseTransformed);
    case Item::ProcessedResponse:
        return responseStage("PROCESSED_RESPONSE", m.processedResponse,
                             m.processedResponseDataType);
    case Item::ProcessedResponseData: return responseOrNull(context, m.processedResponse);
    case Item::SourceMap: return connectorMap(context, m, MapKind::Source, m.sourceMap);
    case Item::ConnectorMap: return connectorMap(context, m, MapKind::Connector, m.connectorMap);
    case Item::ChannelMap: return connectorMap(context, m, MapKind::Channel, m.channelMap);
    case Item::ResponseMap: return connectorMap(context, m, MapKind::Response, m.responseMap);
    case Item::ProcessingError: // In OIE, this includes the error of a response transformer.
        return errorText(context,
                         m.processingError.isEmpty() && !m.isSource() ? m.responseError
                                                                      : m.processingError);
    case Item::PostprocessorError: return errorText(context, m.postprocessorError);
    case Item::ResponseError:
        if (!m.isSource() && !m.responseError.isEmpty())
            e4x::noteDifference(context, "oie-missing-value/error"_code);
        return errorText(context, m.responseError);
    case Item::ErrorCode: return javaInteger(context, m.errorCode());
    }
    return JS_UNDEFINED;
}

JSValue connectorMessageToString(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    const View *v = view(context, self, classes().connectorMessage);
    if (!v)
        return JS_EXCEPTION;
    const ConnectorMessage &m = *v->connectorMessage;
    return js::newString(context,
                         u"message %1-%2 (%3)"_s.arg(m.messageId)
                             .arg(m.metaDataId)
                             .arg(statusName(statusForScript(context, *v))));
}

struct Getter
{
    const char *method;
    const char *property; // Java beans are read as properties too: connectorMessage.messageId
    Item item;
};

constexpr Getter connectorMessageGetters[] = {
    {"getMessageId", "messageId", Item::MessageId},
    {"getMetaDataId", "metaDataId", Item::MetaDataId},
    {"getChannelId", "channelId", Item::ChannelId},
    {"getChannelName", "channelName", Item::ChannelName},
    {"getConnectorName", "connectorName", Item::ConnectorName},
    {"getStatus", "status", Item::Status},
    {"getSendAttempts", "sendAttempts", Item::SendAttempts},
    {"getOrderId", "orderId", Item::OrderId},
    {"getChainId", "chainId", Item::ChainId},
    {"getReceivedDate", "receivedDate", Item::ReceivedDate},
    {"getSendDate", "sendDate", Item::SendDate},
    {"getResponseDate", "responseDate", Item::ResponseDate},
    {"getRawData", "rawData", Item::RawData},
    {"getProcessedRawData", "processedRawData", Item::ProcessedRawData},
    {"getTransformedData", "transformedData", Item::TransformedData},
    {"getEncodedData", "encodedData", Item::EncodedData},
    {"getResponseData", "responseData", Item::ResponseData},
    {"getResponseTransformedData", "responseTransformedData", Item::ResponseTransformedData},
    {"getRaw", "raw", Item::Raw},
    {"getProcessedRaw", "processedRaw", Item::ProcessedRaw},
    {"getTransformed", "transformed", Item::Transformed},
    {"getEncoded", "encoded", Item::Encoded},
    {"getSent", "sent", Item::Sent},
    {"getResponse", "response", Item::Response},
    {"getResponseTransformed", "responseTransformed", Item::ResponseTransformed},
    {"getProcessedResponseData", "processedResponseData", Item::ProcessedResponseData},
    {"getProcessedResponse", "processedResponse", Item::ProcessedResponse},
    {"getSourceMap", "sourceMap", Item::SourceMap},
    {"getConnectorMap", "connectorMap", Item::ConnectorMap},
    {"getChannelMap", "channelMap", Item::ChannelMap},
    {"getResponseMap", "responseMap", Item::ResponseMap},
    {"getProcessingError", "processingError", Item::ProcessingError},
    {"getPostProcessorError", "postProcessorError", Item::PostprocessorError},
    {"getResponseError", "responseError", Item::ResponseError},
    {"getErrorCode", "errorCode", Item::ErrorCode},
};

JSValue itemProperty(JSContext *context, JSValueConst self, int item)
{
    return getItem(context, self, 0, nullptr, item);
}

enum class MessageItem {
    MessageId,
    ChannelId,
    Processed,
    ReceivedDate,
    OriginalId,
    ImportId,
    ConnectorMessages,
    MergedConnectorMessage
};

JSValue idOrNull(JSContext *context, std::optional<MessageId> id)
{
    return id ? newJavaBox(context, JavaKind::Long, JS_NewInt64(context, *id)) : JS_NULL;
}

// Combines the source's raw content with the merged maps, which are the postprocessor's own maps.
JSValue mergedConnectorMessage(JSContext *context, const Message &message)
{
    Host &host = Host::of(context);
    storeLiveValues(host, LiveValues::Keep);
    const ScriptContext &run = *host.run()->context;
    auto merged = std::make_unique<ConnectorMessage>();
    merged->messageId = message.messageId;
    merged->channelId = message.channelId;
    merged->channelName = run.channelName;
    merged->receivedDate = message.receivedDate;
    if (!message.connectorMessages.empty()) {
        merged->raw = message.connectorMessages.front().raw;
        merged->processedRaw = message.connectorMessages.front().processedRaw;
    }
    merged->sourceMap = run.maps.source ? *run.maps.source : ValueMap();
    merged->channelMap = run.maps.channel ? *run.maps.channel : ValueMap();
    merged->responseMap = run.maps.response ? *run.maps.response : ValueMap();
    const JSValue object = newConnectorMessageObject(context, *merged);
    if (auto *v = static_cast<View *>(JS_GetOpaque(object, classes().connectorMessage)))
        v->merged = std::move(merged);
    return object;
}

JSValue getMessageItem(JSContext *context, JSValueConst self, int, JSValueConst *, int item)
{
    const View *v = view(context, self, classes().message);
    if (!v)
        return JS_EXCEPTION;

    const Message &m = *v->message;
    Host &host = Host::of(context);
    switch (MessageItem(item)) {
    case MessageItem::MessageId: return idOrNull(context, m.messageId);
    case MessageItem::OriginalId: return idOrNull(context, m.originalId);
    case MessageItem::ImportId: return idOrNull(context, m.importId);
    case MessageItem::ChannelId: return newJavaString(context, m.channelId.toUtf8());
    case MessageItem::Processed: return JS_NewBool(context, m.processed);
    case MessageItem::ReceivedDate: return calendar(context, m.receivedDate);
    case MessageItem::ConnectorMessages: {
        const js::Owned list(context, JS_NewArray(context));
        uint32_t index = 0;
        for (const ConnectorMessage &c : m.connectorMessages) {
            JS_DefinePropertyValueUint32(context, list, index++, javaInteger(context, c.metaDataId),
                                         JS_PROP_C_W_E);
            JS_DefinePropertyValueUint32(context, list, index++,
                                         newConnectorMessageObject(context, c), JS_PROP_C_W_E);
        }
        JSValueConst arguments[] = {list};
        return JS_Call(context, host.helper(HostHelper::JavaMap), JS_UNDEFINED, 1, arguments);
    }
    case MessageItem::MergedConnectorMessage: return mergedConnectorMessage(context, m);
    }
    return JS_UNDEFINED;
}

struct MessageGetter
{
    const char *method;
    MessageItem item;
};

constexpr MessageGetter messageGetters[] = {
    {"getMessageId", MessageItem::MessageId},
    {"getChannelId", MessageItem::ChannelId},
    {"isProcessed", MessageItem::Processed},
    {"getReceivedDate", MessageItem::ReceivedDate},
    {"getOriginalId", MessageItem::OriginalId},
    {"getImportId", MessageItem::ImportId},
    {"getConnectorMessages", MessageItem::ConnectorMessages},
    {"getMergedConnectorMessage", MessageItem::MergedConnectorMessage},
};

JSValue newPrototype(JSContext *context, JSClassID id, const char *name)
{
    const JSClassDef definition{name, finalizeView, nullptr, nullptr, nullptr};
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), id))
        JS_NewClass(JS_GetRuntime(context), id, &definition);
    return JS_NewObject(context);
}

} // namespace

void installMessageObjects(JSContext *context)
{
    constexpr int flags = JS_PROP_CONFIGURABLE | JS_PROP_WRITABLE;
    const JSValue connectorMessage = newPrototype(context, classes().connectorMessage,
                                                  "ConnectorMessage");
    for (const Getter &g : connectorMessageGetters) {
        JS_DefinePropertyValueStr(context, connectorMessage, g.method,
                                  JS_NewCFunctionMagic(context, js::guarded<getItem>, g.method, 0,
                                                       JS_CFUNC_generic_magic, int(g.item)),
                                  flags);
        const js::OwnedAtom property(context, g.property);
        JS_DefinePropertyGetSet(
            context, connectorMessage, property,
            js::newGetter(context, js::guarded<itemProperty>, g.property, int(g.item)),
            JS_UNDEFINED, JS_PROP_CONFIGURABLE);
    }
    JS_DefinePropertyValueStr(context, connectorMessage, "toString",
                              js::newFunction(context, connectorMessageToString, "toString", 0),
                              flags);
    JS_SetClassProto(context, classes().connectorMessage, connectorMessage);

    const JSValue message = newPrototype(context, classes().message, "Message");
    for (const MessageGetter &g : messageGetters)
        JS_DefinePropertyValueStr(context, message, g.method,
                                  JS_NewCFunctionMagic(context, js::guarded<getMessageItem>,
                                                       g.method, 0, JS_CFUNC_generic_magic,
                                                       int(g.item)),
                                  flags);
    JS_SetClassProto(context, classes().message, message);
}

JSValue newConnectorMessageObject(JSContext *context, const ConnectorMessage &message)
{
    return newView(context, classes().connectorMessage, &message, nullptr);
}

JSValue newMessageObject(JSContext *context, const Message &message)
{
    return newView(context, classes().message, nullptr, &message);
}

const ConnectorMessage *connectorMessageOf(JSContext *context, JSValueConst value)
{
    const View *v = view(context, value, classes().connectorMessage);
    return v ? v->connectorMessage : nullptr;
}

void addMessagePrototypes(JSContext *context, JSValueConst native)
{
    JS_SetPropertyStr(context, native, "connectorMessagePrototype",
                      JS_GetClassProto(context, classes().connectorMessage));
    JS_SetPropertyStr(context, native, "messagePrototype",
                      JS_GetClassProto(context, classes().message));
}

} // namespace millrace
