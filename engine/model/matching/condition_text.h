// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes the text of a condition, such as `any OBX-8 is "H", "HH" where OBX-3 is "K"`.
/// Rules, the rows and loops of a mapping table, and the search all use it. The language is
/// described in docs/reference/conditions.md. Reentrant.

#include "engine/base/result.h"

#include <QStringList>

#include <functional>
#include <optional>
#include <vector>

namespace millrace {

/// Which values of a field must pass a test.
enum class Quantifier { Any, Every };

/// Whether a rule or row tells upper case from lower case. A search never does, except in Exactly.
enum class LetterCase { Respected, Ignored };

/// How a value is compared. `is empty` is OneOf with only the empty text. Each test is followed by
/// its negation.
enum class ConditionTest {
    OneOf,
    NoneOf,
    Contains,
    ContainsNone,
    StartsWith,
    StartsWithNone,
    EndsWith,
    EndsWithNone,
    Matches, ///< A regular expression.
    MatchesNone,
    Exactly, ///< Like OneOf, but case matters.
    ExactlyNone,
    Less,
    NotLess,
    AtMost,
    NotAtMost,
    Greater,
    NotGreater,
    AtLeast,
    NotAtLeast,
};

/// Returns whether `test` is a negation, as NoneOf is.
constexpr bool isNegative(ConditionTest test)
{
    return int(test) % 2 == 1;
}

/// Returns the opposite of `test`.
constexpr ConditionTest negationOf(ConditionTest test)
{
    return ConditionTest(int(test) ^ 1);
}

/// Returns `test` without its negation.
constexpr ConditionTest positiveOf(ConditionTest test)
{
    return isNegative(test) ? negationOf(test) : test;
}

/// Returns whether `test` compares numbers or dates by their order.
constexpr bool isOrdering(ConditionTest test)
{
    return test >= ConditionTest::Less;
}

/// Returns whether LetterCase makes a difference to `test`. Exactly always respects it.
constexpr bool dependsOnLetterCase(ConditionTest test)
{
    return test < ConditionTest::Exactly;
}

/// Ends the text of a comparison that has LetterCase::Ignored.
inline constexpr QStringView anyCaseWords = u"in any case";

/// What a field is compared with.
struct ComparedValue
{
    enum class Kind { Text, Variable, Script };

    QString text; ///< The text itself, the name of the variable, or a JavaScript expression.
    Kind kind = Kind::Text;

    bool operator==(const ComparedValue &) const = default;
};

/// The test of one field.
struct WrittenComparison
{
    QString field; ///< As it is typed. The caller decides what it names.
    ConditionTest test = ConditionTest::OneOf;
    std::vector<ComparedValue> values = {}; ///< None stand for the empty text.
    std::optional<Quantifier> quantifier = {}; ///< Nothing if the text leaves it out.
    LetterCase letterCase = LetterCase::Respected; ///< The label of Ignored ends in "in any case".

    /// Returns whether the test is `is empty` or `is not empty`.
    bool testsEmptiness() const;
    /// Returns the quantifier that applies if the text has none. It is Any for a positive test and
    /// Every for a negative one, so that the two are opposites. `is not empty` is positive.
    Quantifier usualQuantifier() const;
    /// Returns the text of each value.
    QStringList texts() const;
    /// Replaces the values with these texts.
    void setTexts(const QStringList &texts);

    bool operator==(const WrittenComparison &) const = default;
};

/// A comparison, and those that select the items which it tests.
struct WrittenCondition
{
    WrittenComparison comparison;
    std::vector<WrittenComparison> where = {};

    bool operator==(const WrittenCondition &) const = default;
};

/// What the place in which a condition is typed allows.
struct ConditionSyntax
{
    enum class Values {
        Texts,
        TextsAndScripts, ///< Also `${site}` and `=1 + 2`.
        /// Like Texts, but what would be refused for its lack of quotation marks is a text.
        AlwaysTexts,
    };

    /// Returns whether a text is the name of a field. Such a value needs quotation marks.
    std::function<bool(const QString &)> isField = [](const QString &) { return false; };
    Values values = Values::Texts;
};

/// Returns whether `text` has the form of a comparison, even if parseCondition() refuses it.
bool hasConditionOperator(const QString &text);
/// Fails with Invalid, saying what to type instead, if `text` is no condition or can be understood
/// in two ways.
Result<WrittenCondition> parseCondition(const QString &text, const ConditionSyntax &syntax);
/// Reads what follows `where`: comparisons with `and` between them. Fails like parseCondition().
Result<std::vector<WrittenComparison>> parseSelections(const QString &text,
                                                       const ConditionSyntax &syntax);
/// Reads what follows an operator, such as `A01, "Doe, Jane"`. Fails like parseCondition().
Result<std::vector<ComparedValue>> parseComparedValues(const QString &text,
                                                       const ConditionSyntax &syntax);

/// Returns the one spelling in which a condition is shown. Each text is in quotation marks, and
/// parseCondition() reads the result as the same condition.
QString conditionLabel(const WrittenCondition &condition);
/// Returns the text that parseSelections() reads.
QString selectionsLabel(const std::vector<WrittenComparison> &selections);
/// Returns one value as it is in a label.
QString comparedValueLabel(const ComparedValue &value);
/// Returns the operator in a label, such as "is", "does not contain" or ">".
QString conditionTestText(ConditionTest test);

/// Returns `text` in double quotation marks, with those in it doubled.
QString quotedConstant(QString text);
/// Returns the text between single or double quotation marks, if that is all of `text`.
std::optional<QString> unquotedConstant(const QString &text);
/// Returns the name in `${name}` or `$('name')`, if that is all of `text`.
std::optional<QString> variableIn(const QString &text);
/// Splits `text` at each `separator` that is not between quotation marks, and trims the pieces.
QStringList splitOutsideQuotes(const QString &text, const QString &separator,
                               Qt::CaseSensitivity sensitivity = Qt::CaseInsensitive);

} // namespace millrace
