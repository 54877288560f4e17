// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/channel_dialogs.h"

#include "engine/api/endpoint_service.h"
#include "engine/authoring/mapping/table_problems.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/java_settings.h"
#include "engine/model/problem_groups.h"
#include "ui/channel/bulk_storage_dialog.h"
#include "ui/commands/channel_template.h"
#include "ui/core/export_notice.h"
#include "ui/core/write_file.h"
#include "ui/dashboard/clear_statistics_dialog.h"
#include "ui/document/channel_documents.h"
#include "ui/document/channel_edits.h"
#include "ui/messages/browser/messages_page.h"
#include "ui/messages/send/send_dialog.h"
#include "ui/preview/sample_setup.h"
#include "ui/problems/problem_remedy.h"
#include "ui/review/file_differences.h"
#include "ui/review/import_review_dialog.h"
#include "ui/widgets/engine_path.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text.h"

#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QInputDialog>

#include <algorithm>

namespace millrace::ui {

ChannelDialogs::ChannelDialogs(const EngineServices &services, ChannelList &channels,
                               ChannelCommands &commands, ChannelMaker &maker,
                               ChannelDocuments &documents, Previews &previews, const Bars &bars,
                               QWidget *window)
    : QObject(window), m_channelService(services.channels), m_messageService(services.messages),
      m_configurationService(services.configuration), m_folderService(services.folder),
      m_monitorService(services.monitor), m_channels(channels), m_commands(commands),
      m_documents(documents), m_previews(previews), m_endpointService(services.endpoints),
      m_dataDir(services.dataDir), m_isolation(services.isolation),
      m_importer(services.channels, window), m_notice(bars.notice), m_question(bars.question),
      m_importQuestion(bars.importQuestion), m_window(window)
{
    connect(&commands, &ChannelCommands::failed, this, &ChannelDialogs::showFailure);
    connect(&commands, &ChannelCommands::sendRequested, this, [this](const ChannelId &id) {
        openSendDialog(id);
        m_sendDialog->takeShownSample();
    });

    connect(&commands, &ChannelCommands::messagesRequested, this,
            [this](const std::vector<ChannelId> &ids) {
                Q_EMIT navigationRequested(ids.size() == 1 ? targetForMessages(ids.front())
                                                           : targetForSearch({}, ids));
            });
    connect(&commands, &ChannelCommands::exportRequested, this, &ChannelDialogs::chooseExport);
    connect(&commands, &ChannelCommands::storageRequested, this,
            [this](const std::vector<ChannelId> &ids) {
                (new BulkStorageDialog(m_channelService, m_documents, ids, m_window))->open();
            });
    connect(&commands, &ChannelCommands::removeRequested, this, &ChannelDialogs::askRemove);
    connect(&commands, &ChannelCommands::queuesOutdated, this, &ChannelDialogs::askReaddress);
    connect(&commands, &ChannelCommands::removeMessagesRequested, this,
            &ChannelDialogs::askRemoveMessages);
    connect(&commands, &ChannelCommands::clearStatisticsRequested, this,
            &ChannelDialogs::askClearStatistics);
    connect(&commands, &ChannelCommands::noticeRaised, this,
            [this](const QString &lead, const QString &text) {
                m_notice->show(MessageBar::Kind::Info, lead, text);
            });
    connect(&commands, &ChannelCommands::noticeLimited, this, [this](const ChannelId &id) {
        const ChannelSnapshot *channel = m_channels.find(id);
        if (!channel || channel->enabled || m_notice->kind() != MessageBar::Kind::Error)
            return;
        const auto enable = [this, id] {
            m_notice->dismiss();
            m_commands.run(ChannelCommands::Command::Enable, id);
        };
        m_notice->show(MessageBar::Kind::Error, m_notice->text(), {},
                       {{tr("Enable the channel"), enable}});
    });
    connect(&commands, &ChannelCommands::noticeLimited, this, &ChannelDialogs::limitNotice);
    connect(&channels, &ChannelList::channelsChanged, this, &ChannelDialogs::dismissOutdatedNotice);
    connect(&channels, &ChannelList::listChanged, this, &ChannelDialogs::dismissOutdatedNotice);

    // The status bar reports the success, which supersedes an earlier failure or offer.
    connect(&commands, &ChannelCommands::deployed, m_notice, &MessageBar::dismiss);
    connect(&commands, &ChannelCommands::deployed, m_question, [this] {
        if (!m_question->findChild<LinkButton *>())
            m_question->dismiss(); // It says that nothing was deployed.
    });
    connect(&commands, &ChannelCommands::deployAllRequested, this, &ChannelDialogs::askDeployAll);
    connect(&channels, &ChannelList::failed, this, &ChannelDialogs::showFailure);
    connect(&m_importer, &Importer::known, this, &ChannelDialogs::confirmReplace);
    connect(m_importQuestion, &MessageBar::dismissed, this, &ChannelDialogs::cancelImport);
    connect(&m_importer, &Importer::progressed, this, [this](int number, int count) {
        const QString lead = tr("Importing file %1 of %2…").arg(number).arg(count);
        if (number == 1)
            m_notice->announce(MessageBar::Kind::Info, lead);
        else if (m_notice->kind() == MessageBar::Kind::Info)
            m_notice->setLead(lead);
    });

    connect(&m_importer, &Importer::finished, this, &ChannelDialogs::showImport);
    connect(&maker, &ChannelMaker::failed, this, &ChannelDialogs::showFailure);
    connect(&maker, &ChannelMaker::made, this, [this](const QString &id) {
        m_channels.reload();
        Q_EMIT navigationRequested({PageId::Dashboard, {}, ItemPlace{id}});
    });

    connect(&maker, &ChannelMaker::editable, this, [this](const QString &id) {
        m_channels.reload();
        Q_EMIT navigationRequested({PageId::Channel, id, SummaryPlace{u"name"_s}});
    });
    connect(&maker, &ChannelMaker::finished, this, &ChannelDialogs::showMade);
}

void ChannelDialogs::limitNotice(const ChannelId &id,
                                 const std::function<bool(const ChannelSnapshot &)> &isOver)
{
    m_isNoticeOver = [this, id, isOver, shown = m_notice->text()] {
        const ChannelSnapshot *channel = m_channels.find(id);
        return m_notice->text() == shown && (!channel || isOver(*channel));
    };
}

void ChannelDialogs::dismissOutdatedNotice()
{
    if (!m_isNoticeOver || !m_isNoticeOver())
        return;
    m_isNoticeOver = {};
    m_notice->dismiss();
}

void ChannelDialogs::showMade(const ChannelId &id)
{
    m_channels.reload();
    const ChannelSnapshot *channel = m_channels.find(id);
    if (!channel)
        return;

    const auto hasStopped = [](const ChannelSnapshot &now) {
        return now.state == ChannelState::Stopped || now.state == ChannelState::Undeployed;
    };

    if (id == exampleChannelId(Example::Broker)) {
        Q_EMIT navigationRequested({PageId::Broker, {}, TabPlace{AdminTabId::OutboundStore}});
        m_notice->show(
            MessageBar::Kind::Good, tr("%1 is running.").arg(channel->name),
            tr("Take the broker offline and click Publish 20 to watch the outbound store fill."));
        limitNotice(id, hasStopped);
        return;
    }

    const QString running = tr("%1 is running.").arg(channel->name);
    const QString where = channel->connectors.empty() ? QString()
                                                      : channel->connectors.front().endpoint;

    // The Dashboard has little to show of these, and their point is the conversion.
    if (id == exampleChannelId(Example::Fhir) || id == exampleChannelId(Example::Database))
        Q_EMIT navigationRequested(targetForMessage(id, 1));
    m_notice->show(
        MessageBar::Kind::Good, running,
        where.isEmpty() ? QString() : tr("It listens on %1.").arg(where),
        {{tr("View messages"), [this, id] { Q_EMIT navigationRequested(targetForMessages(id)); }},
         {tr("Send a message"), [this, id] { openSendDialog(id); }}});
    limitNotice(id, hasStopped);
}

void ChannelDialogs::importFiles(const QStringList &files)
{
    const auto proceed = [this, files] { m_importer.importFiles(files); };
    if (m_importGuard)
        m_importGuard(files, proceed);
    else
        proceed();
}

void ChannelDialogs::chooseImport()
{
    const QStringList files = QFileDialog::getOpenFileNames(
        m_window, tr("Import channels"), {}, tr("Channel files (*.xml);;All files (*)"));
    if (!files.isEmpty())
        importFiles(files);
}

void ChannelDialogs::chooseFolderImport()
{
    const QString folder = QFileDialog::getExistingDirectory(m_window, tr("Import a folder"));
    if (!folder.isEmpty())
        importFiles({folder});
}

void ChannelDialogs::openFiles(const QStringList &fileNames)
{
    QStringList channelFiles;
    for (const QString &fileName : fileNames) {
        if (QFileInfo(fileName).isDir()) {
            channelFiles << fileName;
            continue;
        }
        QFile file(fileName);
        if (!file.open(QIODevice::ReadOnly)) {
            showFailure(tr("%1 can't be read.").arg(QFileInfo(fileName).fileName()),
                        file.errorString());
            continue;
        }
        const QByteArray content = file.readAll();
        if (fileKind(content) == FileKind::ChannelFile) {
            channelFiles << fileName;
        } else {
            openSendDialog(m_commands.selection().empty() ? QString()
                                                          : m_commands.selection().front());
            m_sendDialog->setContent(content, QFileInfo(fileName).fileName());
        }
    }
    if (!channelFiles.isEmpty())
        importFiles(channelFiles);
}

void ChannelDialogs::confirmReplace(const std::vector<ChannelId> &ids)
{
    m_channels.reload();
    QStringList names;
    for (const ChannelId &id : ids)
        names << m_channels.name(id);
    const auto unsavedNow = [this, ids] {
        QStringList unsavedNames;
        for (const auto &document : m_documents.all()) {
            if (std::find(ids.begin(), ids.end(), document->id()) == ids.end())
                continue;
            document->flush();
            if (document->isModified())
                unsavedNames << document->channel().name;
        }
        return unsavedNames;
    };

    const QStringList unsaved = unsavedNow();
    constexpr qsizetype maxListedNames = 5;
    const QString lead = ids.size() == 1
        ? tr("%1 already exists in this workspace.").arg(names.front())
        : tr("%n channels already exist in this workspace.", nullptr, int(ids.size()));
    QStringList lines;
    if (ids.size() > 1)
        lines << names.mid(0, maxListedNames).join(tr(", "))
                + (names.size() > maxListedNames ? tr(", …") : QString());
    if (!unsaved.isEmpty())
        lines << tr("Replacing discards unsaved edits of %1.").arg(unsaved.join(tr(", ")));
    QStringList queued;
    for (const ChannelId &id : ids) {
        if (const ChannelSnapshot *channel = m_channels.find(id);
            channel && channel->statistics.current.queued > 0)
            queued << channel->name;
    }

    if (!queued.isEmpty())
        lines << tr("The imported destinations would send the queued messages of %1.")
                     .arg(queued.join(tr(", ")));
    const std::function<bool()> isUnchanged = watchRevisions(ids);
    const auto goOn = [this, ids, unsaved, unsavedNow, isUnchanged](Importer::Known choice) {
        return [this, ids, unsaved, unsavedNow, isUnchanged, choice] {
            m_importQuestion->dismiss();
            if (choice == Importer::Known::Replace
                && (!isUnchanged() || unsavedNow().size() > unsaved.size()))
                confirmReplace(ids); // There are new edits that the question did not cover.
            else
                m_importer.goOn(choice);
        };
    };

    m_importQuestion->ask(lead, lines.join(QLatin1Char('\n')),
                          {{tr("Replace"), goOn(Importer::Known::Replace)},
                           {tr("Import as copy"), goOn(Importer::Known::Copy)}});
}

void ChannelDialogs::importAndDeploy(const QStringList &files)
{
    m_deploysImport = true;
    importFiles(files);
}

void ChannelDialogs::cancelImport()
{
    m_deploysImport = false;
    m_notice->show(MessageBar::Kind::Info,
                   tr("Not imported: %1.").arg(m_importer.cancel().join(tr(", "))));
}

void ChannelDialogs::showImport(const Importer::Outcome &outcome)
{
    m_channels.reload();
    for (const auto &document : m_documents.all()) {
        // The user chose to replace the channel. Deploying saves first and must not restore the old
        // edits.
        if (document->isModified()
            && std::find(outcome.channels.begin(), outcome.channels.end(), document->id())
                != outcome.channels.end())
            document->reload();
    }

    QStringList names;
    for (const ChannelId &id : outcome.channels)
        names << m_channels.name(id);
    if (names.isEmpty())
        names = outcome.parts;
    const QString lead = names.isEmpty() ? tr("Nothing was imported.")
        : names.size() <= 3              ? tr("Imported %1.").arg(names.join(tr(", ")))
        : outcome.channels.empty() ? tr("Imported %n workspace items.", nullptr, int(names.size()))
                                   : tr("Imported %n channels.", nullptr, int(names.size()));
    if (!outcome.channels.empty()) {
        m_commands.setSelection({outcome.channels.front()});
        Q_EMIT navigationRequested({PageId::Dashboard});
        m_notice->announce(MessageBar::Kind::Info, lead, tr("Checking…"));
    }
    checkImport(outcome, lead, 0, {});
}

// Validates one channel at a time, from the one at `next` on.
void ChannelDialogs::checkImport(const Importer::Outcome &outcome, const QString &lead, size_t next,
                                 ProblemModel::Checklist problems)
{
    for (; next < outcome.channels.size(); ++next) {
        const Result<ChannelConfig> channel = m_channelService.channelConfig(
            outcome.channels[next]);
        if (!channel)
            continue;
        whenReady(this, m_channelService.checkChannel(*channel),
                  [this, outcome, lead, next, problems](const std::vector<ChannelProblem> &found) {
                      ProblemModel::Checklist all = problems;
                      for (const ChannelProblem &problem : found) {
                          if (!isWorkspaceWarning(problem))
                              all[outcome.channels[next]].push_back(problem);
                      }
                      checkImport(outcome, lead, next + 1, std::move(all));
                  });
        return;
    }
    showCheckedImport(outcome, lead, problems);
}

void ChannelDialogs::showCheckedImport(const Importer::Outcome &outcome, const QString &lead,
                                       const ProblemModel::Checklist &problems)
{
    QStringList warnings = outcome.warnings;
    std::vector<ChannelId> deployable = outcome.channels;
    std::vector<CheckedChannel> checked;
    for (const auto &[id, found] : problems) {
        checked.push_back({id, m_channels.name(id), found});
        for (const ChannelProblem &problem : found) {
            if (problem.is("missing-plugin/connector"_code))
                std::erase(deployable, id);
        }
    }

    ProblemList::Count count;
    ProblemModel::Checklist checklist;
    for (const ProblemGroup &group : groupProblems(std::move(checked))) {
        ++(group.isError ? count.errors : count.warnings);
        checklist[group.channel.isEmpty() ? ProblemList::workspaceId : group.channel].push_back(
            group.problem);
    }

    if (!problems.empty())
        warnings.prepend(
            tr("Problems lists %1 for this import.").arg(ProblemList::countText(count)));
    std::vector<ChannelConfig> imported;
    for (const ChannelId &id : outcome.channels) {
        if (const Result<ChannelConfig> channel = m_channelService.channelConfig(id))
            imported.push_back(*channel);
    }

    const authoring::PathProposal paths = proposePaths(imported);
    std::vector<MessageBar::Link> links;
    if (!outcome.channels.empty()) {
        if (!paths.mappings.isEmpty())
            links.push_back({tr("Map Windows paths"),
                             [this, paths, deployable] { mapPaths(paths, deployable); }});
        if (!deployable.empty())
            links.push_back(deployLink(deployable));
    }

    if (!outcome.migration.isEmpty()) {
        links.push_back({tr("Migration report"), [this, report = outcome.migration] {
                             showMigrationReport(report, m_window);
                         }});
    }

    const MessageBar::Kind kind = !outcome.problems.isEmpty() ? MessageBar::Kind::Error
        : !warnings.isEmpty() || !outcome.migration.isEmpty() ? MessageBar::Kind::Warning
                                                              : MessageBar::Kind::Good;
    const QString text = (outcome.problems + warnings).join(QLatin1Char('\n'));
    if (kind == MessageBar::Kind::Warning && !outcome.migration.isEmpty()) // Only this leads to it.
        m_notice->announce(kind, lead, text, std::move(links));
    else
        m_notice->show(kind, lead, text, std::move(links));
    if (!problems.empty())
        Q_EMIT problemsImported(checklist);

    if (std::exchange(m_deploysImport, false) && !deployable.empty() && outcome.problems.isEmpty())
        m_commands.runForAll(ChannelCommands::Command::Deploy, deployable);
}

void ChannelDialogs::applyRemedy(const ChannelId &id, const ChannelProblem &problem)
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
    case ProblemRemedy::Kind::ChooseItem:
        Q_EMIT navigationRequested(target);
        return askMeantItem(id, problem);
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

MessageBar::Link ChannelDialogs::deployLink(const std::vector<ChannelId> &ids)
{
    return {tr("Deploy now"), [this, ids] {
                m_notice->dismiss();
                m_commands.runForAll(ChannelCommands::Command::Deploy, ids);
            }};
}

void ChannelDialogs::updateTable(const ChannelId &id, const ProblemLocation &location,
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
        showFailure(tr("The table was not updated."), (updated ? done : updated).error().message);
}

void ChannelDialogs::askMeantItem(const ChannelId &id, const ChannelProblem &problem)
{
    using authoring::mapping::MeantItem;
    const auto answer = [&](MeantItem meant) {
        return [this, id, problem, meant] {
            m_question->dismiss();
            Q_EMIT navigationRequested(ProblemList::targetFor(id, problem));
            updateTable(id, problem.location, [&](PropertyTree &transformer, const PropertyTree &) {
                return confirmTarget(transformer, problem.diagnostic, meant);
            });
        };
    };

    std::vector<MessageBar::Link> links{{tr("Each matching item"), answer(MeantItem::Matching)}};
    if (problem.is("ambiguous-target/first"_code))
        links.push_back({tr("The first item"), answer(MeantItem::First)});
    m_question->ask(tr("Which item should this row change?"), problem.diagnostic.arguments.value(0),
                    std::move(links));
    m_question->setFocus(Qt::OtherFocusReason);
}

// In an ordinary workspace, a JAR file moves all channels of its resource to the JVM, so the user
// decides which resource gets it.
void ChannelDialogs::addLibraries(const ChannelId &id)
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

void ChannelDialogs::copyJarFiles(const QString &folder)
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
        return showFailure(tr("Not all JAR files were copied to %1.").arg(folder),
                           problems.join(u'\n'));
    m_notice->show(MessageBar::Kind::Good, tr("Copied to %1.").arg(folder),
                   tr("Channels load the files when they are next deployed."));
}

