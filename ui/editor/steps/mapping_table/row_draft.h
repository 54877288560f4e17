// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A row or loop as its form has it, which may be incomplete, and the way from there to a row of
/// the table. There are no widgets here. Reentrant.

#include "ui/editor/steps/mapping_table/row_edits.h"

#include <expected>

namespace millrace::ui {

/// The entries of the list of sources, in their order.
enum class SourceChoice {
    Field,
    Text,
    Join,
    Count,
    Now,
    NewId,
    MessageId,
    Variable,
    Empty,
    Remove,
    RemoveWithNotes,
    Script,
};

/// One condition, or what follows `where`.
struct ConditionDraft
{
    WrittenCondition written = {};
    std::optional<QString> script = {}; ///< If set, nothing else counts.
    QString problem = {}; ///< Why the controls do not give `written` yet.

    bool operator==(const ConditionDraft &) const = default;
};

/// A source, or one part of a join.
struct SourceDraft
{
    SourceChoice choice = SourceChoice::Field; ///< Never Join.
    QString text = {}; ///< The field, text, name of the variable or script.
    mapping::Source::Pick pick = mapping::Source::Pick::Usual;
    std::optional<ConditionDraft> where = {};
    bool isMatchOptional = false;
    /// Whether `^` in a text separates components. If unset, caretMeaningIn() decides.
    std::optional<bool> hasComponents = {};

    bool operator==(const SourceDraft &) const = default;
};

/// What becomes of a value that cannot be converted.
enum class Unconverted { Fail, Keep, Empty, Value };

/// One conversion.
struct ConversionDraft
{
    /// Its `fallback` is the text that has been typed, and `keepsOthers` does not count.
    mapping::Conversion conversion = {};
    Unconverted unconverted = Unconverted::Fail;

    bool operator==(const ConversionDraft &) const = default;
};

/// All that the form edits.
struct RowDraft
{
    bool isLoop = false; ///< Its list is the text of the only source.
    bool isForEverySegment = false;
    QString target = {};
    bool isJoin = false;
    std::vector<SourceDraft> sources = std::vector<SourceDraft>(1); ///< Several only in a join.
    QString separator = {};
    bool isWhole = false; ///< Counts only for one field that is neither picked nor converted.
    std::vector<ConversionDraft> conversions = {};
    std::vector<ConditionDraft> conditions = {};
    QString zone = {};

    bool isRemoval() const;
    bool operator==(const RowDraft &) const = default;
};

/// Why a draft is no row, and where the form shows that.
struct DraftProblem
{
    enum class Part { Target, Source, Conversion, Condition, Zone };
    enum class Kind { Refused, Incomplete };

    Part part = Part::Target;
    size_t index = 0; ///< Among the sources, conversions or conditions.
    QString message = {};
    Kind kind = Kind::Refused;
};

template<typename T>
using Drafted = std::expected<T, DraftProblem>;

/// What the form offers for a row, beyond what any row has.
struct RowOffers
{
    bool every = false;
    bool wholeCopy = false;
    bool notes = false; ///< SourceChoice::RemoveWithNotes.
    bool jsonTypes = false; ///< Number and Boolean.
    bool zone = false;
    bool conditions = true;
    bool innerRows = false; ///< It is a loop of the table.
    bool loopTarget = true;
    CaretMeaning carets = CaretMeaning::Text;
    /// For each source, the name of its usual pick. It is empty if there is nothing to pick.
    QStringList usualPicks = {};
};

/// Whether a source is that of the row, or one part of a join.
enum class SourcePlace { Row, Join };

/// Return the entries of the form's lists, and their texts. Each list ends in JavaScript.
std::vector<SourceChoice> sourceChoices(SourcePlace place, const RowOffers &offers);
QString sourceChoiceName(SourceChoice choice);
std::vector<mapping::Conversion::Kind> conversionChoices(const RowOffers &offers);
QString conversionChoiceName(mapping::Conversion::Kind kind);
/// Returns whether a conversion of this kind can meet a value that it cannot convert.
bool mayFailToConvert(mapping::Conversion::Kind kind);

ConversionDraft draftOf(const mapping::Conversion &conversion);
/// Returns the draft of the assignment or loop at `path`.
RowDraft draftOf(const mapping::Table &table, const mapping::RowPath &path);
/// Returns what to offer for the row at `path`, or for a new `draft` if the path is empty.
RowOffers offersFor(const RowDraft &draft, const mapping::Table &table,
                    const mapping::RowPath &path, const TableFields &fields);

/// Returns the assignment that a new `draft` describes inside the `loops` of `table`.
Drafted<mapping::Assignment> newAssignment(const RowDraft &draft, const mapping::Table &table,
                                           const std::vector<mapping::Loop> &loops,
                                           const TableFields &fields);
/// Returns `table` with the row at `path` as `draft` has it. A part that is still as in draftOf()
/// keeps its exact meaning.
Drafted<mapping::Table> withDraft(mapping::Table table, const mapping::RowPath &path,
                                  const RowDraft &draft, const TableFields &fields);
/// Returns what keeps the table from being written, at the last part of the row at `path` without
/// which it could be. `otherwise` is the part to blame if there is no such part.
std::optional<DraftProblem> problemOfRow(mapping::Table table, const mapping::RowPath &path,
                                         DraftProblem::Part otherwise);

} // namespace millrace::ui
