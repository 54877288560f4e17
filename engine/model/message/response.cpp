// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/message/response.h"

#include "engine/base/literals.h"
#include "engine/text/json_text.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

QByteArray Response::toStored() const
{
    QByteArray out;
    out.reserve(message.size() + statusMessage.size() + 100);
    out += '{';

    // Scripts can tell an empty text from null.
    if (statusMessage.isEmpty() && !statusMessage.isNull())
        out += "\"emptyStatusMessage\":true,";
    if (!error.isNull()) {
        out += "\"error\":";
        appendJsonString(out, QStringView(error));
        out += ',';
    }

    if (message.isValidUtf8()) {
        out += "\"message\":";
        appendJsonString(out, QByteArrayView(message));
    } else {
        out.append("\"messageBase64\":\"").append(message.toBase64()).append('"');
    }

    out.append(",\"status\":\"")
        .append(statusName(status).toLatin1())
        .append("\",\"statusMessage\":");
    appendJsonString(out, QStringView(statusMessage));
    return out += '}';
}

Result<Response> Response::fromStored(const QByteArray &stored)
{
    QJsonParseError parseError;
    const QJsonDocument document = QJsonDocument::fromJson(escapeByteOrderMarks(stored),
                                                           &parseError);
    const QJsonObject object = document.object();
    const auto status = statusFromName(object.value(QLatin1String("status")).toString());
    if (!document.isObject() || !status)
        return Error{ErrorCode::Corrupt,
                     u"A stored response can't be read: %1"_s.arg(parseError.errorString())};

    Response response;
    response.status = *status;
    response.statusMessage = object.value(QLatin1String("statusMessage")).toString();
    if (response.statusMessage.isEmpty())
        response.statusMessage = object.contains(u"emptyStatusMessage") ? u""_s : QString();
    response.error = object.value(QLatin1String("error")).toString();
    if (response.error.isEmpty())
        response.error = object.contains(u"error") ? u""_s : QString();
    if (const QJsonValue base64 = object.value(QLatin1String("messageBase64")); base64.isString())
        response.message = QByteArray::fromBase64(base64.toString().toLatin1());
    else
        response.message = object.value(QLatin1String("message")).toString().toUtf8();
    return response;
}

} // namespace millrace
