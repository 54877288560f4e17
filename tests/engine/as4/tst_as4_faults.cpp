// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the message service handler with bad fragments, attacks, a full spool and crashes.
#include "tests/engine/as4/partners.h"
#include "tests/support/test_main.h"

namespace tst_as4_faults {

using namespace millrace;
using namespace millrace::as4;
using as4::Message;
using State = TransferState;
using Messages = std::vector<Message>;

const QByteArray large = randomBytes(2 * Partners::fragmentSize - 1000); // Three fragments.

Messages fragmentsOf(Partners &p, const QByteArray &content = large)
{
    p.submit(content);
    Messages fragments;
    for (const Package &package : p.captureRequests())
        fragments.push_back(p.open(package));
    return fragments;
}

QString push(Partners &p, const Message &message, const QString &from = u"supplier"_s)
{
    return p.outcomeOf(p.receiver.handle(p.packAs(from, u"buyer"_s, message)));
}

class TestAs4Faults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void joinsInAnyOrderWithTheCountOnlyInTheLastFragment()
    {
        Partners p;
        const QByteArray content = randomBytes(20'000);
        Messages fragments = fragmentsOf(p, content);
        for (Message &each : fragments) {
            FragmentHeader &header = *each.fragment;
            if (header.number != header.count)
                header.count.reset();
            if (header.number != 1) {
                header.mime.reset();
                header.messageSize.reset();
            }
        }
        std::ranges::shuffle(fragments, std::minstd_rand(3));
        for (const Message &fragment : fragments) {
            QVERIFY(p.receiver.delivered.isEmpty());
            QCOMPARE(push(p, fragment), u"202");
            QCOMPARE(push(p, fragment), u"202"); // A retransmission.
            p.receiver.work();
        }
        QCOMPARE(p.receiver.delivered, QByteArrayList{content});
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
    }

