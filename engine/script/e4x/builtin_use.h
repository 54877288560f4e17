// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

#include <vector>

namespace millrace::e4x {

/// The dotted names at the start of an expression, such as Array.prototype.slice. Empty unless the
/// expression starts with a built-in object.
struct BuiltInPath
{
    std::vector<QByteArrayView> names;
    bool isBuiltIn() const { return !names.empty(); }
};

/// Decides from a script's source whether it might modify a built-in object. If so, its realm is
/// not reused, so that the next message cannot see the change.
///
/// The analysis is conservative: any use of a built-in or a prototype other than a call counts, and
/// so do names that give access to one. Cannot fail. Not thread-safe.
class BuiltInUse
{
public:
    /// Returns the result for the uses recorded so far.
    bool mayChange() const { return m_mayChange; }

    static bool isBuiltIn(QByteArrayView name);
    /// Records a name that occurs as a variable, a property or a string.
    void sawName(QByteArrayView name);
    /// Records that `path` is stored, passed or returned.
    void usedAsValue(const BuiltInPath &path);
    /// Records that `path` is assigned to or deleted.
    void assigned(const BuiltInPath &path);

private:
    bool m_mayChange = false;
};

} // namespace millrace::e4x
