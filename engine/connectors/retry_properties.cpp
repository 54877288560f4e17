// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/retry_properties.h"

#include "engine/connectors/shared_properties.h"
#include "engine/model/config/retry_settings.h"
#include "engine/net/http_content.h"
#include "engine/net/retry_after.h"

#include <QDateTime>

namespace millrace {

namespace {

// Others, such as 401, 404 and 415, are usually the answer to any message.
constexpr char defaultRefusalStatuses[] = "400, 409, 410, 412, 413, 422";

// Returns nothing unless `text` is a list of error statuses. An empty text means the default.
std::optional<std::vector<int>> parseRefusalStatuses(QByteArray text)
{
    if (text.trimmed().isEmpty())
        text = defaultRefusalStatuses;

    std::vector<int> statuses;
    for (const QByteArray &word : text.replace(',', ' ').simplified().split(' ')) {
        const int status = word.toInt();
        if (status < 400 || status > 599)
            return std::nullopt;
        statuses.push_back(status);
    }
    return statuses;
}

std::optional<QString> validateRefusalStatuses(const QByteArray &text)
{
    if (parseRefusalStatuses(text))
        return std::nullopt;
    return u"This must be a list of statuses from 400 to 599, separated by commas."_s;
}

bool isRefusalStatus(int status, const PropertyTree &properties)
{
    if (status < 400)
        return false;
    const auto statuses = parseRefusalStatuses(properties.value(RetrySettings::statusesKey));
    return statuses && std::ranges::count(*statuses, status) > 0;
}

// A connector has the element only while it is in use, so that other channels stay as OIE writes
// them.
void addRetrySetting(ConnectorType &type, PropertySpec spec)
{
    spec.shownWhenKey = "destinationConnectorProperties/queueEnabled";
    spec.shownWhenValues = {"true"};
    if (!spec.validate)
        spec.validate = numberBetween(0, INT_MAX);
    spec.rank = PropertyRank::Rare;
    type.optionalElements.push_back({spec.key.left(spec.key.lastIndexOf('/')), spec.key, {}});
    type.properties.push_back(std::move(spec));
}

} // namespace

void addGiveUpSetting(ConnectorType &type)
{
    addRetrySetting(
        type,
        {.key = RetrySettings::giveUpKey,
         .kind = PropertyKind::Number,
         .defaultValue = "0",
         .label = SpecText::tr("Give up after refusals"),
         .help = SpecText::tr("A queued message fails after the receiver has refused it this many "
                              "times, and the queue continues with the next one. Attempts during "
                              "an outage do not count. 0 means never."),
         .choices = {{"0", SpecText::tr("never")}}});
}

void addHttpGiveUpSettings(ConnectorType &type)
{
    addGiveUpSetting(type);
    addRetrySetting(
        type,
        {.key = RetrySettings::statusesKey,
         .kind = PropertyKind::Text,
         .defaultValue = defaultRefusalStatuses,
         .label = SpecText::tr("Statuses that are refusals"),
         .help = SpecText::tr("The HTTP statuses with which the receiver refuses one message, "
                              "separated by commas. All others are retried without limit."),
         .validate = validateRefusalStatuses});
    type.showWhile({RetrySettings::statusesKey}, [](const PropertyTree &properties) {
        return RetrySettings::from(properties).giveUpAfter > 0;
    });
}

void addNackSetting(ConnectorType &type)
{
    const QByteArray key = RetrySettings::failsOnNackKey;
    type.optionalElements.push_back({key.left(key.lastIndexOf('/')), key, {"true"}});
    type.properties.push_back(
        {.key = key,
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Fail on a NACK"),
         .help = SpecText::tr("An HL7 acknowledgment that rejects the message makes it fail. "
                              "Unlike Validate response, this accepts any other response.")});
}

void addLongestIntervalSetting(ConnectorType &type)
{
    addRetrySetting(
        type,
        {.key = RetrySettings::longestIntervalKey,
         .kind = PropertyKind::Duration,
         .defaultValue = "0",
         .label = SpecText::tr("Longest retry interval"),
         .help = SpecText::tr(
             "The retry interval doubles after each attempt, up to this many milliseconds. A "
             "receiver's Retry-After header is followed up to the same limit. 0 turns this off."),
         .choices = {{"0", SpecText::tr("off")}}});

    type.overriddenSettings = [others = type.overriddenSettings](const PropertyTree &properties) {
        std::vector<SettingProblem> problems = others ? others(properties)
                                                      : std::vector<SettingProblem>();
        const DestinationSettings settings = DestinationSettings::from(properties);
        const int longest = RetrySettings::from(properties).longestIntervalMillis;
        if (settings.queueEnabled && longest > 0 && longest < settings.retryIntervalMillis) {
            problems.push_back({RetrySettings::longestIntervalKey,
                                diagnostic("ineffective-setting/longest-interval"_code)});
        }
        return problems;
    };
}

RetryAdvice retryAdviceOf(const HttpResponse &response, const PropertyTree &properties)
{
    const bool isRefusal = isRefusalStatus(response.statusCode, properties);
    const bool asksForLogin = isRefusal
        && (hasHeader(response.headers, "WWW-Authenticate") || hasPasswordField(response.body));
    return {.refusesMessage = isRefusal && !asksForLogin,
            .retryAfter = retryAfterOf(response.headers, QDateTime::currentMSecsSinceEpoch())};
}

} // namespace millrace
