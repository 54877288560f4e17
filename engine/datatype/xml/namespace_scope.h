// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/xml/libxml.h"

#include <QHash>

#include <utility>
#include <vector>

namespace millrace {

/// The namespace declarations in effect at a point of a document, with lookup in constant time.
/// The declarations must stay alive while they are in scope. Not thread-safe.
class NamespaceScope
{
public:
    /// Returns the innermost declaration of `prefix`, or null.
    xmlNs *find(QByteArrayView prefix) const { return m_byPrefix.value(prefix.toByteArray()); }
    /// Adds a declaration, which hides any other of its prefix.
    void add(xmlNs *ns)
    {
        const QByteArray prefix = libxml::view(ns->prefix).toByteArray();
        m_hidden.emplace_back(prefix, std::exchange(m_byPrefix[prefix], ns));
    }
    size_t size() const { return m_hidden.size(); }
    /// Removes all declarations but the first `count`.
    void truncate(size_t count)
    {
        for (; m_hidden.size() > count; m_hidden.pop_back()) {
            if (const auto &[prefix, outer] = m_hidden.back(); outer)
                m_byPrefix.insert(prefix, outer);
            else
                m_byPrefix.remove(prefix);
        }
    }

private:
    QHash<QByteArray, xmlNs *> m_byPrefix;
    std::vector<std::pair<QByteArray, xmlNs *>> m_hidden; ///< What each declaration replaced.
};

} // namespace millrace
