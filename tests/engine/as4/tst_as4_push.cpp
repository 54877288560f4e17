// SPDX-License-Identifier: GPL-3.0-or-later
// Tests pushed transfers between two message service handlers, without sockets.
#include "tests/engine/as4/partners.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/test_main.h"

namespace tst_as4_push {

using namespace millrace;
using namespace millrace::as4;
using as4::Message;
using State = TransferState;

// With its MIME packaging, it makes 21 fragments.
const QByteArray large = randomBytes(20 * Partners::fragmentSize - 1000);

class TestAs4Push : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void splitsJoinsAndAcknowledges_data() { TestDatabases::addRows(); }
    void splitsJoinsAndAcknowledges() // Walk-through A
    {
        QFETCH(TestDatabases::Kind, database);
        TestDatabases databases;
        QString addresses[2];
        for (QString &address : addresses) {
            const Result<void> made = databases.make(database);
            if (!made && made.error().code == ErrorCode::NotFound)
                QSKIP(qPrintable(made.error().message));
            address = databases.address();
        }
        Partners p(Binding::Push, addresses[0], addresses[1]);
        p.submit(large);
        p.sender.work();
        QCOMPARE(p.sender.transfer().state, State::WaitingForReceipt);
        QCOMPARE(p.sender.files().filter(u"group"_s), QStringList());
        QVERIFY(p.receiver.delivered.isEmpty());
        p.sender.restart();
        p.receiver.restart();
        p.settle();

        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
        QCOMPARE(p.receiver.lastDelivered.properties.size(), 2u);
        QCOMPARE(p.sender.events(),
                 u"SUBMITTED PROFILE_RESOLVED SPLIT_STARTED FRAGMENT_CREATED*21 SPLIT_DONE "
                 "FRAGMENT_SENT*21 RECEIPT_RECEIVED PURGED");
        QCOMPARE(p.receiver.events(),
                 u"FRAGMENT_RECEIVED*21 JOIN_STARTED JOIN_DONE SOURCE_DELIVERED RECEIPT_SENT");
        const TransferDetail sent = required(p.sender.msh->transfer(1));
        const TransferDetail received = required(p.receiver.msh->transfer(1));
        QCOMPARE(sent.transfer.state, State::Acknowledged);
        QCOMPARE(received.transfer.state, State::Delivered);
        QVERIFY(sent.transfer.groupId != sent.transfer.messageId);
        QVERIFY(sent.fragments == std::vector(21, FragmentState::Sent));
        QCOMPARE(sent.sourceDigest.size(), 64);
        QCOMPARE(sent.sourceDigest, received.sourceDigest);
        const QByteArray receipt = required(p.sender.msh->envelope(1, sent.receiptEvent));
        QCOMPARE(receipt, required(p.receiver.msh->envelope(1, received.receiptEvent)));
        QVERIFY(receipt.contains(QByteArray::fromHex(sent.sourceDigest).toBase64()));
        QCOMPARE(p.sender.notifications, QStringList{u"RECEIPT_RECEIVED"_s});
        QCOMPARE(p.receiver.notifications, QStringList{u"RECEIPT_SENT"_s});
        QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());

