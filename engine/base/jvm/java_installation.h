// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds Java and its libraries on this computer, without starting a JVM. Thread-safe. See
/// docs/reference/java.md.

#include "engine/base/jvm/class_path.h"
#include "engine/base/result.h"

#include <QStringList>

#include <vector>

namespace millrace {

/// A library that OIE bundles and that channels therefore use without a resource.
struct JavaLibrary
{
    QString debianPackage;
    QStringList packagePrefixes; ///< Each ends with a dot.
    QStringList jars; ///< Base names in the system's folder of JAR files. The first is required.

    bool isInstalled() const;
};

/// Returns the path of libjvm.so: that of JAVA_HOME if it is set, and otherwise that of the
/// system's default JRE. Fails with NotFound, saying what to install.
Result<QString> findJvm();

/// Returns whether the qualified name is in a package of the JDK. The class need not exist.
bool isJdkClass(const QString &className);
/// Returns the library that the qualified name belongs to, or null.
const JavaLibrary *libraryOf(const QString &className);
/// Returns the JAR files that every channel sees.
QStringList installedJars();

/// Returns whether one of `jars` has one of `classes`, whose names are qualified. Also returns true
/// if it cannot tell for one of the files.
bool mayContainClass(const QStringList &jars, const QStringList &classes);
/// Likewise for `path` and the installed libraries.
bool mayHaveClass(const ClassPath &path, const QString &className);

} // namespace millrace
