// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/destination_sender.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/channel/attachment/attachment_tokens.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/store_outage.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/channel/spi/template_series.h"
#include "engine/channel/warnings/kept_bytes_check.h"
#include "engine/channel/warnings/message_warnings.h"
#include "engine/channel/warnings/own_output_guard.h"
#include "engine/channel/warnings/send_checks.h"
#include "engine/datatype/hl7v2/response_validator.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/message/run_record.h"
#include "engine/text/kept_bytes.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

// Returns whether the attempt that has just ended may have given the receiver a second copy, which
// the user does not know of yet. `earlier` is the result of the attempts before it.
bool mayHaveDuplicated(const ConnectorMessage &message, SendResult earlier,
                       const DestinationSettings &settings)
{
    if (earlier < SendResult::MayHaveArrived)
        return false;
    if (message.sendAttempts > 1)
        return true;

    // This is the first attempt, so `earlier` stems from before reprocessing or from a crash. In
    // the first case, the user was warned before reprocessing. After a crash, any message of an
    // unordered queue may have been in flight, so a single event replaces the warnings.
    const bool isUnordered = settings.rotate
        || (settings.threadCount > 1 && !settings.threadAssignmentVariable.isEmpty());
    return !runOf(message).mayHaveArrivedAt.contains(message.metaDataId)
        && !(isUnordered && message.status == MessageStatus::Queued);
}

// Extends the summary of a failure, which is the part that the Queues pane shows.
void explainFailure(Response &response, const QString &sentence)
{
    const QString addition = (response.statusMessage.endsWith(u'.') ? u" "_s : u". "_s) + sentence;
    const qsizetype summary = response.error.indexOf(response.statusMessage);
    const qsizetype end = summary < 0
        ? -1
        : response.error.indexOf(u'\n', summary + response.statusMessage.size());
    response.error.insert(end < 0 ? response.error.size() : end, addition);
    response.statusMessage += addition;
}

Response reattachFailure(const Error &error)
{
    Response response;
    response.status = isOutage(error) ? MessageStatus::Queued : MessageStatus::Error;
    response.failure = SendResult::NotSent;
    response.statusMessage = u"Attachments can't be reattached"_s;
    response.error = response.statusMessage + u": "_s + error.message;
    return response;
}

// Returns the response for a message that is not sent because it has a warning whose level is Fail.
Response warningFailure(const Error &error)
{
    return {.status = MessageStatus::Error,
            .message = {},
            .statusMessage = error.message,
            .error = error.message,
            .retry = SendRetry::Never,
            .failure = SendResult::NotSent};
}

// A receiver can echo what it was sent, and that can be a NACK itself.
bool failsOnNack(const Destination &destination, const ConnectorMessage &message)
{
    const bool passesNackOn = message.encoded && isNegativeAcknowledgement(message.encoded->data);
    return RetrySettings::from(destination.config().properties).failsOnNack && !passesNackOn;
}

Response refusedByNack(Response response)
{
    response.status = MessageStatus::Error;
    response.failure = SendResult::Refused;
    response.statusMessage = u"NACK sent from receiver. (%1)"_s.arg(
        negativeAcknowledgementCode(response.message).endsWith('R') ? u"Rejected"_s : u"Error"_s);
    response.error = response.statusMessage + u"\n\n"_s + QString::fromUtf8(response.message);
    return response;
}

// A user who sends damaged content as it is has not agreed to the replacement of a file.
ContentCheck checkFor(const Diagnostic &warning, const ConnectorMessage &message)
{
    return isAboutAttempt(warning) ? ContentCheck::AllLevels : runOf(message).contentCheck;
}

std::optional<Diagnostic> credentialWarning(const OutgoingContent &content)
{
    if (content.unsetCredentials.isEmpty())
        return {};
    return diagnostic("unset-credential"_code, {content.unsetCredentials.first()});
}

} // namespace

