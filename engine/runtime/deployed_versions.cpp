// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/deployed_versions.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"

#include <QCryptographicHash>

namespace millrace {

namespace {

const QString deployedChannelsCategory = u"deployedChannels"_s; // XML by channel ID.
const QString deployedCodeCategory = u"deployedCode"_s; // XML by its digest.
const QString codeUsersCategory = u"deployedCodeUsers"_s; // Digests by user.
const QString undeployedRevisionsCategory = u"undeployedRevisions"_s; // By channel ID.
const QString globalCodeUser = u"global"_s;

QString codeUserOf(const ChannelId &id)
{
    return u"channel "_s + id;
}

QByteArray writeWorkspaceCode(const WorkspaceCode &code)
{
    PropertyTree root{"code", {}, {}, {globalScriptsDocument(code.globalScripts)}};
    for (const CodeTemplateLibrary &library : code.libraries)
        root.children.push_back(writeCodeTemplateLibrary(library));
    return writeProperties(root);
}

Result<WorkspaceCode> readWorkspaceCode(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(const PropertyTree root, readXml(xml));
    WorkspaceCode code;
    for (const PropertyTree &child : root.children) {
        if (child.name == "globalScripts") {
            ASSIGN_OR_RETURN(code.globalScripts, readGlobalScriptsDocument(child));
        } else {
            ASSIGN_OR_RETURN(CodeTemplateLibrary library, readCodeTemplateLibrary(child));
            code.libraries.push_back(std::move(library));
        }
    }
    return code;
}

} // namespace

Result<std::optional<DeployedVersion>> DeployedVersions::find(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    ASSIGN_OR_RETURN(const auto xml, m_store.setting(deployedChannelsCategory, id));
    if (!xml)
        return std::optional<DeployedVersion>();
    ASSIGN_OR_RETURN(ImportFile file, readChannels(xml->toUtf8()));
    ASSIGN_OR_RETURN(std::optional<WorkspaceCode> code, codeOf(codeUserOf(id)));
    if (file.channels.size() != 1 || !code)
        return Error{ErrorCode::Corrupt, u"The record of its deployment is incomplete"_s};
    return std::optional(DeployedVersion{std::move(file.channels.front()), std::move(*code)});
}

Result<void> DeployedVersions::save(const DeployedVersion &version)
{
    const ChannelId &id = version.channel.id;
    return commit(
        codeUserOf(id), &version.code,
        {{deployedChannelsCategory, id, QString::fromUtf8(writeChannel(version.channel))}});
}

Result<void> DeployedVersions::remove(const ChannelId &id)
{
    std::optional<QString> revision;
    if (const auto version = find(id); version && *version)
        revision = QString::number((*version)->channel.revision);
    return commit(codeUserOf(id), nullptr,
                  {{deployedChannelsCategory, id, std::nullopt},
                   {undeployedRevisionsCategory, id, revision}});
}

Result<std::optional<qint64>> DeployedVersions::undeployedRevision(const ChannelId &id) const
{
    ASSIGN_OR_RETURN(const auto text, m_store.setting(undeployedRevisionsCategory, id));
    return text ? std::optional(text->toLongLong()) : std::nullopt;
}

Result<std::optional<WorkspaceCode>> DeployedVersions::globalDeployCode() const
{
    const std::lock_guard lock(m_mutex);
    return codeOf(globalCodeUser);
}

Result<void> DeployedVersions::saveGlobalDeployCode(const WorkspaceCode &code)
{
    return commit(globalCodeUser, &code, {});
}

// Requires m_mutex.
Result<std::optional<WorkspaceCode>> DeployedVersions::codeOf(const QString &user) const
{
    ASSIGN_OR_RETURN(const auto digest, m_store.setting(codeUsersCategory, user));
    if (!digest)
        return std::optional<WorkspaceCode>();
    ASSIGN_OR_RETURN(const auto xml, m_store.setting(deployedCodeCategory, *digest));
    ASSIGN_OR_RETURN(WorkspaceCode code, readWorkspaceCode(xml.value_or(QString()).toUtf8()));
    return std::optional(std::move(code));
}

// Commits `changes` together with the user's new code, which may be null.
Result<void> DeployedVersions::commit(const QString &user, const WorkspaceCode *code,
                                      StoredSettings changes)
{
    const QByteArray xml = code ? writeWorkspaceCode(*code) : QByteArray();
    const QString digest = code
        ? QString::fromLatin1(QCryptographicHash::hash(xml, QCryptographicHash::Sha256).toHex())
        : QString();
    const std::lock_guard lock(m_mutex);
    if (!m_digests) {
        ASSIGN_OR_RETURN(const QStringList users, m_store.settingNames(codeUsersCategory));
        std::map<QString, QString> digests;
        for (const QString &each : users) { // One damaged entry must not block the others.
            if (const auto stored = m_store.setting(codeUsersCategory, each); stored && *stored)
                digests[each] = **stored;
        }
        m_digests = std::move(digests);
    }

    const auto isShared = [&](const QString &wanted) {
        return std::ranges::any_of(*m_digests, [&](const auto &entry) {
            return entry.first != user && entry.second == wanted;
        });
    };

    const QString old = (*m_digests)[user];
    if (digest == old && changes.empty())
        return {};

    if (!old.isEmpty() && !isShared(old))
        changes.push_back({deployedCodeCategory, old, std::nullopt});
    if (code && !isShared(digest))
        changes.push_back({deployedCodeCategory, digest, QString::fromUtf8(xml)});
    changes.push_back({codeUsersCategory, user, code ? std::optional(digest) : std::nullopt});
    RETURN_IF_ERROR(m_store.saveSettings(changes));
    (*m_digests)[user] = digest;
    return {};
}

} // namespace millrace
