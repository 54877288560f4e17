// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_loader.h"

#include "engine/base/when_ready.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/stored_message_check.h"

#include <QFileInfo>
#include <QSettings>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

QString sampleFilesKey(const ChannelId &channel)
{
    return u"preview/sampleFiles/"_s + channel;
}

SampleLoader::Entries entriesOfFiles(const QStringList &paths)
{
    SampleLoader::Entries entries;
    for (const QString &path : paths) {
        if (const Result<PreviewSample> sample = readSampleFile(path))
            entries.push_back({*sample});
        else
            entries.push_back({.sample = {.kind = PreviewSample::Kind::Content,
                                          .name = QFileInfo(path).fileName(),
                                          .file = path},
                               .loadError = sample.error().message});
    }
    return entries;
}

} // namespace

QStringList sampleFilesOf(const ChannelId &channel)
{
    return QSettings().value(sampleFilesKey(channel)).toStringList();
}

void setSampleFiles(const ChannelId &channel, const QStringList &paths)
{
    if (paths.isEmpty())
        QSettings().remove(sampleFilesKey(channel));
    else
        QSettings().setValue(sampleFilesKey(channel), paths);
}

struct SampleLoader::Loading
{
    ChannelId channel;
    Entries known;
    Loaded done;
    Entries entries = {};
    QString error = {};
};

template<typename T, typename Next>
void SampleLoader::after(const QFuture<T> &future, Next next)
{
    whenReady(this, future, m_latest.current().guard(next));
}

void SampleLoader::load(const ChannelId &channel, const Entries &known, const Loaded &done)
{
    const auto loading = std::make_shared<Loading>(Loading{channel, known, done});
    after(m_previews.services().tests.tests(channel),
          [this, loading](const Result<std::vector<ChannelTest>> &tests) {
              if (!tests)
                  loading->error = tests.error().message;
              for (const ChannelTest &test : tests ? *tests : std::vector<ChannelTest>())
                  loading->entries.push_back({{.kind = PreviewSample::Kind::Content,
                                               .name = test.name,
                                               .content = test.input,
                                               .test = test}});

              after(QtConcurrent::run(entriesOfFiles, sampleFilesOf(loading->channel)),
                    [this, loading](const Entries &files) {
                        std::ranges::copy(files, std::back_inserter(loading->entries));
                        loadKept(loading);
                    });
          });
}

void SampleLoader::loadKept(const std::shared_ptr<Loading> &loading)
{
    after(m_previews.services().tests.samples(loading->channel),
          [this, loading](const Result<std::vector<KeptSample>> &samples) {
              if (!samples)
                  loading->error = samples.error().message;
              for (const KeptSample &kept : samples ? *samples : std::vector<KeptSample>()) {
                  SampleEntry entry{{.kind = PreviewSample::Kind::Content,
                                     .name = kept.name,
                                     .content = kept.content},
                                    kept};
                  for (const SampleEntry &known : loading->known) {
                      if (known.kept && known.kept->id == kept.id)
                          entry.sample = known.sample;
                  }
                  loading->entries.push_back(entry);
              }
              loadMessages(loading, 0);
          });
}

void SampleLoader::loadMessages(const std::shared_ptr<Loading> &loading, size_t from)
{
    const auto needsMessage = [](const SampleEntry &entry) {
        return entry.kept && entry.kept->kind == KeptSample::Kind::Stored
            && entry.sample.kind != PreviewSample::Kind::Stored;
    };
    size_t at = from;
    while (at < loading->entries.size() && !needsMessage(loading->entries[at]))
        ++at;
    if (at == loading->entries.size())
        return finish(loading);

    SampleEntry *entry = &loading->entries[at];
    const MessageId id = entry->kept->messageId;
    const auto putAttachmentsBack = [=, this](const Result<TestDraft> &draft) {
        if (draft) // Otherwise the rest of the message is still a useful sample.
            entry->sample.message.connectorMessages.front().raw->data = draft->test.input;
        loadMessages(loading, at + 1);
    };
    after(m_previews.services().messages.loadMessage(loading->channel, id),
          [=, this](const Result<Message> &message) {
              const ConnectorMessage *source = message ? findConnector(*message, sourceMetaDataId)
                                                       : nullptr;
              if (source && source->raw)
                  entry->sample = {.kind = PreviewSample::Kind::Stored, .message = *message};
              else
                  entry->loadError = message ? SampleEntry::tr("Its Raw content is not stored.")
                                             : message.error().message;

              if (entry->sample.lacksAttachments())
                  after(m_previews.services().tests.draftTest(loading->channel, id),
                        putAttachmentsBack);
              else
                  loadMessages(loading, at + 1);
          });
}

void SampleLoader::finish(const std::shared_ptr<Loading> &loading)
{
    after(m_previews.services().tests.latestMessages(loading->channel,
                                                     StoredMessageCheck::maxMessages),
          [loading](const Result<std::vector<MessageId>> &ids) {
              if (ids)
                  loading->done({loading->entries, *ids, loading->error});
              else
                  loading->done({loading->entries, {}, ids.error().message});
          });
}

} // namespace millrace::ui