// The Column names need not be the titles, and the stored messages no longer have their header.
void ChannelDialogs::askCsvHeader(const ChannelId &id)
{
    const QString row = QInputDialog::getMultiLineText(
        m_window, tr("Record the header"),
        tr("Paste the header row of a file that the channel reads correctly:"));
    const std::shared_ptr<ChannelDocument> document = m_documents.open(id);
    if (row.isEmpty() || !document)
        return;

    Result<void> recorded;
    const Result<void> done = document->edit(tr("Record the header"), [&](PropertyTree &tree) {
        recorded = recordCsvHeader(tree, row.section(u'\n', 0, 0).toUtf8());
    });
    if (!recorded || !done)
        showFailure(tr("The header was not recorded."),
                    (recorded ? done : recorded).error().message);
}

authoring::PathProposal ChannelDialogs::proposePaths(
    const std::vector<ChannelConfig> &channels) const
{
    if (m_isolation == Isolation::Isolated) // All of its folders are local.
        return {};
    const auto known = PathMap::parse(m_configurationService.workspaceSettings().pathMappings);
    return authoring::proposePathMappings(channels, known ? *known : PathMap(), m_dataDir);
}

void ChannelDialogs::mapPaths(const authoring::PathProposal &proposal,
                              const std::vector<ChannelId> &deployable, qsizetype done)
{
    const auto folder = [](const QString &path) {
        return Endpoint::ofFolder(path, Endpoint::Role::Destination);
    };
    const auto next = [=, this](const auto &outcome) {
        if (!outcome)
            return showFailure(tr("Not all Windows paths were mapped."), outcome.error().message);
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

void ChannelDialogs::openSendDialog(const ChannelId &channelId)
{
    if (!m_sendDialog) {
        m_sendDialog = new SendDialog(m_channelService, m_messageService, m_channels, m_window);
        m_sendDialog->setPreviews(m_previews);
        connect(m_sendDialog, &SendDialog::messageRequested, this,
                [this](const QString &id, qlonglong messageId) {
                    Q_EMIT navigationRequested(targetForMessage(id, messageId));
                    m_window->activateWindow();
                });
    }
    m_sendDialog->setChannel(channelId);
    m_sendDialog->show();
    m_sendDialog->raise();
    m_sendDialog->activateWindow();
}

void ChannelDialogs::chooseExport(const std::vector<ChannelId> &ids)
{
    whenSameAsFiles(m_folderService, ids, m_window, [this, ids] { chooseExportTarget(ids); });
}

void ChannelDialogs::chooseExportTarget(const std::vector<ChannelId> &ids)
{
    if (ids.size() == 1) {
        exportTo(m_channels.name(ids.front()), m_channelService.exportChannel(ids.front()));
        return;
    }
    auto *dialog = new QFileDialog(m_window, tr("Export %1").arg(namesOf(ids)));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, ids](const QString &folder) { exportEach(ids, folder, {}); });
    dialog->open();
}

