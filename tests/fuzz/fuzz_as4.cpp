// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the AS4 receiver. An input that starts with '!' changes a signed message, which must then
// be delivered as it was sent or not at all. Any other is a series of requests, separated by form
// feeds, to a profile without security and to one that must deliver none of them.
#include "tests/engine/as4/partners.h"
#include "tests/fuzz/fuzz_main.h"

#include <QtEndian>

using namespace millrace;
using namespace millrace::as4;

namespace {

enum class Mode { Unsigned, Signed };

class Receiver : public Partners
{
public:
    explicit Receiver(Mode mode)
    {
        if (mode == Mode::Unsigned)
            dropSecurity();
        // Generating these would count toward the time limit of an input.
        certificateOf(sender.profile().own.id);
        certificateOf(sender.profile().partner.id);
        receiver.policy().security.encrypts = false;
        receiver.policy().duplicateWindowHours = 1;
        receiver.policy().fileSize.maxMessageSize = 1 << 20;
        receiver.configuration.settings.retentionDays = 1;
        receiver.post = [](const Package &) { return Result<Reply>(Reply()); };
    }

    // Returns the payloads that were delivered.
    QByteArrayList take(const QByteArray &contentType, const QByteArray &body)
    {
        fuzz::require(receiver.handle({contentType, Blob(body)}).ok());
        receiver.work();
        receiver.notifications.clear();
        return std::exchange(receiver.delivered, {});
    }
};

// Each line of `edits` has an offset in two bytes, the number of bytes to remove, and their
// replacement. The lowest bit of the input's length selects encryption.
void sendChanged(Receiver &site, const QByteArray &edits)
{
    static int count = 0;
    const QByteArray content = "the content";
    const Profile &profile = site.sender.profile();
    site.sender.policy().security.encrypts = edits.size() % 2 == 1;
    const UserMessage message{.id = u"%1@fuzz"_s.arg(1'000'000'000 + ++count),
                              .timestamp = site.now,
                              .mpc = profile.mpc,
                              .from = profile.own,
                              .to = profile.partner,
                              .service = profile.service,
                              .action = profile.action,
                              .conversationId = u"c"_s,
                              .payloads = {{u"p"_s, u"image/png"_s, {}, Blob(content)}}};
    const Package package = site.packAs(profile.own.id, profile.partner.id, {message});
    QByteArray body = required(package.body.read(1 << 20));
    for (const QByteArray &edit : edits.split('\n')) {
        if (edit.size() >= 3) {
            body.replace(qFromBigEndian<quint16>(edit.constData()) % (body.size() + 1),
                         uchar(edit[2]), edit.sliced(3));
        }
    }
    const QByteArrayList delivered = site.take(package.contentType, body);
    fuzz::require(
        delivered.isEmpty()
        || (delivered == QByteArrayList{content} && site.receiver.lastDelivered.id == message.id));
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    constexpr qsizetype maxRequests = 4;
    constexpr qint64 secondsPerDay = 24 * 60 * 60;
    static Receiver open(Mode::Unsigned);
    static Receiver secured(Mode::Signed);
    if (input.startsWith('!')) {
        sendChanged(secured, input.sliced(1));
        return;
    }
    for (const QByteArray &body : input.split('\f').mid(0, maxRequests)) {
        const QByteArray type = body.startsWith("--") ? "multipart/related; boundary=b"
                                                      : "application/soap+xml";
        open.take(type, body);
        require(secured.take(type, body).isEmpty());
    }
    // Ends unfinished groups and purges old records, so that inputs do not pile up.
    open.now += 1000 * secondsPerDay;
    open.receiver.work();
}