    void rejectsBadGroups_data()
    {
        using Edit = std::function<void(Messages &)>;
        QTest::addColumn<Edit>("edit");
        QTest::addColumn<QString>("code");
        const auto add = [](const char *name, const char *code, const Edit &edit) {
            QTest::newRow(name) << edit << u"EBMS:"_s + QLatin1String(code);
        };
        const auto forAll = [](const std::function<void(Message &)> &edit) {
            return [edit](Messages &all) { std::ranges::for_each(all, edit); };
        };
        const auto compression = [](const QString &name, qint64 size) {
            return FragmentHeader::Compression{name, size};
        };
        add("size", "0041", [](Messages &m) { m[1].fragment->messageSize = 5; });
        add("count", "0042", [](Messages &m) { m[1].fragment->count = 5; });
        add("header", "0043", [](Messages &m) { m[1].fragment->mime->boundary += u'x'; });
        add("action", "0044", [](Messages &m) { m[1].fragment->action = u"other"_s; });
        add("compression", "0045", [=](Messages &m) {
            m[0].fragment->compression = compression(u"gzip"_s, 1);
            m[1].fragment->compression = compression(u"gzip"_s, 2);
        });
        add("same number, other ID", "0046", [](Messages &m) {
            m[1] = m[0];
            m[1].user->id += u'x';
        });
        add("same number, other content", "0046", [](Messages &m) {
            m[1].fragment = m[0].fragment;
            m[1].user->id = m[0].user->id;
        });
        add("no MessageHeader", "0047", forAll([](Message &m) { m.fragment->mime.reset(); }));
        add("wrong total", "0047", forAll([](Message &m) { m.fragment->messageSize = 99; }));
        add("number above the count", "0048", [](Messages &m) { m[1].fragment->number = 4; });
        add("number 0", "0048", [](Messages &m) { m[1].fragment->number = 0; });
        add("count below a number", "0049", [](Messages &m) {
            m[0].fragment->count.reset();
            m[0].fragment->number = 9;
        });
        add("too many", "0049", forAll([](Message &m) { m.fragment->count = 10'001; }));
        add("other conversation", "0053",
            forAll([](Message &m) { m.user->conversationId = u"x"_s; }));
        add("too large", "0054",
            forAll([](Message &m) { m.fragment->messageSize = qint64(1) << 50; }));
        add("unknown compression", "0055",
            forAll([=](Message &m) { m.fragment->compression = compression(u"compress"_s, 1); }));
        add("not gzip", "0055", forAll([=](Message &m) {
                m.fragment->compression = compression(u"gzip"_s, *m.fragment->messageSize);
            }));
        add("no MIME", "0007", forAll([](Message &m) { m.fragment->mime->boundary = u"x"_s; }));
    }
    void rejectsBadGroups()
    {
        QFETCH(std::function<void(Messages &)>, edit);
        QFETCH(QString, code);
        Partners p;
        p.dropSecurity();
        const Messages original = fragmentsOf(p);
        Messages fragments = original;
        edit(fragments);
        QStringList answers;
        for (const Message &fragment : fragments)
            answers << push(p, fragment);
        p.settle();
        // A fault of the joined message cannot be in a response, so it is pushed.
        QVERIFY2(answers.contains(code) || p.sender.transfer().error.startsWith(code),
                 qPrintable(answers.join(u' ') + p.sender.transfer().error));
        QCOMPARE(p.receiver.transfer().state, State::Rejected);
        QCOMPARE(p.receiver.notifications, QStringList{u"TRANSFER_REJECTED"_s});
        QCOMPARE(push(p, original.back()), u"EBMS:0040");
        QVERIFY(p.receiver.delivered.isEmpty());
        QCOMPARE(p.receiver.files(), QStringList());
    }

    void acceptsFragmentsWithWarnings()
    {
        Partners p;
        Messages fragments = fragmentsOf(p);
        fragments[2].user->properties.clear();
        QCOMPARE(push(p, fragments[0]), u"202");
        QCOMPARE(push(p, fragments[2]), u"EBMS:0052");
        p.receiver.policy().fileSize.fragmentSize -= 1;
        QCOMPARE(push(p, fragments[1]), u"EBMS:0050");
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void refusesGzipBombs_data()
    {
        QTest::addColumn<bool>("isWholeMessage");
        QTest::addColumn<QString>("code");
        QTest::newRow("payload") << false << u"EBMS:0303"_s;
        QTest::newRow("whole message") << true << u"EBMS:0055"_s;
    }
    void refusesGzipBombs()
    {
        QFETCH(bool, isWholeMessage);
        QFETCH(QString, code);
        Partners p;
        p.sender.policy().compressesPayloads = !isWholeMessage;
        p.sender.policy().fileSize.compressesBeforeSplit = isWholeMessage;
        p.receiver.policy().fileSize.maxMessageSize = 100'000;
        for (Message fragment : fragmentsOf(p, QByteArray(3 << 20, '\0'))) {
            fragment.fragment->messageSize = std::min<qint64>(*fragment.fragment->messageSize,
                                                              90'000);
            QCOMPARE(push(p, fragment), u"202");
        }
        p.settle();
        QCOMPARE(p.sender.transfer().error.left(9), code);
        QVERIFY(p.receiver.delivered.isEmpty());
        QCOMPARE(p.receiver.files(), QStringList());
    }

    void hostileGroupIdsStayData()
    {
        Partners p;
        p.dropSecurity();
        for (const QString &id : {u"../../../x"_s, u"/etc/passwd"_s, u"'; DROP TABLE event; --"_s,
                                  u"%1 <&> ☃"_s, QString(255, u'g')}) {
            for (Message fragment : fragmentsOf(p)) {
                fragment.fragment->groupId = id;
                QCOMPARE(push(p, fragment), u"202");
            }
            QCOMPARE(p.receiver.files().size(), 3);
            p.settle();
            QCOMPARE(required(p.receiver.msh->transfers({})).front().groupId, id);
        }
        QCOMPARE(p.receiver.delivered.size(), 5);
    }

    void tamperedFragmentFailsOnlyTheSender() // Walk-through G
    {
        Partners p;
        p.agree([](Policy &policy) { policy.security.encrypts = false; });
        p.sender.profile().maxParallelFragments = 1;
        p.sender.post = [&](const Package &package) {
            QByteArray body = required(package.body.read(1 << 20));
            if (const qsizetype at = body.indexOf(large.mid(1500, 16)); at >= 0)
                body[at] ^= 1;
            return p.receiver.handle({package.contentType, Blob(body)});
        };
        p.submit(large);
        p.settle();
        QVERIFY(p.sender.events().endsWith(u"FRAGMENT_SENT FRAGMENT_FAILED TRANSFER_FAILED"));
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0101"));
        QCOMPARE(p.receiver.transfer(1).state, State::Receiving);
        QCOMPARE(p.receiver.events(2), u"REQUEST_RECEIVED SECURITY_FAILED");
        QCOMPARE(p.receiver.notifications, QStringList{u"SECURITY_FAILED"_s});
    }

    void othersCannotDisturbAGroup()
    {
        Partners p;
        Profile other = p.receiver.profile();
        other.name = other.partner.id = other.partnerCertificates.front() = u"stranger"_s;
        p.receiver.configuration.profiles.push_back(other);
        const Messages fragments = fragmentsOf(p);
        QCOMPARE(push(p, fragments[0]), u"202");
        Message hostile = fragments[1];
        hostile.fragment->number = 99;
        QCOMPARE(push(p, hostile, u"stranger"_s), u"EBMS:0101");
        hostile.user->from = other.partner;
        QCOMPARE(push(p, hostile, u"stranger"_s), u"EBMS:0048");
        p.sender.policy().security.signs = false;
        QCOMPARE(push(p, fragments[1]), u"EBMS:0103");
        p.sender.policy().security.signs = true;
        QCOMPARE(push(p, fragments[1]) + push(p, fragments[2]), u"202202");
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void recordsALimitedNumberOfRefusals()
    {
        Partners p;
        const Message fragment = fragmentsOf(p).front();
        p.sender.policy().security = {.signs = false, .encrypts = false};
        for (int i = 0; i < 70; ++i)
            QCOMPARE(push(p, fragment), u"EBMS:0103");
        QCOMPARE(p.receiver.transferCount(), 60u);
    }

    void explainsAMismatchOnlyToItsOwnUser_data()
    {
        using Edit = std::function<void(Profile &)>;
        QTest::addColumn<Edit>("edit");
        QTest::addColumn<bool>("isTest");
        QTest::addColumn<QString>("explanation");
        QTest::newRow("action") << Edit([](Profile &p) {
            p.action = u"secret"_s;
        }) << false << uR"(The action is "Deliver" in the message, but "secret" in the profile.)"_s;
        QTest::newRow("party of a test")
            << Edit([](Profile &p) { p.own.id = u"secret"_s; }) << true
            << uR"(The party ID of the receiver is "buyer" in the message, but "secret" in the profile.)"_s;
        QTest::newRow("pull")
            << Edit([](Profile &p) { p.binding = Binding::Pull; }) << true
            << u"The partner has pushed the message, but the profile's direction is to receive by pull."_s;
        QTest::newRow("both send")
            << Edit([](Profile &p) { p.direction = Direction::Outbound; }) << false
            << u"The partner has pushed a message, but the profile's direction is to send."_s;
        QTest::newRow("channel")
            << Edit([](Profile &p) { p.channel = u"secret"_s; }) << false
            << u"The message came to the channel channel, which is not the profile's listening channel."_s;
    }
    void explainsAMismatchOnlyToItsOwnUser()
    {
        QFETCH(std::function<void(Profile &)>, edit);
        QFETCH(bool, isTest);
        QFETCH(QString, explanation);
        Partners p;
        edit(p.receiver.profile());
        QVERIFY(isTest ? p.sender.msh->submitTest(u"orders"_s) : p.trySubmit({"text"}));
        p.sender.work();
        QCOMPARE(p.receiver.transfer().state, State::Rejected);
        QCOMPARE(p.receiver.transfer().error,
                 u"EBMS:0010 ProcessingModeMismatch: "_s + explanation);
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0010"));
        QVERIFY(!p.sender.transfer().error.contains(u"secret"));
    }

    void recordsNoMismatchOfAStrangerAndFewOfThePartner()
    {
        Partners p;
        Message fragment = fragmentsOf(p).front();
        fragment.user->action = u"Other"_s;
        QCOMPARE(p.outcomeOf(p.receiver.handle(p.packAs(u"stranger"_s, u"buyer"_s, fragment))),
                 u"EBMS:0010");
        QCOMPARE(p.receiver.transferCount(), 0u);
        const Package replayed = p.packAs(u"supplier"_s, u"buyer"_s, fragment);
        for (int i = 0; i < 70; ++i)
            QCOMPARE(p.outcomeOf(p.receiver.handle(replayed)), u"EBMS:0010");
        QCOMPARE(p.receiver.transferCount(), 60u);
    }

    void storesNoContentForAnUnknownProfile() // Walk-through I
    {
        Partners p;
        p.sender.profile().action = u"Other"_s;
        p.submit(large);
        p.settle();
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0010"));
        QCOMPARE(p.receiver.transfer().state, State::Rejected);
        QCOMPARE(p.receiver.files(), QStringList());

        // Nor does a listener serve the profiles of another channel.
        p.sender.profile().action = p.receiver.profile().action;
        p.receiver.profile().channel = u"other"_s;
        QVERIFY(p.sender.msh->resubmit(1, Resubmission::SameMessageId));
        p.settle();
        QCOMPARE(p.sender.transfer().state, State::Failed);
        p.receiver.profile().channel = u"id"_s;
        QVERIFY(p.sender.msh->resubmit(1, Resubmission::SameMessageId));
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void acknowledgesAReplayWithoutDeliveringIt()
    {
        Partners p;
        p.submit(large);
        p.submit("small");
        p.receiver.policy().receipts.reply = ReplyPattern::Response;
        const std::vector<Package> requests = p.captureRequests();
        QByteArrayList receipts;
        for (int round = 0; round < 3; ++round) {
            for (const Package &request : requests) {
                const Result<Reply> reply = p.receiver.handle(request);
                QVERIFY(p.outcomeOf(reply).startsWith(u"20"));
                if (reply->status == 200)
                    receipts << required(writeEnvelope(p.headerOf(reply->package)));
            }
            p.settle();
            p.receiver.restart();
        }
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "small"}));
        QCOMPARE(receipts, QByteArrayList(3, receipts.value(0)));
    }

    void fullSpoolLosesNothing()
    {
        Partners p;
        p.sender.policy().retry.count = 0;
        p.sender.spool().setQuota(1000);
        QCOMPARE(p.trySubmit({large}).error().code, ErrorCode::Exhausted);
        QCOMPARE(p.sender.files(), QStringList());
        p.sender.spool().setQuota(6000);
        const TransferId id = p.submit(large);
        p.settle();
        QVERIFY(p.sender.events(id).endsWith(u"SPLIT_STARTED TRANSFER_FAILED"));
        QVERIFY(p.sender.transfer(id).error.startsWith(u"EBMS:0054"));
        QCOMPARE(p.sender.files().size(), 1);
        p.sender.spool().setQuota(0);
        p.sender.policy().receipts.timeoutSeconds *= 2;

        for (const qint64 quota : {3000, 6000}) { // For a fragment, and then for the join.
            p.receiver.spool().setQuota(quota);
            QVERIFY(p.sender.msh->resubmit(id, Resubmission::SameMessageId));
            p.settle();
            p.settle(7200);
            QCOMPARE(p.sender.transfer(id).error.left(9), u"EBMS:0054");
            QVERIFY(p.receiver.delivered.isEmpty());
            QCOMPARE(p.receiver.files(), QStringList());
        }
        p.receiver.spool().setQuota(0);
        QVERIFY(p.sender.msh->resubmit(id, Resubmission::SameMessageId));
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void splitWaitsForSpaceAndHoldsLaterMessages()
    {
        Partners p;
        p.sender.policy().retry.count = 1;
        p.sender.spool().setQuota(6000);
        p.sender.post = [](const Package &) { return Result<Reply>(Reply{429, {}, "600"}); };
        p.submit("first");
        const TransferId id = p.submit(large);
        p.submit("next");
        p.settle();
        p.settle(300);
        QVERIFY(p.sender.events(id).endsWith(u"PROFILE_RESOLVED SPLIT_STARTED POSTPONED"));
        QCOMPARE(p.sender.files().size(), 3);
        p.sender.restart();
        p.sender.spool().setQuota(0);
        p.connect();
        p.settle(300);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{"first", large, "next"}));
    }

    void retryNowRepeatsASplit()
    {
        Partners p;
        p.sender.spool().setQuota(6000);
        p.submit(large);
        p.submit("next");
        p.settle();
        QVERIFY(p.receiver.delivered.isEmpty());
        p.sender.spool().setQuota(0);
        required(p.sender.msh->retryNow());
        p.settle();
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "next"}));
    }

