// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/model/message/kept_bytes_damage.h"
#include "engine/script/js/js.h"
#include "engine/script/realm/host.h"

namespace millrace::js {

namespace {

// A script gets only the value, so look for that in the message to name its field.
Diagnostic damageOfReading(const ScriptContext &context, const QByteArray &text)
{
    const QString use = u"A script has read"_s;
    const ConnectorMessage *message = context.connectorMessage;
    if (message == nullptr || !message->raw)
        return keptBytesDamage(text, use);
    const qsizetype at = message->raw->data.indexOf(text);
    return at < 0 ? keptBytesDamage(text, use) : keptBytesDamage(message->raw->data, use, at);
}

} // namespace

JSValue newTextWithKeptBytes(JSContext *context, QByteArrayView text)
{
    const auto *host = static_cast<Host *>(JS_GetContextOpaque(context));
    const HostRun *run = host != nullptr ? host->run() : nullptr;
    if (run != nullptr && run->context != nullptr && run->context->warn) {
        const Diagnostic damage = damageOfReading(*run->context, text.toByteArray());
        switch (run->stage) {
        case ScriptStage::Writer: // The script is the send, so a warning would come too late.
            return JS_ThrowTypeError(context, "%s", qUtf8Printable(damage.text()));
        case ScriptStage::AttachmentHandler:
        case ScriptStage::FilterTransformer: run->context->warn(damage); break;
        default: break; // Whatever these pass on still has the bytes, and is checked later.
        }
    }

    // QuickJS would drop the characters that follow a malformed byte.
    const QByteArray escaped = withEscapedBytes(text);
    return JS_NewStringLen(context, escaped.constData(), size_t(escaped.size()));
}

} // namespace millrace::js