// Writes one file per channel, as OIE does, after those that are `written`. Existing files are
// kept.
void ChannelDialogs::exportEach(const std::vector<ChannelId> &ids, const QString &folder,
                                const QByteArrayList &written)
{
    const auto next = size_t(written.size());
    if (next == ids.size()) {
        showExported(m_notice, m_configurationService, written, tr("Exported %1").arg(namesOf(ids)),
                     tr("to %1.").arg(QDir::toNativeSeparators(folder)));
        return;
    }

    whenReady(
        this, m_channelService.exportChannel(ids[next]),
        [this, ids, folder, written, next](const Result<QByteArray> &xml) {
            const QString base = folder + u'/' + m_channels.name(ids[next]).replace(u'/', u'_');
            QString fileName = base + u".xml"_s;
            for (int number = 2; QFileInfo::exists(fileName); ++number)
                fileName = base + u" (%1).xml"_s.arg(number);
            const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
            if (problem.isEmpty())
                exportEach(ids, folder, written + QByteArrayList{*xml});
            else
                showFailure(tr("Only %1 of %2 channels were exported.").arg(next).arg(ids.size()),
                            problem);
        });
}

void ChannelDialogs::chooseGroupExport(const QString &groupId)
{
    for (const ChannelGroup &group : m_channels.groups()) {
        if (group.id != groupId)
            continue;
        return whenSameAsFiles(m_folderService, group.channels, m_window, [this, group] {
            exportTo(group.name, m_channelService.exportChannelGroup(group.id));
        });
    }
}

