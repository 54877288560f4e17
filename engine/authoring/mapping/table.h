// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A transformer's steps as a table of targets, sources and conversions. All types are plain
/// values. See docs/internals/mapping_table.md.

#include "engine/model/config/property_tree.h"
#include "engine/model/matching/condition_text.h"
#include "engine/model/message/data_format.h"

#include <QStringList>

#include <optional>
#include <variant>

namespace millrace::authoring::mapping {

/// One level of a Path.
struct PathPart
{
    /// No index. A source then stands for all items that there are, and a target for the first.
    /// For the exception, see matched_items.h.
    static constexpr int single = -1;
    static constexpr int current = -2; ///< The index of the item that a loop has reached.

    QString name; ///< Empty for a JSON array that is the root or an item of another.
    int index = single; ///< Counted from 0, or one of the constants.

    bool operator==(const PathPart &) const = default;
};

/// The way from the root of a message to a field. With `*` for PathPart::current:
///
/// - HL7 v2: OBR[*], OBX[*], OBX.3, OBX.3.1. A segment after a segment is in the same group.
/// - CSV: row[*], and then a title from the header row or a name such as "column2".
/// - XML: local names below the root element. The last may be an attribute, such as "@id".
/// - JSON: keys. A part with an index is an array.
using Path = std::vector<PathPart>;

using millrace::Quantifier;

/// Selects items by another of their fields, as in "PID-3.1 where PID-3.5 is MR". It is relative to
/// the source, and so follows that into and out of loops.
struct Qualifier
{
    size_t up = 0; ///< The number of parts at the end of the source that are inside the item.
    Path key = {}; ///< From the item to the field that is compared.
    QStringList values = {};
    ConditionTest test = ConditionTest::OneOf;
    Quantifier quantifier = Quantifier::Any; ///< Among the values of `key` in one item.
    LetterCase letterCase = LetterCase::Respected;

    bool operator==(const Qualifier &) const = default;
};

/// As the target of a removal, this name stands for each HL7 segment that begins with Z.
inline const QString allZSegments = QStringLiteral("Z*");

/// Separate the components and subcomponents in the text of a constant for an HL7 field.
inline constexpr QChar componentMark{0xfdd1};
inline constexpr QChar subcomponentMark{0xfdd2};

/// Where a text comes from.
struct Source
{
    enum class Kind {
        Field, ///< Unescaped, with all its parts. A missing one is empty.
        Variable, ///< From any map, as with `$()`.
        Constant,
        Counter, ///< The number of the innermost loop's item, from 1.
        Expression, ///< JavaScript: an expression, or statements with `return`.
        /// The only source of a row that removes its target, where no index means all items. No
        /// other field moves. An OBR or ORC goes with the other segments of its order.
        Removal,
        RemovalWithNotes, ///< Likewise, and an HL7 segment goes with its notes.
    };

    /// What an assignment takes of a field that has several values. CSV has only Usual.
    enum class Pick {
        Usual, ///< What suits the types of the source and the target. See usualPickOf().
        Only, ///< Several that differ fail the message.
        First, ///< The value in the first item, even if it is empty. A text keeps its lines.
        All, ///< Repetitions in an HL7 field without an index, and lines elsewhere.
    };

    Kind kind = Kind::Constant;
    Path field = {}; ///< Only for Field.
    QString text = {}; ///< Only for Variable, Constant and Expression.
    Pick pick = Pick::Usual; ///< Among the items that `where` selects.
    std::optional<Qualifier> where = {};
    /// Only with `where`: it causes no warning if there are values, but none is selected.
    bool isMatchOptional = false;

    bool operator==(const Source &) const = default;
};

/// Inbound codes, each with its outbound code.
using CodeTable = std::vector<std::pair<QString, QString>>;

/// A change of a text. A value that Date, Codes, Number, Boolean or Expression cannot convert fails
/// the message, unless `fallback` or `keepsOthers` is set. An empty value and HL7's null never do.
struct Conversion
{
    enum class Kind {
        Date,
        UpperCase,
        LowerCase,
        Trim,
        Default, ///< Replaces an empty text with `fallback`.
        Codes, ///< An empty text is converted only if it is listed.
        Number, ///< Only as the last conversion for a JSON target.
        Boolean, ///< Likewise.
        Expression,
    };

