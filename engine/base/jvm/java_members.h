// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Tells what Java 17 has, from a generated table and without a JVM. The table names all classes of
/// the JDK, and describes those that are built in, with their ancestors and nested classes. Class
/// names are qualified, with a dot before a nested class. Thread-safe; nothing here can fail.

#include <QStringList>

#include <optional>
#include <vector>

namespace millrace {

/// A public field, a nested class, or the overloads of a method with one number of parameters.
struct JavaMember
{
    std::optional<int> parameters; ///< Not counting variable ones. Unset unless it is a method.
    bool isVariadic = false;
    bool isStatic = false;
    QString type; ///< Of the value or result. Empty unless that is a described class.

    /// Returns whether this is a method that takes `count` arguments.
    bool takes(int count) const
    {
        return parameters && (isVariadic ? count >= *parameters : count == *parameters);
    }
};

/// Returns whether a top-level class is in one of the JDK's standard packages.
bool isInJava17(const QString &className);
/// Returns whether the table has the members of the class.
bool isDescribedJavaClass(const QString &className);
/// Returns the members called `name`, including inherited ones. Constructors are static methods
/// called "new". If the class is not described, returns the instance methods of all that are.
std::vector<JavaMember> javaMembers(const QString &className, const QString &name);
/// Returns the described classes that extend or implement the class, directly or not.
QStringList javaSubclasses(const QString &className);

} // namespace millrace
