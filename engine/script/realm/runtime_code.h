// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QStringList>

#include <map>
#include <memory>
#include <mutex>

namespace millrace {

/// Compiles the embedded JavaScript runtime to QuickJS bytecode on first use and caches it.
/// Thread-safe; returned references stay valid as long as this object.
class RuntimeCode
{
public:
    /// Returns the instance that all realms use. Compiling takes longer than most scripts do, and
    /// its result depends only on the program.
    static std::shared_ptr<RuntimeCode> shared();

    /// Returns runtime.js and the files that every context needs. Empty if compiling runs out of
    /// memory.
    const QByteArray &startup();
    /// Returns the lazily loaded file `name`. Empty if there is no such file or compiling fails.
    const QByteArray &part(const QByteArray &name);

private:
    const QByteArray &compiled(const QByteArray &name, const char *source, size_t size);

    std::mutex m_mutex;
    std::map<QByteArray, QByteArray> m_bytecode; ///< Guarded by m_mutex. Entries never change.
};

/// Returns the sorted, qualified names of the built-in Java classes.
const QStringList &javaClassNames();
/// Returns whether the JavaScript runtime has `name` as a word.
bool runtimeMentions(const QString &name);

} // namespace millrace