    Kind kind = Kind::Trim;
    /// Only for Date: one of the namedDateFormats, or a pattern. See date_formats.h.
    QString from = {};
    QString to = {};
    CodeTable codes = {}; ///< Only for Codes.
    /// The value of Default. For other kinds, it replaces what they cannot convert.
    std::optional<QString> fallback = {};
    /// Only for Expression: JavaScript that uses `value`, in the form of Source::Kind::Expression.
    QString expression = {};
    bool keepsOthers = false; ///< Without `fallback`: what cannot be converted stays as it is.

    bool operator==(const Conversion &) const = default;
};

/// Decides whether a row runs, or selects the items of a loop. To test for an empty field, compare
/// it with an empty text. See conditions.h.
struct Condition
{
    using Test = ConditionTest;

    Source subject = {};
    Test test = Test::OneOf;
    QStringList values = {};
    Quantifier quantifier = Quantifier::Any;
    std::vector<Qualifier> where = {}; ///< Relative to the subject, the outermost first.
    LetterCase letterCase = LetterCase::Respected;
    std::vector<Condition> also = {}; ///< These must hold too. They have no `also` of their own.

    /// Returns the condition that holds if the value of `script` is truthy. It has the form of
    /// Source::Kind::Expression.
    static Condition ofScript(const QString &script);
    /// Returns whether this is such a condition. Its script is the text of `subject`.
    bool isScript() const;

    bool operator==(const Condition &) const = default;
};

/// Returns `condition` and those in its `also`, or none.
std::vector<Condition *> partsOf(std::optional<Condition> &condition);
std::vector<const Condition *> partsOf(const std::optional<Condition> &condition);

/// Gives a field or a variable a value. An empty value clears a field, but creates none.
struct Assignment
{
    enum class Copy {
        Text, ///< The text is converted, and escaped for the target.
        /// One field or HL7 segment is copied as it is, within one format. An HL7 field without an
        /// index stands for all its repetitions.
        Whole,
    };

    Path target = {}; ///< Empty if `variable` is set.
    std::vector<Source> sources = {}; ///< At least one. Those that are not empty are joined.
    QString separator = {}; ///< Only for several sources.
    std::vector<Conversion> conversions = {}; ///< Applied in order.
    Copy copy = Copy::Text;
    QString variable = {};
    QString map = {}; ///< Only for a variable: the name in scripts, such as "channelMap".
    std::optional<Condition> condition = {}; ///< Unless it holds, the target stays as it is.
    /// In place, the row runs for each segment that the target names, and reads others from the
    /// group of that. In a loop, this is the current segment. See own_segments.h.
    bool isForEverySegment = false;

    /// Returns whether the row joins only fields and constants, with at least one field. The result
    /// is then empty or null where all those fields are.
    bool isJoinOfFields() const;
    /// Returns whether the row removes its target instead of setting it.
    bool isRemoval() const;

    bool operator==(const Assignment &) const = default;
};

/// Runs its rows for each item of an inbound list. Blank CSV rows and blank repetitions of HL7
/// fields are not items.
struct Loop
{
    Path source; ///< Its last index is PathPart::current.
    Path target = {}; ///< Likewise. If set, this outbound list gets a new item each time.
    /// The item of `target` that is taken out of the template, and copied for each new item.
    std::optional<int> templateItem = {};
    std::optional<Condition> condition = {};

    bool operator==(const Loop &) const = default;
};

/// Removes empty strings, arrays and objects from JSON output, as FHIR requires.
struct RemoveEmptyValues
{
    bool operator==(const RemoveEmptyValues &) const = default;
};

/// Any other step. It is in Row::step, and is never rewritten.
struct Script
{
    bool operator==(const Script &) const = default;
};

/// One step of the transformer.
struct Row
{
    using Content = std::variant<Assignment, Loop, RemoveEmptyValues, Script>;

    Content content;
    std::vector<Row> rows = {}; ///< Only for a Loop.
    QString name = {}; ///< Empty unless the user has named the step.
    bool isEnabled = true;
    /// The step that the row was read from. It is written again as long as it means `content`.
    PropertyTree step = {};
    /// Where readTable() found `step`: its position in the transformer, and then in each Iterator.
    std::vector<int> position = {};
    bool isGenerated = false; ///< Whether `step` is from writeTable(), and not from OIE's editor.
    /// Whether `step` has code that only a migration can read. Such a table runs as it was saved,
    /// and cannot be changed before updateTable().
    bool isOutdated = false;

