// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells what scripts can use without a JVM. The first question that javaClassNames() cannot answer
/// loads the built-in classes, which takes a fraction of a second. No code of the user is run.

#include <QString>

#include <memory>

namespace millrace {

class ScriptPool;

/// Returns whether a class is built in. `name` is qualified, and may end with a nested class or a
/// static member. Thread-safe.
bool isBuiltInJavaClass(const QString &name);

/// Returns whether a class or one of its subclasses has a built-in method that takes this number of
/// arguments. The method "new" is the constructor of the class itself. Thread-safe.
bool isBuiltInJavaMethod(const QString &className, const QString &method, int arguments);

/// Returns whether a class of OIE or Log4j is built in only in part, and this method is not. The
/// method "new" is the constructor. Thread-safe.
bool isMissingApiMethod(const QString &className, const QString &method);

/// Returns whether JavaScript, E4X or OIE's user API has a method of this name. Thread-safe.
bool isScriptMethod(const QString &name);

/// Tries calls whose arguments are literals, without access to files, the network or programs. Not
/// thread-safe.
class BuiltInTrial
{
public:
    enum class Outcome { Returned, Threw, Unsupported };

    BuiltInTrial();
    ~BuiltInTrial();

    /// Calls a static method, or the constructor for "new". `literals` is the source text of the
    /// arguments.
    Outcome call(const QString &className, const QString &method, const QString &literals);

private:
    std::unique_ptr<ScriptPool> m_pool; ///< Created for the first call.
};

} // namespace millrace
