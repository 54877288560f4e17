// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <QByteArrayList>
#include <QStringList>

#include <map>
#include <set>

namespace millrace::migration {

/// The flat `<property name="…">` settings of version 2. It remembers which ones were read, so that
/// none is dropped unnoticed. Not thread-safe.
class PropertyList
{
public:
    /// Says where a property belongs in the newer format.
    struct Mapping
    {
        const char *path;
        const char *fallback = ""; ///< "true" or "false" also marks the property as a flag.
        const char *oldName = nullptr; ///< Null if it is the last name in `path`.
    };

    /// Takes the properties out of `holder`.
    explicit PropertyList(PropertyTree &holder);

    /// These return the value of a property, or `fallback` if it is missing.
    QByteArray value(const QByteArray &name, const QByteArray &fallback = {});
    bool flag(const QByteArray &name, const char *fallback = "false");
    /// Writes properties to `target`, renaming obsolete template variables.
    void copy(PropertyTree &target, std::initializer_list<Mapping> mappings);
    /// Writes a property that holds the XML of a list or map. Malformed XML is written as text.
    void copyCollection(PropertyTree &target, const char *path, const char *oldName);
    /// Marks properties that never affected processing as read.
    void ignore(const QByteArrayList &names);
    /// Reports the unread properties of `owner` as dropped. Those that ask for security are written
    /// to `target` instead, where they keep the channel from deploying.
    void finish(PropertyTree &target, const QString &owner, QStringList &notes) const;

private:
    std::map<QByteArray, QByteArray> m_values;
    std::set<QByteArray> m_read;
};

/// Writes the properties of a version 2 connector to `target` in the form of version 3.0. Returns
/// the current name of the connector type, or an empty name if it is unknown.
QByteArray convertConnectorProperties(const QByteArray &type, PropertyList &old,
                                      PropertyTree &target);

} // namespace millrace::migration
