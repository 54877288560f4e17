// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What the user is asked to review about a file from elsewhere. See
/// docs/reference/channel_files.md. The types are plain values and the functions are reentrant.

#include "engine/base/result.h"

#include <QStringList>

#include <set>
#include <vector>

namespace millrace {

/// The parts of a file that can affect channels other than its own.
enum class ImportPart {
    CodeTemplates,
    GlobalScripts,
    ConfigurationMap,
    Alerts,
    Settings,
    Pruner,
    Resources,
    LookupTables,
    ScriptPermissions
};
using ImportParts = std::set<ImportPart>;

/// Returns the name used on the command line, such as "code-templates".
QString importPartName(ImportPart part);
/// Returns every part except ScriptPermissions, which must always be accepted by name.
ImportParts allPartsExceptPermissions();
/// Parses part names, or "all" for allPartsExceptPermissions(). Fails with Invalid, listing them.
Result<ImportParts> importPartsFromNames(const QStringList &names);

/// A change that an import did not make because its part was not accepted.
struct HeldChange
{
    ImportPart part = ImportPart::CodeTemplates;
    QString name; ///< The template, script, key, alert, setting, resource or table.
    QString current; ///< As in the workspace; empty for a new item. May contain secrets.
    QString proposed; ///< As in the file. May contain secrets.
};

/// Something outside Millrace that a channel uses.
struct ChannelAccess
{
    /// In order of decreasing risk. HiddenCode is code that is loaded or assembled at run time.
    enum class Kind {
        RunsPrograms,
        HiddenCode,
        DeletesFiles,
        MovesFiles,
        WritesFiles,
        UsesFiles,
        ReadsFiles,
        UsesDatabase,
        Connects,
        Listens,
        UsesChannels
    };

    Kind kind = Kind::Connects;
    QString target; ///< An address, a path, or a class or function that a script uses.
    QString where; ///< The channel with its connector or script, or shared code.

    bool operator==(const ChannelAccess &) const = default;
};

/// What an imported channel would use if it were deployed.
struct ChannelReview
{
    QString name;
    std::vector<ChannelAccess> accesses; ///< Sorted by kind.
};

} // namespace millrace
