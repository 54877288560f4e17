// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/shared_map.h"

#include <memory>

namespace millrace {

class ScriptTrace;

/// What a real global map holds, for the preview's own. Plain values are copied at once. An object
/// is copied when a script or template first reads it, and no script gets the original. See
/// docs/internals/threading.md.
///
/// No operation can fail. Use it, and its copies, for one preview.
class GlobalCopies
{
public:
    GlobalCopies() = default;
    /// `function` is how scripts read `real`, such as "$g". Waits for no script.
    GlobalCopies(SharedMap &real, const QString &function);

    /// Puts the entries into `map`. Each call gives new objects with the same data. `trace` is told
    /// when one is read that could not be copied, and must outlive such reads.
    void putInto(SharedMap &map, ScriptTrace &trace) const;

    /// Returns the present data of a map that putInto() has filled. A note stands for each object
    /// that has not been copied. Do not hold a lock.
    static ValueMap dataOf(const SharedMap &map);

private:
    class Original;
    class Copy;
    struct Section
    {
        ValueMap plain;
        QMap<QString, std::shared_ptr<Original>> objects;
    };

    static Section sectionOf(const ValueStore &real, const QString &function);

    Section m_ordinary;
    Section m_synchronized;
};

} // namespace millrace
