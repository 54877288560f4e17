// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Adds ECMAScript for XML (ECMA-357) to QuickJS. Where OIE differs from the standard, we follow
/// OIE; see docs/reference/scripting.md.
///
/// Call these functions only on the thread that has leased the runtime. Only the result of
/// xmlToScriptObject() may be shared between threads. A returned JSValue is a new reference, or
/// JS_EXCEPTION with an exception pending.

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/values/value.h"
#include "engine/script/e4x/e4x_limits.h"
#include "engine/script/e4x/rewriter.h"
#include "engine/text/xml/lazy_xml.h"

#include <quickjs/quickjs.h>

#include <QByteArray>
#include <QByteArrayView>

#include <memory>

namespace millrace::e4x {

/// Defines XML, XMLList, QName, Namespace, isXMLName and `__e4x` on the global object. Call it once
/// per context. `limits` must outlive the runtime.
///
/// Rewritten scripts call these functions of `__e4x`:
/// - key(ns, name) and attributeKey([ns,] name) for `ns::name` and `@name`; a null ns is `*`.
/// - descendants(x, name) and deleteDescendants(x, name) for `x..name`.
/// - filter(x, predicate) for `x.(...)`.
/// - xml(texts, values, kinds) and list(...) for literals; a kind is text, attribute or name.
/// - setDefaultNamespace(), pushNamespace() and popNamespace() for `default xml namespace`.
/// - typeOf(), equals(), add() and values() for `typeof`, `==`, `+` and `for each`.
/// - script(text), which rewrites the argument of eval() or Function().
/// - nameAlone(name), which throws for `@name` outside a predicate.
void installE4x(JSContext *ctx, E4xLimits &limits);

/// Restores the XML settings and the default namespace. Call it before each run.
void resetE4xSettings(JSContext *ctx);

/// Sets the XML settings and the default namespace aside, and starts with the defaults.
void pushE4xSettings(JSContext *ctx);
/// Restores what the last pushE4xSettings() has set aside.
void popE4xSettings(JSContext *ctx);

/// Releases the memory of the XML that is no longer referenced. Call it after each run.
void releaseUnusedXml(JSContext *ctx);

/// Returns false, with an exception pending, if XML has met a stop request or a limit.
bool checkXmlLimits(JSContext *ctx);

/// Makes XML usable again after a stop request or a limit has ended an operation.
void resetE4xFailure(JSContext *ctx);

/// Registers the original source that toString() of rewritten functions returns until the next
/// reset.
void addFunctionSources(JSContext *ctx, const FunctionSources &functions);

/// Sets a function that is told what OIE would do, after an operation has had another result. The
/// text quotes no value. Without an observer, nothing is noted.
void setDifferenceObserver(JSContext *ctx, std::function<void(const Diagnostic &)> observer);
/// Calls that observer, if there is one. No exception may be pending.
void noteDifference(JSContext *ctx, DiagnosticCode code);

/// Selects the white space rules of ECMA-357 until the next reset, for conformance suites.
void useStandardLayoutRules(JSContext *ctx);

/// Sets the default XML namespace to the unprefixed namespace of the root of `xml`, or to none, as
/// OIE does with `msg` before rules and steps. Does nothing if `xml` is not XML.
void setDefaultNamespaceFrom(JSContext *ctx, JSValueConst xml);

/// Implements `new XML(text)`. Skips leading white space, a byte order mark and the prolog. Text
/// that does not start with '<' becomes a text node. Throws a TypeError with line and column for
/// malformed XML or a DOCTYPE.
JSValue xmlFromText(JSContext *ctx, QByteArrayView utf8);

/// Like xmlFromText() for the XML of `view`. Returns JS_UNDEFINED if there is a default namespace.
JSValue xmlFromView(JSContext *ctx, std::shared_ptr<const XmlView> view);
/// Returns a document whose text is that of xmlToText(), or nothing unless `value` is an element
/// that LazyXml can represent.
std::optional<LazyXml> xmlToLazyXml(JSValueConst value);

/// Returns whether `value` is XML or an XMLList.
bool isXmlValue(JSValueConst value);
/// Returns toXMLString() as UTF-8, or an empty array if `value` is not XML. Unlike in a script, a
/// single node has its original values.
QByteArray xmlToText(JSContext *ctx, JSValueConst value);

/// Returns an object through which other runtimes and threads can use the XML, or null if `value`
/// is not XML. Its text() is the present result of toString().
std::shared_ptr<const ScriptObject> xmlToScriptObject(JSContext *ctx, JSValueConst value);
/// Returns whether `object` came from xmlToScriptObject(). Thread-safe.
bool isXmlObject(const ScriptObject &object);
/// Returns `object`, or a new one with the present text if it is XML that has changed. Thread-safe.
std::shared_ptr<const ScriptObject> currentXmlObject(std::shared_ptr<const ScriptObject> object);
/// Returns the XML of `object`, or JS_UNDEFINED unless it came from xmlToScriptObject(). Changes to
/// it take effect in all runtimes.
JSValue xmlFromScriptObject(JSContext *ctx, const ScriptObject &object);

} // namespace millrace::e4x
