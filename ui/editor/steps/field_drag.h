// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Clipboard and drag-and-drop data of the filter and transformer editor. Steps travel as OIE XML
/// and message fields as JavaScript expressions; both are also offered as plain text. UI thread
/// only.

#include "ui/common/document/table_edits.h"
#include "ui/common/forms/template_variables.h"

#include <memory>

class QMimeData;

namespace millrace::ui {

QString stepsMimeType();
/// Returns the steps at `paths` as XML, together with their origin.
std::unique_ptr<QMimeData> stepsMimeData(const ChannelId &channel, const PropertyTree &document,
                                         const StepList &list, const std::vector<StepPath> &paths);
/// Returns the paths of the dragged steps, or an empty list unless they come from `list` in
/// `channel`.
std::vector<StepPath> draggedSteps(const QMimeData &data, const ChannelId &channel,
                                   const StepList &list);

/// A field of a sample or message template.
struct FieldDrag
{
    TemplateSide side = TemplateSide::Inbound;
    QString path; ///< For example "msg['PID']['PID.5']['PID.5.1']".
    bool isText = true; ///< Whether `path` leads to a leaf.
    bool isXml = true; ///< False for JSON.
    QString label; ///< For example "Family Name"; empty if unknown.
    QString type = {}; ///< The data type in HL7 v2 or FHIR, such as "TS" or "date"; may be empty.
    int table = 0; ///< The HL7 table of its values, or 0.
    QStringList codes = {}; ///< The only values that FHIR allows; empty if it allows any.
    /// Whether it is an HL7 v2 component that may have subcomponents, or the first of those.
    bool isFirstSubcomponent = false;
    mapping::Path field = {}; ///< For a row of the table.
    QString variable = {}; ///< Set instead of `field` for an entry of a map.
    bool hasParts = false; ///< Whether its row in the tree has children.
    bool isList = false; ///< Whether it is a list, or could be an item of one.
    bool isAbsent = false; ///< Whether only the format has it, and not the message.
    bool isRepeated = false; ///< Whether the message has several of it, or of what contains it.
    QString fieldLabel = {}; ///< For a part of an HL7 v2 field, that field's label.
    QString shownValue = {}; ///< Set by SamplePane::fieldAt(), and in the drag of a code.
    /// The path of the outermost segment, element or array around it that the message has several
    /// of, such as "msg['OBX']". May be empty.
    QString repeatedList = {};
    /// Whether a valid message may lack an item whose index is in `path`.
    bool hasOptionalItem = false;

    /// Returns whether its values come from a table.
    bool isCode() const;
    /// Returns the expression that a script gets. It is `path`, with `.toString()` for an inbound
    /// text, unless that would throw for a message without an optional item.
    QString scriptExpression() const;
    /// Returns the expression that reads an inbound field or names an outbound one for assignment.
    /// In XML, it reads an empty string if a repetition in the path is missing.
    QString expression() const;
};

QString fieldMimeType();
std::unique_ptr<QMimeData> fieldMimeData(const FieldDrag &field);
/// Returns the field stored by fieldMimeData(), or nullopt if `data` has none.
std::optional<FieldDrag> draggedField(const QMimeData &data);

/// Returns `field` with each index variable inserted after the prefixes that its Iterator
/// substitutes.
FieldDrag fieldIn(FieldDrag field, const std::vector<const PropertyTree *> &iterators);
/// Returns the expression of fieldIn(), or its path if it has parts.
QString expressionIn(const FieldDrag &field, const std::vector<const PropertyTree *> &iterators);
/// Like expressionIn(), but gives a text even for a field with parts, because Exists tests its
/// length.
QString ruleExpressionIn(FieldDrag field, const std::vector<const PropertyTree *> &iterators);

/// Returns the Mapper for an inbound field, or the Message Builder for an outbound one. `used` is
/// as for variableName().
PropertyTree stepForField(const FieldDrag &field, StepPart part,
                          const std::vector<const PropertyTree *> &iterators,
                          const VariableSources &used = {});
/// Returns an Iterator over FieldDrag::repeatedList. It has a Mapper that collects the field,
/// unless that is the item itself.
PropertyTree iteratorForField(const FieldDrag &field, StepPart part, const VariableSources &used);
/// Suggests a variable name: "patientNameFamilyName" from the labels, or "pid5_1" if there are
/// none. If `used` has that name already, a number is added, as in "patientNameFamilyName2".
QString variableName(const FieldDrag &field, const VariableSources &used = {});

} // namespace millrace::ui
