// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/response_selector.h"

#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/spi/template_series.h"

#include <array>

namespace millrace {

namespace {

const QLatin1String none("None"), beforeProcessing("Auto-generate (Before processing)"),
    afterSourceTransformer("Auto-generate (After source transformer)"),
    destinationsCompleted("Auto-generate (Destinations completed)");

// Every selected chain gets a connector message in the source's commit, so a chain can be missing
// only if no destination ran at all.
MessageStatus destinationsStatus(const CompiledChannel &compiled, const ConnectorMessage &source,
                                 const std::vector<const ConnectorMessage *> &destinations)
{
    if (compiled.destinations.empty())
        return source.status == MessageStatus::Transformed ? MessageStatus::Sent
                                                           : MessageStatus::Error;
    constexpr std::array precedence{MessageStatus::Error, MessageStatus::Queued,
                                    MessageStatus::Sent, MessageStatus::Filtered};
    for (const MessageStatus status : precedence) {
        for (const ConnectorMessage *destination : destinations) {
            if (destination->status == status)
                return status;
        }
    }
    return MessageStatus::Error;
}

} // namespace

QString responseSetting(const SourceSettings &settings)
{
    if (settings.respondAfterProcessing)
        return settings.responseVariable;
    return settings.responseVariable.startsWith(QLatin1String("Auto-generate")) ? beforeProcessing
                                                                                : none;
}

bool sendsResponses(const SourceSettings &settings)
{
    const QString setting = responseSetting(settings);
    return !setting.isEmpty() && setting != none;
}

ResponseKind responseKind(const SourceSettings &settings)
{
    const QString setting = responseSetting(settings);
    if (!sendsResponses(settings) || setting == beforeProcessing)
        return ResponseKind::Receipt;
    if (setting == afterSourceTransformer)
        return ResponseKind::SourceStatus;
    return setting == destinationsCompleted ? ResponseKind::DeliveryStatus : ResponseKind::Content;
}

bool answersSender(const SourceSettings &settings, const ConnectorMessage &source)
{
    const Value place = source.sourceMap.value(settings.firstResponse ? MapKey::batchSequenceId
                                                                      : MapKey::batchComplete);
    return !settings.processBatch || place.isNull()
        || place.toText() == (settings.firstResponse ? u"1" : u"true");
}

std::optional<Response> responseInMap(const SourceSettings &settings,
                                      const ConnectorMessage &source)
{
    const Value value = source.responseMap.value(responseSetting(settings));
    if (value.isNull())
        return std::nullopt;
    if (const Response *response = value.response())
        return *response;
    return Response{MessageStatus::Sent, value.toText().toUtf8(), {}, {}, ResponseCheck::None};
}

Result<std::optional<Response>> selectResponse(
    const CompiledChannel &compiled, const ConnectorMessage &source,
    const std::vector<const ConnectorMessage *> &destinations, const ConnectorMessage &merged,
    Diagnostics &warnings)
{
    if (!sendsResponses(compiled.sourceSettings))
        return std::optional<Response>();
    const QString setting = responseSetting(compiled.sourceSettings);

    const auto acknowledge = [&](MessageStatus status, const ConnectorMessage &scopeMessage) {
        TemplateSeries templates({&scopeMessage, sharedMaps(compiled)});
        const QByteArray content = source.raw ? source.raw->data : QByteArray();
        Result<std::optional<Response>> response = compiled.sourceInbound->acknowledge(
            content, status, std::bind_front(&TemplateSeries::expand, &templates));
        if (response && *response)
            warnings = templates.takeReplyWarnings();
        if (templates.error())
            response = *templates.error();
        return response;
    };
    const bool isQueued = source.status == MessageStatus::Received;
    if (setting == beforeProcessing || (isQueued && setting == destinationsCompleted))
        return acknowledge(MessageStatus::Received, source);
    if (setting == afterSourceTransformer)
        return acknowledge(source.status, source);
    if (setting == destinationsCompleted)
        return acknowledge(destinationsStatus(compiled, source, destinations), merged);
    return responseInMap(compiled.sourceSettings, source);
}

} // namespace millrace
