// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the AS4 page with a fake service.
#include "engine/model/settings/as4_configuration.h"
#include "tests/support/test_main.h"
#include "tests/ui/admin_page_driver.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/messaging/as4/fake_as4_service.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/messaging/as4/as4_page.h"
#include "ui/messaging/as4/as4_text.h"
#include "ui/messaging/as4/configuration_tabs.h"
#include "ui/messaging/as4/fragment_map.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTextDocumentFragment>
#include <QTimer>
#include <QTranslator>

namespace tst_as4_page {

using namespace millrace;
using namespace millrace::ui;
using namespace millrace::ui::test;
using as4::FragmentState;
using as4::TransferState;

constexpr Timestamp noon = 1'800'014'400'000;
const QByteArray patientEnvelope =
    "<S:Envelope xmlns:S='urn:s' xmlns:eb='urn:eb'><S:Header><eb:MessageId>m-2</eb:MessageId>"
    "<eb:ConversationId>Lovelace</eb:ConversationId><eb:PartInfo href='cid:Lovelace.pdf'/>"
    "<eb:Property name='patient'><![CDATA[Lovelace]]></eb:Property><!-- Lovelace --></S:Header>"
    "<S:Body><Action name='Lovelace'>Lovelace</Action></S:Body></S:Envelope>";

class tst_As4Page : public QObject, AdminPageDriver
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_workspace = std::make_unique<PageSurroundings>();
        m_theme = std::make_unique<Theme>(*qApp);
        const EngineServices &services = m_workspace->engine().services();
        QVERIFY(await(services.configuration.createCertificate(u"ours"_s, {u"localhost"_s})));
    }
    void init();
    void cleanup() { m_page.reset(); }

    void filtersAndPages()
    {
        open();
        QCOMPARE(column("as4Transfers", 4), (QStringList{u"1 / 3"_s, u"3 / 3"_s, u"1 / ?"_s}));
        field<QComboBox>("Direction")->setCurrentText(u"Outbound"_s);
        field<QComboBox>("State")->setCurrentText(u"Failed"_s);
        field<QComboBox>("Profile")->setCurrentText(u"to lab"_s);
        settle();
        QCOMPARE(column("as4Transfers", 2), QStringList{u"m-2"_s});

        const as4::TransferDetail failed = m_service.details[1];
        m_service.details.clear();
        for (as4::TransferId id = 203; id > 0; --id)
            m_service.details.emplace_back(failed).transfer.id = id;
        poll();
        QCOMPARE(column("as4Transfers", 2).size(), 200);
        click("Older transfers");
        QCOMPARE(column("as4Transfers", 2).size(), 3);
        click("Newer transfers");
        QCOMPARE(column("as4Transfers", 2).size(), 200);
    }

    void resubmitsAllFailedTransfersAfterAsking()
    {
        open();
        run("resubmitFailed");
        QCOMPARE(m_service.calls, QStringList());
        choose("Resubmit all");
        QCOMPARE(m_service.calls, QStringList{u"resubmitFailed "_s});
    }

    void sendsATestMessage()
    {
        open();
        show(u"profiles"_s);
        run("testProfile");
        QCOMPARE(m_service.calls, QStringList{u"sendTest to lab"_s});
    }

    void changesTheTransferThatWasAskedAbout()
    {
        open();
        run("resubmit");
        run("removeTransfer");
        QVERIFY(!bar()->isVisible());
        run("cancel");
        select("as4Transfers", 1);
        QCOMPARE(m_service.calls, QStringList());
        choose("Cancel transfer");
        run("cancel");
        QVERIFY(!bar()->isVisible());
        for (const char *how : {"Same message ID", "New message ID"}) {
            run("resubmit");
            choose(how);
        }
        run("retryNow");
        m_service.refusal = Error{ErrorCode::Io, u"The disk is full."_s};
        run("removeTransfer");
        choose("Remove");
        QCOMPARE(m_service.calls.join(u','),
                 u"cancel 3,resubmit 2 same,resubmit 2 new,retryNow,remove 2"_s);
        QVERIFY(bar()->text().contains(u"The disk is full."_s));
    }

    void readsEnvelopesOnRequestAndMasksThem()
    {
        open();
        select("as4Transfers", 1);
        QVERIFY(find<QLabel>("as4Facts")->text().contains(u"c0ffee"_s));
        QCOMPARE(m_service.calls, QStringList());
        QTest::keyClick(m_page->findChild<FragmentMap *>(), Qt::Key_Return);
        run("showReceipt");
        poll();
        QCOMPARE(m_service.calls.join(u','), u"envelope 2 11,envelope 2 13"_s);
        const auto all = [this] {
            return shownText() + column("as4Transfers", 7).join(u' ')
                + column("as4Events", 4).join(u' ') + find<ErrorLine>("as4Error")->text();
        };
        QVERIFY(shownText().contains(u"Lovelace"_s));
        setMasking(Masking::On);
        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        settle();
        QVERIFY2(!all().contains(u"Lovelace"_s), qPrintable(all()));
        QVERIFY(shownText().contains(u">m-2<"_s));
        QVERIFY(find<ErrorLine>("as4Error")->text().startsWith(u"EBMS:0302"_s));
        select("as4Transfers", 0);
        QVERIFY(!shownText().contains(u"m-2"_s));
        for (qsizetype size = 0; size < patientEnvelope.size(); ++size)
            QVERIFY(!As4Text::maskedEnvelope(patientEnvelope.left(size)).contains("Lov"));
        QVERIFY(!As4Text::maskedEnvelope("Lovelace").contains("Lov"));
    }

    void followsTheTimelineUntilTheUserScrolls()
    {
        open();
        QScrollBar *scroll = find<RowTable>("as4Events")->verticalScrollBar();
        const auto addEvents = [this] {
            std::vector<as4::Event> &events = m_service.details[0].events;
            for (int count = 0; count < 50; ++count)
                events.push_back({std::ssize(events) + 1, noon, u"FRAGMENT_SENT"_s});
            poll();
        };
        addEvents();
        m_service.details[0].transfer.error = u"Takes space from the timeline."_s;
        addEvents();
        QVERIFY(scroll->value() > 80);
        QCOMPARE(scroll->value(), scroll->maximum());
        scroll->triggerAction(QScrollBar::SliderToMinimum);
        addEvents();
        QCOMPARE(scroll->value(), 0);
    }

    void savesTheExactReceiptAndExportsTheSource()
    {
        open();
        select("as4Transfers", 1);
        setMasking(Masking::On);
        const auto unmask = qScopeGuard([] { setMasking(Masking::Off); });
        settle();
        QFile file(m_workspace->file(u"receipt.xml"_s, {}));
        QVERIFY(file.remove());
        runWithFile("saveReceipt", file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), patientEnvelope);
        runWithFile("exportSource", file.fileName() + u".mime"_s);
        QCOMPARE(m_service.calls.last(), u"export 2 %1.mime"_s.arg(file.fileName()));
    }

    void reachesEachFragment_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {1, 40, 10'000})
            QTest::addRow("%d", count) << count;
    }
    void reachesEachFragment()
    {
        QFETCH(int, count);
        std::vector<FragmentState> &fragments = m_service.details[0].fragments;
        fragments.assign(size_t(count), FragmentState::Sent);
        fragments.back() = FragmentState::InTransit;
        open();
        auto *map = m_page->findChild<FragmentMap *>();
        QVERIFY(map->height() < m_page->height() / 4);
        QTest::keyClick(map, Qt::Key_Space);
        QCOMPARE(map->current(), count);
        QVERIFY(map->viewport()->rect().contains(map->cellRect(count)));
        QVERIFY(map->accessibleDescription().contains(u": In transit."_s));
        const QSignalSpy activated(map, &FragmentMap::activated);
        const int other = std::max(1, count - 7);
        QTest::mouseClick(map->viewport(), Qt::LeftButton, {}, map->cellRect(other).center());
        QCOMPARE(activated.value(0).value(0).toInt(), other);
    }

    void tellsFragmentStatesApartWithoutColor()
    {
        using enum FragmentState;
        for (const int count : {4, 10'000}) {
            FragmentMap map(nullptr);
            map.resize(700, 100);
            std::vector<FragmentState> fragments{Missing, Ready, InTransit, Sent};
            fragments.resize(size_t(count));
            map.setFragments(fragments);
            map.show();
            const QImage image = map.viewport()->grab().toImage();
            QSet<QByteArray> shapes;
            for (int number = 1; number <= 4; ++number) {
                const QImage cell = image.copy(map.cellRect(number));
                QByteArray shape;
                for (int at = 0; at < cell.width() * cell.height(); ++at) {
                    const QColor color = cell.pixelColor(at % cell.width(), at / cell.width());
                    shape += contrast(color, image.pixelColor(0, 0)) > 2 ? '#' : ' ';
                }
                shapes << shape;
            }
            QCOMPARE(shapes.size(), 4);
        }
    }

    void refusesSynchronousReceiptsWithSplitting()
    {
        open(u"policies"_s);
        run("newPolicy");
        QCOMPARE(problem("name"), QString());
        find<QCheckBox>("fileSize.splitJoin")->setChecked(true);
        QVERIFY(problem("fileSize.splitJoin").contains(u"synchronous receipts, because"_s));
        m_page->findChild<QTabWidget *>()->setCurrentIndex(4);
        settle();
        QCOMPARE(layoutFlaws(*dialog(), LayoutCheck::Labels).join(u'\n'), QString());
        find<QLineEdit>("name")->setText(u"plain"_s);
        submit();
        QVERIFY(problem("name").contains(u"already in use"_s));
        find<QLineEdit>("name")->setText(u"large"_s);
        submit();
        QVERIFY(find<ErrorLine>("receipts.reply.problem")->isVisible());
        find<QComboBox>("receipts.reply")->setCurrentText(u"Callback"_s);
        QCOMPARE(problem("fileSize.splitJoin"), QString());
        find<QLineEdit>("fileSize.fragmentSize")->setText(u"50 KB"_s);
        submit();
        QVERIFY(problem("fileSize.fragmentSize").contains(u"at least 64 KB"_s));
        QCOMPARE(m_service.calls, QStringList());
        find<QLineEdit>("fileSize.fragmentSize")->setText(u"50 GB"_s);
        submit();
        as4::Policy expected{u"large"_s};
        expected.receipts.reply = as4::ReplyPattern::Callback;
        expected.fileSize.splits = true;
        expected.fileSize.fragmentSize = qint64(50) << 30;
        QCOMPARE(m_service.saved.policies, std::vector{expected});
    }

    void savesUneditedItemsUnchanged()
    {
        m_service.stored.policies[0].fileSize.maxMessageSize = 1'000'001;
        m_service.stored.settings.spoolQuota = 3 << 10;
        as4::Profile &profile = m_service.stored.profiles[0];
        profile.partnerCertificates = QStringList{u"gone"_s, u"ours"_s, u"next"_s};
        profile.channel = u"does not apply"_s;
        profile.pullUser = u"lab"_s;
        open(u"policies"_s);
        run("editPolicy");
        submit();
        QCOMPARE(m_service.saved.policies, m_service.stored.policies);
        show(u"profiles"_s);
        run("editProfile");
        submit();
        QCOMPARE(m_service.saved.profiles, m_service.stored.profiles);
        show(u"as4Settings"_s);
        dialog()->markEdited();
        submit();
        QCOMPARE(m_service.saved.settings, m_service.stored.settings);
    }

    void hidesProfileFieldsThatDoNotApply()
    {
        open(u"profiles"_s);
        run("duplicateProfile");
        QVERIFY(find<QWidget>("pull.user")->isHidden() && find<QWidget>("channel")->isHidden());
        QCOMPARE(find<QComboBox>("own.certificates")->currentText(), u"ours"_s);
        find<QLineEdit>("name")->setText(u"copy"_s);
        find<QComboBox>("direction")->setCurrentText(u"We send, the partner pulls"_s);
        QVERIFY(!find<QWidget>("pull.user")->isHidden());
        find<QLineEdit>("pull.user")->setText(u"lab"_s);
        submit();
        QCOMPARE(problem("channel"), u"A value is required."_s);
        find<QComboBox>("direction")->setCurrentText(u"We send, by push"_s);
        submit();
        as4::Profile expected = m_service.stored.profiles[0];
        expected.name = u"copy"_s;
        QCOMPARE(m_service.saved.profiles, std::vector{expected});
    }

    void namesAllThatIsMissingAndStoresAStartingPolicy()
    {
        m_service.stored = {};
        open(u"profiles"_s);
        QCOMPARE(emptyStates(), QStringList{u"No exchange profiles yet"_s});
        run("newProfile");
        find<QComboBox>("policy")->setCurrentText(u"Encrypted, split and join"_s);
        const auto missing = [this] {
            return QTextDocumentFragment::fromHtml(find<QLabel>("formMissing")->text())
                .toPlainText()
                .simplified();
        };
        QCOMPARE(
            missing(),
            u"Still needed: a name, our party ID, our certificate, a listening channel, "
            "the partner's party ID, the partner's certificate, the partner's URL, the service, the action"_s);
        submit();
        for (const char *path :
             {"name", "own.certificates", "channel", "http.url", "message.action"})
            QCOMPARE(problem(path), u"A value is required."_s);

        find<QComboBox>("policy")->setCurrentText(u"Signed"_s);
        for (const char *path :
             {"name", "own.id", "partner.id", "message.service", "message.action"})
            find<QLineEdit>(path)->setText(u"x"_s);
        for (const char *path : {"own.certificates", "partner.certificates"})
            find<QComboBox>(path)->setCurrentText(u"ours"_s);
        QCOMPARE(missing(), u"Still needed: the partner's URL"_s);
        QTest::keyClick(find<QLineEdit>("name"), Qt::Key_Escape);
        show(u"transfers"_s);
        show(u"profiles"_s);
        find<QLineEdit>("http.url")->setText(u"http://lab.test/as4"_s);
        submit();
        QCOMPARE(m_service.saved.profiles.at(0).policy, u"Signed"_s);
        QCOMPARE(
            m_service.saved.policies,
            (std::vector<as4::Policy>{{.name = u"Signed"_s, .security = {.encrypts = false}}}));
    }

    void importsWhatItExportedAfterAsking()
    {
        open(u"profiles"_s);
        const QString path = m_workspace->file(u"as4.json"_s, "{\"policy\": 1}");
        auto *tab = m_page->findChild<ProfilesTab *>();
        tab->importFrom(path);
        settle();
        QCOMPARE(bar()->kind(), MessageBar::Kind::Error);
        tab->exportTo(path);
        settle();
        const as4::Configuration exported = m_service.stored;
        m_service.stored.profiles[0].url = u"https://other.test"_s;
        poll();
        tab->importFrom(path);
        settle();
        QVERIFY(bar()->text().contains(u"This changes to lab."_s));
        QCOMPARE(m_service.calls, QStringList());
        choose("Import");
        QCOMPARE(m_service.saved, exported);
        run("removeProfile");
        choose("Remove");
        QCOMPARE(m_service.calls.join(u','), u"save,saveSettings,removeProfile to lab"_s);
    }

    void fitsHalfAWindowAndNamesItsControls_data()
    {
        QTest::addColumn<QString>("language");
        QTest::newRow("English") << u"en"_s;
        QTest::newRow("German") << u"de"_s;
    }
    void fitsHalfAWindowAndNamesItsControls()
    {
        QFETCH(QString, language);
        QTranslator translator;
        QVERIFY(translator.load(u":/translations/millrace_"_s + language));
        QCoreApplication::installTranslator(&translator);
        open();
        m_page->resize(720, 480);
        select("as4Transfers", 1);
        run("resubmit");
        for (const QString &tab :
             {u"transfers"_s, u"policies"_s, u"as4Settings"_s, u"profiles"_s}) {
            show(tab);
            QCOMPARE(m_page->size(), QSize(720, 480));
            QCOMPARE(layoutFlaws(*m_page, LayoutCheck::Labels), QStringList());
            QCOMPARE(unnamedControls(), QByteArrayList());
        }
        run("newProfile");
        find<QAbstractButton>("formMore")->click();
        settle();
        QCOMPARE(layoutFlaws(*m_page, LayoutCheck::Labels), QStringList());
        QCOMPARE(unnamedControls(), QByteArrayList());
    }

private:
    void open(const QString &tab = {})
    {
        m_page = std::make_unique<As4Page>(m_service, m_workspace->parts());
        m_page->resize(1040, 560);
        m_page->show();
        show(tab);
        settle(); // The details are read after the list.
    }
    void click(const char *text)
    {
        for (QAbstractButton *button : m_page->findChildren<QAbstractButton *>()) {
            if (button->isVisible() && button->text() == QLatin1String(text))
                button->click();
        }
        settle();
    }
    void runWithFile(const char *command, const QString &path)
    {
        QTimer::singleShot(0, m_page.get(), [this, path] {
            auto *chooser = m_page->findChild<QFileDialog *>();
            chooser->findChild<QLineEdit *>(u"fileNameEdit"_s)->setText(path);
            static_cast<QDialog *>(chooser)->accept();
        });
        run(command);
    }
    QString problem(const char *path) const { return find<QWidget>(path)->accessibleDescription(); }

    std::unique_ptr<PageSurroundings> m_workspace;
    std::unique_ptr<Theme> m_theme;
    FakeAs4Service m_service;
};

