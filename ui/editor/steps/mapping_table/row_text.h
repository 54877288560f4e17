// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The text in the cells of a mapping table, and the reading of what the user types there. See
/// docs/reference/mapping.md. Reentrant.

#include "engine/authoring/mapping/row_text.h"
#include "ui/common/document/table_edits.h"

namespace millrace::ui {

/// Returns mapping::fieldText() in the user's language.
QString shownField(const mapping::Path &path, const mapping::Format &format,
                   mapping::FirstItem first);
/// Returns the sources of `assignment`, such as `PID-5.2 + " " + PID-5.1`.
QString sourcesText(const mapping::Assignment &assignment, const mapping::Format &inbound);
/// Explains what can be typed as a source.
QString sourceHelp();
/// Returns the label of a conversion, such as "Upper case".
QString conversionName(mapping::Conversion::Kind kind);

/// The sources that fill MSH-7 and MSH-10 of a new HL7 message.
mapping::Source currentTimeSource();
mapping::Source messageIdSource();
/// The source that gives a random UUID each time.
mapping::Source newIdSource();
/// Returns the source for the JavaScript that the user has typed for `row`. It unescapes each HL7
/// field that the script reads, because the row escapes what it writes.
mapping::Source expressionSource(const QString &typed, const mapping::Assignment &row,
                                 const mapping::Format &inbound);
/// Returns what the user has typed for such a source.
QString withoutUnescapedFields(const QString &expression);

/// What the first three columns show for a row, or what their editors start with.
struct RowCells
{
    QString target;
    QString source;
    QString conversion;
    QString label = {}; ///< The name of the target in HL7 v2.
    bool takesConversions = false; ///< A loop or removal takes only a condition.

    bool operator==(const RowCells &) const = default;
};
enum class CellUse { Display, Edit };
/// Returns nothing for a row that is neither an assignment nor a loop.
std::optional<RowCells> rowCells(const mapping::Row &row, const mapping::Table &table, CellUse use);

/// What a typed path is looked up in.
struct FieldLookup
{
    mapping::Format format;
    std::vector<mapping::Path> fields = {}; ///< Those of the tree.
    std::vector<mapping::Path> lists = {}; ///< Those of the enclosing loops, outermost first.
    int untypedIndex = 0; ///< For other lists, unless the text has one.
    /// The message is changed in place, so a segment is not meant to be in the sample's groups.
    bool isInPlace = false;
    bool isSource = false; ///< In a loop over segments, others are those of the current one.
};

/// Reads the reverse of shownField(). The field need not be in the tree. Fails with Invalid if the
/// format can have no such.
Result<mapping::Path> readField(const QString &text, const FieldLookup &lookup);
/// Returns whether readField() gives a field that the tree or the standard has.
bool isKnownField(const QString &text, const FieldLookup &lookup);
/// Like readField(), but makes the last part the list of a loop.
Result<mapping::Path> readList(const QString &text, const FieldLookup &lookup);
/// Returns the path that stands for all items like the one at `field`, in any group of segments.
mapping::Path allItemsLike(mapping::Path field, mapping::Format::Kind kind);
/// Returns `path` with the current item in place of any item of one of the `lists`.
mapping::Path withCurrentItems(mapping::Path path, const std::vector<mapping::Path> &lists);

/// Returns the rest of a target such as "every NTE-3", or nothing if it begins otherwise.
std::optional<QString> withoutEvery(const QString &text);

/// Sets the target or variable of `assignment`, and makes it a row for every segment if the text
/// says so. Fails like readField().
Result<void> readTarget(const QString &text, const FieldLookup &lookup,
                        mapping::Assignment &assignment);
/// Sets the sources and the separator. A field without an index stands for all items. Other text is
/// a constant. Parts that are unchanged keep their meaning. Fails with Invalid if the text is
/// empty, if it resembles or contains a field, variable or condition that it is not, or if a part
/// of a join is unknown.
Result<void> readSources(const QString &text, FieldLookup lookup, mapping::Assignment &assignment);
/// Reads a text that can only be meant as the field from which `target` gets its value. Fails with
/// Invalid unless the tree or the standard has it, or it begins with "msg.".
Result<mapping::Path> readSourceField(const QString &text, const mapping::Path &target,
                                      FieldLookup lookup);
/// Like readField(), for the field of a condition. Without an index, it stands for all items in any
/// group of segments, and an X12 element without a component stands for all of them.
Result<mapping::Path> readTestedField(const QString &text, FieldLookup lookup);
/// Returns what a condition can have in a table. The result refers to `lookup`.
ConditionSyntax conditionSyntaxFor(const FieldLookup &lookup);
/// Reads a text such as `OBX-2 is NM, SN` or `every OBX-8 contains H`. Fails like parseCondition(),
/// or if it names something that is not a field.
Result<mapping::Condition> readCondition(const QString &text, const FieldLookup &lookup);
/// Reads what follows `where` after the source `field`. Fails like readCondition().
Result<mapping::Qualifier> readQualifier(const QString &text, const mapping::Path &field,
                                         const FieldLookup &lookup);
/// Returns the error for a `where` whose field lies outside the item that it is to select.
Error notInSameItem();
/// Splits a text such as `"ER" only if PV1-2 = E` into the source and the condition, which may be
/// empty.
std::pair<QString, QString> splitOnlyIf(const QString &text);

/// What `^` means in a constant without quotation marks.
enum class CaretMeaning { Text, Components, Unclear };
CaretMeaning caretMeaningIn(const mapping::Path &target, const mapping::Format &format);
/// Returns the text from which readSources() makes a constant with these components.
QString withComponents(const QString &text, const mapping::Path &target);
/// Likewise for a join such as `PV1-2 + "^" + MSH-3`. Returns nothing for any other text.
std::optional<QString> withJoinedComponents(const QString &text);
/// Returns the inbound field that `text` names except for a typing error, if there is one.
std::optional<QString> correctedField(const QString &text, const FieldLookup &lookup);

/// Splits a text such as "OBX for each row" into the target, which may be empty, and the source.
std::optional<std::pair<QString, QString>> splitLoopText(const QString &text);
/// Returns the text that splitLoopText() looks for.
QString loopWords();

} // namespace millrace::ui
