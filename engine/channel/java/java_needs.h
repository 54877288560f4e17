// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the Java classes and JDBC drivers that code names and that are not built in, and the calls
/// and literals that cannot work. Runs no code of the user and cannot fail. Thread-safe.

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"

#include <QStringList>

namespace millrace {

struct ChannelServices;

/// A class or driver that only the JVM can supply, and the first place that names it.
struct JavaNeed
{
    /// Driver needs a JVM for its connections, but not for scripts.
    /// LibraryClass is built in, and needs its library only if the channel uses the JVM anyway.
    /// Uncertain is code that may need the JVM, depending on values at run time.
    /// Fault is a call or literal that the JVM does not help with.
    enum class Kind { Class, Driver, LibraryClass, Uncertain, Fault };

    Kind kind = Kind::Class;
    QString name; ///< For display. That of a driver may be the start of a URL, such as "jdbc:h2".
    /// The qualified names that it may have. Empty for an unnamed driver. For a member of JDBC,
    /// these are the drivers that may implement it.
    QStringList classes;
    ProblemLocation location;
    QString where;
    QString member =
        {}; ///< Set if the class is built in but this is not. "new" is its constructor.
    bool isOverload = false; ///< The member is built in, but not for these arguments.
    /// If set, the subject of "… is not built in".
    QString explanation = {};
    Diagnostic problem = {}; ///< Reports a Fault.
    /// For the Driver of SQL Server or Oracle, a URL with which an ODBC driver would do instead.
    QString odbcUrl = {};

    /// Returns a Fault in the use of the class `name`.
    static JavaNeed fault(const QString &name, const Diagnostic &found)
    {
        return {Kind::Fault, name, {}, {}, {}, {}, false, {}, found};
    }
    /// Returns whether this is a method of a connection, statement, result or their exception.
    bool isJdbcMethod() const;
};

/// Searches the channel's enabled scripts, steps and connectors, the global preprocessor and
/// postprocessor, and the parts of code templates that these can reach.
std::vector<JavaNeed> findJavaNeeds(const ChannelConfig &config, const ChannelServices &services);
/// Searches one script, which `where` names, and the parts of `templates` that it can reach.
std::vector<JavaNeed> findJavaNeeds(const QString &where, const QString &script,
                                    CodeContext context,
                                    const std::vector<CodeTemplate> &templates);

/// Returns the classes for files, the network and programs that the same code names, sorted.
QStringList findDirectJavaUses(const ChannelConfig &config, const ChannelServices &services);
/// Likewise, for one script.
QStringList findDirectJavaUses(const QString &script, CodeContext context,
                               const std::vector<CodeTemplate> &templates);
/// Returns whether such a class starts programs.
bool isJavaProcessClass(const QString &name);

} // namespace millrace
