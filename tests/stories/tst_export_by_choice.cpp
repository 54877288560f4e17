// SPDX-License-Identifier: GPL-3.0-or-later
// Plants a password, a token and a patient, runs every export that the pages offer with its
// defaults, and searches the files. Then it makes each choice.
#include "engine/api/broker_service.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/test_main.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/targets.h"
#include "ui/common/core/command_registry.h"
#include "ui/editor/preview/sample_menu.h"
#include "ui/editor/steps/template_commands.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/pages.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QDirIterator>
#include <QFileDialog>
#include <QLineEdit>

#include <QDialog>
#include <QTreeWidget>

namespace tst_export_by_choice {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr const char *password = "Qz7password";
constexpr const char *token = "Qz7token";
constexpr const char *patient = "Qzpatient";

class tst_ExportByChoice : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<Workspace>();
        m_folder = std::make_unique<QTemporaryDir>();
        m_filesChosen = 0;
        m_questions.clear();
        plant();
        m_user = std::make_unique<SimulatedUser>(m_workspace->engine());
        m_user->window()->resize(askedSize({1280, 720}));
        qApp->installEventFilter(this);
    }

    void cleanup()
    {
        qApp->removeEventFilter(this);
        m_user.reset();
        m_workspace.reset();
    }

    void defaultsWriteNoSecret()
    {
        std::vector<NavigationTarget> targets{{PageId::Channel, m_id, ConnectorPlace{1}},
                                              {PageId::Steps, m_id},
                                              {PageId::Dashboard, {}, ItemPlace{m_id}}};
        for (const PageType &type : pageTypes()) {
            const bool needsChannel = type.id == PageId::Channel || type.id == PageId::Steps
                || type.id == PageId::ConnectorText || type.id == PageId::Trace
                || type.id == PageId::Compare;
            if (!needsChannel && type.id != PageId::Messages)
                targets.push_back({type.id});
        }
        for (const NavigationTarget &target : targets) {
            m_user->window()->navigateTo(target);
            QVERIFY(waitForIdle());
            runExportsOfPage();
        }
        exportChannel();
        takeDefaultAnswer();
        QCOMPARE(marksInFiles(), QStringList());
        // The channel, its connector, the workspace and the configuration map.
        QVERIFY2(m_questions.count(u"secretsQuestion"_s) >= 4, qPrintable(m_questions.join(u' ')));
        QVERIFY(m_questions.contains(u"backupKeyQuestion"_s));
        QVERIFY(!QDir(m_folder->path()).isEmpty());

        // The user asks for messages here, but not for their credentials.
        m_user->window()->navigateTo(targetForMessage(m_id, 1));
        QVERIFY(waitForIdle());
        auto *exportList = m_user->window()->findChild<QAction *>(u"messages.exportList"_s);
        QVERIFY(exportList);
        exportList->trigger();
        QVERIFY(waitForIdle());
        QCOMPARE(marksInFiles(), QStringList(QLatin1String(patient)));
    }

    void passwordsFollowTheAnswer()
    {
        exportChannel();
        keepQuestion("secretsQuestion");
        QVERIFY(m_user->click("withoutSecrets"));
        QVERIFY(waitForIdle());
        QVERIFY(exported().contains("__SECRET__"));
        QCOMPARE(marksInFiles(), QStringList());

        exportChannel();
        QVERIFY(m_user->click("withSecrets"));
        QVERIFY(waitForIdle());
        QCOMPARE(marksInFiles(), QStringList(QLatin1String(password)));
    }

    void theKeyInBackupsIsAskedOnce()
    {
        m_user->window()->navigateTo({PageId::Settings, {}, ItemPlace{u"section.backup"_s}});
        QCOMPARE(m_user->see<QComboBox>("backupKey")->currentIndex(), -1);
        QVERIFY(m_user->click("backUp"));
        keepQuestion("backupKeyQuestion");
        QVERIFY(m_user->click("withoutKey"));
        QTRY_VERIFY_WITH_TIMEOUT(exported().contains("millrace-backup.db"), pollTimeoutMs);
        QVERIFY(!exported().contains(keyText()));
        QCOMPARE(m_user->see<QComboBox>("backupKey")->currentText(), u"Left out"_s);
        m_user->keepScreen("secrets-backup");

        QVERIFY(QDir(m_folder->path()).removeRecursively() && QDir().mkdir(m_folder->path()));
        QVERIFY(m_user->choose("backupKey", u"Included"_s) && m_user->click("backUp"));
        QTRY_VERIFY_WITH_TIMEOUT(exported().contains(keyText()), pollTimeoutMs);
    }

    void aTestThatKeepsThePatientAsks()
    {
        QVERIFY(await(services().messages.send(
            m_id,
            {admission(patient) + "NTE|1||Her neighbour called\r", ContentForm::Text, {}, {}})));
        m_user->window()->navigateTo(targetForMessage(m_id, 2));
        QVERIFY(waitForIdle());
        m_user->press(Qt::Key_T, Qt::ControlModifier);
        QVERIFY(m_user->click("testSave"));
        keepQuestion("patientDataQuestion");
        takeDefaultAnswer();
        QVERIFY(await(services().tests.tests(m_id))->empty());

        QVERIFY(m_user->click("testSave") && m_user->click("keepPatientData"));
        QTRY_VERIFY_WITH_TIMEOUT(!m_user->find("testDialog"), pollTimeoutMs);
        const QByteArray input = await(services().tests.tests(m_id))->at(0).input;
        QVERIFY(input.contains("neighbour") && !input.contains(patient));
    }

    void aStoredMessageBecomesATemplateByChoice()
    {
        m_user->window()->navigateTo({PageId::Steps, m_id});
        QVERIFY(waitForIdle());
        const auto hasMenu = [](const TemplateCommands *each) { return each->templateMenu(); };
        const auto sides = m_user->page()->findChildren<TemplateCommands *>();
        QVERIFY(std::ranges::any_of(sides, hasMenu));
        TemplateCommands *outbound = *std::ranges::find_if(sides, hasMenu);
        for (const char *answer : {"deidentify", "keepPatientData"}) {
            Q_EMIT outbound->templateMenu()->messageChosen(1);
            keepQuestion("patientDataQuestion", "templateQuestion");
            QVERIFY(!outbound->content().contains(patient));
            QVERIFY(m_user->click(answer) && waitForIdle());
            const auto *values = m_user->see<QTreeWidget>("templateValues");
            QVERIFY(values);
            m_user->keepScreen("secrets-template-values");
            for (int row = 0; row < values->topLevelItemCount(); ++row)
                values->topLevelItem(row)->setCheckState(0, Qt::Checked);
            qobject_cast<QDialog *>(values->window())->accept();
            QVERIFY(waitForIdle());
            QVERIFY(outbound->content().contains("PID|"));
        }
        QVERIFY(outbound->content().contains(patient));
    }

    void aMissedPortCanStayClosed()
    {
        QVERIFY(await(services().broker.goOnline(0)));
        m_user->window()->navigateTo({PageId::Broker, {}, TabPlace{AdminTabId::BrokerSettings}});
        QTRY_VERIFY_WITH_TIMEOUT(m_user->find("keepPortClosed"), pollTimeoutMs);
        m_user->keepScreen("secrets-broker");
        QVERIFY(m_user->click("keepPortClosed"));
        QVERIFY(waitForIdle());
        const broker::Status status = *await(services().broker.status());
        QCOMPARE(QString(status.problem + status.url), QString());
    }

