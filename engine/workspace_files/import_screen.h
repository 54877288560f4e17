// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/code_template.h"
#include "engine/model/monitoring/alert.h"
#include "engine/model/workspace/import_review.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/model/workspace/lookup_table.h"
#include "engine/model/workspace/pruner_settings.h"
#include "engine/model/workspace/workspace.h"

namespace millrace {

/// Decides how much of an imported file may be stored, so that channels the user trusts behave as
/// before unless the user accepts a change.
///
/// Each method takes the workspace's and the file's version of a part and returns what to store.
/// The remainder is listed in held(). Stores nothing and cannot fail. Not thread-safe.
class ImportScreen
{
public:
    using Libraries = std::vector<CodeTemplateLibrary>;

    /// `trusted` lists the channels that can run without review, and `unreviewed` all others in the
    /// workspace and the file. `names` has those of both kinds.
    ImportScreen(ImportParts accepted, std::set<ChannelId> trusted, std::set<ChannelId> unreviewed,
                 std::map<ChannelId, QString> names)
        : m_accepted(std::move(accepted)), m_trusted(std::move(trusted)),
          m_unreviewed(std::move(unreviewed)), m_names(std::move(names))
    {}

    /// Returns a library for mergeReviewedLibrary(), or nothing. `scripts` are the global ones.
    std::optional<CodeTemplateLibrary> library(const Libraries &current,
                                               CodeTemplateLibrary proposed,
                                               const ChannelScripts &scripts);
    std::optional<ChannelScripts> globalScripts(const ChannelScripts &current,
                                                const ChannelScripts &proposed);
    /// Returns the entries to merge.
    ConfigurationMap configurationMap(const ConfigurationMap &current, ConfigurationMap proposed);
    /// Returns the tables to store in place of those with the same names.
    LookupTables lookupTables(const LookupTables &current, LookupTables proposed);
    /// Unless alerts are accepted, a new one is returned disabled.
    std::optional<Alert> alert(const std::vector<Alert> &current, Alert proposed);
    /// Returns the resource to store, with the ID of the one that it replaces, or nothing.
    std::optional<LibraryResource> resource(const std::vector<LibraryResource> &current,
                                            LibraryResource proposed);
    WorkspaceSettings settings(WorkspaceSettings current, const WorkspaceSettings &proposed);
    PrunerSettings pruner(const PrunerSettings &current, const PrunerSettings &proposed);

    /// Returns whether a trusted channel, or one created later, would run other code templates.
    /// While no channel is trusted, ChannelRepository::withholdUnreviewedLibraries() protects the
    /// later ones instead.
    bool changesTrustedCode(const Libraries &before, const Libraries &after,
                            const ChannelScripts &scripts) const;

    const std::vector<HeldChange> &held() const { return m_held; }

private:
    bool allows(const HeldChange &change);
    void confine(CodeTemplateLibrary &library, const CodeTemplateLibrary *known) const;

    const ImportParts m_accepted;
    const std::set<ChannelId> m_trusted;
    const std::set<ChannelId> m_unreviewed;
    const std::map<ChannelId, QString> m_names;
    std::vector<HeldChange> m_held;
};

} // namespace millrace
