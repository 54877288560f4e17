// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The keywords and tokenizer of the message filter. Any text can be tokenized; message_filter.h
/// interprets and validates the terms. The functions are thread-safe.

#include "engine/model/message/content_type.h"

#include <QStringList>

#include <vector>

namespace millrace {

/// The message property that a keyword tests.
enum class FilterKey {
    Status,
    Connector,
    After,
    Before,
    On,
    Id,
    Original,
    Import,
    Attempts,
    Revision,
    Has,
    Processed,
    Outcome,
    Cause,
    Channel,
    Delay,
    AnyOf,
    Patient,
    Content
};

/// A built-in key of the filter, such as "status" or "raw".
struct FilterKeyword
{
    const char *name; ///< Without the colon.
    FilterKey key;
    std::vector<ContentType> types; ///< For FilterKey::Content. Empty means all.
    const char *help; ///< Untranslated; helpText() translates it.

    QString word() const { return QString::fromLatin1(name); }
    QString helpText() const;
};

/// Returns all keywords.
const std::vector<FilterKeyword> &filterKeywords();
/// Looks up a keyword case-insensitively. Returns null if there is none.
const FilterKeyword *filterKeyword(const QString &name);
/// Returns the keyword that searches content of `type`, such as "raw".
QString contentKeyword(ContentType type);

/// The operator between key and value. None marks free text.
enum class FilterOperator {
    None,
    Colon,
    Equal,
    ExactlyEqual,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    Matches,
    MatchesNot,
    /// A condition such as `any OBX-8 is "H"`. The term's key is the tested field, and its value is
    /// the whole condition. It counts as quoted if no word of it may be meant as search text.
    Words
};

/// One term of a filter, such as `-key:value`, `column>=value` or free text.
struct FilterTerm
{
    int start = 0; ///< In UTF-16 code units.
    int length = 0;
    int keyLength = 0; ///< Includes the minus sign and operator; 0 for free text.
    bool isNegated = false;
    QString key; ///< As typed: a keyword, a column or a path. Empty for free text.
    FilterOperator op = FilterOperator::None;
    QString value; ///< Without quotes.
    QStringList choices; ///< `value`, split at the commas outside quotes.
    bool isQuoted = false;
};

/// Returns `key` with its HL7 fields written as paths, so that `PID.3.1`, as scripts spell it,
/// becomes `PID-3.1`. The length does not change.
QString withDashedFields(QString key);
/// Returns the path of an element that `key` names as X12's guides do: `CLM-1` for `CLM01`, and
/// `SV1-1.2` for `SV101.2`. Any other key is unchanged.
QString withDashedX12Element(QString key);

/// Splits `line` into terms at spaces outside quotes. Within quotes, "" is a literal quote. An
/// unclosed quote extends to the end of the line. A condition in words is one term.
std::vector<FilterTerm> splitFilter(const QString &line);

/// Returns what is to be inserted for `pasted` after the text `before`. Several lines or cells
/// become a list: of the term that `before` ends in, as `ORC-2=`, or else of a new `any:`. Other
/// text is returned as it is.
QString pastedFilterText(const QString &before, const QString &pasted);

/// Returns whether `term` of `line` is search text, although an operator and a value follow it as
/// in a label: `Sex is "F"`.
bool looksLikeCondition(const QString &line, const FilterTerm &term);

/// Returns whether `term` has the keyword `connector:`.
bool isConnectorTerm(const FilterTerm &term);

/// Returns `value`, quoted if it contains spaces, commas or quotes.
QString quotedFilterValue(const QString &value);
/// Returns `line` with `terms` added. Each replaces an existing term with the same key and
/// operator. A term without a value, such as "connector:", only removes the existing one.
QString withFilterTerms(const QString &line, const QString &terms);

} // namespace millrace
