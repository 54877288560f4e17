// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/script_endpoints.h"

#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/trace/tracing.h"

namespace millrace {

namespace {

ChannelId channelOfScript(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    return run ? run->context->channelId : ChannelId();
}

} // namespace

EndpointGate gateOfScript(JSContext *context)
{
    Host &host = Host::of(context);
    const auto [connector, location] = currentPosition(host);
    const bool isSource = location.context == CodeContext::SourceReceiver;
    return host.environment().access.gate().of(
        {EndpointUser::Kind::Script, channelOfScript(context), connector, location.toString()},
        isSource ? Endpoint::Role::Source : Endpoint::Role::Destination);
}

// Finding the line would cost more than many operations on files.
void noteScriptFile(JSContext *context, const QByteArray &path)
{
    const Host &host = Host::of(context);
    const qsizetype end = std::max(path.lastIndexOf('/'), path.lastIndexOf('\\'));
    const PathMap &paths = host.environment().access.pathMap();
    const bool isLocalAlready = paths.isConfined() && path.startsWith('/')
        && paths.contains(QString::fromUtf8(path));
    if (end <= 0 || isLocalAlready)
        return;

    const EndpointUser user{EndpointUser::Kind::Script, channelOfScript(context),
                            runningConnector(host)};
    host.environment().access.gate().of(user).note(
        Endpoint::ofFolder(QString::fromUtf8(path.first(end)), Endpoint::Role::Destination));
}

void noteSimulatedCall(JSContext *context)
{
    Host &host = Host::of(context);
    const bool isDestination = currentPosition(host).location.context
        == CodeContext::DestinationDispatcher;
    if (isDestination && host.run() && host.run()->context->noteSimulatedSend)
        host.run()->context->noteSimulatedSend();
}

std::optional<CallAnswer> recordedAnswer(JSContext *context, const Endpoint &endpoint,
                                         const OutsideCall &call)
{
    const EndpointGate gate = gateOfScript(context);
    std::optional<CallAnswer> answer = gate.directory().replay(channelOfScript(context), call);
    if (answer)
        gate.note(endpoint, EndpointDirectory::Use::Replayed);
    return answer;
}

std::optional<CallAnswer> requireRecordedAnswer(JSContext *context, const Endpoint &endpoint,
                                                const OutsideCall &call)
{
    if (std::optional<CallAnswer> answer = recordedAnswer(context, endpoint, call))
        return answer;

    // The warning stays even if the script catches the exception.
    const Diagnostic missing = diagnostic("simulated-endpoint"_code, {endpoint.address});
    gateOfScript(context).note(endpoint, EndpointDirectory::Use::Unanswered);
    if (const HostRun *run = Host::of(context).run(); run && run->context->warn)
        run->context->warn(missing);
    throwJava(context, "java.lang.SecurityException", missing.text());
    return std::nullopt;
}

QString simulatedFailure(const EndpointRule &rule)
{
    if (rule.behavior == EndpointRule::Behavior::IsDown)
        return u"The simulated endpoint %1 is down"_s.arg(rule.endpoint.address);
    if (rule.behavior == EndpointRule::Behavior::Refuses)
        return u"The simulated endpoint %1 has refused the call"_s.arg(rule.endpoint.address);
    return {};
}

// A preview has asked for its own permission.
bool checkConsentToPrograms(JSContext *context)
{
    const Host &host = Host::of(context);
    const EndpointGate &gate = host.environment().access.gate();
    if (!gate.isIsolated() || traceOf(host)
        || gate.directory().hasConsent(channelOfScript(context), {}))
        return true;
    throwJava(context, "java.lang.SecurityException",
              u"The workspace is isolated, so starting a program needs your consent"_s);
    return false;
}

} // namespace millrace