void tst_As4Page::init()
{
    using enum FragmentState;
    m_service = {};
    m_service.anyEnvelope = patientEnvelope;
    m_service.stored.policies = {{u"plain"_s}};
    m_service.stored.profiles = {{.name = u"to lab"_s,
                                  .policy = u"plain"_s,
                                  .own = {u"ward"_s, {}, u"Sender"_s},
                                  .partner = {u"lab"_s, {}, u"Receiver"_s},
                                  .service = u"urn:orders"_s,
                                  .action = u"Order"_s,
                                  .ownCertificates = {u"ours"_s},
                                  .partnerCertificates = {u"ours"_s},
                                  .url = u"https://lab.test/as4"_s}};
    const auto outbound = [](as4::TransferId id, TransferState state, qint64 done) {
        return as4::Transfer{.id = id,
                             .state = state,
                             .profile = u"to lab"_s,
                             .messageId = u"m-%1"_s.arg(id),
                             .size = 3 << 20,
                             .fragmentCount = 3,
                             .fragmentsDone = done,
                             .created = noon};
    };
    const QString error = u"EBMS:0302 Lovelace is unknown"_s;
    m_service.details = {{outbound(3, TransferState::Sending, 1), {}, {Sent, InTransit, Ready}},
                         {outbound(2, TransferState::Failed, 3),
                          {},
                          {Sent, Sent, Sent},
                          {{11, noon, u"FRAGMENT_SENT"_s, 1, {}, false, true},
                           {12, noon, u"PURGED"_s, 1},
                           {13, noon, u"RECEIPT_INVALID"_s, 0, error, true, true}},
                          "c0ffee",
                          13,
                          true},
                         {{.id = 1,
                           .direction = as4::Direction::Inbound,
                           .state = TransferState::Receiving,
                           .fragmentsDone = 1},
                          {},
                          {Missing, Received}}};
    m_service.details[1].transfer.error = error;
}

MILLRACE_GUI_TEST(tst_As4Page)

} // namespace tst_as4_page

#include "tst_as4_page.moc"
