// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Applies the workspace's endpoints to the calls of the running script.

#include "engine/model/testing/outside_call.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/script/host/access.h"

namespace millrace {

/// Returns the gate for the connections of the running script, which knows its channel and line.
EndpointGate gateOfScript(JSContext *context);

/// Lists the folder of the file `path` as an endpoint of the running script's channel.
void noteScriptFile(JSContext *context, const QByteArray &path);

/// Lists a call to a simulated endpoint in Sent if the running script is a destination, whose
/// outcome is then Simulated instead of Delivered. Otherwise it logs the call.
///
/// Returns the call as it is shown: without `secrets`, and without other credentials.
OutsideCall noteSimulatedCall(JSContext *context, OutsideCall call,
                              const QStringList &secrets = {});

/// Returns the recorded answer of the simulated `endpoint`, if the channel has one.
std::optional<CallAnswer> recordedAnswer(JSContext *context, const Endpoint &endpoint,
                                         const OutsideCall &call);

/// Like recordedAnswer(). Without one, it warns and leaves a java.lang.SecurityException pending,
/// which quotes `shown`, the result of noteSimulatedCall().
std::optional<CallAnswer> requireRecordedAnswer(JSContext *context, const Endpoint &endpoint,
                                                const OutsideCall &call, const OutsideCall &shown);

/// Returns why a call to a simulated endpoint fails by the user's choice, or an empty string.
QString simulatedFailure(const EndpointRule &rule);

/// Returns the value of an environment variable, null if it has none, or an exception.
JSValue readVariable(JSContext *context, const QString &name);
/// Returns the environment variables that the running script may read.
QMap<QString, QString> readableVariables(JSContext *context);

/// Returns false with a pending exception if starting a program needs a consent that is missing.
bool checkConsentToPrograms(JSContext *context);

} // namespace millrace
