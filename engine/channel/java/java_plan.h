// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Chooses between the built-in Java classes and the JVM; see docs/reference/java.md. The functions
/// list the directories of resources, but start no JVM and run no code of the user. They report
/// everything as problems. Thread-safe.

#include "engine/base/jvm/class_path.h"
#include "engine/channel/java/java_needs.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/script/script_access.h"

namespace millrace {

enum class Execution;

/// The Java that a channel or a global script runs with.
struct JavaPlan
{
    JavaChoice choice;
    std::optional<ClassPath> jvm = {}; ///< Set if the JVM is used.
    std::vector<ChannelProblem> problems = {}; ///< The code must not run if one is an error.
    /// Where connections find their JDBC drivers, whatever Java the scripts use. Unset if no driver
    /// may or can run.
    std::optional<ClassPath> drivers = {};
};

/// Chooses for a channel.
JavaPlan planJava(const ChannelConfig &config, const ChannelServices &services);
/// Chooses for the global deploy or undeploy script, which has `needs`. `resources` are those of
/// the workspace, with absolute directories.
JavaPlan planGlobalJava(const std::vector<JavaNeed> &needs,
                        const std::vector<LibraryResource> &resources, const ScriptAccess &access,
                        Execution execution);

/// Returns a warning for each resource of the channel that is not among `resources`.
std::vector<ChannelProblem> checkResourceIds(const ChannelConfig &config,
                                             const std::vector<LibraryResource> &resources);

} // namespace millrace
