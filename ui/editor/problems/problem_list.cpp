// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/problems/problem_list.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/values/shared_variables.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_documents.h"

#include <algorithm>
#include <chrono>

namespace millrace::ui {

using namespace std::chrono_literals;

namespace {

ProblemList::Count counted(const std::vector<ProblemGroup> &groups)
{
    const auto errors = int(std::ranges::count_if(groups, &ProblemGroup::isError));
    return {errors, int(groups.size()) - errors};
}

bool mayBeConflict(const ChannelProblem &problem)
{
    return problem.has(ProblemTrait::Conflict);
}

StepPart stepsPart(ProblemPart part)
{
    switch (part) {
    case ProblemPart::Filter: return StepPart::Filter;
    case ProblemPart::ResponseTransformer: return StepPart::ResponseTransformer;
    default: return StepPart::Transformer;
    }
}

QString summaryItem(const ProblemLocation &location)
{
    switch (location.part) {
    case ProblemPart::Storage: return u"storage"_s;
    case ProblemPart::DataTypes: return u"dataTypes"_s;
    case ProblemPart::Attachments: return u"attachments"_s;
    case ProblemPart::Dependencies: return u"dependencies"_s;
    default: return location.item;
    }
}

} // namespace

ProblemList::ProblemList(ChannelService &channelService, ConfigurationService &configurationService,
                         ChannelDocuments &documents, QObject *parent, Scope scope)
    : QObject(parent), m_channelService(channelService),
      m_configurationService(configurationService), m_documents(documents), m_scope(scope)
{
    m_editTimer.setSingleShot(true);
    m_editTimer.setInterval(300ms);
    connect(&m_editTimer, &QTimer::timeout, this, [this] {
        for (const ChannelId &id : std::exchange(m_edited, {}))
            check(id, Turn::Next);
    });
    connect(&channelService, &ChannelService::channelListChanged, this,
            &ProblemList::channelListChanged);
    connect(&channelService, &ChannelService::channelsChanged, this, &ProblemList::channelsChanged);
    // Code templates and the configuration map affect every channel.
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &ProblemList::checkAll);
    connect(&documents, &ChannelDocuments::opened, this, &ProblemList::watch);
    for (const auto &document : documents.all())
        watch(document.get());
    channelListChanged();
}

const std::vector<ChannelProblem> &ProblemList::problemsOf(const ChannelId &id) const
{
    static const std::vector<ChannelProblem> none;
    const auto found = m_entries.find(id);
    return found == m_entries.end() ? none : found->second.all;
}

std::vector<ChannelProblem> ProblemList::allProblemsOf(const ChannelId &id) const
{
    const auto found = m_entries.find(id);
    return found == m_entries.end() ? std::vector<ChannelProblem>() : found->second.problems;
}

std::vector<ProblemGroup> ProblemList::groupsOf(const ChannelId &id) const
{
    const auto found = m_groups.find(id);
    return found == m_groups.end() ? std::vector<ProblemGroup>() : found->second;
}

bool ProblemList::isCurrent(const ChannelId &id) const
{
    const auto found = m_entries.find(id);
    return found != m_entries.end() && found->second.isCurrent;
}

ProblemList::Count ProblemList::countOf(const ChannelId &id) const
{
    return counted(groupsOf(id));
}

std::vector<ChannelId> ProblemList::channels() const
{
    std::vector<ChannelId> ids;
    for (const auto &[id, groups] : m_groups)
        ids.push_back(id);
    std::sort(ids.begin(), ids.end(), [this](const ChannelId &a, const ChannelId &b) {
        return channelName(a).compare(channelName(b), Qt::CaseInsensitive) < 0;
    });
    return ids;
}

QString ProblemList::channelName(const ChannelId &id) const
{
    const auto found = m_entries.find(id);
    return found == m_entries.end() ? QString() : found->second.name;
}

QString ProblemList::countText(const Count &count)
{
    const QString errors = count.errors == 1 ? tr("1 error")
                                             : tr("%n errors", nullptr, count.errors);
    const QString warnings = count.warnings == 1 ? tr("1 warning")
                                                 : tr("%n warnings", nullptr, count.warnings);
    return count.errors == 0  ? warnings
        : count.warnings == 0 ? errors
                              : tr("%1, %2").arg(errors, warnings);
}