    /// Compares `step` only for a Script, and without its sequence numbers. Ignores the members
    /// after it.
    bool operator==(const Row &other) const;
};

/// The format of the inbound or outbound message.
struct Format
{
    enum class Kind { Hl7, Csv, Xml, Json, Other }; ///< The fields of Other cannot be mapped.

    Kind kind = Kind::Other;
    /// Only for Hl7: the result of hl7StructureOf(). If empty, the most common groups are assumed.
    QString structure = {};
    /// Only for Csv: the first row of a message has titles, and is not counted. For the inbound
    /// format, that is the data type's Header records, unless a batch has dropped those.
    bool hasHeader = false;
    QStringList columnNames = {}; ///< Only for inbound Csv: the data type's Column names.
    /// What the data type has converted to XML, which decides how fields are named.
    RecordLayout records = RecordLayout::None;

    bool operator==(const Format &) const = default;
};

/// How messages reach a transformer.
enum class Arrival {
    Whole,
    Split, ///< It is that of a source with Process Batch.
};

/// The steps of a transformer. All but the rows, the structures and the headers follow from its
/// settings, which writing a table does not change.
struct Table
{
    Format inbound;
    Format outbound; ///< If `isInPlace`, it only waits for a template.
    bool isInPlace = false; ///< There is no outbound template, so targets are in `msg`.
    std::vector<Row> rows = {};
    /// Set if the outbound data type has no escape sequences: what no value may contain. It is
    /// empty for X12, where each message has its own delimiters.
    std::optional<QStringList> delimiters = {};
    Arrival arrival = Arrival::Whole;
    /// The ID of the time zone, such as "America/Chicago", for a time that needs an offset although
    /// neither it nor MSH-7 has one. If empty, writing a table that needsZone() stores the
    /// engine's.
    QString zone = {};

    const Format &targetFormat() const { return isInPlace ? inbound : outbound; }
    bool operator==(const Table &) const = default;
};

/// A row's position in the table, followed by its position in each nested loop, from 0.
using RowPath = std::vector<int>;

/// Returns the row at `path`, or null.
const Row *rowAt(const Table &table, const RowPath &path);
Row *rowAt(Table &table, const RowPath &path);

/// Returns the rows of the loop at `loop`, which must exist, or those of the table if it is empty.
std::vector<Row> &rowsIn(Table &table, const RowPath &loop);
const std::vector<Row> &rowsIn(const Table &table, const RowPath &loop);

/// Returns `path` as a key, such as "OBR[2]/OBX/OBX.3.1". Items count from 1. For the user, see
/// fieldText().
QString pathText(const Path &path);

/// Returns whether `path` is `prefix` or leads through it.
bool startsWith(const Path &path, const Path &prefix);

/// Returns the first `count` parts of `path`.
Path firstParts(const Path &path, size_t count);

/// Returns `path` without the indexes of first items, which is how steps from OIE name them.
Path withoutFirstIndexes(Path path);

/// Returns `path` without the indexes of first items from part `from` on, so that a source reads
/// all items there. Those before a later item stay, because they lead to it.
Path withAllItems(Path path, size_t from);

/// Gives the source of a whole copy its last `index` again if it could not copy a list of such
/// items: in JSON, or into one repetition of an HL7 field.
void keepCopiedItem(Assignment &assignment, int index, Format::Kind kind);

/// Returns whether the path of a row leads to, into or through `field`, a path in a message of the
/// given kind. Its current items match any item. An HL7 segment does not contain its group.
bool touches(const Path &path, Path field, Format::Kind kind);

/// Returns the paths with which touches() finds the fields that an assignment reads: those of its
/// sources, and then that of its condition.
std::vector<Path> fieldsReadBy(const Row &row, Format::Kind kind);

/// Returns the field that the row at `path` reads in place after an earlier row has given it the
/// value of this row's target, so that the two are not swapped. Otherwise returns an empty path.
Path overwrittenSource(const Table &table, const RowPath &path);

/// Returns whether any of `rows`, at any depth, is generated or has no step yet.
bool hasGeneratedRows(const std::vector<Row> &rows);

/// Returns whether any of `rows`, at any depth, is Row::isOutdated.
bool hasOutdatedRows(const std::vector<Row> &rows);

} // namespace millrace::authoring::mapping
