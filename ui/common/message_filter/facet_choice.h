// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/search_chips.h"

namespace millrace::ui {

/// What the chips of a search say about the values of one facet, and how its check boxes change
/// them. The chips are the only state. Values ignore case, and the empty one stands for "no value".
/// Reentrant.
class FacetChoice
{
public:
    enum class State { Open, Included, Excluded };

    /// `subject` is `outcome`, `connector` or a field. `chips` must outlive this object.
    FacetChoice(const SearchChips &chips, QString subject);

    State stateOf(const QString &value) const;
    /// Returns the values that are included or excluded.
    QStringList values() const { return m_included + m_excluded; }
    /// Returns the search in which `value` has `state`.
    QString with(const QString &value, State state) const;
    /// Returns the search without the chips of this facet, in which its values are counted.
    QString others() const;
    /// Returns the search in which the chips of this facet are about `subject` instead.
    QString movedTo(const QString &subject) const;

private:
    bool owns(const SearchTerm &term) const;
    bool listsValues(const SearchTerm &term) const;
    QString written(const QString &subject, const QStringList &included,
                    const QStringList &excluded) const;

    const SearchChips &m_chips;
    QString m_subject;
    const SearchTerm *m_list = nullptr; ///< The chip with the included values.
    QStringList m_included;
    QStringList m_excluded;
};

} // namespace millrace::ui
