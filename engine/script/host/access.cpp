// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/access.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/host/unsupported_calls.h"
#include "engine/script/realm/effects.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"
#include "engine/script/trace/tracing.h"

#include <QDir>
#include <QUrl>

namespace millrace {

namespace {

int listCall(Host &host, const OutsideCall &admitted, ListedCall::Handling handling)
{
    return traceOf(host)->addCall({admitted.name(), admitted.content.value_or(QByteArray()),
                                   admitted.isWrite(), handling, currentPosition(host)});
}

// Adds the deployed channel `target` and its destinations, also those behind a Channel Writer. A
// channel that is not deployed only answers from its own preview.
void addReceiversOfChannel(const QString &target, const std::vector<ChannelSnapshot> &channels,
                           QStringList &receivers)
{
    for (const ChannelSnapshot &channel : channels) {
        const bool isTarget = channel.id == target || channel.name == target;
        if (!isTarget || channel.state == ChannelState::Undeployed
            || receivers.contains(channel.name))
            continue;
        receivers += channel.name;
        for (const ConnectorSnapshot &connector : channel.connectors) {
            if (connector.metaDataId == sourceMetaDataId || !connector.enabled)
                continue;
            const bool isRouting =
                std::ranges::count(channels, connector.endpoint, &ChannelSnapshot::id) > 0;
            if (isRouting) {
                addReceiversOfChannel(connector.endpoint, channels, receivers);
                continue;
            }
            const QString kind = connector.transportName + u' ' + connector.endpoint;
            receivers += u"%1 › %2 (%3)"_s.arg(channel.name, connector.name, kind.trimmed());
        }
    }
}

QStringList receiversOfCall(const Host &host, const OutsideCall &call)
{
    QStringList receivers;
    const ScriptChannels *channels = host.run() ? host.run()->context->services.channels : nullptr;
    if (call.kind == OutsideCall::Kind::Route && channels)
        addReceiversOfChannel(call.target, channels->channels(), receivers);
    if (call.kind == OutsideCall::Kind::Http) {
        receivers += QUrl(call.target.section(u' ', 1))
                         .toString(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery
                                   | QUrl::RemoveFragment);
    }
    return receivers;
}

BlockedCall reportUnrecorded(Host &host, SideEffect effect, const OutsideCall &admitted,
                             BlockedCall::Reason reason)
{
    const std::optional<OutsideCall> nearest = traceOf(host)->calls().nearest(admitted);
    const BlockedCall call{effect,
                           admitted.description(nearest ? &*nearest : nullptr),
                           currentPosition(host),
                           reason,
                           nearest ? nearest->description(&admitted) : QString(),
                           receiversOfCall(host, admitted)};
    traceOf(host)->addBlockedCall(call);
    return call;
}

} // namespace

bool checkReadAccess(JSContext *context, AccessKind kind, const QString &what)
{
    if (!checkNoUnsupportedCall(context) || !awaitEarlierWork(context))
        return false;

    Host &host = Host::of(context);
    if (host.environment().access.allows(kind))
        return true;

    const char *name = kind == AccessKind::Files ? "files"
        : kind == AccessKind::Network            ? "the network"
                                                 : "other programs";
    const QString target = Log::withoutPasswords(what);
    const bool isDenied = host.environment().access.isDenied(kind);
    if (!isDenied) {
        traceBlockedCall(host,
                         kind == AccessKind::Files         ? SideEffect::Files
                             : kind == AccessKind::Network ? SideEffect::Network
                                                           : SideEffect::Processes,
                         target);
    }

    const QString text = isDenied ? u"Scripts of this workspace may not use %1 (%2)"_s
                                  : u"This preview may not use %1 (%2)"_s;
    throwJava(context, "java.lang.SecurityException", text.arg(QLatin1String(name), target));
    return false;
}

bool checkAccess(JSContext *context, AccessKind kind, const QString &what)
{
    noteEffect(context);
    return checkReadAccess(context, kind, what);
}

std::optional<QByteArray> localPath(JSContext *context, const QByteArray &path)
{
    noteScriptFile(context, path);
    const Result<QByteArray> local = Host::of(context).environment().access.pathMap().toLocal(path);
    if (local)
        return *local;
    throwJava(context, "java.io.IOException", local.error().message);
    return std::nullopt;
}

bool checkFileAccess(JSContext *context, const QByteArray &path, FileUse use)
{
    if (use == FileUse::Change)
        noteEffect(context);
    if (!checkReadAccess(context, AccessKind::Files, QString::fromUtf8(path)))
        return false;
    const ScriptAccess &access = Host::of(context).environment().access;
    if (access.isProtected(path)) {
        throwProtected(context, path);
        return false;
    }

    // A script takes the site's folders for granted.
    if (use == FileUse::Change && access.pathMap().isConfined())
        QDir().mkpath(QFileInfo(QFile::decodeName(path)).path());
    return true;
}

JSValue throwProtected(JSContext *context, const QByteArray &what)
{
    return throwJava(
        context, "java.lang.SecurityException",
        u"Scripts with restricted permissions may not use %1"_s.arg(QString::fromUtf8(what)));
}

bool interceptsCalls(JSContext *context, SideEffect effect)
{
    const HostEnvironment &environment = Host::of(context).environment();
    return environment.trace && environment.trace->calls().intercepts(effect)
        && !(effect == SideEffect::Files && environment.access.isDenied(AccessKind::Files))
        && !(effect == SideEffect::Network && environment.access.isDenied(AccessKind::Network));
}

bool skipsWrites(JSContext *context, SideEffect effect)
{
    return interceptsCalls(context, effect)
        && traceOf(Host::of(context))->calls().skipsWrites(effect);
}

std::optional<CallAnswer> answerCall(JSContext *context, SideEffect effect, const OutsideCall &call,
                                     const MakeCall &make, std::optional<int> listed,
                                     const MakeCall &readRedirected)
{
    Host &host = Host::of(context);
    ScriptTrace &trace = *traceOf(host);
    const OutsideCall admitted = trace.calls().admit(call);
    const bool records = trace.calls().records(effect);
    std::optional<CallAnswer> answer = records ? make() : trace.calls().replay(call);
    auto handling = records ? ListedCall::Handling::Recorded : ListedCall::Handling::Replayed;
    if (!answer && !records && readRedirected && trace.calls().readsRedirected()) {
        answer = readRedirected();
        handling = ListedCall::Handling::Redirected;
    }
    if (!answer) {
        if (!records) {
            throwJava(context, "java.lang.SecurityException",
                      reportUnrecorded(host, effect, admitted, BlockedCall::Reason::Unrecorded)
                          .sentence());
        }
        return std::nullopt;
    }

    if (records)
        trace.calls().record(admitted, *answer);
    if (listed)
        trace.setHandling(*listed, handling);
    else
        listCall(host, admitted, handling);

    const bool findsNothing = call.kind == OutsideCall::Kind::Query && answer->rows.empty()
        && answer->error.isEmpty();
    if (findsNothing
        && trace.skippedUpdates().insertsRowOf(admitted.target,
                                               admitted.content.value_or(QByteArray()))) {
        trace.addBlockedCall({effect, admitted.description(), currentPosition(host),
                              BlockedCall::Reason::AfterSkippedWrite});
    }
    return answer;
}

int listSkippedWrite(JSContext *context, const OutsideCall &call)
{
    Host &host = Host::of(context);
    return listCall(host, traceOf(host)->calls().admit(call), ListedCall::Handling::Skipped);
}

void reportAssumedAnswer(JSContext *context, SideEffect effect, const OutsideCall &call)
{
    Host &host = Host::of(context);
    reportUnrecorded(host, effect, traceOf(host)->calls().admit(call),
                     BlockedCall::Reason::Assumed);
}

bool skipWrite(JSContext *context, SideEffect effect, const OutsideCall &call)
{
    const bool skips = skipsWrites(context, effect);
    if (skips)
        listSkippedWrite(context, call);
    return skips;
}

} // namespace millrace
