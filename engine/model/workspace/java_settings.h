// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A channel's Java setting and library resources, and the workspace's list of resources. See
/// docs/reference/java.md. The types are plain values and the functions are reentrant.

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/model/workspace/workspace.h"

#include <QStringList>

namespace millrace {

/// The ID of the resource that every workspace has and that new channels use.
inline const QString defaultResourceId = u"Default Resource"_s;

/// The folder in a workspace for the JAR files of JDBC drivers.
inline const QString driverFolderName = u"drivers"_s;

/// Returns `resources`, preceded by the default resource if they lack it.
std::vector<LibraryResource> withDefaultResource(std::vector<LibraryResource> resources);
/// Returns `resources` with `resource` in place of the one that has its ID, or else at the end.
std::vector<LibraryResource> withResource(std::vector<LibraryResource> resources,
                                          const LibraryResource &resource);
/// Returns a pointer to the resource with this ID or, failing that, this name. Null if none has.
const LibraryResource *findResource(const std::vector<LibraryResource> &resources,
                                    const QString &id, const QString &name);
/// Fails with Invalid if an ID, a name or a directory is empty, an ID or a name (ignoring case) is
/// not unique, or the default resource is missing or renamed.
Result<void> checkResources(const std::vector<LibraryResource> &resources);

/// The contents of a resource's directory.
struct ResourceLibraries
{
    QString directory; ///< The absolute path.
    bool exists = false;
    QStringList files = {}; ///< The absolute paths of the JAR files, sorted.
};

/// Returns the Java setting of a `<channel>` element. An unknown value reads as Automatic.
JavaMode readJavaMode(const PropertyTree &channel);
/// Changes the Java setting of a `<channel>` element. Automatic leaves no trace in it.
void setJavaMode(PropertyTree &channel, JavaMode mode);
/// Returns why `entry`, a child of the `<resourceIds>` at `path`, is an invalid Java setting.
/// Returns nothing if it is a valid one or names a resource.
std::optional<Diagnostic> javaModeProblem(const PropertyTree &entry, const QByteArray &path);

/// Returns the warning levels that are saved in a `<channel>` element, such as
/// "empty-message=fail". They pose as a resource, like the Java setting. See effectiveLevels().
QString savedLevels(const PropertyTree &channel);
/// Replaces them. Without any, the element has no trace of them.
void setSavedLevels(PropertyTree &channel, const QString &levels);

/// Returns the value of ChannelConfig::resourceIds for the channel's document and connectors.
std::vector<QString> readResourceIds(const ChannelConfig &channel);
/// Returns the name that the channel's file gives the resource `id`, or `id` if it gives none.
QString resourceName(const ChannelConfig &channel, const QString &id);
/// Adds a resource to a `<channel>` element and to all of its connectors, because OIE keeps a class
/// path for each.
void addResource(PropertyTree &channel, const LibraryResource &resource);
/// Removes a resource from a `<channel>` element and from all of its connectors.
void removeResource(PropertyTree &channel, const QString &id);
/// Gives a new `<connector>` element the resources of the `<channel>` element.
void inheritResources(PropertyTree &connector, const PropertyTree &channel);

/// Which Java a channel would use if it were deployed now, and why.
struct JavaChoice
{
    /// Why the JVM is wanted. With Setting, the Java setting is not Automatic and decides.
    enum class Reason { None, Setting, Libraries, Class };

    bool usesJvm = false; ///< False despite a reason if the JVM cannot be used.
    Reason reason = Reason::None;
    QString subject = {}; ///< The name of the resource or class.

    /// Returns an untranslated description for the log, such as "JVM, for the class a.B".
    QString text() const;
    bool operator==(const JavaChoice &) const = default;
};

} // namespace millrace
