// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/matching/condition_text.h"
#include "engine/model/matching/field_search.h"

namespace millrace {

/// A condition of docs/reference/conditions.md in a search. It gives the same answer as the script
/// of a rule, which condition_code.cpp writes, except that it ignores case. With neither a
/// quantifier nor "in any case", it also ignores the padding of XML and ISA. Immutable and
/// thread-safe.
class FieldCondition
{
public:
    /// Fails with Invalid, saying why, unless `text` compares paths or segments with constants.
    static Result<FieldCondition> parse(const QString &text);

    /// Returns the condition with its fields in their usual spelling.
    const WrittenCondition &written() const { return m_written; }
    /// Returns the tested field. For a whole segment, that is its first field.
    const FieldSelector &field() const { return m_test.selector; }
    bool testsWholeSegment() const { return m_test.isSegment; }
    /// Only for HL7 and X12. Returns the numbers of the fields that are read, or none for all.
    std::vector<int> fieldNumbers() const;
    /// Returns texts of which a match has at least one, or none if no such texts are known.
    QStringList requiredTexts() const;

    /// Returns whether it holds for `content`, given its outline in the syntax of field(). An
    /// outline of HL7 must include MSH, unless the delimiters are the usual ones.
    bool holds(QByteArrayView content, const Outline &outline) const;
    /// Returns the values that pass the test, if the condition holds.
    std::vector<FieldSelector::Selected> passingValues(QByteArrayView content,
                                                       const Outline &outline) const;

private:
    class Evaluation;

    struct Test
    {
        WrittenComparison comparison; ///< Has a quantifier, and values in folded case.
        FieldSelector selector;
        bool isSegment = false;
        std::vector<FieldSelector::Step> path = {};
        /// For `where`, the number of steps that lead to the items which it selects.
        size_t sharedSteps = 0;
        /// For the tests that compare neither whole values nor parts in folded case.
        QRegularExpression pattern = {};
    };

    static Result<Test> testOf(WrittenComparison &comparison);

    WrittenCondition m_written;
    Test m_test;
    std::vector<Test> m_where; ///< The outermost comes first.
};

/// Returns `value`, which `field` has selected in `content`, with its HL7 escapes decoded as in a
/// rule. Returns nothing if it has none. Thread-safe.
std::optional<QString> decodedHl7Value(const QString &value, const FieldSelector &field,
                                       QByteArrayView content);

} // namespace millrace
