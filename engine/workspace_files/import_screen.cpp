// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/import_screen.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/revision.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/model/scripts/script_text.h"
#include "engine/workspace/shared_code.h"

#include <QByteArrayList>

#include <algorithm>

namespace millrace {

namespace {

template<typename T>
const T *counterpartOf(const T &item, const std::vector<T> &items)
{
    const auto found = std::ranges::find(items, item.id, &T::id);
    return found == items.end() ? nullptr : &*found;
}

// Includes the contexts, because a change there also decides which code runs.
QString reviewText(const CodeTemplate &codeTemplate)
{
    QByteArray text = codeTemplate.code + "\n\n// Runs in:";
    if (codeTemplate.type != CodeTemplateType::DragAndDropCode) {
        for (const CodeContext context : codeTemplate.contexts)
            text += ' ' + codeContextName(context);
    }
    return QString::fromUtf8(text);
}

QStringList channelLines(const QString &label, const std::set<ChannelId> &ids,
                         const std::map<ChannelId, QString> &names)
{
    QStringList lines;
    for (const ChannelId &id : ids) {
        if (const auto name = names.find(id); name != names.end())
            lines << u"// %1 for channel \"%2\""_s.arg(label, name->second.simplified());
    }
    lines.sort();

    if (const qsizetype absent = qsizetype(ids.size()) - lines.size(); absent > 0)
        lines << u"// %1 for channels that are not in this workspace: %2"_s.arg(label).arg(absent);
    return lines;
}

QString reviewText(const CodeTemplateLibrary &library, const std::map<ChannelId, QString> &names)
{
    QStringList lines;
    if (library.includeNewChannels)
        lines << u"// Enabled for all channels, including new ones"_s;
    lines << channelLines(u"Enabled"_s, library.enabledChannels, names)
          << channelLines(u"Disabled"_s, library.disabledChannels, names);
    for (const CodeTemplate &codeTemplate : library.templates)
        lines << u"\n// "_s + codeTemplate.name << reviewText(codeTemplate);
    return lines.join(u'\n');
}

QString reviewText(const PrunerSettings &settings)
{
    return u"Enabled: %1\nSchedule: %2\nBlock size: %3\nArchive: %4\nArchive folder: %5\n"
           "Event days: %6"_s.arg(settings.enabled ? u"yes"_s : u"no"_s, settings.schedule,
                                  QString::number(settings.blockSize),
                                  settings.archives ? u"yes"_s : u"no"_s, settings.archiveFolder,
                                  settings.eventDays ? QString::number(*settings.eventDays)
                                                     : u"unlimited"_s);
}

QString reviewText(const LibraryResource &resource)
{
    const auto answer = [](bool isOn) { return isOn ? u"yes"_s : u"no"_s; };
    return u"Name: %1\nDirectory: %2\nInclude all subdirectories: %3\nGlobal scripts: %4\n"
           "Load parent-first: %5"_s.arg(
               resource.name, resource.directory, answer(resource.includesSubdirectories),
               answer(resource.isIncludedWithGlobalScripts), answer(resource.loadsParentFirst));
}

QByteArrayList globalCodeOf(const ImportScreen::Libraries &libraries, CodeContext context)
{
    QByteArrayList code;
    for (const CodeTemplate &codeTemplate : codeTemplatesOf(libraries)) {
        if (codeTemplate.contexts.contains(context))
            code << codeTemplate.code;
    }
    return code;
}

ImportScreen::Libraries mergedWith(ImportScreen::Libraries libraries,
                                   const CodeTemplateLibrary &library)
{
    mergeReviewedLibrary(libraries, library);
    return libraries;
}

} // namespace

// Records the change unless its part is accepted.
bool ImportScreen::allows(const HeldChange &change)
{
    if (m_accepted.contains(change.part))
        return true;
    // The channels of a group each bring their own copy of a library.
    const bool isListed = std::ranges::any_of(m_held, [&change](const HeldChange &other) {
        return other.part == change.part && other.name == change.name
            && other.proposed == change.proposed;
    });
    if (!isListed)
        m_held.push_back(change);
    return false;
}

std::optional<CodeTemplateLibrary> ImportScreen::library(const Libraries &current,
                                                         CodeTemplateLibrary proposed,
                                                         const ChannelScripts &scripts)
{
    // Revisions from another server say nothing about which code is right, so the user decides.
    const CodeTemplateLibrary *known = counterpartOf(proposed, current);
    for (CodeTemplate &theirs : proposed.templates) {
        const CodeTemplate *ours = known ? counterpartOf(theirs, known->templates) : nullptr;
        if (!ours || theirs.isReference() || reviewText(theirs) == reviewText(*ours))
            continue;
        if (allows({ImportPart::CodeTemplates, u"%1 / %2"_s.arg(known->name, ours->name),
                    reviewText(*ours), reviewText(theirs)}))
            theirs.revision = std::max(theirs.revision, nextRevision(ours->revision));
        else
            theirs = *ours;
    }

    const Libraries merged = mergedWith(current, proposed);
    if (!changesTrustedCode(current, merged, scripts))
        return proposed;
    const CodeTemplateLibrary *result = counterpartOf(proposed, merged);
    if (allows({ImportPart::CodeTemplates, proposed.name,
                known ? reviewText(*known, m_names) : QString(),
                reviewText(result ? *result : proposed, m_names)}))
        return proposed;

    confine(proposed, known);
    if (changesTrustedCode(current, mergedWith(current, proposed), scripts))
        return std::nullopt;
    return proposed;
}

// Limits a library's effect to channels that the user has yet to review.
void ImportScreen::confine(CodeTemplateLibrary &library, const CodeTemplateLibrary *known) const
{
    for (const ChannelId &id : m_unreviewed) {
        if (library.isEnabledFor(id))
            library.enabledChannels.insert(id);
    }
    library.includeNewChannels = false;
    for (const ChannelId &id : m_trusted) {
        library.enabledChannels.erase(id);
        library.disabledChannels.erase(id);
    }
    if (known)
        library.templates.clear();
}

bool ImportScreen::changesTrustedCode(const Libraries &before, const Libraries &after,
                                      const ChannelScripts &scripts) const
{
    const auto changesChannel = [&](const ChannelId &id) {
        return !SharedCode(codeTemplatesOf(id, before), {})
                    .changesTo(SharedCode(codeTemplatesOf(id, after), {}))
                    .isEmpty();
    };
    // These two scripts load all libraries, whichever channels they are enabled for.
    const auto changesGlobal = [&](const QString &script, CodeContext context) {
        return !isEmptyScript(script)
            && globalCodeOf(before, context) != globalCodeOf(after, context);
    };
    const ChannelId futureChannel;
    return (!m_trusted.empty() && changesChannel(futureChannel))
        || std::ranges::any_of(m_trusted, changesChannel)
        || changesGlobal(scripts.deploy, CodeContext::GlobalDeploy)
        || changesGlobal(scripts.undeploy, CodeContext::GlobalUndeploy);
}

std::optional<ChannelScripts> ImportScreen::globalScripts(const ChannelScripts &current,
                                                          const ChannelScripts &proposed)
{
    const auto compare = [&](const QString &name, QString ChannelScripts::*script) {
        const QString &ours = current.*script;
        const QString &theirs = proposed.*script;
        if (ours != theirs && !(isEmptyScript(ours) && isEmptyScript(theirs)))
            allows({ImportPart::GlobalScripts, name, ours, theirs});
    };
    compare(u"Deploy"_s, &ChannelScripts::deploy);
    compare(u"Undeploy"_s, &ChannelScripts::undeploy);
    compare(u"Preprocessor"_s, &ChannelScripts::preprocessing);
    compare(u"Postprocessor"_s, &ChannelScripts::postprocessing);
    return m_accepted.contains(ImportPart::GlobalScripts) ? std::optional(proposed) : std::nullopt;
}

ConfigurationMap ImportScreen::configurationMap(const ConfigurationMap &current,
                                                ConfigurationMap proposed)
{
    std::erase_if(proposed, [&](const ConfigurationEntry &entry) {
        const auto known = std::ranges::find(current, entry.key, &ConfigurationEntry::key);
        const bool isNew = known == current.end();
        // Even a new key can redirect a channel that has been using a default.
        if (isNew ? m_trusted.empty() : known->value == entry.value)
            return false;
        return !allows({ImportPart::ConfigurationMap, entry.key, isNew ? QString() : known->value,
                        entry.value});
    });
    return proposed;
}

LookupTables ImportScreen::lookupTables(const LookupTables &current, LookupTables proposed)
{
    std::erase_if(proposed, [&](const LookupTable &table) {
        const LookupTable *known = findLookupTable(current, table.name);
        if (known ? *known == table : m_trusted.empty())
            return false;
        return !allows({ImportPart::LookupTables, table.name,
                        known ? QString::fromUtf8(writeLookupJson(*known)) : QString(),
                        QString::fromUtf8(writeLookupJson(table))});
    });
    return proposed;
}

std::optional<Alert> ImportScreen::alert(const std::vector<Alert> &current, Alert proposed)
{
    const Alert *known = counterpartOf(proposed, current);
    const QString ours = known ? QString::fromUtf8(writeAlert(*known)) : QString();
    const QString theirs = QString::fromUtf8(writeAlert(proposed));
    const bool isHarmless = known ? ours == theirs : !proposed.enabled;
    if (isHarmless || allows({ImportPart::Alerts, proposed.name, ours, theirs}))
        return proposed;
    if (known)
        return std::nullopt;
    setEnabled(proposed, false);
    return proposed;
}

// Even a new resource is held back, because any channel that refers to its ID or name, now or
// later, would run the code in its directory.
std::optional<LibraryResource> ImportScreen::resource(const std::vector<LibraryResource> &current,
                                                      LibraryResource proposed)
{
    const LibraryResource *known = findResource(current, proposed.id, proposed.name);
    if (known)
        proposed.id = known->id;
    const QString ours = known ? reviewText(*known) : QString();
    const QString theirs = reviewText(proposed);
    if (ours == theirs || !allows({ImportPart::Resources, proposed.name, ours, theirs}))
        return std::nullopt;
    return proposed;
}

WorkspaceSettings ImportScreen::settings(WorkspaceSettings current,
                                         const WorkspaceSettings &proposed)
{
    for (const WorkspaceSetting &setting : workspaceSettingList()) {
        const QString ours = setting.text(current);
        const QString theirs = setting.text(proposed);
        if (ours == theirs)
            continue;
        const bool isPermission = setting.name.startsWith(u"scriptsMay"_s);
        const bool narrows = isPermission && theirs == u"false"_s;
        const ImportPart part = isPermission && !narrows ? ImportPart::ScriptPermissions
                                                         : ImportPart::Settings;
        if ((narrows && m_trusted.empty())
            || allows(
                {part, setting.name, setting.shownText(current), setting.shownText(proposed)}))
            setting.set(current, theirs);
    }
    return current;
}

PrunerSettings ImportScreen::pruner(const PrunerSettings &current, const PrunerSettings &proposed)
{
    const bool isAllowed = current == proposed
        || allows({ImportPart::Pruner, u"Data Pruner"_s, reviewText(current),
                   reviewText(proposed)});
    return isAllowed ? proposed : current;
}

} // namespace millrace
