// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells ScriptContext::readOutsideText what a script gets from databases, files and other places
/// outside its message. Use only on the thread that holds the runtime.

#include <QByteArray>

#include <initializer_list>

#include <quickjs/quickjs.h>

namespace millrace {

/// Reports `text` to the context of the current run, if there is one.
void reportOutsideText(JSContext *context, const QByteArray &text);

/// Like reportOutsideText(), for kept bytes that have been replaced by U+FFFD.
void reportLostBytes(JSContext *context);

/// Replaces the functions of `holder` that have these names with ones that also report the strings
/// in their results, including those in arrays and responses.
void reportResultsAsOutsideText(JSContext *context, JSValueConst holder,
                                std::initializer_list<const char *> names);

} // namespace millrace
