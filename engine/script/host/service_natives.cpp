// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes the interfaces of script_services.h to services.js.

#include "engine/base/wall_clock.h"
#include "engine/model/testing/preview.h"
#include "engine/script/host/access.h"
#include "engine/script/host/natives.h"
#include "engine/script/host/unsupported_calls.h"
#include "engine/script/js/native_function.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/map_object.h"
#include "engine/script/realm/map_values.h"
#include "engine/script/realm/message_object.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/values.h"
#include "engine/script/script_lookups.h"
#include "engine/script/trace/tracing.h"

#include <algorithm>
#include <array>

namespace millrace {

namespace {

JSValue notHere(JSContext *context)
{
    return JS_ThrowTypeError(context, "this function is not available in this context");
}

// A flat array: name, value, name, value …
JSValue pairsToScript(JSContext *context, const TextPairs &pairs)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const auto &[name, value] : pairs) {
        JS_DefinePropertyValueUint32(context, array, index++, js::newString(context, name),
                                     JS_PROP_C_W_E);
        JS_DefinePropertyValueUint32(context, array, index++, js::newString(context, value),
                                     JS_PROP_C_W_E);
    }
    return array;
}

const ScriptDataTypes *dataTypes(JSContext *context)
{
    const ScriptContext *c = runContext(context);
    if (c && !c->services.dataTypes)
        notHere(context);
    return c ? c->services.dataTypes : nullptr;
}

ScriptChannels *channels(JSContext *context)
{
    ScriptContext *c = runContext(context);
    if (c && !c->services.channels)
        notHere(context);
    return c ? c->services.channels : nullptr;
}

JSValue throwPublishError(JSContext *context, const Error &error)
{
    if (Host::of(context).shouldStop())
        return JS_ThrowInternalError(context, "interrupted");
    const bool isBadArgument = error.code == ErrorCode::Invalid
        || error.code == ErrorCode::NotFound;
    return throwJava(context,
                     isBadArgument                         ? "java.lang.IllegalArgumentException"
                         : error.code == ErrorCode::Script ? "java.lang.SecurityException"
                                                           : "java.io.IOException",
                     error.message);
}

// publish(type, recipient, content): returns the ID of the document.
JSValue publishDocument(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    publisher::PublishRequest request;
    if (!c || !js::toQString(context, argv[0], request.documentType)
        || !js::toQString(context, argv[1], request.recipient)
        || !js::toUtf8(context, argv[2], request.content) || !checkNoUnsupportedCall(context)
        || !admitOutput(context, {.kind = OwnOutput::Kind::Document, .texts = {request.content}})
        || !prepareEffect(context))
        return JS_EXCEPTION;

    ScriptPublisher *service = c->services.publisher;
    if (!service)
        return notHere(context);
    if (skipWrite(context, SideEffect::Channels,
                  {OutsideCall::Kind::Publish, request.documentType, request.content})) {
        const Result<void> valid = service->validate(request);
        return valid ? js::newString(context, u"00000000-0000-0000-0000-000000000000"_s)
                     : throwPublishError(context, valid.error());
    }

    request.publisher = c->channelName.isEmpty() ? u"Global script"_s
                                                 : c->channelName + u" / Script"_s;
    const Result<publisher::Receipt> receipt = withRealmUnlocked(
        [&] { return service->publish(request, {.poll = RunControl::shouldStop}); });
    return receipt ? js::newString(context, receipt->id)
                   : throwPublishError(context, receipt.error());
}

