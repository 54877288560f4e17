// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/sent_content.h"

#include "engine/authoring/documents.h"
#include "engine/channel/spi/sql_template.h"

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
    const auto type = std::ranges::find(types, sentPropertiesClass(sent),
                                        &ConnectorTypeInfo::propertiesClass);
    return type == types.end() || type->payloadKey.isEmpty() ? nullptr
                                                             : sent.find(type->payloadKey);
}

QByteArray sentPayload(const QByteArray &content)
{
    const Result<PropertyTree> sent = readElement(content);
    const PropertyTree *payload = sent ? sentPayloadElement(*sent, connectorTypes()) : nullptr;
    return payload ? payload->text : content;
}

QByteArray sentSqlValues(const PropertyTree &sent)
{
    const PropertyTree *parameters = sent.find(SqlTemplate::parametersKey);
    QByteArray comments;
    for (size_t at = 0; parameters && at < parameters->children.size(); ++at) {
        const PropertyTree &value = parameters->children[at];
        if (!value.children.empty())
            return {}; // The query parameters of an HTTP request have the same element name.
        QByteArray text = value.text;
        text.replace("\r\n", "\n").replace('\r', '\n').replace("\n", "\n--    ");
        comments += "\n-- " + QByteArray::number(qsizetype(at) + 1) + ": ";
        comments += value.name == SqlTemplate::nullKey ? QByteArray("NULL")
                                                       : QByteArray('\'' + text + '\'');
    }
    return comments;
}

} // namespace millrace::authoring