void ChannelDialogs::exportTo(const QString &name, const QFuture<Result<QByteArray>> &exported)
{
    QString fileName = name;
    fileName.replace(QLatin1Char('/'), QLatin1Char('_'));
    fileName = QFileDialog::getSaveFileName(m_window, tr("Export %1").arg(name),
                                            fileName + u".xml"_s, tr("Channel files (*.xml)"));
    if (fileName.isEmpty())
        return;
    whenReady(this, exported, [this, name, fileName](const Result<QByteArray> &xml) {
        const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
        if (problem.isEmpty())
            showExported(m_notice, m_configurationService, {*xml}, tr("Exported %1").arg(name),
                         tr("to %1.").arg(QDir::toNativeSeparators(fileName)));
        else
            showFailure(tr("%1 was not exported.").arg(name), problem);
    });
}

void ChannelDialogs::askDeployAll(ChannelCommands::Command command)
{
    const bool isRedeploy = command == ChannelCommands::Command::RedeployAll;
    QString text = isRedeploy
        ? tr("All channels are undeployed, and the enabled ones are deployed again.")
        : tr("Running channels are restarted, and those that you undeployed run again.");
    if (isRedeploy && m_configurationService.workspaceSettings().clearGlobalMapAtRedeploy)
        text += u' ' + tr("The global map is cleared.");
    const auto proceed = [this, command] {
        m_question->dismiss();
        m_commands.deployAll(command);
    };
    m_question->ask(isRedeploy ? tr("Redeploy all channels?") : tr("Deploy all enabled channels?"),
                    text, {{isRedeploy ? tr("Redeploy all") : tr("Deploy all"), proceed}});
    m_question->setFocus(Qt::OtherFocusReason);
}

