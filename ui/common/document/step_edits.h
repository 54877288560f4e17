// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Edits of filter rules and transformer steps in a channel's XML tree, for use with
/// ChannelDocument::edit().
///
/// Edits that change the order renumber the list and correct the rules' operators. Unknown steps
/// and properties are preserved. A path that does not exist changes nothing. Reentrant.

#include "engine/authoring/data_types.h"
#include "engine/base/result.h"
#include "ui/common/document/step_kinds.h"

#include <compare>
#include <optional>

namespace millrace::ui {

/// Identifies one filter, transformer or response transformer of a channel.
struct StepList
{
    MetaDataId connector = sourceMetaDataId;
    StepPart part = StepPart::Transformer;
    bool operator==(const StepList &) const = default;
};

/// A step's position: its zero-based row in execution order, followed by its row in each nested
/// Iterator.
using StepPath = std::vector<int>;
/// Formats `path` as a sequence number, such as "3-1".
QString stepPathText(const StepPath &path);
/// Parses a sequence number. Returns an empty path if it is malformed.
StepPath stepPath(const QString &text);

/// Returns the list's `<filter>`, `<transformer>` or `<responseTransformer>`, or null.
const PropertyTree *stepHolder(const PropertyTree &document, const StepList &list);
/// Returns the step at `path`, or null.
const PropertyTree *stepElement(const PropertyTree &document, const StepList &list,
                                const StepPath &path);
PropertyTree *stepElement(PropertyTree &document, const StepList &list, const StepPath &path);
/// Returns the Iterators that contain the step, outermost first.
std::vector<const PropertyTree *> enclosingIterators(const PropertyTree &document,
                                                     const StepList &list, StepPath path);
/// Returns the path of the step with `sequenceNumber`, or the nearest match. Imported files may not
/// number their steps consecutively.
StepPath stepPathOf(const PropertyTree &document, const StepList &list,
                    const QString &sequenceNumber);
/// Returns the element that holds an Iterator's steps, or null for other steps.
const PropertyTree *stepChildren(const PropertyTree &step);

/// Inserts `steps` before `at`. A path one past the last row appends them.
void insertSteps(PropertyTree &document, const StepList &list, const StepPath &at,
                 std::vector<PropertyTree> steps);
void removeSteps(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths);
/// Moves the steps before `to`, a position in the list before the move. Returns the new path of the
/// first, or an empty path if the move is impossible, as for an Iterator into itself. Expressions
/// follow; see adaptToIterators().
StepPath moveSteps(PropertyTree &document, const StepList &list, const std::vector<StepPath> &paths,
                   const StepPath &to);
/// Returns the moveSteps() target for moving one row up (-1) or down (1), entering and leaving
/// Iterators. Returns an empty path at either end.
StepPath adjacentStepPath(const PropertyTree &document, const StepList &list, const StepPath &path,
                          int direction);
/// Inserts copies after the last of the steps. Returns the path of the first copy.
StepPath duplicateSteps(PropertyTree &document, const StepList &list,
                        const std::vector<StepPath> &paths);

/// The operator that combines a rule with the previous one.
enum class RuleJoin { And, Or };
void setStepEnabled(PropertyTree &document, const StepList &list, const StepPath &path,
                    bool enabled);
void renameStep(PropertyTree &document, const StepList &list, const StepPath &path,
                const QString &name);
/// Sets a rule's operator. The first rule of a list has none.
void setRuleJoin(PropertyTree &document, const StepList &list, const StepPath &path, RuleJoin join);
/// Changes a step's type, keeping its name, position and the properties that both types share. The
/// others are as they were when the step last had this type (see TypeMemory), or get their
/// defaults. `script` is the default for a JavaScript step.
void setStepKind(PropertyTree &document, const StepList &list, const StepPath &path, StepKind kind,
                 const std::optional<QByteArray> &script = {});

/// Serializes the steps as an OIE XML list.
QByteArray copySteps(const PropertyTree &document, const StepList &list,
                     const std::vector<StepPath> &paths);
/// Extracts the steps from an exported filter or transformer, a list, or a single step. Fails with
/// Invalid if none is suitable for `part`.
Result<std::vector<PropertyTree>> stepsIn(const PropertyTree &element, StepPart part);

/// Selects one of a transformer's message templates.
enum class TemplateSide { Inbound, Outbound };
/// Sets a message template. A filter shares the templates of its transformer.
void setMessageTemplate(PropertyTree &document, const StepList &list, TemplateSide side,
                        const QByteArray &content);
/// Returns the `<transformer>` or `<responseTransformer>` that has the data types and templates of
/// `list`, creating it if needed. Returns null if the connector cannot have it.
PropertyTree *transformerElement(PropertyTree &document, const StepList &list);

} // namespace millrace::ui
