// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/host/js.h"
#include "engine/script/script_access.h"

#include <optional>

namespace millrace {

/// Must precede anything that may have an effect outside the engine; checkAccess() includes it.
/// Returns false with a pending exception if the script has to end instead.
bool prepareEffect(JSContext *context);

/// Checks whether the running script may use files, the network or processes. Every native function
/// that does so must call this first, on the script's thread.
///
/// If access is denied, returns false with a pending java.lang.SecurityException that names `what`
/// (the path, URL or command).
bool checkAccess(JSContext *context, AccessKind kind, const QString &what);

/// Applies the workspace's PathMap. If that refuses `path`, returns nothing with a pending
/// java.io.IOException.
std::optional<QByteArray> localPath(JSContext *context, const QByteArray &path);

/// Whether a file operation can leave a trace; see ScriptContext::noteEffect.
enum class FileUse { Read, Change };

/// Like checkAccess() for files, and also refuses what is protected from sandboxed scripts.
bool checkFileAccess(JSContext *context, const QByteArray &path, FileUse use = FileUse::Change);

/// Throws the java.lang.SecurityException for `what`, which is protected from sandboxed scripts.
JSValue throwProtected(JSContext *context, const QByteArray &what);

} // namespace millrace
