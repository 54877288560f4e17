// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The keywords of a search, and the spellings of its fields and values. The functions are
/// thread-safe.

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
    Received,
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
    /// Returns whether it is no noun, so that only a colon can follow it, as in `has:error`.
    bool needsColon() const;
};

/// Returns all keywords.
const std::vector<FilterKeyword> &filterKeywords();
/// Looks up a keyword case-insensitively; `destination` is `connector`. Returns null if there is
/// none.
const FilterKeyword *filterKeyword(const QString &name);
/// Returns the keyword that searches content of `type`, such as "raw".
QString contentKeyword(ContentType type);

/// Returns `key` with its HL7 fields written as paths, so that `PID.3.1`, as scripts spell it,
/// becomes `PID-3.1`. The length does not change.
QString withDashedFields(QString key);
/// Returns the path of an element that `key` names as X12's guides do: `CLM-1` for `CLM01`, and
/// `SV1-1.2` for `SV101.2`. Any other key is unchanged.
QString withDashedX12Element(QString key);

/// Returns what is to be inserted for `pasted` after the text `before`. Several lines or cells
/// become a list: of the term that `before` ends in, as `ORC-2=`, or else of a new `any:`. Other
/// text is returned as it is.
QString pastedFilterText(const QString &before, const QString &pasted);

/// Returns `value`, quoted if a search would otherwise read it differently.
QString quotedFilterValue(const QString &value);

} // namespace millrace