std::function<bool()> ChannelDialogs::watchRevisions(const std::vector<ChannelId> &ids)
{
    std::map<ChannelId, int> seen;
    for (const ChannelId &id : ids) {
        if (const Result<ChannelConfig> channel = m_channelService.channelConfig(id))
            seen[id] = channel->revision;
    }
    return [this, seen] {
        for (const auto &[id, revision] : seen) {
            const Result<ChannelConfig> now = m_channelService.channelConfig(id);
            if (now && now->revision != revision) {
                m_notice->show(
                    MessageBar::Kind::Error,
                    tr("%1 was changed elsewhere. Check that change first.").arg(now->name));
                return false;
            }
        }
        return true;
    };
}

void ChannelDialogs::askRemove(const ChannelId &id)
{
    const ChannelSnapshot *channel = m_channels.find(id);
    if (!channel)
        return;
    const qint64 messages = channel->statistics.lifetime.received;
    QString lost = messages == 0
        ? tr("The channel will be deleted from this workspace.")
        : tr("The channel and its messages (%1 received) will be deleted; this can't be undone.")
              .arg(grouped(messages));
    const auto hasEdits = [&id](const auto &document) {
        return document->id() == id && document->isModified();
    };
    if (std::ranges::any_of(m_documents.all(), hasEdits))
        lost += u' ' + tr("Its unsaved edits are discarded.");
    m_question->ask(tr("Delete %1?").arg(channel->name), lost,
                    {{tr("Export first"), [this, id] { chooseExport({id}); }},
                     {tr("Delete channel and messages"),
                      [this, id, isUnchanged = watchRevisions({id})] {
                          m_question->dismiss();
                          if (isUnchanged())
                              removeUnlessUndelivered(id);
                      }},
                     {tr("Keep channel"), [this] { m_question->dismiss(); }}});
}

