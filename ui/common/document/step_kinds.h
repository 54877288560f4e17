// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The types of filter rules and transformer steps, with their class names, labels and defaults.
/// Thread-safe.

#include "engine/base/ids.h"
#include "engine/model/config/property_tree.h"
#include "ui/common/document/step_part.h"

#include <QString>

#include <vector>

namespace millrace::ui {

/// The type of a rule or step.
enum class StepKind {
    RuleBuilder,
    Mapper,
    MessageBuilder,
    JavaScript,
    Xslt,
    ExternalScript,
    DestinationSetFilter,
    Iterator,
    Unknown ///< From an unsupported plugin. It is preserved but cannot run.
};

/// Returns the types that can be added, in menu order. Only the source offers DestinationSetFilter.
std::vector<StepKind> stepKinds(StepPart part, MetaDataId connector);
/// Returns the type for a Java class name in a channel file, or Unknown.
StepKind stepKind(const QByteArray &className);
/// Returns whether `className` names a filter rule.
bool isRule(const QByteArray &className);
/// Returns a new element with OIE's defaults. `kind` must not be Unknown.
PropertyTree newStep(StepKind kind, StepPart part);

/// Returns the translated label, such as "Message Builder".
QString stepKindName(StepKind kind);
/// Returns the name of the type's icon.
QString stepKindIcon(StepKind kind);

/// Returns a string replacement entry for a Mapper or Message Builder step.
PropertyTree replacementElement(const QByteArray &pattern, const QByteArray &replacement);

} // namespace millrace::ui
