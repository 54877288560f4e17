// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a ChannelProblem is about, for those who act on it instead of showing it. The subject is
/// part of the problem's text, in a fixed phrase. The functions are thread-safe and cannot fail.

#include "engine/model/channel_problem.h"

namespace millrace {

/// The thing that a problem names.
struct ProblemSubject
{
    enum class Kind {
        None,
        WindowsPath, ///< One that is not mapped. PathMap writes this phrase.
        JdbcDriver, ///< The start of a URL that needs a JAR file, such as "jdbc:h2".
        Secret, ///< The setting whose secret is missing.
        ConfigurationKey, ///< A missing key.
        Variable, ///< One that nothing sets, and that the configuration map could supply.
        Library, ///< A library that the channel needs, but does not have enabled.
        TemplateContext, ///< A code template, as "library / template", that lacks a context.
        StartingChannel, ///< Another channel that also takes the port as soon as it is deployed.
        Plugin, ///< A connector, step, data type or provider that a server may have added.
    };

    Kind kind = Kind::None;
    QString name = {};

    /// Returns the words with which the text of a problem names this subject.
    QString phrase() const;
};

/// Returns the subject whose phrase() is in the text of `problem`, if any.
ProblemSubject subjectOf(const ChannelProblem &problem);

/// Returns whether the problem may be absent on another machine that has the same channels: it is
/// about folders, files, Java, plugins, secrets or the configuration map.
bool dependsOnMachine(const ChannelProblem &problem);

/// Returns whether two problems, which may be those of different channels, report the same fact.
bool isSameFact(const ChannelProblem &a, const ChannelProblem &b);

/// Returns whether a problem is a warning whose remedy is outside the channel that has it: in
/// shared code, or in the Data Pruner's settings.
bool isWorkspaceWarning(const ChannelProblem &problem);

} // namespace millrace