QStringList ChannelDialogs::describeUndelivered(const Result<UndeliveredWork> &work,
                                                const std::vector<ChannelId> &ids)
{
    const UndeliveredWork all = work ? *work : UndeliveredWork{.problem = work.error().message};
    QStringList lines;
    for (const UndeliveredItem &item : all.items) {
        if (std::ranges::count(ids, item.channelId) > 0)
            lines << tr("%1: %2 undelivered").arg(item.name, grouped(item.waiting + item.failed));
    }
    qint64 failed = 0;
    for (const ChannelAttention &channel : all.channels)
        failed += std::ranges::count(ids, channel.channelId) > 0 ? channel.failed : 0;
    if (failed > 0)
        lines << tr("Failed and not resolved: %1").arg(grouped(failed));
    if (!all.problem.isEmpty())
        lines << tr("The undelivered messages could not be counted. %1").arg(all.problem);
    return lines;
}

void ChannelDialogs::removeUnlessUndelivered(const ChannelId &id)
{
    whenReady(
        this, m_monitorService.undelivered(), [this, id](const Result<UndeliveredWork> &work) {
            const QStringList lines = describeUndelivered(work, {id});
            if (lines.isEmpty())
                return m_commands.remove(id);
            m_question->ask(
                tr("Discard the undelivered messages of %1?").arg(m_channels.name(id)),
                lines.join(u'\n'),
                {{tr("Keep channel"), [this] { m_question->dismiss(); }},
                 {tr("Discard them and delete"), [this, id, isUnchanged = watchRevisions({id})] {
                      m_question->dismiss();
                      if (isUnchanged())
                          m_commands.remove(id);
                  }}});
        });
}

