// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The rules by which the window shows a search as chips, and changes it chip by chip. Reentrant.
/// Nothing here fails: parseMessageFilter() says whether a result is valid.

#include "engine/model/matching/search_text.h"

#include <functional>

namespace millrace::ui {

/// Returns what Mask shows for a `value` of `field`. The field is empty for any other text.
using ValueMask = std::function<QString(const QString &field, const QString &value)>;

/// A search, divided into the terms that must all hold. It is immutable: the functions return the
/// text of another search, in which the other terms keep their spelling if that is unambiguous.
class SearchChips
{
public:
    SearchChips() = default;
    SearchChips(const QString &line, const ChannelConfig &channel);

    const QString &line() const { return m_line; }
    const ChannelConfig &channel() const { return m_channel; }
    const std::vector<SearchTerm> &terms() const { return m_terms; }
    int count() const { return int(m_terms.size()); }

    /// Chooses terms.
    using Test = std::function<bool(const SearchTerm &)>;
    /// Returns the terms that pass `test`.
    QString only(const Test &test) const;
    /// Puts `terms`, which may be empty, in the place of the first that passes `test`, or else at
    /// the end. Removes the others that pass.
    QString replaced(const Test &test, const QString &terms) const;
    QString replaced(int index, const QString &terms) const;
    /// Divides a condition with `where` into independent ones.
    QString separated(int index) const;

    /// Returns `typed` as it is read after the chips. If it begins with `or` or `where`, it goes on
    /// with the last chip, whose label then precedes it. A leading `and` becomes spaces.
    QString inContext(const QString &typed) const;
    /// Adds what has been typed. A connector replaces the one that was searched.
    QString withTyped(const QString &typed) const;
    /// Like withTyped(), but merges a single condition into a chip about the same repeating part.
    QString withMerged(const QString &typed) const;

private:
    QStringList spellings() const;
    QString joined(QStringList pieces) const;
    bool continuesLastChip(const QString &typed) const;

    QString m_line;
    ChannelConfig m_channel;
    std::vector<SearchTerm> m_terms;
};

/// Returns whether `term` chooses the connectors that are searched.
bool choosesConnector(const SearchTerm &term);
/// Returns the label of `term` for display, without the quotation marks around plain values.
QString chipText(const SearchTerm &term);
/// Returns `term` with `mask` applied to all that may come from a message.
SearchTerm maskedTerm(SearchTerm term, const ValueMask &mask);
/// Returns whether `mask` hides a part of `term`.
bool isHiddenBy(const SearchTerm &term, const ValueMask &mask);
/// Returns a field as Mask shows it. The names in XML and JSON can be data, such as an ID.
QString maskedPath(const QString &field, const ValueMask &mask);

} // namespace millrace::ui
