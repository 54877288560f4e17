// SPDX-License-Identifier: GPL-3.0-or-later
// The users of two blank workspaces set up a signed exchange, and send a large file in fragments.
#include "engine/api/as4_service.h"
#include "tests/stories/counting_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRandomGenerator>

namespace tst_exchange_over_as4 {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// A workspace with its window.
struct Side
{
    explicit Side(const QString &partyId)
        : party(partyId), certificateFile(workspace.file(party + u".pem"_s, {}))
    {
        QFile::remove(certificateFile);
    }
    QString folder(const QString &name)
    {
        return workspace.engine().services().dataDir + u'/' + name;
    }
    QString newestTransfer() const { return user.table("as4Transfers").section(u'\n', 0, 0); }

    Workspace workspace;
    CountingUser user{workspace.engine()};
    const QString party;
    const QString certificateFile;
    QString url;
};

QByteArray digestOf(const QString &path)
{
    QFile file(path);
    QCryptographicHash hash(QCryptographicHash::Md5);
    return file.open(QIODevice::ReadOnly) && hash.addData(&file) ? hash.result() : QByteArray();
}

class TestExchangeOverAs4 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_hospital = std::make_unique<Side>(u"hospital"_s);
        m_archive = std::make_unique<Side>(u"archive"_s);
    }
    void cleanupTestCase()
    {
        m_archive.reset();
        m_hospital.reset();
    }

    void pushes()
    {
        describeOwnSide(*m_hospital, {});
        describeOwnSide(*m_archive, u"We receive, by push"_s);
        describePartner(*m_archive, *m_hospital);
        describePartner(*m_hospital, *m_archive);
        QVERIFY(!QTest::currentTestFailed());
        CountingUser &sender = m_hospital->user;
        QVERIFY(sender.follow(u"New sending channel…"_s) && sender.submit());
        QVERIFY(sender.go({u"Transfers"_s}) && m_archive->user.go({u"Transfers"_s}));
        constexpr int copyingTheFile = 1;
        const int actions = sender.actions() + m_archive->user.actions() + copyingTheFile;
        qInfo("Actions: %d", actions);
        QVERIFY(actions <= 70);

        const QByteArray sent = send(u"first.bin"_s);
        expectArrival(u"1-first.bin"_s, sent);
        QTRY_VERIFY_WITH_TIMEOUT(
            sender.table("as4Events").contains(u"Signature verified. Digests match"),
            pollTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_archive->user.table("as4Events").count(u"Signature verified"_s),
                                  3, pollTimeoutMs);
        sender.keepScreen("as4-3-transfer");
    }

    void pulls()
    {
        change(*m_hospital, "direction", u"We send, the partner pulls"_s);
        change(*m_archive, "direction", u"We receive, by pull"_s);
        const QByteArray sent = send(u"second.bin"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_hospital->newestTransfer().contains(u"Waiting for pull"),
                                 pollTimeoutMs);
        QVERIFY(m_archive->user.push("tool.as4.retryNow"));
        expectArrival(u"2-second.bin"_s, sent);
        change(*m_hospital, "direction", u"We send, by push"_s);
        change(*m_archive, "direction", u"We receive, by push"_s);
    }

    void aMistakeLeadsToTheProfile()
    {
        CountingUser &user = m_hospital->user;
        QVERIFY(user.go({u"Exchange profiles"_s}) && user.push("tool.as4.editProfile"));
        QVERIFY(user.fill("partner.id", u"archiv"_s) && user.submit());
        QVERIFY(user.follow(u"Send test message"_s));
        QTRY_VERIFY_WITH_TIMEOUT(user.label("as4Advice").contains(u"Compare the party IDs"),
                                 pollTimeoutMs);
        user.keepScreen("as4-4-mistake");
        QVERIFY(user.follow(u"Edit the profile"_s));
        QVERIFY(user.fill("partner.id", u"archive"_s) && user.submit());
        QVERIFY(user.follow(u"Send test message"_s));
        QTRY_VERIFY_WITH_TIMEOUT(m_hospital->newestTransfer().contains(u"Acknowledged"),
                                 pollTimeoutMs);
    }

    void theReceiverSeesWhatDiffers_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("wrong");
        QTest::addColumn<QString>("right");
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("advice");
        const QString correct = u"Correct the profile"_s;
        QTest::newRow("party")
            << "own.id" << "archiv" << "archive"
            << R"(party ID of the receiver is "archive" in the message, but "archiv" in the profile)"
            << correct;
        QTest::newRow("action") << "message.action" << "store" << "Store"
                                << R"(action is "Store" in the message, but "store" in the profile)"
                                << correct;
        QTest::newRow("direction") << "direction" << "We receive, by pull" << "We receive, by push"
                                   << "the profile's direction is to receive by pull" << correct;
        QTest::newRow("certificate") << "partner.certificates" << "archive" << "hospital"
                                     << "EBMS:0101" << "the certificate under Partner";
        QTest::newRow("receipt URL")
            << "http.url" << "http://127.0.0.1:1/as4" << m_hospital->url << "EBMS:0005"
            << "its receipt has not reached the partner. Check the partner's URL";
    }
    void theReceiverSeesWhatDiffers()
    {
        QFETCH(QString, field);
        QFETCH(QString, wrong);
        QFETCH(QString, right);
        QFETCH(QString, error);
        QFETCH(QString, advice);
        CountingUser &user = m_archive->user;
        QVERIFY(user.go({u"Exchange profiles"_s}) && user.push("tool.as4.editProfile"));
        QVERIFY(enter(user, field, wrong));
        if (field == u"partner.certificates")
            VERIFY_CONTAINS(user.label("partner.certificates.note"), u"our own certificate");
        QVERIFY(user.submit() && user.see("as4Profile") && user.go({u"Transfers"_s}));

        const QString name = field + u".txt"_s;
        QFile::rename(m_hospital->workspace.file(name, "text"),
                      m_hospital->folder(u"in/send-images/"_s + name));
        QTRY_VERIFY_WITH_TIMEOUT(user.table("as4Transfers").contains(error), pollTimeoutMs);
        auto *list = user.see<QAbstractItemView>("as4Transfers");
        const QString rows = user.table("as4Transfers");
        QVERIFY(user.clickItem(
            list, list->model()->index(int(rows.first(rows.indexOf(error)).count(u'\n')), 0)));
        QTRY_VERIFY_WITH_TIMEOUT(user.label("as4Advice").contains(advice), pollTimeoutMs);
        if (field == u"http.url")
            QTRY_VERIFY_WITH_TIMEOUT(user.label("as4Legend").contains(u"Next attempt"),
                                     pollTimeoutMs);
        user.keepScreen(qPrintable(u"as4-5-"_s + field));
        QVERIFY(user.follow(u"Edit the profile"_s) && enter(user, field, right) && user.submit());
        QVERIFY(user.see("as4Profile") && user.go({u"Transfers"_s}));
        if (field == u"http.url") {
            QVERIFY(user.push("tool.as4.retryNow"));
            QTRY_VERIFY_WITH_TIMEOUT(m_hospital->newestTransfer().contains(u"Acknowledged"),
                                     pollTimeoutMs);
        }
    }

    void aPullFromTheWrongUrlIsListed()
    {
        CountingUser &user = m_archive->user;
        QTRY_VERIFY_WITH_TIMEOUT(m_archive->newestTransfer().endsWith(u'|'), pollTimeoutMs);
        QVERIFY(user.go({u"Exchange profiles"_s}) && user.push("tool.as4.editProfile"));
        QVERIFY(user.pick("direction", u"We receive, by pull"_s)
                && user.fill("http.url", u"http://127.0.0.1:1/as4"_s));
        QVERIFY(user.submit() && user.see("as4Profile") && user.go({u"Transfers"_s}));
        QVERIFY(user.push("tool.as4.retryNow"));
        QTRY_VERIFY_WITH_TIMEOUT(m_archive->newestTransfer().contains(u"EBMS:0005"), pollTimeoutMs);
        auto *list = user.see<QAbstractItemView>("as4Transfers");
        QVERIFY(user.clickItem(list, list->model()->index(0, 0)));
        QTRY_VERIFY_WITH_TIMEOUT(user.label("as4Advice").contains(u"A pull request failed"),
                                 pollTimeoutMs);
        user.keepScreen("as4-6-pull");
    }

    void editingASharedPolicyMakesACopy()
    {
        CountingUser &user = m_hospital->user;
        QVERIFY(user.go({u"Exchange profiles"_s}) && user.push("tool.as4.newProfile")
                && user.push("policy.edit"));
        auto *dialog = qobject_cast<QDialog *>(QApplication::activeModalWidget());
        QCOMPARE(dialog->windowTitle(), u"New conformance policy"_s);
        dialog->done(QDialog::Rejected);
    }