// dataTypeExists(name)
JSValue dataTypeExists(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QString name;
    if (!types || argc < 1 || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    return JS_NewBool(context, types->exists(name));
}

// dataTypeDefaults(name, isSerialization)
JSValue dataTypeDefaults(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QString name;
    if (!types || argc < 2 || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    using Direction = ScriptDataTypes::Direction;
    return pairsToScript(context,
                         types->defaults(name,
                                         JS_ToBool(context, argv[1]) ? Direction::Serialization
                                                                     : Direction::Deserialization));
}

// convert(name, flat properties, isToXml, text): null where the data type has no XML.
JSValue convert(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QString name;
    QByteArray text;
    std::optional<TextPairs> properties = argc < 4 ? std::nullopt
                                                   : textPairsFromScript(context, argv[1]);
    if (!types || !properties || !js::toQString(context, argv[0], name)
        || !js::toUtf8(context, argv[3], text))
        return JS_EXCEPTION;
    const auto result = JS_ToBool(context, argv[2]) ? types->toXml(name, *properties, text)
                                                    : types->fromXml(name, *properties, text);
    if (!result)
        return throwJava(context,
                         "com.mirth.connect.donkey.model.message.MessageSerializerException",
                         result.error().message);
    return *result ? js::newUtf8(context, **result) : JS_NULL;
}

// requiresConversion(name, flat properties, isToXml)
JSValue requiresConversion(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QString name;
    const std::optional<TextPairs> properties = textPairsFromScript(context, argv[1]);
    if (!types || !properties || !js::toQString(context, argv[0], name))
        return JS_EXCEPTION;
    using enum ScriptDataTypes::Direction;
    const Result<bool> required = types->requiresConversion(
        name, JS_ToBool(context, argv[2]) ? Serialization : Deserialization, *properties);
    return required
        ? JS_NewBool(context, *required)
        : throwJava(context, "java.lang.IllegalArgumentException", required.error().message);
}

// joinPixelData(base64, array of byte arrays): Base64
JSValue joinPixelData(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QByteArray header;
    if (!types || argc < 2 || !js::toUtf8(context, argv[0], header))
        return JS_EXCEPTION;

    const js::Owned lengthValue(context, JS_GetPropertyStr(context, argv[1], "length"));
    uint32_t length = 0;
    if (lengthValue.isException() || JS_ToUint32(context, &length, lengthValue) < 0)
        return JS_EXCEPTION;

    std::vector<QByteArray> pieces;
    for (uint32_t i = 0; i < length; ++i) {
        const js::Owned piece(context, JS_GetPropertyUint32(context, argv[1], i));
        std::optional<QByteArray> bytes = bytesFromScript(context, piece);
        if (!bytes)
            return JS_ThrowTypeError(context, "pixel data is a byte array");
        pieces.push_back(std::move(*bytes));
    }

    const auto whole = types->withPixelData(header, std::move(pieces));
    return whole
        ? js::newUtf8(context, *whole)
        : throwJava(context, "com.mirth.connect.donkey.model.message.MessageSerializerException",
                    whole.error().message);
}

// frameCount(base64)
JSValue frameCount(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QByteArray dicom;
    if (!types || argc < 1 || !js::toUtf8(context, argv[0], dicom))
        return JS_EXCEPTION;
    const auto count = types->frameCount(dicom);
    return count
        ? JS_NewInt32(context, *count)
        : throwJava(context, "com.mirth.connect.donkey.model.message.MessageSerializerException",
                    count.error().message);
}

// framePicture(base64, index, format): a byte array.
JSValue framePicture(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QByteArray dicom;
    int32_t index = 0;
    QString format;
    if (!types || !js::toUtf8(context, argv[0], dicom) || JS_ToInt32(context, &index, argv[1]) < 0
        || !js::toQString(context, argv[2], format))
        return JS_EXCEPTION;
    const Result<QByteArray> picture = types->framePicture(dicom, index, format);
    return picture ? bytesToScript(Host::of(context), *picture)
                   : throwJava(context, "java.io.IOException", picture.error().message);
}

// messageMetaData(name, text): a flat array.
JSValue messageMetaData(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QString name;
    QByteArray text;
    if (!types || argc < 2 || !js::toQString(context, argv[0], name)
        || !js::toUtf8(context, argv[1], text))
        return JS_EXCEPTION;
    return pairsToScript(context, types->metaData(name, text));
}

// acknowledgement(message, dataType, code, text, dateFormat, error)
JSValue acknowledgement(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const ScriptDataTypes *types = dataTypes(context);
    QByteArray message;
    ScriptDataTypes::Acknowledgement answer;
    if (!types || argc < 6 || !js::toUtf8(context, argv[0], message)
        || !js::toQString(context, argv[1], answer.dataType)
        || !js::toQString(context, argv[2], answer.code)
        || !js::toQString(context, argv[3], answer.text)
        || !js::toQString(context, argv[4], answer.dateFormat)
        || !js::toQString(context, argv[5], answer.error))
        return JS_EXCEPTION;
    const auto result = types->acknowledge(message, answer);
    return result ? js::newUtf8(context, *result)
                  : throwJava(context, "java.lang.Exception", result.error().message);
}

// Returns [state, received, filtered, sent, errored, queued].
JSValue statusToScript(JSContext *context, ChannelState state, const Counters &counts)
{
    return js::newArray(context,
                        {js::newString(context, channelStateName(state)),
                         JS_NewInt64(context, counts.received),
                         JS_NewInt64(context, counts.filtered), JS_NewInt64(context, counts.sent),
                         JS_NewInt64(context, counts.error), JS_NewInt64(context, counts.queued)});
}

// channelList(): each channel as [id, name, description, revision, status, connectors, deployed
// name, deployed revision], and each enabled connector as [metadata ID, name, status].
JSValue channelList(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptChannels *all = channels(context);
    if (!all)
        return JS_EXCEPTION;

    js::Owned list(context, JS_NewArray(context));
    uint32_t index = 0;
    for (const ChannelSnapshot &channel : all->channels()) {
        js::Owned connectors(context, JS_NewArray(context));
        uint32_t count = 0;
        for (const ConnectorSnapshot &connector : channel.connectors) {
            if (!connector.enabled)
                continue;
            const JSValue row = js::newArray(
                context,
                {JS_NewInt32(context, connector.metaDataId), js::newString(context, connector.name),
                 statusToScript(context, connector.state, connector.statistics.current)});
            JS_DefinePropertyValueUint32(context, connectors, count++, row, JS_PROP_C_W_E);
        }
        const JSValue row = js::newArray(
            context,
            {js::newString(context, channel.id), js::newString(context, channel.name),
             js::newString(context, channel.description), JS_NewInt32(context, channel.revision),
             statusToScript(context, channel.state, channel.statistics.current),
             connectors.release(),
             js::newString(context, all->deployedName(channel.id).value_or(channel.name)),
             JS_NewInt32(context, channel.deployedRevision)});
        JS_DefinePropertyValueUint32(context, list, index++, row, JS_PROP_C_W_E);
    }
    return list.release();
}

using OperationOutcome = std::shared_future<Result<void>>;

JSClassID operationClass()
{
    static const JSClassID id = [] {
        JSClassID created = 0;
        return JS_NewClassID(&created);
    }();
    return id;
}

void finalizeOperation(JSRuntime *, JSValue value)
{
    delete static_cast<OperationOutcome *>(JS_GetOpaque(value, operationClass()));
}

// operateChannel(id, operation, metadata ID, name of the method): a handle for operationOutcome().
JSValue operateChannel(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    using Operation = ScriptChannels::Operation;
    static constexpr std::array<std::pair<const char *, Operation>, 9> operations{
        {{"deploy", Operation::Deploy},
         {"undeploy", Operation::Undeploy},
         {"start", Operation::Start},
         {"stop", Operation::Stop},
         {"pause", Operation::Pause},
         {"resume", Operation::Resume},
         {"halt", Operation::Halt},
         {"startConnector", Operation::StartConnector},
         {"stopConnector", Operation::StopConnector}}};
    ScriptChannels *all = channels(context);
    QString id;
    QByteArray name;
    int32_t connector = 0;
    QString method;
    if (!all || !js::toQString(context, argv[0], id) || !js::toUtf8(context, argv[1], name)
        || JS_ToInt32(context, &connector, argv[2]) < 0 || !js::toQString(context, argv[3], method))
        return JS_EXCEPTION;

    const auto found = std::find_if(operations.begin(), operations.end(),
                                    [&](const auto &row) { return name == row.first; });
    if (found == operations.end())
        return JS_ThrowTypeError(context, "unknown channel operation");

    js::Owned handle(context, JS_NewObjectClass(context, int(operationClass())));
    if (handle.isException())
        return JS_EXCEPTION;

    const bool isSkipped = skipWrite(
        context, SideEffect::Channels,
        {OutsideCall::Kind::Control, QString::fromUtf8(name) + u' ' + id});
    const ScriptContext &script = *Host::of(context).run()->context;
    const auto onFailure = [method, warn = script.warnLater ? script.warnLater() : nullptr](
                               const Error &error) {
        if (warn)
            warn(diagnostic("channel-operation-failed"_code, {method, error.message.simplified()}));
    };
    std::promise<Result<void>> skipped;
    skipped.set_value({});
    JS_SetOpaque(handle,
                 new OperationOutcome(isSkipped
                                          ? skipped.get_future()
                                          : all->operate(id, found->second, connector, onFailure)));
    return handle.release();
}

// operationOutcome(handle): undefined while it runs, null after success, otherwise the error.
JSValue operationOutcome(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const auto *outcome = static_cast<const OperationOutcome *>(
        JS_GetOpaque2(context, argv[0], operationClass()));
    if (!outcome)
        return JS_EXCEPTION;
    if (outcome->wait_for(std::chrono::seconds(0)) != std::future_status::ready)
        return JS_UNDEFINED;
    const Result<void> &result = outcome->get();
    return result ? JS_NULL : js::newString(context, result.error().message);
}

// resetStatistics(id, metadata ID or null, status names separated by commas): null or the error.
JSValue resetStatistics(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    ScriptChannels *all = channels(context);
    ClearStatisticsRequest request;
    int32_t connector = 0;
    QString names;
    if (!all || !js::toQString(context, argv[0], request.channelId)
        || JS_ToInt32(context, &connector, argv[1]) < 0 || !js::toQString(context, argv[2], names))
        return JS_EXCEPTION;

    if (!JS_IsNull(argv[1])) {
        request.connectors = std::vector<MetaDataId>{connector};
        request.channelTotals = false;
    }

    std::erase_if(request.statuses, [wanted = names.split(u',')](MessageStatus status) {
        return !wanted.contains(statusName(status));
    });
    if (request.statuses.empty()
        || skipWrite(context, SideEffect::Channels,
                     {OutsideCall::Kind::Control, u"resetStatistics "_s + request.channelId}))
        return JS_NULL;

    const Result<void> done = all->resetStatistics(request);
    return done ? JS_NULL : js::newString(context, done.error().message);
}

// replaceValues(text, connector message or null, whether to use the global channel map, variables
// as a flat array)
JSValue replaceScriptValues(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const ScriptContext *c = runContext(context);
    QByteArray text;
    if (!c || !js::toUtf8(context, argv[0], text))
        return JS_EXCEPTION;
    if (!c->replacer)
        return notHere(context);

    const ConnectorMessage *message = nullptr;
    if (!JS_IsNull(argv[1])) {
        message = connectorMessageOf(context, argv[1]);
        if (!message)
            return JS_EXCEPTION;
    }

    Host &host = Host::of(context);
    ValueMap variables;
    for (uint32_t i = 0;; i += 2) {
        const js::Owned key(context, JS_GetPropertyUint32(context, argv[3], i));
        if (JS_IsUndefined(key))
            break;
        const js::Owned item(context, JS_GetPropertyUint32(context, argv[3], i + 1));
        QString name;
        const std::optional<Value> value = js::toQString(context, key, name)
            ? mapValueFromScript(host, item)
            : std::nullopt;
        if (!value)
            return JS_EXCEPTION;
        variables.insert(name, *value);
    }

    storeLiveValues(host, LiveValues::Keep); // Make in-place changes visible.
    ScriptMaps maps = c->maps;
    if (!JS_ToBool(context, argv[2]))
        maps.globalChannel = nullptr;
    const Result<QByteArray> replaced = c->replacer(text, message, maps, variables);
    if (!replaced) {
        return throwJava(context, "org.apache.velocity.exception.MethodInvocationException",
                         replaced.error().message);
    }
    return js::newUtf8(context, *replaced);
}

// runIds(): [server ID, channel ID], which a script cannot overwrite.
JSValue runIds(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptContext *c = runContext(context);
    if (!c)
        return JS_EXCEPTION;
    return js::newArray(
        context, {js::newString(context, c->maps.serverId), js::newString(context, c->channelId)});
}

JSValue isInitialDeploy(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptChannels *all = channels(context);
    return all ? JS_NewBool(context, all->isInitialDeploy()) : JS_EXCEPTION;
}

// destinations(): the enabled destinations as a flat array of names and metadata IDs.
JSValue enabledDestinations(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptContext *c = runContext(context);
    if (!c)
        return JS_EXCEPTION;
    TextPairs pairs;
    for (const DestinationName &destination : c->destinations)
        pairs.emplace_back(destination.name, QString::number(destination.metaDataId));
    return pairsToScript(context, pairs);
}

// encryptionKey()
JSValue encryptionKey(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const ScriptContext *c = runContext(context);
    if (!c)
        return JS_EXCEPTION;
    if (!c->services.keys)
        return notHere(context);
    const Result<QByteArray> key = c->services.keys->encryptionKey();
    return key ? bytesToScript(Host::of(context), *key)
               : throwJava(context, "com.mirth.commons.encryption.EncryptionException",
                           key.error().message);
}

// Sets `found` to the table that `name` names, or leaves a warning if there is none. Returns false
// with a pending exception on failure.
bool findTableForScript(JSContext *context, JSValueConst name,
                        std::shared_ptr<const DatedLookupTable> &found)
{
    const ScriptContext *c = runContext(context);
    QString text;
    if (!c || !js::toQString(context, name, text))
        return false;
    if (!c->services.lookups) {
        notHere(context);
        return false;
    }
    found = c->services.lookups->find(text);
    if (!found && c->warn)
        c->warn(diagnostic("lookup-incomplete/missing"_code, {text}));
    return true;
}

// lookupValue(table, key, seconds, showsMiss): the value, or null if the key is missing or has had
// it for more than `seconds`, unless that is zero. Undefined for a missing table.
JSValue lookupValue(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    std::shared_ptr<const DatedLookupTable> dated;
    QString key;
    double seconds = 0;
    if (!findTableForScript(context, argv[0], dated) || !js::toQString(context, argv[1], key)
        || JS_ToFloat64(context, &seconds, argv[2]) < 0)
        return JS_EXCEPTION;
    if (!dated)
        return JS_UNDEFINED;

    const auto row = dated->table.values.find(key);
    const bool isMissing = row == dated->table.values.end();
    const bool isTooOld = !isMissing && seconds > 0
        && double(wallClockTime() - dated->changed.value(key)) > seconds * 1000;
    if (!isMissing && !isTooOld)
        return js::newString(context, *row);

    if (Host &host = Host::of(context); traceOf(host) && JS_ToBool(context, argv[3])) {
        const QString text = isMissing
            ? u"The lookup table \"%1\" has no key \"%2\""_s
            : u"In the lookup table \"%1\", the value of \"%2\" is older than its lifetime"_s;
        traceLogEntry(host, LogLevel::Warning, text.arg(dated->table.name, key));
    }
    return JS_NULL;
}

// lookupMatches(table, pattern, limit): [the number of matching keys, the first `limit` of these
// rows as a flat array]. Undefined for a missing table.
JSValue lookupMatches(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    std::shared_ptr<const DatedLookupTable> dated;
    QString text;
    int32_t limit = 0;
    if (!findTableForScript(context, argv[0], dated) || !js::toQString(context, argv[1], text)
        || JS_ToInt32(context, &limit, argv[2]) < 0)
        return JS_EXCEPTION;
    if (!dated)
        return JS_UNDEFINED;
    const LookupKeyPattern pattern(text);
    const QMap<QString, QString> &values = dated->table.values;
    TextPairs rows;
    int32_t count = 0;
    for (auto row = values.begin(); row != values.end(); ++row) {
        if (pattern.matches(row.key()) && ++count <= limit)
            rows.emplace_back(row.key(), *row);
    }
    return js::newArray(context, {JS_NewInt32(context, count), pairsToScript(context, rows)});
}

} // namespace

std::optional<TextPairs> textPairsFromScript(JSContext *context, JSValueConst flat)
{
    const js::Owned lengthValue(context, JS_GetPropertyStr(context, flat, "length"));
    uint32_t length = 0;
    if (lengthValue.isException() || JS_ToUint32(context, &length, lengthValue) < 0)
        return std::nullopt;
    TextPairs pairs;
    for (uint32_t i = 0; i + 1 < length; i += 2) {
        const js::Owned name(context, JS_GetPropertyUint32(context, flat, i));
        const js::Owned value(context, JS_GetPropertyUint32(context, flat, i + 1));
        std::pair<QString, QString> pair;
        if (!js::toQString(context, name, pair.first)
            || !js::toQString(context, value, pair.second))
            return std::nullopt;
        pairs.push_back(std::move(pair));
    }
    return pairs;
}

void addServiceFunctions(JSContext *context, JSValueConst native)
{
    const JSClassDef operation{"Operation", finalizeOperation, nullptr, nullptr, nullptr};
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), operationClass()))
        JS_NewClass(JS_GetRuntime(context), operationClass(), &operation);
    addNatives(context, native,
               {{"dataTypeExists", dataTypeExists, 1},
                {"dataTypeDefaults", dataTypeDefaults, 2},
                {"convert", convert, 4},
                {"joinPixelData", joinPixelData, 2},
                {"frameCount", frameCount, 1},
                {"framePicture", framePicture, 3},
                {"messageMetaData", messageMetaData, 2},
                {"acknowledgement", acknowledgement, 6},
                {"channelList", channelList, 0},
                {"requiresConversion", requiresConversion, 3},
                {"operateChannel", operateChannel, 4},
                {"operationOutcome", operationOutcome, 1},
                {"resetStatistics", resetStatistics, 3},
                {"replaceValues", replaceScriptValues, 4},
                {"runIds", runIds, 0},
                {"isInitialDeploy", isInitialDeploy, 0},
                {"publish", publishDocument, 3},
                {"destinations", enabledDestinations, 0},
                {"lookupValue", lookupValue, 4},
                {"lookupMatches", lookupMatches, 3},
                {"encryptionKey", encryptionKey, 0}});
}

} // namespace millrace