NavigationTarget ProblemList::targetFor(const ChannelId &id, const ChannelProblem &problem)
{
    const ProblemLocation &location = problem.location;
    if (problem.isAboutPruner())
        return {PageId::Settings};
    if (problem.is("no-destination"_code) && !location.connector)
        return {PageId::Channel, id, ConnectorPlace()};

    switch (location.part) {
    case ProblemPart::CodeTemplate:
        return {PageId::CodeTemplates, {}, ScriptPlace{location.item, location.line}};
    case ProblemPart::GlobalScripts:
        return {PageId::GlobalScripts, {}, ScriptPlace{location.item, location.line}};
    case ProblemPart::LinkedFolder: return {PageId::Files};
    case ProblemPart::Summary:
    case ProblemPart::Storage:
    case ProblemPart::DataTypes:
    case ProblemPart::Attachments:
    case ProblemPart::Dependencies:
        return {PageId::Channel, id, SummaryPlace{summaryItem(location)}};
    case ProblemPart::Properties:
        return {PageId::Channel, id, ConnectorPlace{location.connector, location.item.toUtf8()}};
    case ProblemPart::Scripts:
        return {PageId::Channel, id, ScriptPlace{location.item, location.line}};
    case ProblemPart::Filter:
    case ProblemPart::Transformer:
    case ProblemPart::ResponseTransformer: break;
    }

    return {PageId::Steps, id,
            StepPlace{location.connector.value_or(sourceMetaDataId), stepsPart(location.part),
                      location.item, location.line}};
}

void ProblemList::watch(ChannelDocument *document)
{
    const ChannelId id = document->id();
    connect(document, &ChannelDocument::changed, this, [this, id] {
        forget(id);
        m_edited.insert(id);
        m_editTimer.start();
    });
    m_edited.insert(id);
    m_editTimer.start();
    // Closing the document discards its unsaved edits.
    connect(
        document, &QObject::destroyed, this, [this, id] { check(id, Turn::Next); },
        Qt::QueuedConnection);
}

void ProblemList::channelListChanged()
{
    std::map<ChannelId, Entry> old = std::exchange(m_entries, {});
    const size_t before = old.size();
    std::vector<ChannelId> saved;
    PropertyTree formerDocument; // Of the last one of those.
    bool isRenamed = false;
    for (const ChannelSnapshot &channel : m_channelService.snapshots()) {
        Entry &entry = m_entries[channel.id];
        if (const auto known = old.find(channel.id); known != old.end()) {
            entry = std::move(known->second);
            old.erase(known);
        }
        isRenamed |= std::exchange(entry.name, channel.name) != channel.name;
        entry.state = channel.state;
        entry.hasMessages = hasReceivedMessages(channel);
        if (std::exchange(entry.revision, channel.revision) != channel.revision) {
            ++entry.round;
            entry.isCurrent = false;
            saved.push_back(channel.id);
            const Result<ChannelConfig> stored = m_channelService.channelConfig(channel.id);
            formerDocument = std::exchange(entry.document,
                                           stored ? stored->document : PropertyTree());
            entry.variablesRead.clear();
            addVariablesRead(entry.document, entry.variablesRead);
        }
    }

    regroup();
    for (const auto &[id, gone] : old)
        Q_EMIT changed(id);

    // Channels are checked against each other, so one that comes or goes can affect any.
    if (!old.empty() || m_entries.size() != before || saved.size() != 1)
        return checkAll();

    m_entries[saved.front()].isSaveUnchecked = true;
    check(saved.front(), Turn::Next);
    if (isRenamed)
        checkAll();
    else
        checkReaders(formerDocument, m_entries[saved.front()].document);
}

