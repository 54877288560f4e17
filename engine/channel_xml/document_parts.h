// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds parts of channels, libraries and other documents by their shape, so that it also works for
/// connectors and steps that Millrace does not know. The functions are reentrant.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"

namespace millrace {

/// Returns whether `element`, which is a child of `parent`, holds JavaScript.
bool isScriptElement(const PropertyTree &parent, const PropertyTree &element);
/// Returns whether the children of `element` are rules or steps.
bool isStepList(const PropertyTree &element);
/// Returns whether `element` holds the settings of a data type.
bool isDataTypeElement(const PropertyTree &element);
/// Returns `tree` or the element in it that has this name and `<id>`, or null. An element that has
/// no
/// `<name>` only refers to another, and is skipped.
const PropertyTree *findDefinition(const PropertyTree &tree, QByteArrayView name,
                                   const QString &id);

/// Returns `document` without the revision numbers and modification times that each save changes.
PropertyTree withoutRevisions(PropertyTree document);
/// Returns a channel, group, library or template that has no `<revision>` with the revision 1.
PropertyTree withFirstRevision(PropertyTree document);

/// Returns a `<globalScripts>` element whose children are named like the scripts of a channel.
PropertyTree globalScriptsDocument(const ChannelScripts &scripts);
/// Reverses globalScriptsDocument(). Fails with Invalid if there is any other child.
Result<ChannelScripts> readGlobalScriptsDocument(const PropertyTree &document);

} // namespace millrace
