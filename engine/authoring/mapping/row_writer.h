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

/// Returns a text such as `'OBX', 0, 'OBX.5'`. Current items have no index in it.
QString pathKeys(const Path &path);

/// Returns an enabled JavaScript step.
PropertyTree javaScriptStep(const QString &name, const QString &script);

/// Returns the step for `content`, with its data and a name that describes it. For a Loop, that is
/// an Iterator whose only child fetches the current items. Fails with Invalid, naming the field, if
/// `content` cannot run in `scope`.
Result<PropertyTree> generateStep(const Row::Content &content, const Scope &scope);

/// Returns all the JavaScript that generateStep() would have put into `step`, which for an Iterator
/// is in several settings.
QString generatedCodeOf(const PropertyTree &step);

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

/// Fails with Invalid unless `text` is a JavaScript expression, or statements with `return`.
Result<void> checkExpression(const QString &text);

} // namespace millrace::authoring::mapping