DestinationSender::DestinationSender(const CompiledChannel &compiled, Destination &destination,
                                     ConnectorMessage &message, const ProcessingContext &processing,
                                     std::function<ScriptContext()> newScriptContext)
    : m_compiled(compiled), m_destination(destination), m_settings(destination.settings()),
      m_message(message), m_processing(processing), m_newScriptContext(std::move(newScriptContext))
{}

std::optional<SendReport> DestinationSender::checkCredentials(const OutgoingContent &content)
{
    m_message.warnings.removeIf(
        [](const Diagnostic &each) { return each.is("unset-credential"_code); });
    const std::optional<Diagnostic> warning = credentialWarning(content);
    if (!warning)
        return {};

    m_message.addWarning(*warning);
    const Result<void> allowed = m_compiled.warningPolicy.check({*warning});
    if (allowed)
        return {};

    const QString &reason = allowed.error().message;
    publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, reason);
    return SendReport{{failedStatus(), {}, reason, reason}};
}

// Step 12.
SendReport DestinationSender::send(const OutgoingContent &content)
{
    SendReport report;
    sendAndValidate(*content.properties, report);
    Response &response = report.response;

    // A restart empties the global maps, where channels keep their access tokens. Until the token
    // is set again, the receiver refuses even valid messages, so these stay queued.
    const std::optional<Diagnostic> warning = credentialWarning(content);
    const bool wasAccepted = response.status == MessageStatus::Sent
        || (m_hasDelivered && response.retry == SendRetry::Never);
    if (warning && m_wasSendable && !wasAccepted) {
        explainFailure(response, warning->text());
        response.status = failedStatus();
        if (m_settings.queueEnabled && response.retry == SendRetry::Never)
            response.retry = SendRetry::WithBackoff;
    }
    if (response.status == MessageStatus::Queued && response.retry == SendRetry::WithBackoff)
        explainFailure(
            response, u"The peer may have the message, so the retry interval doubles each time."_s);

    const bool isOrdinaryFailure = response.status == MessageStatus::Queued
        && response.retry == SendRetry::Allowed && !warning;
    report.advice.refusesMessage &= isOrdinaryFailure;
    return report;
}

void DestinationSender::sendAndValidate(const PropertyTree &properties, SendReport &report)
{
    const Budget::Scope budgetScope;
    const int routesBefore = m_message.routes;
    ++m_message.sendAttempts;
    m_message.sendDate = QDateTime::currentMSecsSinceEpoch();

    // Assume that the message may arrive, in case its budget ends the send before there is a
    // result.
    const SendResult earlier = m_message.sendResult;
    m_message.sendResult = std::max(earlier, SendResult::MayHaveArrived);
    Response response = callConnector(properties, report);
    m_hasDelivered = response.status == MessageStatus::Sent;
    report.routing = response.routing;
    Budget::addInput(response.message.size());
    if (response.status != MessageStatus::Sent && !response.error.isEmpty() && !report.isDamaged
        && !m_processing.stop.stop_requested())
        publishError(m_compiled, m_message, ErrorEventType::DestinationConnector, response.error);
    if (response.check == ResponseCheck::Validate && response.status == MessageStatus::Sent)
        response = validate(std::move(response));

    // Without Fail on a NACK the status stays SENT, as in OIE. A NACK from another channel is not
    // evaluated, because the routed message's own outcome is more precise.
    const bool isFromChannel = m_destination.connector().onlyRoutes()
        || m_message.routes > routesBefore;
    const std::optional<SendResult> ignored = isFromChannel
        ? std::nullopt
        : resultOfIgnoredNack(m_destination, m_message, response);
    if (ignored == SendResult::Refused && failsOnNack(m_destination, m_message)) {
        response = refusedByNack(std::move(response));
        publishError(m_compiled, m_message, ErrorEventType::ResponseValidation, response.error);
    } else if (ignored) {
        m_message.addUnconfirmedReason(UnconfirmedReason::IgnoredNack);
    }
    m_message.sendResult = std::max(earlier, ignored.value_or(response.sendResult()));
    if (m_destination.connector().discards(properties))
        report.resultBeforeDiscarding = earlier;
    if (response.status == MessageStatus::Sent && mayHaveDuplicated(m_message, earlier, m_settings)
        && !report.resultBeforeDiscarding && !m_destination.connector().onlyReads(properties))
        m_message.addWarning(diagnostic("possible-duplicate/retry"_code));

    normalizeStatus(response, m_settings);
    if (response.status == MessageStatus::Sent && hasKeptBytes(response.message))
        m_message.addWarning(diagnostic("damaged-response/bytes"_code));
    m_message.responseDate = QDateTime::currentMSecsSinceEpoch();
    report.response = std::move(response);
}

