// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/versions.h"

#include "engine/model/scripts/script_text.h"
#include "engine/model/workspace/java_settings.h"

#include <QCryptographicHash>

namespace millrace::oie {
namespace {

void removeChildren(PropertyTree &parent, std::initializer_list<QByteArray> names)
{
    if (std::erase_if(parent.children, [&](const PropertyTree &child) {
            return std::ranges::count(names, child.name) > 0;
        }))
        parent.text.clear();
}

// A server labels every element with its own version.
void removeVersionLabels(PropertyTree &tree)
{
    std::erase_if(tree.attributes,
                  [](const auto &attribute) { return attribute.first == "version"; });
    std::ranges::for_each(tree.children, removeVersionLabels);
}

QString digestOf(const QByteArray &bytes)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).first(16).toHex());
}

} // namespace

PropertyTree essenceOf(PropertyTree channel)
{
    const PropertyTree *pruning = channel.find("exportData/metadata/pruningSettings");
    const std::optional<PropertyTree> kept = pruning ? std::optional(*pruning) : std::nullopt;
    removeChildren(channel, {"revision", "nextMetaDataId", "exportData"});
    if (kept)
        channel.children.push_back({"exportData", {}, {}, {{"metadata", {}, {}, {*kept}}}});
    setSavedLevels(channel, {}); // OIE ignores them.
    removeVersionLabels(channel);
    return channel;
}

QString fingerprint(const PropertyTree &channel)
{
    return digestOf(writeProperties(essenceOf(channel)));
}

QString fingerprint(const CodeTemplate &code)
{
    QByteArrayList parts{code.name.toUtf8(), QByteArray::number(int(code.type)), code.code};
    for (const CodeContext context : code.contexts)
        parts += codeContextName(context);
    return digestOf(parts.join('\0'));
}

QString fingerprint(const ChannelScripts &globalScripts)
{
    QByteArrayList parts;
    for (const QString &script : {globalScripts.preprocessing, globalScripts.postprocessing,
                                  globalScripts.deploy, globalScripts.undeploy})
        parts += isEmptyScript(script) ? QByteArray() : script.toUtf8();
    return digestOf(parts.join('\0'));
}

bool isStub(const PropertyTree &channel)
{
    return channel.trimmed("sourceConnector/transportName").isEmpty();
}

SyncState syncState(const Versions &now, const Versions &base)
{
    if (now.here == now.there)
        return SyncState::Same;
    if (now.here.isEmpty() || now.there.isEmpty())
        return now.here.isEmpty() ? SyncState::OnlyThere : SyncState::OnlyHere;
    if (now.here == base.here)
        return now.there == base.there ? SyncState::Same : SyncState::ChangedThere;
    return now.there == base.there ? SyncState::ChangedHere : SyncState::ChangedBoth;
}

SyncState withPart(SyncState channel, SyncState part)
{
    using enum SyncState;
    if (channel == OnlyHere || channel == OnlyThere || channel == Unreadable || part == Same)
        return channel;
    const SyncState change = part == OnlyHere ? ChangedHere
        : part == OnlyThere                   ? ChangedThere
                                              : part;
    return channel == Same || channel == change ? change : ChangedBoth;
}

void Inventory::addChannel(const PropertyTree &channel)
{
    fingerprints.insert(channel.trimmed("id"), fingerprint(channel));
}

void Inventory::addSharedCode(const std::vector<CodeTemplateLibrary> &all,
                              const ChannelScripts &scripts)
{
    libraries = all;
    for (const CodeTemplateLibrary &library : all) {
        for (const CodeTemplate &code : library.templates)
            fingerprints.insert(code.id, fingerprint(code));
    }
    fingerprints.insert(globalScriptsKey, fingerprint(scripts));
}

QStringList Inventory::templatesOf(const ChannelId &id) const
{
    QStringList ids;
    for (const CodeTemplate &code : codeTemplatesOf(id, libraries))
        ids += code.id;
    return ids;
}

QString Inventory::sharedCodeOf(const ChannelId &id) const
{
    QStringList parts{fingerprints.value(globalScriptsKey)};
    for (const QString &code : templatesOf(id))
        parts += fingerprints.value(code);
    parts.sort();
    return digestOf(parts.join(u' ').toLatin1());
}

SyncState Comparison::channelState(const ChannelId &id) const
{
    const QStringList ours = here.templatesOf(id);
    const QStringList theirs = there.templatesOf(id);
    const auto wasDisabledIn = [&](const Inventory &side, const QString &code) {
        return std::ranges::any_of(side.libraries, [&](const CodeTemplateLibrary &library) {
            return wasDisabled(library, id)
                && std::ranges::count(library.templates, code, &CodeTemplate::id) > 0;
        });
    };

    SyncState state = stateOf(id);
    for (const QString &code : ours + theirs) {
        SyncState part = stateOf(code);
        if (!theirs.contains(code))
            part = isDeletedThere(code) || wasDisabledIn(there, code) ? SyncState::ChangedThere
                                                                      : SyncState::OnlyHere;
        else if (!ours.contains(code))
            part = isDeletedHere(code) || wasDisabledIn(here, code) ? SyncState::ChangedHere
                                                                    : SyncState::OnlyThere;
        state = withPart(state, part);
    }
    return state;
}

} // namespace millrace::oie
