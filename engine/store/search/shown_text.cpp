// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/search/shown_text.h"

#include "engine/channel_xml/xml_tree.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/message/run_record.h"
#include "engine/model/testing/outside_call.h"

#include <QByteArrayList>
#include <QLocale>

namespace millrace {

namespace {

// The store lies below the connectors, so it knows their settings by OIE's element names.
// tst_shown_text compares these with what the connector types declare.
constexpr const char *sentPayloadKeys[] = {"template", "channelTemplate", "content", "envelope",
                                           "body",     "query",           "script"};
constexpr const char *sentAddressKeys[] = {
    "url",          "locationURI",     "wsdlUrl",  "channelId", "destinationName",
    "documentType", "exchangeProfile", "to",       "cc",        "bcc",
    "subject",      "parameters",      "recordKey"};

std::optional<PropertyTree> sentSettingsIn(const QByteArray &stored)
{
    Result<PropertyTree> root = readSentContent(stored);
    if (!root
        || !(root->name.endsWith("Properties") || root->attribute("class").endsWith("Properties")))
        return std::nullopt;
    return std::move(root).value();
}

const PropertyTree *payloadAmong(const PropertyTree &settings)
{
    if (const PropertyTree *calls = settings.child(simulatedCallsKey))
        return calls;
    for (const char *key : sentPayloadKeys) {
        if (const PropertyTree *payload = settings.find(key))
            return payload;
    }
    return nullptr;
}

void appendLeafTexts(const PropertyTree &element, QByteArrayList &lines)
{
    if (element.children.empty())
        lines += element.text;
    for (const PropertyTree &child : element.children)
        appendLeafTexts(child, lines);
}

QByteArrayList sentLines(const PropertyTree &settings)
{
    QByteArrayList lines;
    const PropertyTree *payload = payloadAmong(settings);
    appendLeafTexts(payload ? *payload : settings, lines); // An unknown connector shows them all.

    const auto addJoined = [&](const char *firstKey, char separator, const char *secondKey) {
        QByteArray address = settings.value(firstKey).trimmed();
        const QByteArray second = settings.value(secondKey).trimmed();
        if (!second.isEmpty() && !address.endsWith(separator))
            address += separator;
        lines += QByteArray(address + second);
    };
    if (settings.find("outputPattern"))
        addJoined("host", '/', "outputPattern");
    else if (settings.flag("serverMode", false))
        addJoined("localAddress", ':', "localPort");
    else if (settings.find("remoteAddress"))
        addJoined("remoteAddress", ':', "remotePort");
    else if (settings.find("smtpHost"))
        addJoined("smtpHost", ':', "smtpPort");
    else if (settings.find("servers"))
        lines << settings.value("servers") << settings.value("topic");
    else
        addJoined("host", ':', "port");

    for (const char *key : sentAddressKeys) {
        if (const PropertyTree *element = settings.find(key))
            appendLeafTexts(*element, lines);
    }
    return lines;
}

QByteArrayList responseLines(const Response &response, RoutineWords routine)
{
    const bool hasFailed = response.status == MessageStatus::Error || !response.error.isEmpty();
    if (routine == RoutineWords::Omitted && !hasFailed)
        return {response.message};
    return {response.message, response.statusMessage.toUtf8(), response.error.toUtf8()};
}

bool isStoredResponse(ContentType type)
{
    return type == ContentType::Response || type == ContentType::ProcessedResponse;
}

bool isStoredMap(ContentType type)
{
    return type == ContentType::SourceMap || type == ContentType::ConnectorMap
        || type == ContentType::ChannelMap || type == ContentType::ResponseMap;
}

QByteArrayList shownLines(ContentType type, const QByteArray &stored,
                          const std::vector<MetaDataId> &connectors, RoutineWords routine)
{
    if (type == ContentType::Sent) {
        const std::optional<PropertyTree> settings = sentSettingsIn(stored);
        return settings ? sentLines(*settings) : QByteArrayList{stored};
    }
    if (isStoredResponse(type)) {
        const Result<Response> response = Response::fromStored(stored);
        return response ? responseLines(*response, routine) : QByteArrayList{stored};
    }

    QByteArrayList lines;
    if (type == ContentType::EarlierAttempts) {
        for (const EarlierAttempt &attempt : attemptsFromStored(stored)) {
            if (!connectors.empty() && std::ranges::count(connectors, attempt.metaDataId) == 0)
                continue;
            lines += attempt.reason.toUtf8();
            for (const StoredContentConcern concern : attempt.concerns)
                lines += concernName(concern).toUtf8();
        }
        return lines;
    }

    const Result<ValueMap> map = mapFromStored(stored);
    if (!map)
        return {stored};
    for (auto entry = map->begin(); entry != map->end(); ++entry) {
        if (routine == RoutineWords::Included || type != ContentType::SourceMap)
            lines += entry.key().toUtf8();
        if (const Response *response = entry->response())
            lines += responseLines(*response, routine);
        else if (const double *number = entry->get<double>()) // Java writes 4.0012345E7.
            lines += QByteArray::number(*number, 'f', QLocale::FloatingPointShortest);
        else
            lines += entry->toText().toUtf8();
    }
    return lines;
}

} // namespace

bool isWrappedContent(ContentType type)
{
    return type == ContentType::Sent || type == ContentType::EarlierAttempts
        || isStoredResponse(type) || isStoredMap(type);
}

bool hasBinaryResponse(const QByteArray &stored)
{
    // A search asks this of each map, and looking for one letter is much faster.
    return stored.startsWith('{') && stored.contains('B') && stored.contains("\"messageBase64\"");
}

QByteArray shownMessage(ContentType type, const QByteArray &stored)
{
    if (isStoredResponse(type)) {
        const Result<Response> response = Response::fromStored(stored);
        return response ? response->message : stored;
    }
    const auto settings = type == ContentType::Sent ? sentSettingsIn(stored) : std::nullopt;
    if (!settings)
        return stored;
    const PropertyTree *payload = payloadAmong(*settings);
    return payload ? payload->text : QByteArray();
}

QByteArray shownText(ContentType type, const QByteArray &stored,
                     const std::vector<MetaDataId> &connectors, RoutineWords routine)
{
    if (holdsWarnings(type)) {
        Diagnostics warnings;
        ResolvedWarnings resolved;
        addStoredWarnings(type, stored, warnings, resolved);
        return textsOf(warnings).join(u'\n').toUtf8();
    }

    if (!isWrappedContent(type))
        return stored;
    QByteArrayList lines = shownLines(type, stored, connectors, routine);
    lines.removeAll(QByteArray());
    return lines.join('\n');
}

} // namespace millrace
