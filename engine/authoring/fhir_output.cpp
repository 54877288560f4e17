// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/fhir_output.h"

#include "engine/authoring/content/indentation.h"
#include "engine/authoring/documents.h"
#include "engine/text/json_tree.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

std::optional<QByteArray> fhirRequestBody(const ConnectorConfig &connector,
                                          const ConnectorMessage &message)
{
    const PropertyTree &settings = connector.properties;
    const QString method = settings.trimmed("method").toLower();
    if (!message.sent || (method != u"post" && method != u"put")
        || !settings.trimmed("contentType").startsWith(u"application/fhir+json"))
        return std::nullopt;
    const Result<PropertyTree> sent = readElement(message.sent->data);
    return sent ? std::optional(sent->value("content")) : std::nullopt;
}

} // namespace

std::optional<std::vector<fhir::Problem>> checkFhirOutput(const ConnectorConfig &connector,
                                                          const ConnectorMessage &message)
{
    if (const std::optional<QByteArray> body = fhirRequestBody(connector, message))
        return fhir::validate(*body);
    const TransformerConfig &transformer = connector.transformer;
    if (message.encoded && transformer.outbound.name == u"JSON"
        && !fhir::resourceTypeOf(transformer.outboundTemplate).isEmpty())
        return fhir::validate(message.encoded->data);
    return std::nullopt;
}

QByteArray withBundleEntry(const QByteArray &bundle, const QString &resource)
{
    Result<JsonNode> root = parseJson(bundle);
    const Result<JsonNode> added = parseJson(R"({"entry":[{"resource":{"resourceType":")"
                                             + resource.toUtf8() + "\"}}]}");
    if (!root || !added || fhir::resourceTypeOf(bundle) != u"Bundle")
        return bundle;
    const JsonNode &entries = added->children.front();
    const auto found = std::ranges::find(root->children, entries.name, &JsonNode::name);
    if (found == root->children.end())
        root->children.push_back(entries);
    else if (found->kind == JsonNode::Kind::Array)
        found->children.push_back(entries.children.front());
    const Result<QByteArray> written = writeJson(*root, JsonLayout::Compact);
    return written ? indentJson(*written) : bundle;
}

} // namespace millrace::authoring
