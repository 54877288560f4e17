// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/msh.h"
#include "engine/base/literals.h"
#include "engine/net/certificates.h"
#include "engine/store/sql_message_store.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

#include <atomic>
#include <mutex>
#include <random>

namespace millrace::as4 {

/// Returns the value of `result`, or aborts.
template<typename T, typename E>
T required(Result<T, E> result)
{
    if (!result)
        qFatal("%s", qPrintable(result.error().message));
    return std::move(*result);
}

/// Returns bytes that cannot be compressed.
inline QByteArray randomBytes(qsizetype size, unsigned seed = 1)
{
    QByteArray bytes(size, Qt::Uninitialized);
    std::generate(bytes.begin(), bytes.end(),
                  [random = std::minstd_rand(seed)]() mutable { return char(random() >> 8); });
    return bytes;
}

inline const CertificateBundle &certificateOf(const QString &name)
{
    static std::mutex mutex;
    static std::map<QString, CertificateBundle> bundles;
    const std::lock_guard lock(mutex);
    if (!bundles.contains(name))
        bundles[name] = required(
            createSelfSignedCertificate({name}, QDateTime::currentDateTimeUtc().addDays(-1)));
    return bundles[name];
}

/// Thrown to end a Site's work at any point, as a crash would.
struct Crash
{};

/// One workspace with an Msh, and a channel that records what it is given.
class Site
{
public:
    using Post = std::function<Result<Reply>(const Package &)>;

    Site(const std::atomic<Timestamp> &clock, const QString &database = {})
        : m_clock(clock), m_store(required(SqlMessageStore::open(
                              {database.isEmpty() ? m_folder.filePath(u"millrace.db"_s) : database,
                               DatabaseAccess::ReadWrite,
                               {m_folder.path()}})))
    {
        configuration.policies = {{u"policy"_s}};
        restart();
    }

    void restart()
    {
        msh.reset();
        spool().removeLeftovers();
        msh.emplace(MshOptions{
            m_store->writers(), m_store->codec(), spool(),
            [this] { return std::make_shared<Configuration>(configuration); },
            [](const QString &alias) { return Result<CertificateBundle>(certificateOf(alias)); },
            [this](const Profile &, const Package &package, qint64, const std::stop_token &) {
                return post(package);
            },
            [this](const QString &, const QByteArray &json, const std::stop_token &) {
                const std::lock_guard lock(mutex);
                notifications << QJsonDocument::fromJson(json)[u"event"].toString();
                return Result<void>();
            },
            [this] {
                mayCrash();
                return m_clock.load();
            },
            [this](const LateFailure &) { ++lateFailures; }});
        if (!msh->load())
            qFatal("Cannot load the transfers.");
        msh->attach(consumer());
    }

    Consumer consumer()
    {
        const auto deliver = [this](const Delivery &delivery) -> Result<MessageId> {
            if (channelError)
                return *channelError;
            const std::lock_guard lock(mutex);
            if (!m_inputs.contains(delivery.id)) {
                QByteArrayList contents;
                for (const Payload &payload : delivery.message.payloads) {
                    const Result<QByteArray> content = payload.content.read(1 << 28);
                    if (!content)
                        return content.error();
                    contents << *content;
                }
                delivered << contents.join('|');
                lastDelivered = delivery.message;
                lastDelivered.payloads.clear();
                m_inputs[delivery.id] = delivered.size();
            }
            return m_inputs[delivery.id];
        };
        return {u"id"_s, u"channel"_s, deliver, [this](const QString &id) {
                    const std::lock_guard lock(mutex);
                    m_inputs.erase(id);
                }};
    }

