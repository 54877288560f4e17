// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/http_head.h"

#include "engine/model/secrets/credential_mask.h"
#include "engine/model/values/multi_map.h"

#include <QJsonArray>
#include <QJsonObject>

namespace millrace::authoring {

QString HttpHead::dataType() const
{
    for (const auto &[name, value] : headers) {
        const QString type = name == u"content-type" ? value.section(u';', 0, 0).trimmed().toLower()
                                                     : QString();
        if (type.endsWith(u"json"))
            return u"JSON"_s;
        if (type.endsWith(u"xml"))
            return u"XML"_s;
    }
    return {};
}

std::optional<HttpHead> httpHeadOf(ConnectorMessage message, ContentType type)
{
    const bool isRequest = message.isSource();
    const ValueMap &map = isRequest ? message.sourceMap : message.connectorMap;
    const QString key = isRequest ? u"headers"_s : u"responseHeaders"_s;
    if (type != (isRequest ? ContentType::Raw : ContentType::Response)
        || !MultiMap::in(map.value(key)))
        return std::nullopt;

    maskCredentials(message);
    const auto text = [&map](const QString &name) {
        return map.contains(name) ? map.value(name).toText() : QString();
    };

    HttpHead head;
    head.startLine = isRequest ? QString(text(u"method"_s) + u' ' + text(u"uri"_s))
                               : text(u"responseStatusLine"_s).section(u' ', 1);
    const QJsonObject headers = valueToPlainJson(map.value(key)).toObject();
    for (auto header = headers.begin(); header != headers.end(); ++header) {
        const QJsonValue values = header.value();
        for (const QJsonValue value : values.isArray() ? values.toArray() : QJsonArray{values})
            head.headers.emplace_back(header.key(), value.toString());
    }
    return head;
}

} // namespace millrace::authoring