private:
    EngineServices services() const { return m_workspace->engine().services(); }

    void plant()
    {
        PropertyTree document = previewChannel({scriptStep("Count", "var a = 1;")});
        PropertyTree &destination = *connectorElement(document, 1);
        destination.set("enabled", "false"); // A setting that is unknown would prevent deploying.
        destination.set("properties/password", password);
        m_id = savePreviewChannel(m_workspace->engine(), document);
        QVERIFY(await(services().configuration.saveConfigurationMap(
            {{u"labToken"_s, QLatin1String(token), {}}}, Unconditional())));
        QVERIFY(await(services().deployment.apply(ChannelAction::Deploy, m_id)));
        RawMessage message{admission(patient), ContentForm::Text, {}, {}};
        message.sourceMap.insert(u"Authorization"_s, Value(QString(QLatin1String(token))));
        QVERIFY(await(services().messages.send(m_id, message)));
    }

    bool eventFilter(QObject *receiver, QEvent *event) override
    {
        auto *dialog = event->type() == QEvent::Show ? qobject_cast<QFileDialog *>(receiver)
                                                     : nullptr;
        if (dialog)
            QMetaObject::invokeMethod(
                dialog, [this, dialog] { answer(dialog); }, Qt::QueuedConnection);
        return false;
    }

    void answer(QFileDialog *dialog)
    {
        const bool wantsFolder = dialog->fileMode() == QFileDialog::Directory;
        dialog->findChild<QLineEdit *>(u"fileNameEdit"_s)
            ->setText(wantsFolder ? m_folder->path()
                                  : m_folder->filePath(QString::number(++m_filesChosen)));
        static_cast<QDialog *>(dialog)->accept();
    }

    void takeDefaultAnswer()
    {
        QVERIFY(waitForIdle());
        QWidget *question = QApplication::activeModalWidget();
        if (!question)
            return;
        m_questions << question->objectName();
        QTest::keyClick(question, Qt::Key_Return);
        QVERIFY(waitForIdle());
    }

    // Exporting the key is a choice in itself.
    static bool isExport(QString label)
    {
        label.remove(u'&');
        const bool writes = label.startsWith(u"Export") || label.startsWith(u"Back up")
            || label.contains(u"HTML");
        return writes && !label.startsWith(u"Export key");
    }

    void runExportsOfPage()
    {
        Page *page = m_user->page();
        for (QAction *action : page->findChildren<QAction *>()) {
            if (isExport(action->text()) && action->isEnabled()) {
                action->trigger();
                takeDefaultAnswer();
            }
        }
        for (QAbstractButton *button : page->findChildren<QAbstractButton *>()) {
            if (isExport(button->text()) && button->actions().isEmpty()) {
                button->click();
                takeDefaultAnswer();
            }
        }
    }

    void exportChannel()
    {
        m_user->window()->navigateTo({PageId::Channel, m_id});
        QVERIFY(waitForIdle());
        m_user->window()->registry()->run(u"channel.export"_s);
    }

    void keepQuestion(const char *name, const char *picture = nullptr) const
    {
        QWidget *question = m_user->see(name);
        QVERIFY(question);
        keepScreen(*question, QLatin1String(picture ? picture : name));
    }

    static QByteArray contentsOf(const QString &folder, const QStringList &names = {})
    {
        QByteArray all;
        for (QDirIterator files(folder, names, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            if (QFile file(files.next()); file.open(QIODevice::ReadOnly))
                all += file.readAll();
        }
        return all;
    }

    QByteArray exported() const { return contentsOf(m_folder->path()); }
    QByteArray keyText() const { return contentsOf(services().dataDir, {u"millrace.key"_s}); }

    QStringList marksInFiles() const
    {
        QStringList marks;
        for (const char *mark : {password, token, patient}) {
            if (exported().contains(mark))
                marks << QLatin1String(mark);
        }
        return marks;
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SimulatedUser> m_user;
    ChannelId m_id;
    int m_filesChosen = 0;
    QStringList m_questions; ///< The object names of those that were answered with Enter.
};

MILLRACE_GUI_TEST(tst_ExportByChoice)

} // namespace tst_export_by_choice

#include "tst_export_by_choice.moc"