Response DestinationSender::callConnector(const PropertyTree &properties, SendReport &report)
{
    // Without a queue nothing would try again, so the message waits for the database here.
    const auto readStore = [this](const auto &read) {
        return m_settings.queueEnabled ? read()
                                       : m_compiled.storeOutage->outlast(m_processing.stop, read);
    };
    m_wasSendable = false;
    Reattacher reattacher(m_compiled, m_processing.storage, m_message);
    const auto whole = readStore(
        [&] { return m_destination.withAttachments(reattacher, properties); });
    if (!whole)
        return reattachFailure(whole.error());

    // The connector invokes the callbacks below during the send. An error that they store in these
    // variables overrides the connector's response.
    Result<void> allowed;
    Result<void> reattached;
    OutgoingMessage message = outgoing(*whole ? **whole : properties, report);
    message.warn = [this, &allowed, &report](const Diagnostic &warning) {
        m_message.addWarning(warning);
        if (allowed) {
            allowed = m_compiled.warningPolicy.check({warning}, checkFor(warning, m_message));
            report.isDamaged = !allowed && !isAboutAttempt(warning);
        }
        return allowed;
    };
    message.scriptScope = [this, newScope = message.scriptScope, warn = message.warn] {
        ScriptContext context = newScope();
        context.ownOutput = std::make_shared<OwnOutputGuard>(OwnOutputGuard::Setup{
            .policy = m_compiled.warningPolicy,
            .findWords = wordFinder(m_compiled, m_processing, m_message),
            .warn = context.warn,
            .contentCheck = runOf(m_message).contentCheck,
            .hasSent = m_processing.hasScriptSent.get(),
            .refuse = [warn](const Diagnostic &damage) { (void)warn(damage); },
            .code =
                [this] {
                    return m_compiled.wording.codeRunBy(m_destination.config().properties.value(
                        m_destination.properties().payloadKey()));
                }});
        return context;
    };
    const auto warnIfSet = [&message](const std::optional<Diagnostic> &warning) {
        return warning ? message.warn(*warning) : Result<void>();
    };
    message.reattach = [&](const QByteArray &text) -> Result<QByteArray> {
        const Reattach what = m_settings.reattachAttachments ? Reattach::Contents
                                                             : Reattach::AbsoluteTokens;
        Result<QByteArray> content = readStore(
            [&] { return reattacher.replaceTokens(text, what); });
        if (!content)
            reattached = content.error();
        RETURN_IF_ERROR(warnIfSet(reattacher.warning()));
        return content;
    };
    message.splitAtAttachments = [&reattacher](const QByteArray &text) {
        return Result<std::vector<Attachment>>(reattacher.split(text));
    };

    allowed = warnIfSet(reattacher.warning());
    if (*whole) {
        for (const Diagnostic &warning :
             checkReattached(m_compiled, m_processing, m_destination, m_message, **whole)
                 + checkReattachedBytes(m_compiled, m_processing, m_destination, m_message,
                                        **whole))
            allowed = message.warn(warning);
    }
    const qsizetype earlierWarnings = m_message.warnings.size();
    Response sent;
    if (allowed)
        sent = m_destination.connector().send(message, m_processing.stop);
    if (report.simulatedCalls) { // A script sends by itself, so its warnings come too late.
        m_damageInScript = m_compiled.warningPolicy.failing(m_message.warnings.mid(earlierWarnings),
                                                            WarningReach::Message);
    }

    if (!allowed) {
        Response refused = warningFailure(allowed.error());
        if (report.simulatedCalls) // The script may have made other calls.
            refused.failure = sent.failure;
        return refused;
    }
    if (!reattached)
        return reattachFailure(reattached.error());
    m_wasSendable = true;
    return sent;
}