    /// Fails with Io if the site crashes first.
    Result<Reply> handle(const Package &package, const Result<void> &writing = {})
    {
        Result<Reply> reply = Error{ErrorCode::Io, u"The connection was reset"_s};
        const auto respond = [&](const Reply &given) {
            if (writing)
                reply = Reply{given.status, copyOf(given.package)};
            return writing;
        };
        survive(
            [&] { msh->handle({u"id"_s, package.contentType, *package.body.open(), respond}); });
        return reply;
    }
    void work()
    {
        survive([this] { msh->runDueWork(); });
    }

    /// Returns a package that does not depend on a spool.
    static Package copyOf(const Package &package)
    {
        return {package.contentType, Blob(required(package.body.read(1 << 28)))};
    }

    Spool &spool() { return m_store->spool(); }
    Policy &policy() { return configuration.policies.front(); }
    Profile &profile() { return configuration.profiles.front(); }
    Transfer transfer(TransferId id = 1) const { return required(msh->transfer(id)).transfer; }
    size_t transferCount() const { return required(msh->transfers({})).size(); }
    /// Returns the names of the events. A run of equal ones is given as NAME*3.
    QString events(TransferId id = 1) const
    {
        const std::vector<Event> all = required(msh->transfer(id)).events;
        QStringList names;
        for (auto run = all.begin(); run != all.end();) {
            const auto end = std::find_if(run, all.end(),
                                          [&](const Event &e) { return e.name != run->name; });
            names << (end - run == 1 ? run->name : u"%1*%2"_s.arg(run->name).arg(end - run));
            run = end;
        }
        return names.join(u' ');
    }
    /// Returns the paths of the files in the workspace's `folder`.
    QStringList files(const QString &folder = u"spool"_s) const
    {
        QStringList paths;
        for (QDirIterator file(m_folder.filePath(folder), QDir::Files,
                               QDirIterator::Subdirectories);
             file.hasNext();)
            paths << file.next();
        return paths;
    }

    Configuration configuration;
    Post post;
    std::optional<Error> channelError;
    /// The site crashes when it has read the clock this often, which it does before each commit.
    std::atomic<int> crashCountdown = -1;
    int crashes = 0;
    std::atomic<int> lateFailures = 0;
    std::mutex mutex; ///< Guards the next three while the Msh has threads.
    QByteArrayList delivered; ///< The payloads of one message are joined with '|'.
    UserMessage lastDelivered;
    QStringList notifications;

private:
    void mayCrash()
    {
        if (crashCountdown >= 0 && crashCountdown-- == 0)
            throw Crash();
    }
    void survive(const std::function<void()> &work)
    {
        try {
            work();
        } catch (const Crash &) {
            ++crashes;
            restart();
        }
    }

    const std::atomic<Timestamp> &m_clock;
    const QTemporaryDir m_folder;
    const std::unique_ptr<SqlMessageStore> m_store;
    std::map<QString, MessageId> m_inputs;

public:
    std::optional<Msh> msh; ///< Last, because it uses the others.
};

/// A sender and a receiver with matching profiles and one clock. Their policy signs, encrypts and
/// splits, and they work only in settle().
class Partners
{
public:
    static constexpr qint64 fragmentSize = 2000;

    explicit Partners(Binding binding = Binding::Push, const QString &senderDatabase = {},
                      const QString &receiverDatabase = {})
        : sender(now, senderDatabase), receiver(now, receiverDatabase)
    {
        const Party supplier{u"supplier"_s, u"urn:example:id"_s, u"Supplier"_s};
        const Party buyer{u"buyer"_s, u"urn:example:id"_s, u"Buyer"_s};
        Profile profile{.name = u"orders"_s,
                        .policy = u"policy"_s,
                        .binding = binding,
                        .own = supplier,
                        .partner = buyer,
                        .service = u"urn:example:orders"_s,
                        .action = u"Deliver"_s,
                        .mpc = u"urn:example:mpc"_s,
                        .ownCertificates = {supplier.id},
                        .partnerCertificates = {buyer.id},
                        .channel = u"channel"_s,
                        .url = u"http://partner"_s,
                        .notificationTarget = u"queue://notices"_s};
        sender.configuration.profiles = {profile};
        profile.direction = Direction::Inbound;
        std::swap(profile.own, profile.partner);
        std::swap(profile.ownCertificates, profile.partnerCertificates);
        receiver.configuration.profiles = {profile};
        agree([](Policy &policy) {
            policy.compressesPayloads = false;
            policy.receipts.reply = ReplyPattern::Callback;
            policy.fileSize.splits = true;
            policy.fileSize.fragmentSize = fragmentSize;
        });
        connect();
    }