// Validates the channels that read a variable which a saved one has started or ceased to set.
void ProblemList::checkReaders(const PropertyTree &before, const PropertyTree &after)
{
    // Any channel may run the shared code, and an open one may read more than it has saved.
    std::set<QByteArray> readByAny;
    for (const CodeTemplate &code : codeTemplatesOf(m_configurationService.codeTemplateLibraries()))
        addVariablesRead(code.code, readByAny);
    const ChannelScripts global = m_configurationService.globalScripts();
    addVariablesRead(QString(global.preprocessing + u' ' + global.postprocessing + u' '
                             + global.deploy + u' ' + global.undeploy)
                         .toUtf8(),
                     readByAny);
    for (const auto &document : m_documents.all()) {
        if (document->isModified())
            addVariablesRead(document->tree(), readByAny);
    }

    std::set<QByteArray> names = readByAny;
    for (const auto &[id, entry] : m_entries)
        names.insert(entry.variablesRead.begin(), entry.variablesRead.end());
    for (const QByteArray &name : changedSupplies(before, after, names)) {
        for (const auto &[id, entry] : m_entries) {
            if (readByAny.contains(name) || entry.variablesRead.contains(name))
                check(id, Turn::Last);
        }
    }
    if (m_scope == Scope::AllChannels)
        check(workspaceId, Turn::Last);
}

void ProblemList::checkAll()
{
    for (const auto &[id, entry] : m_entries)
        check(id, Turn::Last);
    if (m_scope == Scope::AllChannels)
        check(workspaceId, Turn::Last);
}

// Port conflicts depend on which channels are running.
void ProblemList::channelsChanged(const std::vector<ChannelSnapshot> &changed)
{
    bool runOthers = false;
    for (const ChannelSnapshot &channel : changed) {
        const auto found = m_entries.find(channel.id);
        if (found == m_entries.end())
            continue;
        const bool hadMessages = std::exchange(found->second.hasMessages,
                                               hasReceivedMessages(channel));
        if (hadMessages != found->second.hasMessages
            && std::ranges::any_of(found->second.problems, &ChannelProblem::isAboutPruner))
            regroup();

        const bool ran = std::exchange(found->second.state, channel.state) == ChannelState::Started;
        runOthers |= ran != (channel.state == ChannelState::Started);
    }
    if (!runOthers)
        return;
    for (const auto &[id, entry] : m_entries) {
        if (std::ranges::any_of(entry.problems, mayBeConflict))
            check(id, Turn::Last);
    }
}

// Marks the channel's results as stale.
void ProblemList::forget(const ChannelId &id)
{
    const auto found = m_entries.find(id);
    if (found == m_entries.end())
        return;
    ++found->second.round;
    found->second.isCurrent = false;
    if (!std::exchange(found->second.unreachable, {}).empty())
        regroup();
    Q_EMIT changed(id);
}

void ProblemList::check(const ChannelId &id, Turn turn)
{
    std::erase(m_waiting, id);
    if (turn == Turn::Next)
        m_waiting.push_front(id);
    else
        m_waiting.push_back(id);
    checkNext();
}

void ProblemList::checkNext()
{
    while (!m_isChecking && !m_waiting.empty()) {
        const ChannelId id = m_waiting.front();
        m_waiting.pop_front();
        if (id == workspaceId) {
            m_isChecking = true;
            whenReady(this, m_channelService.checkWorkspace(),
                      [this](const std::vector<ChannelProblem> &problems) {
                          m_isChecking = false;
                          m_checkedWorkspace = problems;
                          regroup();
                          checkNext();
                      });
            continue;
        }
        if (m_scope == Scope::OpenChannels && !isOpen(id))
            continue;
        const auto found = m_entries.find(id);
        const std::optional<ChannelConfig> channel = found == m_entries.end() ? std::nullopt
                                                                              : config(id);
        if (!channel)
            continue;
        m_isChecking = true;
        whenReady(
            this, m_channelService.checkChannel(*channel),
            [this, id, round = found->second.round](const std::vector<ChannelProblem> &problems) {
                m_isChecking = false;
                take(id, round, problems);
                checkNext();
            });
    }
    if (!m_isChecking && m_ungroupedResults > 0)
        regroup();
}

bool ProblemList::isOpen(const ChannelId &id) const
{
    return std::ranges::any_of(m_documents.all(),
                               [&id](const auto &document) { return document->id() == id; });
}