QString ChannelDialogs::namesOf(const std::vector<ChannelId> &ids) const
{
    return ids.size() == 1 ? m_channels.name(ids.front())
                           : tr("%n channels", nullptr, int(ids.size()));
}

// This replaces the general notice about queued messages, and leaves an open question alone.
void ChannelDialogs::askReaddress(const std::vector<OutdatedQueue> &queues)
{
    QStringList lines;
    for (const OutdatedQueue &queue : queues) {
        lines << tr("%1, %2: queued for %3; the new address is %4.")
                     .arg(m_channels.name(queue.channelId), queue.destinationName, queue.oldAddress,
                          queue.newAddress);
    }
    // The general notice about queued messages would be wrong after readdressing.
    if (m_notice->kind() == MessageBar::Kind::Info)
        m_notice->dismiss();
    const auto readdress = [this, queues] {
        m_commands.readdress(queues);
        m_question->dismiss();
    };
    m_question->ask(tr("Queued messages still have the old address."), lines.join(u'\n'),
                    {{tr("Send to the new address"), readdress},
                     {tr("Keep the old address"), [this] { m_question->dismiss(); }}});
}

void ChannelDialogs::askRemoveMessages(const std::vector<ChannelId> &ids)
{
    whenReady(this, m_monitorService.undelivered(),
              [this, ids](const Result<UndeliveredWork> &work) {
                  confirmRemoveMessages(ids, describeUndelivered(work, ids));
              });
}

