// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/outside_call.h"
#include "engine/script/js/js.h"
#include "engine/script/script_access.h"

#include <functional>
#include <optional>

namespace millrace {

enum class SideEffect;

/// Checks whether the running script may use files, the network or processes. Every native function
/// that does so must call this first, on the script's thread.
///
/// If access is denied, returns false with a pending java.lang.SecurityException that names `what`
/// (the path, URL or command).
bool checkAccess(JSContext *context, AccessKind kind, const QString &what);

/// Like checkAccess(), for a call that leaves no trace outside, such as a simulated one.
bool checkReadAccess(JSContext *context, AccessKind kind, const QString &what);

/// Applies the workspace's PathMap. If that refuses `path`, returns nothing with a pending
/// java.io.IOException.
std::optional<QByteArray> localPath(JSContext *context, const QByteArray &path);

/// Whether a file operation can leave a trace; see ScriptContext::noteEffect.
enum class FileUse { Read, Change };

/// Like checkAccess() for files, and also refuses what is protected from sandboxed scripts.
bool checkFileAccess(JSContext *context, const QByteArray &path, FileUse use = FileUse::Change);

/// Throws the java.lang.SecurityException for `what`, which is protected from sandboxed scripts.
JSValue throwProtected(JSContext *context, const QByteArray &what);

// A preview handles outside calls in place of checkAccess(); see CallSession.

/// Returns whether the script runs in a preview that replays or records calls of this kind. It does
/// not if the workspace denies them, so that they fail as they would in the deployed channel.
bool interceptsCalls(JSContext *context, SideEffect effect);
/// Returns whether interceptsCalls() holds and the preview also skips writes.
bool skipsWrites(JSContext *context, SideEffect effect);

/// Really makes a call. Returns nothing if an exception is pending.
using MakeCall = std::function<std::optional<CallAnswer>()>;
/// Returns the recorded answer to `call`, or records the one of `make`. Without either, it returns
/// nothing with a pending java.lang.SecurityException. Requires interceptsCalls().
///
/// It lists the call, unless `listed` is what listSkippedWrite() has returned for it.
/// `readRedirected` may answer a call that has no recording, and never leaves an exception.
std::optional<CallAnswer> answerCall(JSContext *context, SideEffect effect, const OutsideCall &call,
                                     const MakeCall &make, std::optional<int> listed = {},
                                     const MakeCall &readRedirected = {});
/// Lists a write that does not happen, and returns its number. Requires skipsWrites().
int listSkippedWrite(JSContext *context, const OutsideCall &call);
/// Reports that the script gets an invented answer to a skipped write. Requires skipsWrites().
void reportAssumedAnswer(JSContext *context, SideEffect effect, const OutsideCall &call);
/// Lists `call` and returns true if skipsWrites().
bool skipWrite(JSContext *context, SideEffect effect, const OutsideCall &call);

} // namespace millrace