    void retriesWhileThePartnersSpoolIsFull()
    {
        Partners p;
        p.receiver.spool().setQuota(3000);
        p.submit(large);
        p.submit("next");
        p.settle();
        QCOMPARE(p.sender.transfer().error.left(9), u"EBMS:0054");
        p.receiver.spool().setQuota(0);
        p.settle(60);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "next"}));
    }

    void splitsAgainIfThePartnerHadNoSpaceToJoin()
    {
        Partners p;
        p.sender.policy().receipts.timeoutSeconds *= 2;
        p.receiver.spool().setQuota(6000);
        const TransferId id = p.submit(large);
        p.settle();
        p.settle(7200);
        QVERIFY2(p.sender.events(id).contains(u"ERROR_RECEIVED RESPLIT"),
                 qPrintable(p.sender.events(id)));
        p.receiver.spool().setQuota(0);
        p.settle(300);
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void onlyAPartnerCanUseMostOfTheSpool()
    {
        Partners p;
        p.agree([](Policy &policy) {
            policy.fileSize.splits = false;
            policy.security.encrypts = false;
        });
        p.receiver.spool().setQuota(4 << 20);
        const QByteArray content = randomBytes(3 << 20);
        QCOMPARE(p.receiver.handle({"application/soap+xml", Blob(content)})->status, 507);
        QCOMPARE(p.receiver.handle({"application/soap+xml", Blob(content.first(600'000))})->status,
                 200);

        p.sender.policy().security.signs = false;
        p.submit(content);
        p.settle();
        QCOMPARE(p.sender.transfer().error.left(9), u"EBMS:0054");
        p.sender.policy().security.signs = true;
        QVERIFY(p.sender.msh->cancel(1));
        p.submit(content);
        p.settle(60);
        QVERIFY(p.receiver.delivered == QByteArrayList{content});
    }

    void joinWaitsForSpaceIfTheSenderHasNoCopy()
    {
        Partners p;
        p.agree([](Policy &policy) { policy.receipts.level = ReceiptLevel::Fragment; });
        p.receiver.spool().setQuota(6000);
        p.submit(large);
        p.settle();
        p.settle(100'000);
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        QCOMPARE(p.receiver.transfer().state, State::Joining);
        p.receiver.spool().setQuota(0);
        p.settle(10);
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void refusesNewContentForACompleteGroup()
    {
        Partners p;
        Messages fragments = fragmentsOf(p);
        for (const Message &fragment : fragments)
            QCOMPARE(push(p, fragment), u"202");
        p.settle();
        fragments[0].user->payloads.front().content = Blob("other");
        QCOMPARE(push(p, fragments[0]), u"EBMS:0046");
        fragments[0].fragment->number = 4;
        QCOMPARE(push(p, fragments[0]), u"EBMS:0048");
        QCOMPARE(p.receiver.transfer().state, State::Delivered);
    }

    void damagedPayloadDoesNotBlockItsProfile()
    {
        Partners p;
        p.agree([](Policy &policy) { policy.fileSize.splits = false; });
        p.submit(randomBytes(100'000));
        p.submit("next");
        p.sender.work();
        QVERIFY(QFile::remove(p.receiver.files().filter(u"@0"_s).value(0)));
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{"next"});
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0202"));
    }

    void refusedMessageIsSetAsideAndCanBeResubmitted()
    {
        Partners p;
        for (const QByteArray &content : {"small"_ba, large}) {
            const ErrorCode code = content == large ? ErrorCode::Exhausted : ErrorCode::Script;
            p.receiver.channelError = Error{code, u"Attachment handler"_s};
            const TransferId id = p.submit(content);
            for (const int seconds : {0, 60, 120, 239})
                p.settle(seconds);
            QCOMPARE(p.receiver.transfer(id).state, State::WaitingForChannel);
            p.settle(1);
            QCOMPARE(p.receiver.transfer(id).state, State::Failed);
            QCOMPARE(p.sender.transfer(id).state, State::Acknowledged);
        }
        QCOMPARE(p.receiver.lateFailures.load(), 2);
        p.receiver.channelError.reset();
        p.receiver.restart();
        p.submit("next");
        p.settle(3600);
        QVERIFY(!p.receiver.msh->checkIdle(u"orders"_s).ok());
        QCOMPARE(required(p.receiver.msh->resubmitFailed(u"orders"_s)), 2);
        p.settle();
        QVERIFY(p.receiver.msh->checkIdle(u"orders"_s).ok());
        QCOMPARE(p.receiver.delivered, (QByteArrayList{"next", "small", large}));
        QCOMPARE(p.receiver.notifications.count(u"RECEIPT_SENT"_s), 3);
        QCOMPARE(p.receiver.files(), QStringList());
    }

    void purgesAnInterruptedSplit() // Walk-through H
    {
        Partners p;
        p.submit(large);
        for (int countdown = 0; p.sender.files().size() < 4; ++countdown) {
            p.sender.crashCountdown = countdown;
            p.sender.work();
        }
        QCOMPARE(p.sender.transfer().state, State::Splitting);
        const QStringList stale = p.sender.files().filter(u"group"_s);
        QVERIFY(p.sender.spool().keep(u"as4/77/payload-0"_s, Blob("never committed")));
        p.sender.post = Partners::unreachable;
        p.settle();
        QVERIFY(p.sender.events().contains(u"PURGED SPLIT_STARTED FRAGMENT_CREATED*3"));
        QCOMPARE(p.sender.files().size(), 4);
        QVERIFY(!QFile::exists(stale.front()));
    }

    void survivesACrashAtEveryStep_data()
    {
        QTest::addColumn<Binding>("binding");
        QTest::addColumn<bool>("isSender");
        QTest::newRow("pushing") << Binding::Push << true;
        QTest::newRow("pushed to") << Binding::Push << false;
        QTest::newRow("pulled from") << Binding::Pull << true;
        QTest::newRow("pulling") << Binding::Pull << false;
    }
    // One pair of workspaces serves all rounds, each of which crashes one step later.
    void survivesACrashAtEveryStep()
    {
        QFETCH(Binding, binding);
        QFETCH(bool, isSender);
        Partners p(binding);
        p.dropSecurity();
        Site &victim = isSender ? p.sender : p.receiver;
        const int stride = qEnvironmentVariableIsSet("MILLRACE_AS4_EVERY_STEP") ? 1 : 5;
        for (int step = 0; victim.crashes * stride == step; step += stride) {
            const TransferId first = p.submit(large);
            p.submit("small");
            required(p.sender.msh->retryNow());
            required(p.receiver.msh->retryNow());
            victim.crashCountdown = step;
            p.sender.work();
            p.receiver.work();
            p.sender.work();
            victim.crashCountdown = -1;
            for (int round = 0; round < 5 && !p.sender.msh->checkIdle(u"orders"_s).ok(); ++round)
                p.settle(round < 2 ? 120 : 7200);
            p.settle(3600);
            const QByteArray where = QByteArray::number(step) + ' '
                + p.sender.events(first).toUtf8();
            QVERIFY2(std::exchange(p.receiver.delivered, {}) == (QByteArrayList{large, "small"}),
                     where);
            QVERIFY2(p.sender.transfer(first).state == State::Acknowledged, where);
            QVERIFY2(p.sender.transfer(first + 1).state == State::Acknowledged, where);
            QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());
        }
        QVERIFY(victim.crashes * stride > 30);
    }
};

MILLRACE_TEST(TestAs4Faults)

} // namespace tst_as4_faults

#include "tst_as4_faults.moc"