        p.settle(qint64(3651) * 24 * 3600);
        QCOMPARE(p.sender.transferCount() + p.receiver.transferCount(), 0u);
    }

    void acceptsAnyOfSeveralPartyIds()
    {
        Partners p;
        p.dropSecurity();
        p.sender.post = [&p](const Package &package) {
            QByteArray body = required(package.body.read(1 << 20));
            body.replace("<eb:PartyId",
                         "<eb:PartyId type=\"urn:other\">bank</eb:PartyId><eb:PartyId");
            return p.receiver.handle({package.contentType, Blob(body)});
        };
        p.submit("order");
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{"order"});
        QCOMPARE(p.receiver.lastDelivered.from.id, u"supplier"_s);
        QCOMPARE(p.receiver.lastDelivered.to.id, u"buyer"_s);
    }

    void splitsOnlyWhatExceedsTheFragmentSize()
    {
        Partners p;
        QByteArrayList expected;
        for (const int excess : {-1, 0, 1}) {
            const QByteArrayList parts{randomBytes(1000), randomBytes(1000 + excess, 2)};
            const TransferId id = required(p.trySubmit(parts));
            p.settle();
            expected << parts.join('|');
            QCOMPARE(p.sender.transfer(id).state, State::Acknowledged);
            QCOMPARE(p.sender.transfer(id).groupId.isEmpty(), excess <= 0);
        }
        QCOMPARE(p.receiver.delivered, expected);
    }

    void fragmentsCarryOnlyTheRoutingProperties()
    {
        Partners p;
        p.submit(large);
        const Message fragment = p.headerOf(p.captureRequests().at(1));
        QVERIFY(fragment.user->properties
                == (std::vector<Property>{{u"originalSender"_s, u"lab"_s}}));
        QCOMPARE(fragment.fragment->number, 2);
        QCOMPARE(fragment.fragment->count, 21);
        QCOMPARE(fragment.fragment->groupId, p.sender.transfer().groupId);
    }

    void joinsFragmentsWithoutPayloadInfo()
    {
        for (const bool isSecured : {true, false}) {
            Partners p;
            if (!isSecured)
                p.dropSecurity();
            p.sender.policy().fileSize.sendsPayloadInfo = false;
            p.submit(large);
            for (const Package &fragment : p.captureRequests()) {
                QVERIFY(!required(Incoming::parse(fragment, {p.sender.spool(), p.now}))
                             ->envelope()
                             .contains("PayloadInfo"));
                QCOMPARE(p.outcomeOf(p.receiver.handle(fragment)), u"202");
                p.receiver.restart();
            }
            p.settle();
            QCOMPARE(p.receiver.delivered, QByteArrayList{large});
            QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        }
    }

    void acknowledgesATestMessageWithoutDeliveringIt()
    {
        for (const Binding binding : {Binding::Push, Binding::Pull}) {
            Partners p(binding);
            QVERIFY(p.sender.msh->cancel(required(p.sender.msh->submitTest(u"orders"_s))));
            QVERIFY(p.sender.msh->resubmit(1, Resubmission::NewMessageId));
            p.settle();
            QCOMPARE(p.sender.transfer().state, State::Acknowledged);
            QCOMPARE(p.receiver.transfer().state, State::Acknowledged);
            QVERIFY(p.receiver.events().contains(u"TEST_RECEIVED"));
            QCOMPARE(p.receiver.delivered, QByteArrayList());
            QVERIFY(!p.receiver.msh->submitTest(u"orders"_s));
        }
    }

    void givesATestMessageToTheProfileWithItsSecurity()
    {
        for (const bool isSecured : {false, true}) {
            for (const int position : {0, 1}) {
                Partners p;
                p.agree([&](Policy &policy) {
                    policy.security.signs = policy.security.encrypts = isSecured;
                });
                Policy policy = p.receiver.policy();
                Profile profile = p.receiver.profile();
                policy.name = profile.policy = profile.name = profile.action = u"other"_s;
                policy.security.signs = policy.security.encrypts = !isSecured;
                Configuration &configuration = p.receiver.configuration;
                configuration.policies.push_back(policy);
                configuration.profiles.insert(configuration.profiles.begin() + position, profile);
                QVERIFY(p.sender.msh->submitTest(u"orders"_s));
                p.settle();
                QCOMPARE(p.receiver.transfer().profile, u"orders"_s);
                QCOMPARE(p.sender.transfer().state, State::Acknowledged);
            }
        }
    }

    void signsErrorsOnlyForThePartner()
    {
        Partners p;
        p.receiver.profile().agreement = p.sender.profile().agreement = u"urn:a"_s;
        p.receiver.profile().agreementType = p.sender.profile().agreementType = u"type"_s;
        p.submit("text");
        const Message valid = p.open(p.captureRequests().at(0));
        const auto answer = [&](const QString &signer, const Message &message) {
            const Reply reply = required(p.receiver.handle(p.packAs(signer, u"buyer"_s, message)));
            const auto error = required(Incoming::parse(reply.package, {p.sender.spool(), p.now}));
            const bool isSigned = bool(
                error->verify({Security(), {}, {certificateOf(u"buyer"_s)}}));
            const ErrorReport &report = error->header().signal->errors.at(0);
            return QString(report.code + (isSigned ? u" signed "_s : u" "_s)
                           + report.detail.section(u"differs in "_s, 1))
                .trimmed();
        };
        Message wrong = valid;
        wrong.user->action = u"Other"_s;
        wrong.user->agreementType.clear();
        QCOMPARE(answer(u"supplier"_s, wrong), u"EBMS:0010 signed action, agreement type");
        QCOMPARE(answer(u"stranger"_s, wrong), u"EBMS:0010");
        QCOMPARE(answer(u"stranger"_s, valid), u"EBMS:0101");
        p.receiver.policy().fileSize.maxMessageSize = 1;
        QCOMPARE(answer(u"supplier"_s, valid), u"EBMS:0303 signed");

        // Anybody can replay a message to a listener that it was not meant for.
        Profile other = p.receiver.profile();
        other.name = other.channel = other.action = u"Other"_s;
        other.agreementType.clear();
        p.receiver.configuration.profiles.push_back(other);
        QCOMPARE(answer(u"supplier"_s, wrong), u"EBMS:0010");
    }

    void honorsThePolicy_data()
    {
        using Edit = std::function<void(Policy &)>;
        QTest::addColumn<Edit>("edit");
        QTest::addColumn<State>("state");
        const auto add = [](const char *name, const Edit &edit, State state = State::Acknowledged) {
            QTest::newRow(name) << edit << state;
        };
        add("source secured too", [](Policy &p) { p.fileSize.securesSource = true; });
        add("source signed too", [](Policy &p) {
            p.fileSize.securesSource = true;
            p.security.encrypts = false;
        });
        add("no security", [](Policy &p) { p.security.signs = p.security.encrypts = false; });
        add("payload compression", [](Policy &p) { p.compressesPayloads = true; });
        add("compression before the split",
            [](Policy &p) { p.fileSize.compressesBeforeSplit = true; });
        add("fragment receipts", [](Policy &p) { p.receipts.level = ReceiptLevel::Fragment; });
        add("both receipts", [](Policy &p) { p.receipts.level = ReceiptLevel::Both; });
        add("plain receipts",
            [](Policy &p) { p.receipts.nonRepudiation = p.receipts.isSigned = false; });
        add("no receipts", [](Policy &p) { p.receipts.enabled = false; }, State::Sent);
        add("unsplit, synchronous receipt", [](Policy &p) {
            p.fileSize.splits = false;
            p.receipts.reply = ReplyPattern::Response;
        });
    }
    void honorsThePolicy()
    {
        QFETCH(std::function<void(Policy &)>, edit);
        QFETCH(State, state);
        Partners p;
        p.agree(edit);
        const QByteArray content = large.first(3000).repeated(2);
        p.submit(content);
        p.submit("small");
        p.submit({});
        p.settle();
        QCOMPARE(p.receiver.delivered, (QByteArrayList{content, "small", {}}));
        for (const TransferId id : {1, 2, 3})
            QCOMPARE(p.sender.transfer(id).state, state);
        QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());
    }

    void demandsTheSecurityOfTheSource()
    {
        Partners p;
        p.receiver.policy().fileSize.securesSource = true;
        p.submit(large.first(3000));
        p.settle();
        QVERIFY(p.receiver.delivered.isEmpty());
        QCOMPARE(p.sender.transfer().state, State::Failed);
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0103"));
    }

    void keepsTheSourceMessageOnlyIfAskedAndAlwaysEncrypted()
    {
        Partners p;
        p.submit(large);
        p.settle();
        QCOMPARE(p.sender.msh->sourceMessage(1).error().code, ErrorCode::NotFound);
        p.sender.configuration.settings.writesSourceMessage = true;
        p.submit(large);
        p.settle(3600);
        QVERIFY(Site::copyOf(required(p.sender.msh->sourceMessage(2)))
                    .body.read(1 << 20)
                    ->contains(large));
        for (const QString &path : p.sender.files({}) + p.receiver.files({})) {
            QFile file(path);
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray stored = file.readAll();
            QVERIFY(!stored.contains(large.first(32)) && !stored.contains("Müller"));
        }
    }

    void resumesWhenThePartnerIsBack() // Walk-through B
    {
        Partners p;
        QList<qint64> numbers;
        bool isDown = false;
        p.sender.post = [&](const Package &package) {
            if (isDown)
                return Partners::unreachable(package);
            numbers << p.headerOf(package).fragment.value_or(FragmentHeader()).number;
            isDown = numbers.size() == 9;
            return p.receiver.handle(package);
        };
        p.receiver.policy().fileSize.joinTimeoutMinutes = 120;
        p.submit(large);
        p.submit("next");
        p.settle();
        for (int minute = 0; minute < 60; ++minute)
            p.settle(60);
        QVERIFY(p.sender.events().endsWith(u"FRAGMENT_SENT*9 FRAGMENT_RETRY*6"));
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0005"));
        p.receiver.restart();
        isDown = false;
        p.settle(180);
        QCOMPARE(numbers.size(), 22);
        QCOMPARE(numbers.mid(8, 2), (QList<qint64>{9, 10}));
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, "next"}));
    }

    void retriesOnlyAnUnavailablePartner_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<int>("requests");
        for (const int status : {408, 429, 500, 502, 503, 504, 507, 599})
            QTest::addRow("%d", status) << status << 3;
        for (const int status : {302, 400, 404})
            QTest::addRow("%d", status) << status << 1;
    }
    void retriesOnlyAnUnavailablePartner()
    {
        QFETCH(int, status);
        QFETCH(int, requests);
        Partners p;
        p.sender.policy().retry.count = 2;
        int count = 0;
        p.sender.post = [&](const Package &) {
            ++count;
            return Result<Reply>({status, {"text/html", Blob("<p>No")}});
        };
        p.submit("a");
        for (int i = 0; i < 5; ++i)
            p.settle(3600);
        QCOMPARE(count, requests);
        QCOMPARE(p.sender.transfer().state, State::Failed);
        QVERIFY(p.sender.transfer().error.contains(u"status %1: <p>No"_s.arg(status)));
    }

    void resubmitsACanceledTransferOnlyByItsId()
    {
        Partners p;
        p.sender.post = [](const Package &) { return Result<Reply>(Reply{404}); };
        p.submit("a");
        const TransferId canceled = p.submit("b");
        p.submit("c");
        QVERIFY(p.sender.msh->cancel(canceled));
        p.settle();
        p.sender.restart();
        p.connect();
        QCOMPARE(required(p.sender.msh->resubmitFailed({})), 2);
        p.settle();
        QCOMPARE(p.receiver.delivered, (QByteArrayList{"a", "c"}));
        QVERIFY(p.sender.msh->resubmit(canceled, Resubmission::SameMessageId));
    }

    void honorsRetryAfter_data()
    {
        QTest::addColumn<bool>("isDate");
        QTest::newRow("seconds") << false;
        QTest::newRow("date") << true;
    }
    void honorsRetryAfter()
    {
        QFETCH(bool, isDate);
        Partners p;
        const QString date = QDateTime::fromMSecsSinceEpoch(p.now + 600'000)
                                 .toUTC()
                                 .toString(u"ddd, dd MMM yyyy HH:mm:ss 'GMT'");
        p.sender.post = [&](const Package &) {
            return Result<Reply>(Reply{429, {}, isDate ? date.toLatin1() : "600"_ba});
        };
        p.submit("a");
        p.submit("b");
        p.settle();
        p.connect();
        p.settle(598);
        QVERIFY(p.receiver.delivered.isEmpty());
        p.settle(2);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{"a", "b"}));
    }

    void retriesASoapFaultAndWarnsIfTheRetryIsRefused()
    {
        Partners p;
        Package response{"application/soap+xml",
                         Blob("<Envelope xmlns='http://www.w3.org/2003/05/soap-envelope'><Body>"
                              "<Fault/></Body></Envelope>")};
        p.sender.post = [&](const Package &) { return Result<Reply>(Reply{500, response}); };
        p.submit("a");
        p.settle();
        QCOMPARE(p.sender.transfer().state, State::Sending);
        Signal signal{u"error@test"_s, p.now, u"m1@test"_s};
        signal.errors = {ErrorReport::of(EbmsCode::Other, u"Duplicate"_s)};
        response = p.packAs(u"buyer"_s, u"supplier"_s, {.signal = signal});
        p.settle(60);
        QCOMPARE(p.sender.transfer().state, State::Failed);
        QVERIFY(p.sender.transfer().error.contains(u"The partner may have the message"));
    }

    void splitsAgainAfterAJoinTimeoutAndHoldsLaterMessages()
    {
        Partners p;
        int requests = 0;
        p.receiver.post = Partners::unreachable;
        p.sender.post = [&](const Package &package) {
            return ++requests == 1 ? p.receiver.handle(package) : Partners::unreachable(package);
        };
        p.submit(large.first(3000));
        p.submit("next");
        p.settle();
        p.sender.post = [&](const Package &package) { return p.receiver.handle(package); };
        p.settle(3600);
        QVERIFY(p.sender.events().contains(u"FRAGMENT_FAILED RESPLIT"));
        QCOMPARE(p.receiver.delivered, QByteArrayList{large.first(3000)});
        p.connect();
        p.settle(60);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large.first(3000), "next"}));
    }

    void splitsAgainWithoutAReceipt() // Walk-through C
    {
        Partners p;
        p.receiver.post = [](const Package &) { return Result<Reply>(Reply()); };
        p.submit(large);
        p.settle();
        const QString firstGroup = p.sender.transfer().groupId;
        p.settle(7199);
        QCOMPARE(p.sender.transfer().groupId, firstGroup);
        p.connect();
        p.settle(1);
        QVERIFY(p.sender.transfer().groupId != firstGroup);
        QVERIFY(p.sender.events().contains(
            u"RECEIPT_MISSING RESPLIT SPLIT_STARTED FRAGMENT_CREATED*21"));
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        QCOMPARE(p.receiver.transfer(2).state, State::Duplicate);
        QCOMPARE(p.receiver.delivered.size(), 1);
        QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());
    }

    void failsWithoutAnyReceiptButAcceptsALateOne()
    {
        Partners p;
        p.sender.policy().retry.count = 1;
        std::vector<Package> receipts;
        p.receiver.post = [&](const Package &package) {
            receipts.push_back(package);
            return Result<Reply>(Reply());
        };
        p.submit(large.first(3000));
        for (int i = 0; i < 4; ++i)
            p.settle(7200);
        QCOMPARE(receipts.size(), 2u);
        QCOMPARE(p.headerOf(receipts[0]).signal->id, p.headerOf(receipts[1]).signal->id);
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0301"));
        const Message receipt = p.headerOf(receipts[0]);
        QCOMPARE(p.outcomeOf(p.sender.handle(p.packAs(u"buyer"_s, u"supplier"_s, receipt))),
                 u"202");
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        QCOMPARE(p.sender.files(), QStringList());
    }

    void failsOnAnInvalidReceipt() // Walk-through D
    {
        Partners p;
        p.receiver.post = [&](const Package &package) {
            Message receipt = p.headerOf(package);
            receipt.signal->receipt->references.front().digest[0] ^= 1;
            return p.sender.handle(p.packAs(u"buyer"_s, u"supplier"_s, receipt));
        };
        p.submit(large);
        p.settle();
        p.settle(qint64(4000) * 24 * 3600);
        QVERIFY(p.sender.events().endsWith(u"RECEIPT_INVALID TRANSFER_FAILED"));
        QVERIFY(p.sender.transfer().error.startsWith(u"EBMS:0302"));
        QCOMPARE(p.sender.notifications, QStringList{u"TRANSFER_FAILED"_s});

        p.now = QDateTime::currentMSecsSinceEpoch(); // The certificates have expired meanwhile.
        p.connect();
        QVERIFY(p.sender.msh->resubmit(1, Resubmission::NewMessageId));
        p.settle();
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        QCOMPARE(p.receiver.delivered, (QByteArrayList{large, large}));
        QCOMPARE(p.sender.msh->resubmit(1, Resubmission::SameMessageId).error().code,
                 ErrorCode::Invalid);
    }

    void deliversOnlyCommentsThatAreSigned()
    {
        Partners p;
        p.agree([](Policy &policy) { policy.security.encrypts = false; });
        p.sender.post = [&](const Package &package) {
            QByteArray body = required(package.body.read(1 << 20));
            return p.receiver.handle(
                {package.contentType, Blob(body.replace("<dose>10", "<dose>1<!---->0"))});
        };
        const QByteArray commented = "<dose><!-- mg -->10</dose>";
        for (const QByteArray &xml : {"<dose>10</dose>"_ba, commented}) {
            QVERIFY(
                p.sender.msh->submit({.profile = u"orders"_s,
                                      .messageId = u"%1@test"_s.arg(xml.size()),
                                      .payloads = {{{}, u"application/xml"_s, {}, Blob(xml)}}}));
        }
        p.settle();
        QCOMPARE(p.sender.transfer().error.left(9), u"EBMS:0101");
        QCOMPARE(p.receiver.delivered, QByteArrayList{commented});
    }

    void ignoresForgedSignals()
    {
        Partners p;
        p.submit("a");
        p.captureRequests();
        Signal signal{u"forged@test"_s, p.now, u"m1@test"_s};
        signal.receipt = Receipt{{{u"#x"_s, "y"}}};
        const auto push = [&](const QString &from) {
            return p.outcomeOf(p.sender.handle(p.packAs(from, u"supplier"_s, {.signal = signal})));
        };
        QCOMPARE(push(u"stranger"_s), u"EBMS:0101");
        signal.receipt.reset();
        signal.errors = {ErrorReport::of(EbmsCode::DeliveryFailure, {}, u"m1@test"_s)};
        QCOMPARE(push(u"stranger"_s), u"EBMS:0101");
        QCOMPARE(p.sender.transfer().state, State::WaitingForReceipt);
        QCOMPARE(push(u"buyer"_s), u"202");
        QCOMPARE(p.sender.transfer().state, State::Failed);
    }

    void retriesTheReceiptWhileThePartnerIsDown()
    {
        Partners p;
        p.receiver.post = Partners::unreachable;
        p.submit(large.first(3000));
        p.settle();
        p.settle(60);
        p.receiver.restart();
        p.connect();
        p.settle();
        QVERIFY(p.receiver.events().endsWith(u"SOURCE_DELIVERED RECEIPT_RETRY*2 RECEIPT_SENT"));
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
    }

    void showsAFailedReceiptAfterTheDelivery_data()
    {
        QTest::addColumn<bool>("isRetried");
        QTest::newRow("wrong port") << true;
        QTest::newRow("wrong path") << false;
    }
    void showsAFailedReceiptAfterTheDelivery()
    {
        QFETCH(bool, isRetried);
        Partners p;
        p.receiver.post = [&](const Package &package) {
            return isRetried ? Partners::unreachable(package) : Reply{404};
        };
        p.receiver.channelError = Error{ErrorCode::Stopped, u"stopped"_s};
        p.submit("first");
        p.settle();
        p.receiver.channelError.reset();
        p.settle(10);
        QCOMPARE(p.receiver.transfer().state, State::Delivered);
        QVERIFY(
            p.receiver.transfer().error.contains(isRetried ? u"Connection refused"_s : u"404"_s));
        QCOMPARE(p.receiver.transfer().due, isRetried ? p.now + 50'000 : 0);
        if (isRetried) {
            QCOMPARE(required(p.receiver.msh->transfers({})).front().due, p.now + 50'000);
            QVERIFY(p.receiver.msh->checkIdle(u"orders"_s)
                        .error()
                        .message.contains(u"receipts to send"));
        }

        p.connect();
        QCOMPARE(required(p.sender.msh->retryNow()), 0);
        QCOMPARE(required(p.receiver.msh->retryNow()), 1);
        p.settle();
        QCOMPARE(p.sender.transfer().state, State::Acknowledged);
        QCOMPARE(required(p.receiver.msh->retryNow()), 0);
        QCOMPARE(p.receiver.transfer().error, QString());
        QCOMPARE(p.receiver.transfer().due, 0);
    }

    // Domibus acknowledges a joined message without digests.
    void acceptsAJoinedMessagesPlainReceiptOnlyWithThoseOfTheFragments()
    {
        for (const ReceiptLevel level : {ReceiptLevel::Both, ReceiptLevel::Source}) {
            Partners p;
            p.agree([level](Policy &policy) { policy.receipts.level = level; });
            p.receiver.channelError = Error{ErrorCode::Stopped, u"stopped"_s};
            p.submit(large.first(3000).repeated(2));
            p.settle();
            p.receiver.configuration.policies.front().receipts.nonRepudiation = false;
            p.receiver.channelError.reset();
            p.settle(10);
            const bool isProven = level == ReceiptLevel::Both;
            QCOMPARE(p.sender.transfer().state, isProven ? State::Acknowledged : State::Failed);
            QCOMPARE(p.sender.transfer().error.contains(u"Receipt level"), !isProven);
        }
    }

    void expiresAnIncompleteGroup_data()
    {
        QTest::addColumn<bool>("receiverSplits");
        QTest::addColumn<int>("seconds");
        QTest::newRow("policy") << true << 600;
        QTest::newRow("default") << false << 3600;
    }
    void expiresAnIncompleteGroup() // Walk-through F
    {
        QFETCH(bool, receiverSplits);
        QFETCH(int, seconds);
        Partners p;
        p.receiver.policy().fileSize.splits = receiverSplits;
        p.receiver.policy().fileSize.joinTimeoutMinutes = 10;
        p.submit(large);
        std::vector<Package> fragments = p.captureRequests();
        const Message seventh = p.open(fragments.at(6));
        fragments.erase(fragments.begin() + 6);
        for (const Package &fragment : fragments)
            QCOMPARE(p.outcomeOf(p.receiver.handle(fragment)), u"202");
        p.settle(seconds - 1);
        QCOMPARE(required(p.receiver.msh->transfer(1)).fragments.at(6), FragmentState::Missing);
        QCOMPARE(p.receiver.files().size(), 20);
        p.settle(1);
        QVERIFY(p.receiver.events().endsWith(u"JOIN_TIMEOUT PURGED ERROR_SENT"));
        QCOMPARE(p.receiver.notifications, (QStringList{u"JOIN_TIMEOUT"_s, u"RECEIPT_SENT"_s}));
        QVERIFY(p.sender.events().contains(u"ERROR_RECEIVED RESPLIT"));
        QCOMPARE(p.sender.notifications, QStringList{u"RECEIPT_RECEIVED"_s});
        QCOMPARE(p.outcomeOf(p.receiver.handle(p.packAs(u"supplier"_s, u"buyer"_s, seventh))),
                 u"EBMS:0051");
        QCOMPARE(p.receiver.files(), QStringList());
        QCOMPARE(p.receiver.delivered, QByteArrayList{large});
    }

    void holdsMessagesInOrderForAStoppedChannel()
    {
        Partners p;
        p.receiver.channelError = Error{ErrorCode::Stopped, u"stopped"_s};
        const QByteArrayList contents{"first", large.first(3000), "third"};
        for (const QByteArray &content : contents)
            p.submit(content);
        p.settle();
        p.settle(60);
        QCOMPARE(p.receiver.events(), u"MESSAGE_RECEIVED POSTPONED RECEIPT_SENT");
        QCOMPARE(p.sender.transfer(2).state, State::WaitingForReceipt);
        QVERIFY(!p.receiver.msh->checkIdle(u"orders"_s).ok());
        p.receiver.channelError.reset();
        p.settle(10);
        QCOMPARE(p.receiver.delivered, contents);
    }

    void submitsOnceAndRefusesBadSubmissions()
    {
        Partners p;
        const Submission submission{.profile = u"orders"_s, .messageId = u"once@test"_s};
        QCOMPARE(required(p.sender.msh->submit(submission)), 1);
        p.settle();
        QCOMPARE(required(p.sender.msh->submit(submission)), 1);
        QVERIFY(!p.sender.msh->submit(
            {.profile = u"orders"_s, .messageId = u"once@test"_s, .channelMessageId = 2}));
        QCOMPARE(p.receiver.msh->submit(submission).error().code, ErrorCode::Invalid);
        QCOMPARE(p.trySubmit({"a"}, u"\x01"_s).error().code, ErrorCode::Invalid);
        QCOMPARE(p.sender.transferCount(), 1u);
    }

    void cancelsAndRemoves()
    {
        Partners p;
        p.sender.post = Partners::unreachable;
        p.submit(large);
        p.submit("next");
        p.settle();
        QCOMPARE(p.sender.msh->remove(1).error().code, ErrorCode::Invalid);
        QVERIFY(p.sender.msh->cancel(1));
        p.settle();
        p.connect();
        required(p.sender.msh->retryNow());
        p.settle();
        QCOMPARE(p.receiver.delivered, QByteArrayList{"next"});
        QCOMPARE(p.sender.files().size(), 1);
        QVERIFY(p.sender.msh->remove(1));
        QCOMPARE(p.sender.files(), QStringList());
        QCOMPARE(p.sender.msh->transfer(1).error().code, ErrorCode::NotFound);
    }

    // MILLRACE_AS4_FRAGMENTS=10000 runs it with the most that the default policy allows.
    void transfersManyFragmentsOnThreads()
    {
        const int count = std::max(qEnvironmentVariableIntValue("MILLRACE_AS4_FRAGMENTS"), 100);
        Partners p;
        p.dropSecurity();
        QByteArrayList contents{randomBytes((count - 1) * Partners::fragmentSize - 1000)};
        for (int i = 0; i < 10; ++i)
            contents << (i % 3 == 0 ? randomBytes(5000, i) : QByteArray::number(i));
        p.sender.msh->start();
        p.receiver.msh->start();
        for (const QByteArray &content : contents)
            p.submit(content);
        const auto isDone = [&] {
            return p.sender.msh->checkIdle(u"orders"_s).ok()
                && p.receiver.msh->checkIdle(u"orders"_s).ok();
        };
        const bool hasFinished = QTest::qWaitFor(isDone, 600'000);
        p.sender.msh->stop();
        p.receiver.msh->stop();
        QVERIFY(hasFinished);
        QCOMPARE(p.sender.transfer().fragmentCount, count);
        QCOMPARE(p.receiver.delivered, contents);
        QCOMPARE(p.sender.files() + p.receiver.files(), QStringList());
    }
};

MILLRACE_TEST(TestAs4Push)

} // namespace tst_as4_push

#include "tst_as4_push.moc"