private:
    static bool enter(CountingUser &user, const QString &field, const QString &value)
    {
        const QByteArray name = field.toLatin1();
        return user.see(name)->inherits("QComboBox") ? user.pick(name, value)
                                                     : user.fill(name, value);
    }

    // Leaves the form open, because it still needs the partner's certificate and URL.
    static void describeOwnSide(Side &side, const QString &direction)
    {
        CountingUser &user = side.user;
        QVERIFY(user.push("rail.as4") && user.push("emptyStateButton"));
        QVERIFY(user.fill("name", u"Images"_s)
                && user.pick("policy", u"Encrypted, split and join"_s));
        QVERIFY(direction.isEmpty() || user.pick("direction", direction));
        user.keepScreen("as4-1-new-profile");
        QVERIFY(user.fill("own.id", side.party));
        QVERIFY(user.push("own.certificates.new") && user.submit());
        QVERIFY(user.pushForFile("own.certificates.export", side.certificateFile));
        QVERIFY(user.push("channel.new") && user.submit());
        QTRY_VERIFY_WITH_TIMEOUT(user.label("channel.note").contains(u"there. Its URL is\n"),
                                 pollTimeoutMs);
        side.url = user.label("channel.note").section(u'\n', -1);
        QVERIFY(user.fill("message.service", u"urn:example:imaging"_s)
                && user.fill("message.action", u"Store"_s));
    }

    static void describePartner(Side &side, const Side &partner)
    {
        CountingUser &user = side.user;
        QVERIFY(user.fill("partner.id", partner.party) && user.fill("http.url", partner.url));
        user.keepScreen("as4-2-profile");
        QVERIFY(user.pushForFile("partner.certificates.import", partner.certificateFile)
                && user.submit());
        QVERIFY(user.submit() && user.see("as4Profile"));
    }

    static void change(Side &side, const char *field, const QString &choice)
    {
        CountingUser &user = side.user;
        QVERIFY(user.go({u"Exchange profiles"_s}) && user.push("tool.as4.editProfile"));
        QVERIFY(user.pick(field, choice) && user.submit() && user.see("as4Profile"));
        QVERIFY(user.go({u"Transfers"_s}));
    }

    // Moves 120 MB into the folder of the sending channel, and returns their digest.
    QByteArray send(const QString &name)
    {
        QByteArray content(120 << 20, Qt::Uninitialized);
        QRandomGenerator(quint32(name.size()))
            .fillRange(reinterpret_cast<quint32 *>(content.data()), content.size() / 4);
        const QString path = m_hospital->workspace.file(name, content);
        const QByteArray digest = digestOf(path);
        QFile::rename(path, m_hospital->folder(u"in/send-images/"_s + name));
        return digest;
    }

    void expectArrival(const QString &name, const QByteArray &digest)
    {
        const auto file = [&] {
            return QDir(m_archive->folder(u"out/as4-listener"_s), u"*-"_s + name)
                .entryInfoList()
                .value(0);
        };
        QTRY_COMPARE_WITH_TIMEOUT(file().size(), 120 << 20, pollTimeoutMs);
        QCOMPARE(digestOf(file().filePath()), digest);
        QTRY_VERIFY_WITH_TIMEOUT(m_hospital->newestTransfer().contains(u"Acknowledged|3 / 3"),
                                 pollTimeoutMs);
    }

    std::unique_ptr<Side> m_hospital;
    std::unique_ptr<Side> m_archive;
};

MILLRACE_GUI_TEST(TestExchangeOverAs4)

} // namespace tst_exchange_over_as4

#include "tst_exchange_over_as4.moc"