    /// Removes any fault from the network.
    void connect()
    {
        sender.post = [this](const Package &package) { return receiver.handle(package); };
        receiver.post = [this](const Package &package) { return sender.handle(package); };
    }
    static Result<Reply> unreachable(const Package &)
    {
        return Error{ErrorCode::Io, u"Connection refused"_s};
    }
    /// Changes both policies.
    void agree(const std::function<void(Policy &)> &change)
    {
        change(sender.policy());
        change(receiver.policy());
    }
    void dropSecurity()
    {
        agree([](Policy &policy) { policy.security.signs = policy.security.encrypts = false; });
    }

    Result<TransferId> trySubmit(const QByteArrayList &contents, const QString &conversation = {})
    {
        Submission submission{u"orders"_s, u"m%1@test"_s.arg(++m_submitted), conversation};
        submission.properties = {{u"originalSender"_s, u"lab"_s}, {u"patient"_s, u"Müller"_s}};
        for (const QByteArray &content : contents)
            submission.payloads.push_back({{}, u"application/octet-stream"_s, {}, Blob(content)});
        return sender.msh->submit(submission);
    }
    TransferId submit(const QByteArray &content, const QString &conversation = {})
    {
        return required(trySubmit({content}, conversation));
    }
    /// Advances the clock, and lets both sides do all that is due.
    void settle(qint64 seconds = 0)
    {
        now += 1000 * seconds;
        for (int round = 0; round < 6; ++round) {
            sender.work();
            receiver.work();
        }
    }

    /// Returns the headers of a package.
    Message headerOf(const Package &package)
    {
        return required(Incoming::parse(package, {sender.spool(), now}))->header();
    }
    /// Returns the codes of the errors in a reply, or else its status.
    QString outcomeOf(const Result<Reply> &reply)
    {
        QStringList codes;
        if (reply->package.body.size() > 0) {
            const Message message = headerOf(reply->package);
            for (const ErrorReport &error : message.signal.value_or(Signal()).errors)
                codes << error.code;
        }
        return codes.isEmpty() ? QString::number(reply->status) : codes.join(u' ');
    }
    /// Packs a message as the party `from` would for the party `to`.
    Package packAs(const QString &from, const QString &to, const Message &message)
    {
        const Protection protection{
            sender.policy().security, {certificateOf(from)}, {certificateOf(to)}};
        return Site::copyOf(
            required(pack(message, protection, PayloadCompression::None, {sender.spool(), now}))
                .package);
    }
    /// Returns the requests that the sender makes, and answers each with status 202.
    std::vector<Package> captureRequests()
    {
        std::vector<Package> requests;
        sender.post = [&](const Package &package) {
            requests.push_back(Site::copyOf(package));
            return Result<Reply>(Reply());
        };
        sender.work();
        connect();
        return requests;
    }
    /// Returns the message in a package from the sender, with its content.
    Message open(const Package &package)
    {
        const auto incoming = required(Incoming::parse(package, {sender.spool(), now}));
        required(incoming->verify({sender.policy().security,
                                   {certificateOf(u"buyer"_s)},
                                   {certificateOf(u"supplier"_s)}}));
        return required(incoming->unpack(1 << 28));
    }

    std::atomic<Timestamp> now = QDateTime::currentMSecsSinceEpoch();
    Site sender;
    Site receiver;

private:
    int m_submitted = 0;
};

} // namespace millrace::as4
