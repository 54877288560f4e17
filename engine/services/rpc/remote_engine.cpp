// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/remote_engine.h"

#include "engine/base/shared_promise.h"
#include "engine/services/rpc/connection.h"
#include "engine/services/rpc/remote_services.h"
#include "engine/services/rpc/scalar_codecs.h"
#include "engine/services/rpc/state_cache.h"

#include <future>

namespace millrace::rpc {

namespace {

Result<QJsonValue> callAndWait(Connection &connection, const QString &method,
                               const QJsonArray &params)
{
    const auto promise = std::make_shared<std::promise<Result<QJsonValue>>>();
    auto future = promise->get_future();
    connection.call(method, params, {[promise](const Result<QJsonValue> &outcome) {
                        promise->set_value(outcome);
                    }});
    return future.get();
}

// Content that stays in the engine, and is fetched as it is read.
class RemoteBlob final : public BlobData
{
public:
    RemoteBlob(std::shared_ptr<Connection> connection, QString handle, qint64 size)
        : m_connection(std::move(connection)), m_handle(std::move(handle)), m_size(size)
    {}
    ~RemoteBlob() override { m_connection->notify(u"blob.release"_s, {m_handle}); }

    qint64 size() const override { return m_size; }
    Result<std::unique_ptr<ByteSource>> open(qint64 offset) const override
    {
        return std::unique_ptr<ByteSource>(std::make_unique<Stream>(*this, offset));
    }

private:
    class Stream final : public ByteSource
    {
    public:
        Stream(const RemoteBlob &blob, qint64 offset) : m_blob(blob), m_offset(offset) {}

        Result<qsizetype> read(char *buffer, qsizetype size) override
        {
            if (m_fetched.isEmpty() && m_offset < m_blob.m_size) {
                ASSIGN_OR_RETURN(
                    const auto json,
                    callAndWait(*m_blob.m_connection, u"blob.read"_s, {m_blob.m_handle, m_offset}));
                const References none;
                Conversion conversion{none};
                if (!Codec<QByteArray>::decode(json, m_fetched, conversion))
                    return conversion.error();
                m_offset += m_fetched.size();
            }
            const qsizetype length = std::min(size, m_fetched.size());
            std::copy_n(m_fetched.constData(), length, buffer);
            m_fetched.remove(0, length);
            return length;
        }

    private:
        const RemoteBlob &m_blob;
        qint64 m_offset;
        QByteArray m_fetched;
    };

    const std::shared_ptr<Connection> m_connection;
    const QString m_handle;
    const qint64 m_size;
};

// The engine that the last attempt to connect has refused.
struct Replacement
{
    std::optional<SecretKey> rotatedKey;
};

} // namespace

struct RemoteEngine::Parts
{
    const std::shared_ptr<Connection> connection = std::make_shared<Connection>();
    StateCache cache;
    References references;
    const RemoteServices proxies{{*connection, cache, references}};
    const SharedPromise<Result<void>> attached;

    // Only the connection's thread writes these.
    std::optional<EngineServices> services;
    std::optional<Replacement> replacement;
    StateUpdate firstUpdate;
    std::set<QByteArray> interned;
};

RemoteEngine::RemoteEngine(Dialer dialer, std::chrono::milliseconds retryInterval,
                           Subscription subscription, const QStringList &channelNames)
    : d(std::make_unique<Parts>())
{
    d->references.intern = [this](const QByteArray &text) {
        return d->interned.insert(text).first->constData();
    };
    d->references.decodeBlob = [this](const QString &handle, qint64 size) {
        return Blob(std::make_shared<RemoteBlob>(d->connection, handle, size));
    };
    const auto post = [this](auto function) {
        QMetaObject::invokeMethod(this, function, Qt::QueuedConnection);
    };

    Connection::Events events;
    events.accept = [this](const EngineInfo &info) -> Result<void> {
        ASSIGN_OR_RETURN(const SecretKey key, SecretKey::fromText(info.recoveryKey));
        if (!d->services)
            d->services.emplace(d->proxies.all(info.dataDir, key, info.isolation, info.serverId));
        if (key.id() != d->services->recoveryKey.id() || info.isolation != d->services->isolation) {
            const bool isSameWorkspace = info.serverId == d->services->serverId;
            d->replacement = Replacement{isSameWorkspace ? std::optional(key) : std::nullopt};
            return Error{ErrorCode::Invalid,
                         u"The engine now runs another workspace, or its key was rotated"_s};
        }
        return d->cache.apply(std::exchange(d->firstUpdate, {}));
    };
    events.opened = [this, post] {
        if (!d->attached.future().isFinished())
            d->attached({});
        post([this] {
            Q_EMIT connected();
            emitAnnouncements();
        });
    };
    events.closed = [this, post](const Error &error, Connection::Retry retry) {
        if (!d->attached.future().isFinished())
            d->attached(error);
        post([this, error, retry, replacement = std::exchange(d->replacement, {})] {
            if (replacement)
                Q_EMIT replaced(replacement->rotatedKey);
            else if (retry == Connection::Retry::Automatic)
                Q_EMIT disconnected(error.message);
            else
                Q_EMIT loginRefused(error.message);
        });
    };
    events.updated = [this, post](StateUpdate update) -> Result<void> {
        if (update.number == 1 || !d->services) {
            d->firstUpdate = std::move(update); // It may be that of another workspace.
            return {};
        }
        const Result<void> applied = d->cache.apply(std::move(update));
        post([this] { emitAnnouncements(); });
        return applied;
    };
    d->connection->start(std::move(dialer), std::move(events), retryInterval, subscription,
                         channelNames);
}

RemoteEngine::~RemoteEngine()
{
    d->connection->stop();
}

QFuture<Result<void>> RemoteEngine::attached() const
{
    return d->attached.future();
}

const EngineServices &RemoteEngine::services() const
{
    return *d->services;
}

void RemoteEngine::refresh() const
{
    (void)callAndWait(*d->connection, u"state.refresh"_s, {});
}

void RemoteEngine::flushNotifications()
{
    refresh();
    emitAnnouncements();
}

void RemoteEngine::retry()
{
    d->connection->retry();
}

void RemoteEngine::emitAnnouncements()
{
    const EngineServices &to = services();
    const Announcements announced = d->cache.takeAnnouncements();
    if (announced.workspace)
        Q_EMIT to.configuration.workspaceChanged();
    if (announced.channelList)
        Q_EMIT to.channels.channelListChanged();
    if (!announced.channels.empty()) {
        std::vector<ChannelSnapshot> changed = d->cache.snapshots();
        std::erase_if(changed, [&ids = announced.channels](const ChannelSnapshot &channel) {
            return !ids.contains(channel.id);
        });
        if (!changed.empty())
            Q_EMIT to.channels.channelsChanged(changed);
    }
    if (!announced.messages.empty())
        Q_EMIT to.messages.messagesChanged(
            QStringList(announced.messages.begin(), announced.messages.end()));
    if (announced.folder)
        Q_EMIT to.folder.statusChanged();
}

} // namespace millrace::rpc

#include "moc_remote_engine.cpp"