void ChannelDialogs::confirmRemoveMessages(const std::vector<ChannelId> &ids, QStringList lines)
{
    qint64 received = 0;
    for (const ChannelId &id : ids) {
        const ChannelSnapshot *channel = m_channels.find(id);
        received += channel ? channel->statistics.lifetime.received : 0;
    }
    const auto remove = [this, ids](bool alsoStatistics) {
        m_question->dismiss();
        m_commands.removeMessages(ids, alsoStatistics);
    };
    lines.prepend(tr("%1 received so far. Queued messages are also removed, and a running channel "
                     "is restarted. This can't be undone.")
                      .arg(grouped(received)));
    m_question->ask(tr("Remove all messages of %1?").arg(namesOf(ids)), lines.join(u'\n'),
                    {{tr("Remove messages"), [remove] { remove(false); }},
                     {tr("Remove messages and clear statistics"), [remove] { remove(true); }},
                     {tr("Keep messages"), [this] { m_question->dismiss(); }}});
}

void ChannelDialogs::askClearStatistics(const std::vector<ChannelId> &ids)
{
    auto *dialog = new ClearStatisticsDialog(namesOf(ids), m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this,
            [this, dialog, ids] { m_commands.clearStatistics(ids, dialog->clearing()); });
    dialog->open();
}

void ChannelDialogs::showFailure(const QString &lead, const QString &reason)
{
    m_notice->show(MessageBar::Kind::Error, lead, reason);
}

} // namespace millrace::ui

#include "moc_channel_dialogs.cpp"
