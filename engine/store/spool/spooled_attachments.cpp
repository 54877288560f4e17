// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/spool/spooled_attachments.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/store/load_queries.h"
#include "engine/store/schema/schema.h"

#include <QCryptographicHash>
#include <QUuid>

// A name is attachments/<hash of the channel's ID>-<message ID>-<random>. It is never used twice.

namespace millrace {

namespace {

const QString attachmentsFolder = u"attachments"_s;
constexpr std::chrono::hours spoolSweepInterval{1};
// The time in which a commit whose outcome is unknown may still appear.
constexpr std::chrono::minutes commitGracePeriod{10};

QString channelHash(const ChannelId &channelId)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(channelId.toUtf8(), QCryptographicHash::Sha256).first(12).toHex());
}

std::optional<MessageId> messageWithChangedAttachments(const WriteBatch::Operation &operation)
{
    if (const auto *store = std::get_if<WriteBatch::StoreAttachment>(&operation))
        return store->messageId;
    if (const auto *removal = std::get_if<WriteBatch::RemoveAttachments>(&operation))
        return removal->messageId;
    if (const auto *reopening = std::get_if<WriteBatch::ReopenMessage>(&operation))
        return reopening->messageId;
    return std::nullopt;
}

// Connects on first use.
class ReferenceFinder
{
public:
    ReferenceFinder(const QString &database, const ContentCodec &codec)
        : m_database(database), m_codec(codec)
    {}

    Result<QStringList> namesOf(const QString &hash, MessageId messageId)
    {
        if (!m_connection) {
            ASSIGN_OR_RETURN(auto opened,
                             SqlConnection::open(m_database, DatabaseAccess::ReadOnly));
            m_connection = std::move(opened);
        }
        // Read each time, because removing all messages changes a channel's number.
        ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(*m_connection));
        for (const auto &[id, local] : channels) {
            if (channelHash(id) == hash)
                return LoadQueries::spoolNames({*m_connection, m_codec, id, local, {}}, messageId);
        }
        return QStringList();
    }

private:
    const QString &m_database;
    const ContentCodec &m_codec;
    std::unique_ptr<SqlConnection> m_connection;
};

} // namespace

QByteArray SpoolReference::toStored() const
{
    return name.toLatin1() + ' ' + QByteArray::number(size);
}

SpoolReference SpoolReference::fromStored(const QByteArray &stored)
{
    const QString text = QString::fromLatin1(stored);
    return {text.section(u' ', 0, 0), text.section(u' ', 1).toLongLong()};
}

SpooledAttachments::Lease::~Lease()
{
    if (const auto parent = m_parent.lock())
        parent->release(*this);
}

SpooledAttachments::SpooledAttachments(Spool &spool, QString database, const ContentCodec &codec)
    : m_spool(spool), m_database(std::move(database)), m_codec(codec)
{
    findNames();
}

SpooledAttachments::~SpooledAttachments()
{
    m_thread = {}; // Stops and joins the thread.
}

Result<std::unique_ptr<SpooledAttachments::Lease>> SpooledAttachments::keep(WriteBatch &batch)
{
    std::unique_ptr<Lease> lease;
    for (WriteBatch::Operation &operation : batch.operations()) {
        const std::optional<MessageId> messageId = messageWithChangedAttachments(operation);
        if (!messageId)
            continue;
        auto *store = std::get_if<WriteBatch::StoreAttachment>(&operation);
        const bool isStreamed = store && store->attachment.streamed;
        std::unique_lock lock(m_mutex);
        if (!isStreamed && m_names.empty())
            continue;
        const Owner owner(channelHash(batch.channelId()), *messageId);
        if (!isStreamed && !m_names.contains(owner))
            continue;
        if (!lease) {
            lease = std::make_unique<Lease>();
            lease->m_parent = weak_from_this();
        }
        lease->m_changed.insert(owner);
        if (!isStreamed)
            continue;

        const QString name = u"%1/%2-%3-%4"_s.arg(attachmentsFolder, owner.first,
                                                  QString::number(owner.second),
                                                  QUuid::createUuid().toString(QUuid::Id128));
        m_names[owner][name].protectedUntil = Clock::time_point::max();
        lease->m_names.emplace_back(owner, name);
        lock.unlock();
        Attachment &attachment = store->attachment;
        if (const Result<void> kept = m_spool.keep(name, *attachment.streamed); !kept) {
            // A full disk is an outage, and not the fault of the message.
            return Error{kept.error().code == ErrorCode::Corrupt ? ErrorCode::Corrupt
                                                                 : ErrorCode::Io,
                         u"an attachment cannot be stored: "_s + kept.error().message};
        }
        attachment.content = SpoolReference{name, attachment.streamed->size()}.toStored();
        attachment.streamed = Blob();
    }
    return lease;
}

