// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/workspace_text.h"

#include "ui/common/document/channel_documents.h"
#include "ui/common/document/shared_code_editors.h"
#include "ui/editor/replace/searched_fields.h"

#include <QPromise>
#include <QtConcurrentRun>

#include <map>

namespace millrace::ui {

namespace {

std::shared_ptr<const TextOwner> makeTextOwner(const HistorySubject &subject, const QString &name,
                                               const PropertyTree &document, int revision = -1)
{
    return std::make_shared<TextOwner>(
        TextOwner{subject, name, revision, searchedFields(document)});
}

TextOwners collectChannels(const ChannelService &service,
                           const std::map<ChannelId, PropertyTree> &edited, const TextOwners &old,
                           const QPromise<TextOwners> &promise)
{
    std::map<std::pair<ChannelId, int>, std::shared_ptr<const TextOwner>> known;
    for (const auto &owner : old)
        known[{owner->subject.id, owner->revision}] = owner;
    TextOwners owners;
    for (const ChannelSnapshot &channel : service.snapshots()) {
        if (promise.isCanceled())
            break;
        const HistorySubject subject{HistorySubject::Kind::Channel, channel.id};
        if (const auto tree = edited.find(channel.id); tree != edited.end())
            owners.push_back(makeTextOwner(subject, tree->second.trimmed("name"), tree->second));
        else if (const auto &owner = known[{channel.id, channel.revision}])
            owners.push_back(owner);
        else if (const Result<ChannelConfig> saved = service.channelConfig(channel.id))
            owners.push_back(makeTextOwner(subject, saved->name, saved->document, saved->revision));
    }
    return owners;
}

} // namespace

WorkspaceText::WorkspaceText(ChannelService &channelService, ChannelDocuments &documents,
                             std::shared_ptr<SharedCodeEditors> editors, QObject *parent)
    : QObject(parent), m_channelService(channelService), m_documents(documents),
      m_editors(std::move(editors))
{
    connect(&m_collecting, &QFutureWatcherBase::finished, this, [this] {
        m_owners = m_collecting.result();
        if (m_refreshing.finish())
            refresh();
        else
            Q_EMIT refreshed();
    });
}

WorkspaceText::~WorkspaceText()
{
    m_collecting.cancel(); // Reading hundreds of channels takes too long to wait for.
    m_collecting.waitForFinished(); // It uses the engine.
}

void WorkspaceText::refresh()
{
    if (!m_refreshing.tryStart())
        return;

    std::map<ChannelId, PropertyTree> edited;
    for (const auto &document : m_documents.all()) {
        document->flush();
        if (document->isModified())
            edited[document->id()] = document->tree();
    }

    auto collect = [&service = m_channelService, edited = std::move(edited), old = m_owners,
                    libraries = m_editors->libraries(),
                    scripts = m_editors->globalScripts()](QPromise<TextOwners> &promise) {
        TextOwners owners = collectChannels(service, edited, old, promise);
        for (const CodeTemplateLibrary &library : libraries) {
            owners.push_back(makeTextOwner({HistorySubject::Kind::Library, library.id},
                                           library.name, authoring::documentOf(library)));
        }
        owners.push_back(makeTextOwner({HistorySubject::Kind::GlobalScripts}, tr("Global scripts"),
                                       authoring::documentOf(scripts)));
        promise.addResult(std::move(owners));
    };
    m_collecting.setFuture(QtConcurrent::run(std::move(collect)));
}

} // namespace millrace::ui

#include "moc_workspace_text.cpp"
