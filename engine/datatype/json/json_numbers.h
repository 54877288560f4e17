// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace millrace {

/// The numbers in JSON texts that a script cannot hold exactly. Another spelling of the same value,
/// such as 1.5 for 1.50, does not count. Cannot fail. Not thread-safe.
class RoundedJsonNumbers
{
public:
    /// Adds those in `json`.
    void collect(const QByteArray &json);
    bool isEmpty() const { return m_texts.isEmpty() && !m_matchesAll; }
    /// Returns whether `output` may have one of them in its rounded form.
    bool occurIn(const QByteArray &output) const;

private:
    QByteArrayList m_texts; ///< As JavaScript and as Java print them.
    bool m_matchesAll = false; ///< Set if a search cannot tell.
};

} // namespace millrace
