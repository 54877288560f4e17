// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/editor/preview/sample_entry.h"

#include <QFuture>

#include <functional>

namespace millrace::ui {

class Previews;

/// Returns the paths of the files that are samples of a channel. They are a setting of the user,
/// since they mean nothing on another machine. UI thread only.
QStringList sampleFilesOf(const ChannelId &channel);
void setSampleFiles(const ChannelId &channel, const QStringList &paths);

/// The samples of a channel, without results.
struct LoadedSamples
{
    std::vector<SampleEntry> entries = {};
    std::vector<MessageId> latestMessages = {}; ///< Those of a StoredMessageCheck.
    QString error = {}; ///< Why some are missing, if any are.
};

/// Loads samples in the background. UI thread only.
class SampleLoader : public QObject
{
public:
    using Entries = std::vector<SampleEntry>;
    using Loaded = std::function<void(const LoadedSamples &)>;

    /// `previews` must outlive the loader.
    explicit SampleLoader(const Previews &previews) : m_previews(previews) {}

    /// Loads the tests, files, texts and stored messages of a channel. A message that is among
    /// `known` is not read again. `done` is called later, and not after cancel() or destruction.
    void load(const ChannelId &channel, const Entries &known, const Loaded &done);
    void cancel() { m_latest.discard(); }

private:
    struct Loading;

    template<typename T, typename Next>
    void after(const QFuture<T> &future, Next next);
    void loadKept(const std::shared_ptr<Loading> &loading);
    void loadMessages(const std::shared_ptr<Loading> &loading, size_t from);
    void finish(const std::shared_ptr<Loading> &loading);

    const Previews &m_previews;
    LatestRequest m_latest;
};

} // namespace millrace::ui
