// SPDX-License-Identifier: GPL-3.0-or-later
// Tests pulled transfers between two message service handlers, without sockets.
#include "tests/engine/as4/partners.h"
#include "tests/support/test_main.h"

namespace tst_as4_pull {

using namespace millrace;
using namespace millrace::as4;
using as4::Message;
using State = TransferState;

const QByteArray large = randomBytes(4 * Partners::fragmentSize - 1000); // Five fragments.

Package pullRequest(Partners &p, PullRequest pull = {}, const QString &from = u"buyer"_s)
{
    static int count = 0;
    pull.mpc = pull.mpc.isEmpty() ? p.sender.profile().mpc : pull.mpc;
    return p.packAs(from, u"supplier"_s,
                    {.signal = Signal{u"%1@test"_s.arg(++count), p.now, {}, pull}});
}

// Returns "conversation/number" for a fragment, or else the error.
QString describe(Partners &p, const Result<Reply> &reply)
{
    const Message message = p.headerOf(reply->package);
    return message.fragment
        ? u"%1/%2"_s.arg(message.user->conversationId).arg(message.fragment->number)
        : message.user ? message.user->conversationId
                       : p.outcomeOf(reply);
}

class TestAs4Pull : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void pullsSelectivelyUntilTheChannelIsEmpty_data()
    {
        QTest::addColumn<bool>("selectsFragments");
        QTest::newRow("by group") << true;
        QTest::newRow("by conversation") << false;
    }
    void pullsSelectivelyUntilTheChannelIsEmpty() // Walk-through E
    {
        QFETCH(bool, selectsFragments);
        Partners p(Binding::Pull);
        p.receiver.profile().selectsFragments = selectsFragments;
        QStringList exchanges;
        p.receiver.post = [&](const Package &package) {
            const Result<Reply> reply = p.sender.handle(package);
            if (const auto pull = p.headerOf(package).signal->pull)
                exchanges << pull->conversationId + u':' + describe(p, reply);
            else if (p.sender.transfer(2).state == State::WaitingForPull)
                exchanges << u"receipt"_s;
            return reply;
        };
        p.submit(large, u"a"_s);
        p.submit("small", u"b"_s);
        p.settle();
        QCOMPARE(exchanges.first(6).join(u' '), u":a/1 a:a/2 a:a/3 a:a/4 a:a/5 a:EBMS:0006");
        QVERIFY(exchanges.indexOf(u"receipt"_s) < exchanges.indexOf(u":b"_s));
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "small"}));
        QCOMPARE(p.sender.notifications.join(u' '),
                 u"GROUP_PULLED RECEIPT_RECEIVED MESSAGE_PULLED RECEIPT_RECEIVED");
        QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());

        exchanges.clear();
        p.settle(59);
        QCOMPARE(exchanges.size(), 0);
        p.settle(1);
        QCOMPARE(exchanges, QStringList{u":EBMS:0006"_s});
    }

    void servesInterleavedGroupsAndPurgesWhatWasPulled()
    {
        Partners p(Binding::Pull);
        p.submit(large, u"a"_s);
        p.submit(large, u"b"_s);
        p.sender.work();
        const auto pull = [&](const PullRequest &request) {
            return describe(p, p.sender.handle(pullRequest(p, request)));
        };
        QCOMPARE(pull({.conversationId = u"b"_s}), u"b/1");
        QCOMPARE(pull({}), u"a/1");
        QCOMPARE(pull({.groupId = p.sender.transfer(2).groupId}), u"b/2");
        QCOMPARE(pull({.conversationId = u"a"_s, .action = u"Deliver"_s}), u"a/2");
        QCOMPARE(p.sender.files().filter(u"group"_s).size(), 8);
        QCOMPARE(pull({.action = u"Other"_s}), u"EBMS:0006");
        QCOMPARE(pull({.properties = {{u"originalSender"_s, u"ward"_s}}}), u"EBMS:0006");
        QCOMPARE(pull({.from = {u"supplier"_s}, .properties = {{u"originalSender"_s, u"lab"_s}}}),
                 u"a/3");
    }

    void offersAgainWhatWasNotWrittenOrWhoseLeaseHasExpired()
    {
        Partners p(Binding::Pull);
        p.submit("small", u"a"_s);
        QVERIFY(!p.sender.handle(pullRequest(p), Error{ErrorCode::Io, u"reset"_s}));
        QStringList meanwhile;
        const Package request = pullRequest(p);
        const auto stall = [&](const Reply &) {
            for (const int seconds : {299, 1}) {
                p.now += 1000 * seconds;
                meanwhile << describe(p, p.sender.handle(pullRequest(p)));
            }
            return Result<void>();
        };
        p.sender.msh->handle({u"id"_s, request.contentType, *request.body.open(), stall});
        QCOMPARE(meanwhile.join(u' '), u"EBMS:0006 a");
        QCOMPARE(p.sender.transfer().fragmentsDone, 1);
    }

    void recoversFromLostResponsesInOrder()
    {
        Partners p(Binding::Pull);
        int requests = 0;
        p.receiver.post = [&](const Package &package) {
            const Result<Reply> reply = p.sender.handle(package);
            const bool isLost = reply->package.body.size() > 0 && p.headerOf(reply->package).user
                && ++requests % 2 == 1;
            return isLost ? Partners::unreachable(package) : reply;
        };
        const QByteArrayList contents{large, "second", "third"};
        for (const QByteArray &content : contents)
            p.submit(content);
        for (int i = 0; i < 8; ++i)
            p.settle(60);
        QVERIFY(!p.sender.events().contains(u"RESPLIT"));
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
        for (int i = 0; i < 4; ++i)
            p.settle(7200);
        QCOMPARE(p.receiver.delivered, contents);
    }

    void refusesUnauthorizedAndReplayedRequests()
    {
        Partners p(Binding::Pull);
        p.submit(large, u"a"_s);
        p.sender.work();
        const auto answer = [&](const Package &request) {
            return describe(p, p.sender.handle(request));
        };
        QCOMPARE(answer(pullRequest(p, {}, u"stranger"_s)), u"EBMS:0101");
        QCOMPARE(answer(pullRequest(p, {.mpc = u"urn:other"_s})), u"EBMS:0010");
        const Package request = pullRequest(p);
        QCOMPARE(answer(request), u"a/1");
        QCOMPARE(answer(request), u"EBMS:0101");
        p.now += 3'600'000;
        QCOMPARE(answer(request), u"EBMS:0101");
    }

    void refusesAReplayFromAFastClockAfterARestart()
    {
        Partners p(Binding::Pull);
        p.now += 30'000;
        const Package request = pullRequest(p);
        p.now -= 30'000;
        QCOMPARE(describe(p, p.sender.handle(request)), u"EBMS:0006");

        p.now += 1000;
        p.sender.restart();
        p.submit(large, u"a"_s);
        p.sender.work();
        QCOMPARE(describe(p, p.sender.handle(request)), u"EBMS:0006");
        p.now += 30'000;
        QCOMPARE(describe(p, p.sender.handle(pullRequest(p))), u"a/1");
    }

    void pullsADamagedFragmentAgain()
    {
        Partners p(Binding::Pull);
        int responses = 0;
        p.receiver.post = [&](const Package &package) {
            Result<Reply> reply = p.sender.handle(package);
            if (++responses == 2) {
                QByteArray body = required(reply->package.body.read(1 << 20));
                body[body.size() - 300] ^= 1;
                reply->package.body = Blob(body);
            }
            return reply;
        };
        p.submit(large);
        p.submit("next");
        p.settle();
        QCOMPARE(p.receiver.notifications, QStringList{u"SECURITY_FAILED"_s});
        p.settle(60);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "next"}));
    }

    void doesNotGiveAMessageToTheProfilesNewPartner()
    {
        Partners p(Binding::Pull);
        p.submit("for the buyer");
        p.sender.profile().partner.id = u"stranger"_s;
        p.sender.profile().partnerCertificates = {u"stranger"_s};
        QCOMPARE(p.outcomeOf(p.sender.handle(pullRequest(p, {}, u"stranger"_s))), u"503");
        QCOMPARE(p.sender.transfer().state, State::Failed);
    }

    void requiresThePassword()
    {
        Partners p(Binding::Pull);
        p.dropSecurity();
        p.sender.profile().pullUser = p.receiver.profile().pullUser = u"buyer"_s;
        p.sender.profile().pullPassword = u"right"_s;
        p.receiver.profile().pullPassword = u"wrong"_s;
        p.submit("a");
        p.settle();
        p.settle(60);
        QVERIFY(p.receiver.delivered.isEmpty());
        QCOMPARE(p.receiver.transfer().state, State::Rejected);
        QVERIFY(p.receiver.transfer().error.startsWith(u"EBMS:0101"));
        QVERIFY(!p.receiver.msh->transfer(2)); // A repeated refusal is recorded once.
        p.receiver.profile().pullPassword = u"right"_s;
        p.settle(60);
        QCOMPARE(p.receiver.delivered, QByteArrayList{"a"});
    }

    void acceptsAPasswordDigestOnlyOnce()
    {
        Partners p(Binding::Pull);
        p.dropSecurity();
        p.sender.profile().pullUser = p.receiver.profile().pullUser = u"buyer"_s;
        p.sender.profile().pullPassword = p.receiver.profile().pullPassword = u"right"_s;
        Package forged;
        p.receiver.post = [&](const Package &package) {
            QByteArray body = required(package.body.read(1 << 20));
            body.replace(p.headerOf(package).signal->id.toUtf8(), "forged@test");
            forged = {package.contentType, Blob(body)};
            return p.sender.handle(package);
        };
        p.settle();
        p.connect();
        p.submit("a");
        QCOMPARE(p.outcomeOf(p.sender.handle(forged)), u"EBMS:0101");
        p.now += 1000;
        p.sender.restart();
        QCOMPARE(p.outcomeOf(p.sender.handle(forged)), u"EBMS:0006");
        p.settle(60);
        QCOMPARE(p.receiver.delivered, QByteArrayList{"a"});
    }

    void servesAPartnerWithASlowClockAfterARestart()
    {
        Partners p(Binding::Pull);
        constexpr qint64 skew = 120'000;
        p.submit(large);
        p.submit("next");
        p.now += skew;
        p.sender.restart();
        p.now -= skew;
        p.receiver.post = [&](const Package &package) {
            p.now += skew;
            const auto reply = p.sender.handle(package);
            p.now -= skew;
            return reply;
        };
        p.settle();
        QCOMPARE(p.receiver.notifications, QStringList());
        p.settle(120);
        p.settle(60);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "next"}));
    }

    void rejectsAPulledMessageWithoutAProfile_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("whole") << QByteArray("small");
        QTest::newRow("split") << large;
    }
    void rejectsAPulledMessageWithoutAProfile()
    {
        QFETCH(QByteArray, content);
        Partners p(Binding::Pull);
        p.receiver.profile().action = u"Fetch"_s;
        p.submit(content);
        p.settle();
        QCOMPARE(p.receiver.transfer().state, State::Rejected);
        QVERIFY(p.receiver.transfer().error.endsWith(
            uR"(The action is "Deliver" in the message, but "Fetch" in the profile.)"));

        // The partner keeps the message, and those behind it.
        p.submit("later");
        p.settle(60);
        p.receiver.profile().action = u"Deliver"_s;
        for (int hour = 0; hour < 3; ++hour)
            p.settle(3600);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{content, "later"}));
    }

    void stopsPullingAfterAMismatchWithoutReceipts()
    {
        Partners p(Binding::Pull);
        p.sender.policy().receipts.enabled = p.receiver.policy().receipts.enabled = false;
        p.receiver.profile().action = u"Fetch"_s;
        for (const char *content : {"first", "second", "third"})
            p.submit(content);
        for (int minute = 0; minute < 3; ++minute)
            p.settle(60);
        QCOMPARE(p.receiver.transferCount(), 1u);

        p.receiver.profile().action = u"Deliver"_s;
        p.settle(60);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{"second", "third"}));
    }

    // An error that the partner accepts is otherwise a reason to pull at once.
    void theErrorForAnExpiredGroupDoesNotResumePulling()
    {
        Partners p(Binding::Pull);
        p.sender.policy().receipts.enabled = p.receiver.policy().receipts.enabled = false;
        p.submit(large);
        p.submit("second");
        std::atomic<int> requests = 0;
        p.receiver.post = [&](const Package &package) {
            return ++requests == 1 ? p.sender.handle(package) : Partners::unreachable(package);
        };
        p.settle();
        QCOMPARE(p.receiver.transfer().state, State::Receiving);

        p.receiver.profile().action = u"Fetch"_s;
        p.connect();
        p.settle(60);
        QCOMPARE(p.receiver.transferCount(), 2u);
        p.settle(3600);
        QVERIFY(p.receiver.events(1).endsWith(u"JOIN_TIMEOUT PURGED ERROR_SENT"));
        p.settle(60);
        QCOMPARE(p.receiver.transferCount(), 2u);

        required(p.receiver.msh->retryNow());
        p.settle();
        QCOMPARE(p.receiver.transferCount(), 3u);
    }

    void signsNoErrorForAPulledMessageOfAStranger()
    {
        Partners p(Binding::Pull);
        p.receiver.profile().action = u"Fetch"_s;
        p.sender.profile().ownCertificates = {u"stranger"_s};
        p.submit("small");
        p.settle();
        QCOMPARE(p.receiver.events(), u"REQUEST_RECEIVED TRANSFER_REJECTED PROFILE_MISMATCH");
    }

    void recordsEachOutageOnce()
    {
        Partners p(Binding::Pull);
        p.receiver.post = Partners::unreachable;
        p.settle();
        QCOMPARE(p.receiver.events(), u"PULL_REQUEST_FAILED");
        QVERIFY(p.receiver.transfer().error.startsWith(u"EBMS:0005"));
        p.settle(60);
        p.settle(60);
        p.connect();
        p.settle(60);
        p.receiver.post = Partners::unreachable;
        p.settle(60);
        QCOMPARE(p.receiver.transferCount(), 1u);
        p.settle(60);
        QCOMPARE(p.receiver.transferCount(), 2u);
    }

    void reportsAnErrorInAPulledMessage()
    {
        Partners p(Binding::Pull);
        p.receiver.policy().fileSize.maxFragments = 2;
        p.submit(large);
        p.settle();
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0049"));
    }
};

MILLRACE_TEST(TestAs4Pull)

} // namespace tst_as4_pull

#include "tst_as4_pull.moc"
