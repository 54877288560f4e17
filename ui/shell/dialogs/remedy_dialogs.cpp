// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/remedy_dialogs.h"

#include "engine/api/endpoint_service.h"
#include "engine/authoring/mapping/table_problems.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/workspace/java_settings.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/editor/preview/sample_setup.h"
#include "ui/editor/problems/problem_model.h"
#include "ui/editor/problems/problem_remedy.h"

#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QInputDialog>

namespace millrace::ui {

RemedyDialogs::RemedyDialogs(const EngineServices &services, ChannelCommands &commands,
                             ChannelDocuments &documents, MessageBar *notice, MessageBar *question,
                             QWidget *window)
    : QObject(window), m_channelService(services.channels),
      m_configurationService(services.configuration), m_endpointService(services.endpoints),
      m_commands(commands), m_documents(documents), m_dataDir(services.dataDir),
      m_isolation(services.isolation), m_notice(notice), m_question(question), m_window(window)
{}

void RemedyDialogs::applyRemedy(const ChannelId &id, const ChannelProblem &problem)
{
    const ProblemRemedy remedy = ProblemRemedy::of(problem);
    NavigationTarget target = ProblemList::targetFor(id, problem);
    switch (remedy.kind) {
    case ProblemRemedy::Kind::OpenLocation: break;
    case ProblemRemedy::Kind::MapPaths:
        if (const Result<ChannelConfig> channel = m_channelService.channelConfig(id)) {
            const authoring::PathProposal paths = proposePaths({*channel});
            if (!paths.mappings.isEmpty())
                return mapPaths(paths, {id});
        }
        target = {PageId::Endpoints};
        break;
    case ProblemRemedy::Kind::UpdateTable:
        Q_EMIT navigationRequested(target);
        return updateTable(id, problem.location, authoring::mapping::updateTable);
    case ProblemRemedy::Kind::RecordHeader:
        Q_EMIT navigationRequested(target);
        return askCsvHeader(id);
    case ProblemRemedy::Kind::AddLibrary: return addLibraries(id);
    case ProblemRemedy::Kind::AddDriver:
        return copyJarFiles(QDir(m_dataDir).filePath(driverFolderName));
    case ProblemRemedy::Kind::Deploy: return m_commands.run(ChannelCommands::Command::Deploy, id);
    case ProblemRemedy::Kind::AddKey:
        target = {PageId::ConfigurationMap, {}, ItemPlace{remedy.name}};
        break;
    case ProblemRemedy::Kind::ChooseLibraries:
        target = {PageId::Channel, id, SummaryPlace{u"libraries"_s}};
        break;
    case ProblemRemedy::Kind::OpenTemplate: {
        const auto templates = codeTemplatesOf(id, m_configurationService.codeTemplateLibraries());
        if (const auto code = findItemBy(templates, &CodeTemplate::name, remedy.name))
            target = {PageId::CodeTemplates, {}, ScriptPlace{code->id}};
        break;
    }
    }
    Q_EMIT navigationRequested(target);
}

MessageBar::Link RemedyDialogs::deployLink(const std::vector<ChannelId> &ids)
{
    return {tr("Deploy now"), [this, ids] {
                m_notice->dismiss();
                m_commands.runForAll(ChannelCommands::Command::Deploy, ids);
            }};
}

void RemedyDialogs::updateTable(const ChannelId &id, const ProblemLocation &location,
                                const TableChange &change)
{
    const std::shared_ptr<ChannelDocument> document = m_documents.open(id);
    if (!document)
        return;

    const char *name = location.part == ProblemPart::ResponseTransformer ? "responseTransformer"
                                                                         : "transformer";
    Result<void> updated;
    const Result<void> done = document->edit(tr("Update the table"), [&](PropertyTree &tree) {
        PropertyTree *connector = connectorElement(tree, *location.connector);
        if (PropertyTree *transformer = connector ? connector->child(name) : nullptr)
            updated = change(*transformer, *connector);
    });
    if (!updated || !done)
        m_notice->show(MessageBar::Kind::Error, tr("The table was not updated."),
                       (updated ? done : updated).error().message);
}

// In an ordinary workspace, a JAR file moves all channels of its resource to the JVM, so the user
// decides which resource gets it.
void RemedyDialogs::addLibraries(const ChannelId &id)
{
    const Result<ChannelConfig> channel = m_channelService.channelConfig(id);
    const std::vector<LibraryResource> resources = m_configurationService.resources();
    for (const QString &resourceId :
         channel ? channel->resourceIds : std::vector{defaultResourceId}) {
        const LibraryResource *resource = findResource(
            resources, resourceId, channel ? resourceName(*channel, resourceId) : QString());
        const QString folder = resource
            ? QDir::cleanPath(QDir(m_dataDir).filePath(resource->directory))
            : QString();
        if (m_isolation == Isolation::Isolated
            && folder.startsWith(QDir::cleanPath(m_dataDir) + u'/'))
            return copyJarFiles(folder);
    }
    Q_EMIT navigationRequested({PageId::Resources});
}

void RemedyDialogs::copyJarFiles(const QString &folder)
{
    if (const QString host = engineHost(*m_window); !host.isEmpty())
        return m_notice->show(MessageBar::Kind::Info,
                              tr("Copy the JAR file to %1 on %2.").arg(folder, host));

    const QStringList files = QFileDialog::getOpenFileNames(m_window, tr("Add JAR files"), {},
                                                            tr("Java libraries (*.jar)"));
    if (files.isEmpty())
        return;

    QDir().mkpath(folder);
    QStringList problems;
    for (const QString &path : files) {
        const QString name = QFileInfo(path).fileName();
        if (QFile file(path); !file.copy(QDir(folder).filePath(name)))
            problems << u"%1: %2"_s.arg(name, file.errorString());
    }
    Q_EMIT librariesAdded();
    if (!problems.isEmpty())
        return m_notice->show(MessageBar::Kind::Error,
                              tr("Not all JAR files were copied to %1.").arg(folder),
                              problems.join(u'\n'));
    m_notice->show(MessageBar::Kind::Good, tr("Copied to %1.").arg(folder),
                   tr("Channels load the files when they are next deployed."));
}

// The Column names need not be the titles, and the stored messages no longer have their header.
void RemedyDialogs::askCsvHeader(const ChannelId &id)
{
    const QString row = QInputDialog::getMultiLineText(
        m_window, tr("Set the expected header"),
        tr("Paste the header row of a file that the channel reads correctly:"));
    const std::shared_ptr<ChannelDocument> document = m_documents.open(id);
    if (row.isEmpty() || !document)
        return;

    Result<void> recorded;
    const Result<void> done = document->edit(
        tr("Set the expected header"), [&](PropertyTree &tree) {
            recorded = recordCsvHeader(tree, row.section(u'\n', 0, 0).toUtf8());
        });
    if (!recorded || !done)
        m_notice->show(MessageBar::Kind::Error, tr("The header was not saved."),
                       (recorded ? done : recorded).error().message);
}

authoring::PathProposal RemedyDialogs::proposePaths(
    const std::vector<ChannelConfig> &channels) const
{
    if (m_isolation == Isolation::Isolated) // All of its folders are local.
        return {};
    const auto known = PathMap::parse(m_configurationService.workspaceSettings().pathMappings);
    return authoring::proposePathMappings(channels, known ? *known : PathMap(), m_dataDir);
}

void RemedyDialogs::mapPaths(const authoring::PathProposal &proposal,
                             const std::vector<ChannelId> &deployable, qsizetype done)
{
    const auto folder = [](const QString &path) {
        return Endpoint::ofFolder(path, Endpoint::Role::Destination);
    };
    const auto next = [=, this](const auto &outcome) {
        if (!outcome)
            return m_notice->show(MessageBar::Kind::Error, tr("Not all Windows paths were mapped."),
                                  outcome.error().message);
        mapPaths(proposal, deployable, done + 1);
    };

    if (done < proposal.folders.size())
        return whenReady(this, m_endpointService.createFolder(folder(proposal.folders[done])),
                         next);
    const QString mapping = proposal.mappings.value(done - proposal.folders.size());
    if (!mapping.isEmpty()) {
        const EndpointRule rule{folder(mapping.section(u'=', 0, 0)), mapping.section(u'=', 1)};
        return whenReady(this, m_endpointService.saveRule(rule, WaitingMessages::Undecided), next);
    }

    std::vector<MessageBar::Link> links;
    if (!deployable.empty())
        links.push_back(deployLink(deployable));
    links.push_back(
        {tr("Show endpoints"), [this] { Q_EMIT navigationRequested({PageId::Endpoints}); }});
    m_notice->show(MessageBar::Kind::Good, tr("The Windows paths are mapped."),
                   proposal.mappings.join(u'\n').replace(u'=', u" → "_s), std::move(links));
}

} // namespace millrace::ui

#include "moc_remedy_dialogs.cpp"
