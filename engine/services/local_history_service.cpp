// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_history_service.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/runtime/global_scripts.h"
#include "engine/services/request_runner.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the key under which the other services order their saves of `subject`.
QString changeKeyOf(const HistorySubject &subject)
{
    switch (subject.kind) {
    case HistorySubject::Kind::Channel: return u"channel "_s + subject.id;
    case HistorySubject::Kind::Library: return u"libraries"_s;
    case HistorySubject::Kind::GlobalScripts: break;
    }
    return u"globalScripts"_s;
}

RequestRunner::Audit historyAudit(const QString &name, const HistorySubject &subject)
{
    switch (subject.kind) {
    case HistorySubject::Kind::Channel: return {name, {{u"channelId"_s, subject.id}}};
    case HistorySubject::Kind::Library: return {name, {{u"libraryId"_s, subject.id}}};
    case HistorySubject::Kind::GlobalScripts: break;
    }
    return {name, {{u"globalScripts"_s, u"true"_s}}};
}

} // namespace

QFuture<Result<std::vector<HistoryEntry>>> LocalHistoryService::subjects()
{
    return m_runner.run([this]() -> Result<std::vector<HistoryEntry>> {
        const auto recorded = m_log.subjects();
        if (!recorded)
            return recorded;
        std::vector<HistoryEntry> entries{{{HistorySubject::Kind::GlobalScripts}, {}}};
        for (const auto &channel : m_channels.all())
            entries.push_back({{HistorySubject::Kind::Channel, channel->id}, channel->name});
        for (const CodeTemplateLibrary &library : m_workspace.libraries())
            entries.push_back({{HistorySubject::Kind::Library, library.id}, library.name});
        for (const HistoryEntry &entry : *recorded) {
            if (std::ranges::find(entries, entry.subject, &HistoryEntry::subject) == entries.end())
                entries.push_back({entry.subject, entry.name, true});
        }
        std::ranges::stable_sort(entries, {}, [](const HistoryEntry &entry) {
            return std::tuple(entry.isDeleted, entry.subject.kind, entry.name.toCaseFolded());
        });
        return entries;
    });
}

QFuture<Result<std::vector<Revision>>> LocalHistoryService::revisions(const HistorySubject &subject)
{
    return m_runner.run([this, subject] { return m_log.revisions(subject); });
}

QFuture<Result<PropertyTree>> LocalHistoryService::document(const HistorySubject &subject,
                                                            qint64 number)
{
    return m_runner.run([this, subject, number] { return m_log.document(subject, number); });
}

QFuture<Result<void>> LocalHistoryService::revert(const HistorySubject &subject, qint64 number)
{
    RequestRunner::Audit audit = historyAudit(u"Revert to revision"_s, subject);
    audit.attributes.insert(u"revision"_s, QString::number(number));
    return m_runner.change(changeKeyOf(subject), audit,
                           [this, subject, number] { return saveAgain(subject, number); });
}

QFuture<Result<void>> LocalHistoryService::clear(const HistorySubject &subject)
{
    const auto work = [this, subject]() -> Result<void> {
        if (subject.kind == HistorySubject::Kind::Channel)
            RETURN_IF_ERROR(m_tests.clearHistory(subject.id));
        return m_log.clear(subject);
    };
    return m_runner.change(changeKeyOf(subject), historyAudit(u"Clear history"_s, subject), work);
}

Result<void> LocalHistoryService::saveAgain(const HistorySubject &subject, qint64 number)
{
    ASSIGN_OR_RETURN(const PropertyTree document, m_log.document(subject, number));
    const RevisionCause cause{RevisionCause::Kind::Reverted, number};
    if (subject.kind == HistorySubject::Kind::Channel)
        return saveChannelAgain(document, cause);
    if (subject.kind == HistorySubject::Kind::Library) {
        const Result<CodeTemplateLibrary> library = readCodeTemplateLibrary(document);
        return library ? m_workspace.saveLibrary(*library, cause) : library.error();
    }
    ASSIGN_OR_RETURN(const ChannelScripts scripts, readGlobalScriptsDocument(document));
    const Result<QStringList> saved = m_globalScripts.save(scripts, cause);
    return saved ? Result<void>() : saved.error();
}

Result<void> LocalHistoryService::saveChannelAgain(const PropertyTree &document,
                                                   RevisionCause cause)
{
    ASSIGN_OR_RETURN(const ReadChannel read, readChannel(document));
    const ChannelId id = read.channel.id;
    ASSIGN_OR_RETURN(const auto all, m_log.revisions({HistorySubject::Kind::Channel, id}));
    // Going back must not make the code of an import trusted.
    const auto revision = std::ranges::find(all, cause.revertedTo, &Revision::number);
    const auto origin = revision == all.end() || revision->needsReview
        ? ChannelRepository::Origin::UntrustedFile
        : ChannelRepository::Origin::User;
    const ChannelRepository::ConfigPtr current = m_channels.find(id);
    RETURN_IF_ERROR(m_channels.replace(current, read.channel, origin, cause));
    if (current)
        return {};
    RETURN_IF_ERROR(m_tests.restoreChannel(id));
    return m_workspace.restoreChannel(id);
}

} // namespace millrace