OutgoingMessage DestinationSender::outgoing(const PropertyTree &properties, SendReport &report)
{
    OutgoingMessage outgoing;
    outgoing.properties = &properties;
    outgoing.message = &m_message;
    outgoing.isStored = m_processing.storage.enabled;
    outgoing.durability = m_processing.outputDurability;
    outgoing.trail = m_processing.trail;
    outgoing.advise = [&report](const RetryAdvice &advice) { report.advice = advice; };
    outgoing.noteOrigin = [this, &report](const QString &origin) {
        if (m_compiled.execution != Execution::Preview)
            report.responseOrigin = origin;
    };
    outgoing.scriptScope = [this, &report] {
        if (m_processing.storage.storeSent)
            editRun(m_message).sendsByScript = true;
        QByteArray &calls = report.simulatedCalls.emplace();
        ScriptContext context = m_newScriptContext();
        context.listSimulatedCall = [&calls](const QByteArray &call) {
            Budget::charge(call.size());
            calls += calls.isEmpty() ? call : QByteArray("\n\n" + call);
        };
        return context;
    };
    return outgoing;
}

Response DestinationSender::validate(Response response)
{
    // This takes linear time. Interrupting it would make recovery send the message again.
    const Budget::Suspension suspension;
    const CrashCount::Scope work(m_processing.trail->crashCount, CrashCount::Scope::Work);
    TemplateSeries templates({&m_message, sharedMaps(m_compiled)});
    response = m_destination.responseTransformer().inbound().validateResponse(
        std::move(response), m_message.encoded ? m_message.encoded->data : QByteArray(),
        [this](const QString &key) {
            return m_message.connectorMap.contains(key) ? m_message.connectorMap.value(key)
                                                        : m_message.channelMap.value(key);
        },
        std::bind_front(&TemplateSeries::expand, &templates));

    if (templates.error()) {
        response.status = MessageStatus::Error;
        response.statusMessage = u"The message was sent, but its response cannot be validated"_s;
        response.error = response.statusMessage + u". "_s + templates.error()->message;
        response.retry = SendRetry::Never;
        response.failure = SendResult::MayHaveArrived;
    }

    // A channel that answers with an error may have passed the message to some destinations.
    if (m_destination.connector().onlyRoutes())
        response.failure = SendResult::MayHaveArrived;
    if (response.status != MessageStatus::Sent)
        publishError(m_compiled, m_message, ErrorEventType::ResponseValidation,
                     response.error.isEmpty() ? response.statusMessage : response.error);
    return response;
}

MessageStatus DestinationSender::failedStatus() const
{
    return m_settings.queueEnabled ? MessageStatus::Queued : MessageStatus::Error;
}

QString normalizeStatus(Response &response, const DestinationSettings &settings)
{
    const bool allowed = response.status == MessageStatus::Sent
        || response.status == MessageStatus::Error || response.status == MessageStatus::Queued;
    QString reason;
    if (!allowed)
        reason = u"Invalid response status: %1. Status updated to ERROR."_s.arg(
            statusName(response.status));
    else if (response.status == MessageStatus::Queued && !settings.queueEnabled)
        reason = u"The status is QUEUED, but queueing is off for this destination. "
                 "Status updated to ERROR."_s;
    if (!reason.isEmpty())
        response.status = MessageStatus::Error;
    return reason;
}

} // namespace millrace
