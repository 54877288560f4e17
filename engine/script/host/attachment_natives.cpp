// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/attachment_natives.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/script/host/natives.h"
#include "engine/script/js/java_box.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/realm/values.h"
#include "engine/text/base64.h"

#include <algorithm>

namespace millrace {

namespace {

// The channel ID and message ID that most functions take first.
struct Address
{
    ChannelId channelId;
    MessageId messageId = 0;
};

// Returns null with a pending exception if this script has no access to attachments.
ScriptAttachments *attachments(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    if (run && run->context->attachments)
        return run->context->attachments.get();
    JS_ThrowTypeError(context, "attachments are not available in this context");
    return nullptr;
}

bool readAddress(JSContext *context, int argc, JSValueConst *argv, Address &address)
{
    int64_t number = 0;
    if (argc < 2 || !js::toQString(context, argv[0], address.channelId)
        || JS_ToInt64(context, &number, argv[1]) < 0)
        return false;
    address.messageId = number;
    return true;
}

JSValue throwStoreError(JSContext *context, const Error &error)
{
    return throwJava(context, "com.mirth.connect.donkey.server.data.DonkeyDaoException",
                     error.message);
}

JSValue newText(JSContext *context, const QString &text)
{
    return newJavaBox(context, JavaKind::String, js::newString(context, text));
}

// [id, type, content]
JSValue newTriple(JSContext *context, const Attachment &attachment)
{
    const JSValue triple = JS_NewArray(context);
    JS_DefinePropertyValueUint32(context, triple, 0, newText(context, attachment.id),
                                 JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(context, triple, 1, newText(context, attachment.type),
                                 JS_PROP_C_W_E);
    JS_DefinePropertyValueUint32(
        context, triple, 2, bytesToScript(Host::of(context), attachment.content), JS_PROP_C_W_E);
    return triple;
}

JSValue newAttachmentId(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return js::newString(context, Attachment::newId());
}

// attachmentIds(channelId, messageId)
JSValue attachmentIds(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptAttachments *const store = attachments(context);
    Address address;
    if (!store || !readAddress(context, argc, argv, address))
        return JS_EXCEPTION;
    const auto listed = store->list(address.channelId, address.messageId);
    if (!listed)
        return throwStoreError(context, listed.error());
    const JSValue ids = JS_NewArray(context);
    uint32_t index = 0;
    for (const AttachmentInfo &info : *listed)
        JS_DefinePropertyValueUint32(context, ids, index++, newText(context, info.id),
                                     JS_PROP_C_W_E);
    return ids;
}

// readAttachment(channelId, messageId, id): null if not found.
JSValue readAttachment(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptAttachments *const store = attachments(context);
    Address address;
    QString id;
    if (!store || argc < 3 || !readAddress(context, argc, argv, address)
        || !js::toQString(context, argv[2], id))
        return JS_EXCEPTION;
    const auto read = store->read(address.channelId, address.messageId, id);
    if (read)
        return newTriple(context, *read);
    return read.error().code == ErrorCode::NotFound ? JS_NULL
                                                    : throwStoreError(context, read.error());
}

std::optional<Attachment> attachmentFrom(JSContext *context, JSValueConst *idTypeContent)
{
    Attachment attachment;
    if (!js::toQString(context, idTypeContent[0], attachment.id)
        || !js::toQString(context, idTypeContent[1], attachment.type))
        return std::nullopt;
    std::optional<QByteArray> content = bytesFromScript(context, idTypeContent[2]);
    if (!content) {
        JS_ThrowTypeError(context, "the content of an attachment is a byte array");
        return std::nullopt;
    }
    attachment.content = std::move(*content);
    return attachment;
}

// storeAttachment(channelId, messageId, id, type, content)
JSValue storeAttachment(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptAttachments *const store = attachments(context);
    Address address;
    if (!store || argc < 5 || !readAddress(context, argc, argv, address))
        return JS_EXCEPTION;
    std::optional<Attachment> attachment = attachmentFrom(context, argv + 2);
    if (!attachment)
        return JS_EXCEPTION;
    const Result<void> stored = store->store(address.channelId, address.messageId,
                                             std::move(*attachment));
    return stored ? JS_UNDEFINED : throwStoreError(context, stored.error());
}

// reattach(messageId, text, what): the bytes; null where they could not be read
JSValue reattach(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    ScriptAttachments *const store = attachments(context);
    int64_t messageId = 0;
    int32_t what = 0;
    QByteArray text;
    if (!store || argc < 3 || JS_ToInt64(context, &messageId, argv[0]) < 0
        || !js::toUtf8(context, argv[1], text) || JS_ToInt32(context, &what, argv[2]) < 0)
        return JS_EXCEPTION;
    const auto replaced = store->reattached(messageId, text, Reattach(what));
    if (replaced)
        return bytesToScript(Host::of(context), *replaced);
    Log::error("script", u"Attachments can't be reattached"_s,
               {{"message", QString::number(messageId)},
                Log::confidential("reason", replaced.error().message)});
    return JS_NULL;
}

// MIME Base64: lines of 76 characters, each ending in CRLF.
JSValue encodeMime(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto bytes = argc > 0 ? bytesFromScript(context, argv[0]) : std::nullopt;
    if (!bytes)
        return JS_ThrowTypeError(context, "only bytes can be encoded");
    return bytesToScript(Host::of(context), mimeBase64(*bytes));
}

JSValue decodedBytes(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto bytes = argc > 0 ? bytesFromScript(context, argv[0]) : std::nullopt;
    if (!bytes)
        return JS_ThrowTypeError(context, "only bytes can be decoded");
    return bytesToScript(Host::of(context), decodeLenientBase64(context, *bytes));
}

struct Function
{
    const char *name;
    JSCFunction *function;
    int length;
};

constexpr Function attachmentFunctions[] = {
    {"newAttachmentId", newAttachmentId, 0},
    {"attachmentIds", attachmentIds, 2},
    {"readAttachment", readAttachment, 3},
    {"storeAttachment", storeAttachment, 5},
    {"reattach", reattach, 3},
    {"encodeMime", encodeMime, 1},
    {"decodeBase64", decodedBytes, 1},
};

} // namespace

bool readAttachmentList(JSContext *context, JSValueConst list, std::vector<Attachment> &attachments)
{
    for (uint32_t i = 0;; ++i) {
        const js::Owned item(context, JS_GetPropertyUint32(context, list, i));
        if (item.isException() || JS_IsUndefined(item))
            return !item.isException();
        const js::Owned id(context, JS_GetPropertyStr(context, item, "id"));
        const js::Owned type(context, JS_GetPropertyStr(context, item, "type"));
        const js::Owned content(context, JS_GetPropertyStr(context, item, "content"));
        if (id.isException() || type.isException() || content.isException())
            return false;
        if (JS_IsNull(id) || JS_IsUndefined(id)) {
            JS_ThrowTypeError(context, "item %u of mirth_attachments has no ID", i);
            return false;
        }
        JSValueConst parts[] = {id, type, content};
        std::optional<Attachment> attachment = attachmentFrom(context, parts);
        if (!attachment)
            return false;
        if (JS_IsNull(type))
            attachment->type.clear();
        Budget::charge(attachment->content.size());
        attachments.push_back(std::move(*attachment));
    }
}

void addAttachmentFunctions(JSContext *context, JSValueConst native)
{
    for (const Function &f : attachmentFunctions)
        JS_DefinePropertyValueStr(context, native, f.name,
                                  js::newFunction(context, f.function, f.name, f.length),
                                  JS_PROP_C_W_E);
}

} // namespace millrace
