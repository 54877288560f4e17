// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Generates the step for one row. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/scope.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

inline constexpr char javaScriptStepClass[] =
    "com.mirth.connect.plugins.javascriptstep.JavaScriptStep";
inline constexpr char iteratorStepClass[] = "com.mirth.connect.model.IteratorStep";

/// The maps that can be targets: each Mapper scope with its name in scripts.
inline constexpr std::pair<const char *, const char *> variableMaps[] = {
    {"CONNECTOR", "connectorMap"},
    {"CHANNEL", "channelMap"},
    {"GLOBAL_CHANNEL", "globalChannelMap"},
    {"GLOBAL", "globalMap"},
    {"RESPONSE", "responseMap"}};

/// The user's choices among several values, each with its name in scripts.
inline constexpr std::pair<Source::Pick, const char *> pickWords[] = {
    {Source::Pick::First, "first"},
    {Source::Pick::All, "all"},
    {Source::Pick::Match, "match"},
    {Source::Pick::MatchOrNone, "match or none"}};

/// The name of each ConditionTest in the script of a condition of the Former meaning.
inline constexpr const char *formerTestNames[] = {"=", "!=", "contains", "does not contain"};

/// Returns a text such as `'OBX', 0, 'OBX.5'`. Current items have no index in it.
QString pathKeys(const Path &path);

/// Returns an enabled JavaScript step.
PropertyTree javaScriptStep(const QString &name, const QString &script);

/// Returns the step for `content`, with a name that describes it. For a Loop, that is an Iterator
/// whose only child fetches the current items. Fails with Invalid, naming the field, if `content`
/// cannot run in `scope`.
Result<PropertyTree> generateStep(const Row::Content &content, const Scope &scope);

/// Returns the expression that reads the first text of an inbound field. Fails like generateStep().
Result<QString> fieldScript(const Path &field, const Scope &scope);
/// Returns the expression for the element or the JSON value itself, which a script can assign to.
/// Fails like generateStep().
Result<QString> elementScript(const Path &path, Side side, const Scope &scope);

/// What a path is used for.
enum class PathUse {
    Field,
    Whole, ///< A field or an HL7 segment.
    List,
};
/// Fails with Invalid unless `path` can lead to a field or a list in a message of `format`.
Result<void> checkPath(const Path &path, PathUse use, const Format &format);

/// Fails with Invalid unless `text` is a JavaScript expression on one line.
Result<void> checkExpression(const QString &text);

} // namespace millrace::authoring::mapping