void ProblemList::take(const ChannelId &id, int round, const std::vector<ChannelProblem> &problems)
{
    const auto found = m_entries.find(id);
    if (found == m_entries.end() || found->second.round != round)
        return;
    const bool hasChanged = std::exchange(found->second.problems, problems) != problems;
    found->second.isCurrent = true;
    const bool hasConflict = std::ranges::any_of(problems, mayBeConflict);
    const bool affectsOthers = found->second.isSaveUnchecked
        && (hasConflict || found->second.hadConflict);
    if (std::exchange(found->second.isSaveUnchecked, false))
        found->second.hadConflict = false;
    found->second.hadConflict |= hasConflict;
    if (hasChanged) {
        // Grouping reads all channels, so a pass over a large site updates the panel in steps.
        constexpr size_t steps = 20;
        listProblems(found->second);
        if (++m_ungroupedResults >= m_entries.size() / steps || isOpen(id))
            regroup();
    }
    Q_EMIT changed(id);
    if (affectsOthers)
        checkAll();
}

void ProblemList::listProblems(Entry &entry)
{
    entry.all = entry.problems;
    entry.all.append_range(entry.unreachable);
    std::erase_if(entry.all, isWorkspaceWarning);
}

// Updates everything that follows from the results, before it emits any signal.
void ProblemList::regroup()
{
    m_ungroupedResults = 0;
    std::vector<CheckedChannel> checked;
    checked.push_back({{}, {}, m_checkedWorkspace});
    for (auto &[id, entry] : m_entries) {
        listProblems(entry);
        if (entry.problems.empty() && entry.unreachable.empty())
            continue;
        checked.push_back({id, entry.name, entry.problems, entry.hasMessages});
        checked.back().problems.append_range(entry.unreachable);
    }

    const std::vector<ProblemGroup> groups = groupProblems(std::move(checked));
    auto before = std::exchange(m_groups, {});
    for (const ProblemGroup &group : groups) {
        const ChannelId &owner = group.channel.isEmpty() ? workspaceId : group.channel;
        m_groups[owner].push_back(group);
        before.try_emplace(owner);
    }

    const Count count = counted(groups);
    if (std::exchange(m_count, count) != count)
        Q_EMIT countChanged();
    for (const auto &[id, listed] : before) {
        if (listed != groupsOf(id))
            Q_EMIT changed(id);
    }
}

std::optional<ChannelConfig> ProblemList::config(const ChannelId &id) const
{
    for (const auto &document : m_documents.all()) {
        if (document->id() == id)
            return document->channel();
    }
    Result<ChannelConfig> saved = m_channelService.channelConfig(id);
    return saved ? std::optional(std::move(*saved)) : std::nullopt;
}

QString ProblemList::blockingReason(const ChannelId &id) const
{
    // Deploying is what asks for the consent.
    std::vector<ChannelProblem> problems = problemsOf(id);
    std::erase_if(problems,
                  [](const ChannelProblem &each) { return each.is("needs-consent"_code); });
    const ChannelProblem *error = firstError(problems);
    return error ? tr("The channel can be saved, but not deployed. %1").arg(error->sentence())
                 : QString();
}

void ProblemList::checkDestinations(const ChannelId &id)
{
    const auto found = m_entries.find(id);
    const std::optional<ChannelConfig> channel = found == m_entries.end() ? std::nullopt
                                                                          : config(id);
    if (!channel)
        return;
    ++m_destinationChecks;
    Q_EMIT destinationsChecked();
    whenReady(this, m_channelService.checkDestinations(*channel),
              [this, id, round = found->second.round](const std::vector<ChannelProblem> &problems) {
                  --m_destinationChecks;
                  if (const auto entry = m_entries.find(id);
                      entry != m_entries.end() && entry->second.round == round) {
                      entry->second.unreachable = problems;
                      regroup();
                      Q_EMIT changed(id);
                  }
                  Q_EMIT destinationsChecked();
              });
}

} // namespace millrace::ui

#include "moc_problem_list.cpp"