void SpooledAttachments::release(const Lease &lease)
{
    const bool isInDoubt = lease.m_outcome == Lease::Outcome::Unknown;
    const Clock::time_point until = isInDoubt ? Clock::now() + commitGracePeriod
                                              : Clock::time_point();
    const std::lock_guard lock(m_mutex);
    for (const auto &[owner, name] : lease.m_names)
        m_names[owner][name] = {until, lease.m_outcome == Lease::Outcome::NotStored};
    if (isInDoubt) // The batch may be repeated, and then needs the content that it replaces.
        m_nextSweep = std::min(m_nextSweep, until);
    else
        m_due.insert(lease.m_changed.begin(), lease.m_changed.end());
    wake();
}

void SpooledAttachments::review(const ChannelId &channelId, std::span<const MessageId> messageIds)
{
    const QString hash = channelHash(channelId);
    const std::lock_guard lock(m_mutex);
    for (const MessageId id : messageIds) {
        if (m_names.contains({hash, id}))
            m_due.emplace(hash, id);
    }
    wake();
}

void SpooledAttachments::reviewChannel(const ChannelId &channelId)
{
    const QString hash = channelHash(channelId);
    const std::lock_guard lock(m_mutex);
    for (const auto &[owner, names] : m_names) {
        if (owner.first == hash)
            m_due.insert(owner);
    }
    wake();
}

void SpooledAttachments::wake()
{
    if (!m_isStarted && !m_names.empty()) {
        m_isStarted = true;
        m_thread = std::jthread([this](const std::stop_token &stop) { work(stop); });
    }
    m_changed.notify_one();
}

void SpooledAttachments::work(const std::stop_token &stop)
{
    const ThreadName name(u"Spool Cleaner Thread"_s);
    for (;;) {
        std::unique_lock lock(m_mutex);
        const Clock::time_point sweep = m_nextSweep;
        m_changed.wait_until(lock, stop, sweep,
                             [&] { return !m_due.empty() || m_nextSweep != sweep; });
        const std::set<Owner> due = std::exchange(m_due, {});
        lock.unlock();
        if (!due.empty())
            removeUnreferenced(due);
        else if (stop.stop_requested())
            return;
        if (Clock::now() >= sweep)
            findNames();
    }
}

// Also finds what a crash has left behind, and what could not be removed during a backup.
void SpooledAttachments::findNames()
{
    const QStringList found = m_spool.list(attachmentsFolder);
    const std::lock_guard lock(m_mutex);
    for (const QString &name : found) {
        const Owner owner(name.section(u'-', 0, 0), name.section(u'-', 1, 1).toLongLong());
        m_names[owner].try_emplace(attachmentsFolder + u'/' + name);
        m_due.insert(owner);
    }
    m_nextSweep = Clock::now() + spoolSweepInterval;
    wake();
}

void SpooledAttachments::removeUnreferenced(const std::set<Owner> &owners)
{
    ReferenceFinder references(m_database, m_codec);
    std::optional<QString> outage;
    for (const Owner &owner : owners) {
        // Read before the rows, so that the commit of an unprotected name is visible.
        std::unique_lock lock(m_mutex);
        const auto found = m_names.find(owner);
        const auto names = found == m_names.end() ? std::map<QString, Name>() : found->second;
        lock.unlock();
        QStringList candidates;
        for (const auto &[name, state] : names) {
            if (state.isUnused)
                remove(owner, name);
            else if (state.protectedUntil <= Clock::now())
                candidates << name;
        }
        if (candidates.isEmpty() || outage)
            continue;
        const Result<QStringList> used = references.namesOf(owner.first, owner.second);
        if (!used && used.error().code != ErrorCode::Corrupt)
            outage = used.error().message;
        for (const QString &name : std::as_const(candidates)) {
            if (used && !used->contains(name))
                remove(owner, name);
        }
    }

    if (outage) {
        Log::warning("store", u"Unused attachments in the spool will be removed later"_s,
                     {{"reason", *outage}});
    }
}

void SpooledAttachments::remove(const Owner &owner, const QString &name)
{
    m_spool.remove(name);
    const std::lock_guard lock(m_mutex);
    auto &names = m_names[owner];
    names.erase(name);
    if (names.empty())
        m_names.erase(owner);
}

} // namespace millrace
