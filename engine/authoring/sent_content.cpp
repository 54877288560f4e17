// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/sent_content.h"

#include "engine/authoring/documents.h"
#include "engine/channel/spi/sql_template.h"
#include "engine/connectors/http/http_request_builder.h"
#include "engine/model/testing/outside_call.h"

#include <algorithm>

namespace millrace::authoring {

QByteArray sentPropertiesClass(const PropertyTree &sent)
{
    const QByteArray attribute = sent.attribute("class");
    return attribute.isEmpty() ? sent.name : attribute;
}

const PropertyTree *sentPayloadElement(const PropertyTree &sent,
                                       const std::vector<ConnectorTypeInfo> &types)
{
    if (const PropertyTree *calls = sent.child(simulatedCallsKey))
        return calls;
    const auto type = std::ranges::find(types, sentPropertiesClass(sent),
                                        &ConnectorTypeInfo::propertiesClass);
    return type == types.end() || type->payloadKey.isEmpty() ? nullptr
                                                             : sent.find(type->payloadKey);
}

bool isPayloadSent(const PropertyTree &sent, const ConnectorTypeInfo &type)
{
    return type.transportName != u"HTTP Sender" || sendsHttpContent(sent);
}

QByteArray sentPayload(const QByteArray &content)
{
    const Result<PropertyTree> sent = readElement(content);
    const PropertyTree *payload = sent ? sentPayloadElement(*sent, connectorTypes()) : nullptr;
    return payload ? payload->text : content;
}

QByteArrayList sentSqlValues(const PropertyTree &sent)
{
    const PropertyTree *parameters = sent.find(SqlTemplate::parametersKey);
    if (!parameters)
        return {};
    QByteArrayList values;
    for (const PropertyTree &value : parameters->children) {
        if (!value.children.empty())
            return {}; // The query parameters of an HTTP request have the same element name.
        values += value.name == SqlTemplate::nullKey ? QByteArray("NULL")
                                                     : QByteArray('\'' + value.text + '\'');
    }
    return values;
}

} // namespace millrace::authoring
