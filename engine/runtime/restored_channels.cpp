// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/restored_channels.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_writer.h"
#include "engine/model/scripts/script_text.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/global_scripts.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace millrace {

namespace {

const QString restoreCategory = u"restore"_s;
const QString restoredDigestsName = u"digests"_s;

} // namespace

// By channel ID.
QJsonObject RestoredChannels::digests() const
{
    const std::vector<CodeTemplateLibrary> libraries = m_workspace.libraries();
    const ChannelScripts global = m_globalScripts.texts();
    // The global deploy script runs with the templates of all libraries.
    std::vector<CodeTemplate> deployTemplates = codeTemplatesOf(libraries);
    std::erase_if(deployTemplates, [&global](const CodeTemplate &each) {
        return isEmptyScript(global.deploy) || !each.contexts.contains(CodeContext::GlobalDeploy);
    });

    QJsonObject all;
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        QCryptographicHash hash(QCryptographicHash::Sha256);
        const auto add = [&hash](const QByteArray &part) {
            hash.addData(part);
            hash.addData(QByteArrayView("\xFF")); // UTF-8 never has this byte.
        };
        add(writeChannel(*channel));
        for (const QString &script :
             {global.preprocessing, global.postprocessing, global.deploy, global.undeploy})
            add(script.toUtf8());
        for (const auto &templates : {codeTemplatesOf(channel->id, libraries), deployTemplates}) {
            for (const CodeTemplate &each : templates) {
                add(each.code);
                for (const CodeContext context : each.contexts)
                    add(codeContextName(context));
            }
        }
        all.insert(channel->id, QString::fromLatin1(hash.result().toHex()));
    }
    return all;
}

Result<void> RestoredChannels::noteSavedVersions()
{
    ASSIGN_OR_RETURN(const QStringList names, m_store.settingNames(restoreCategory));
    if (names.contains(restoredDigestsName))
        return {};
    return m_store.saveSetting(restoreCategory, restoredDigestsName,
                               QString::fromUtf8(QJsonDocument(digests()).toJson()));
}

Result<std::vector<ChannelFailure>> RestoredChannels::undeployEdited()
{
    ASSIGN_OR_RETURN(const auto stored, m_store.setting(restoreCategory, restoredDigestsName));
    std::vector<ChannelFailure> edited;
    const QJsonObject restored =
        QJsonDocument::fromJson(stored.value_or(QString()).toUtf8()).object();
    const QJsonObject present = digests();
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        if (!m_record.state(channel->id) || restored[channel->id] == present[channel->id])
            continue;
        m_record.remove(channel->id);
        if (m_record.state(channel->id))
            return Error{ErrorCode::Io,
                         u"The state of \"%1\" could not be saved"_s.arg(channel->name)};
        edited.push_back({channel->id,
                          {ErrorCode::Conflict,
                           u"\"%1\" stays undeployed, because it or its shared code was saved "
                           "after the restore"_s.arg(channel->name)}});
    }
    return edited;
}

Result<void> RestoredChannels::forget()
{
    ASSIGN_OR_RETURN(const QStringList names, m_store.settingNames(restoreCategory));
    return names.isEmpty() ? Result<void>()
                           : m_store.removeSetting(restoreCategory, restoredDigestsName);
}

} // namespace millrace
