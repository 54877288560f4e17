// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/widgets/message_bar.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QTreeWidget>

namespace tst_deploying {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

// Adds the libraries "used" and "unused", each with a template of the same ID.
bool addLibraries(ExampleWindow &window)
{
    std::vector<CodeTemplateLibrary> libraries;
    for (const QString &name : {u"used"_s, u"unused"_s}) {
        const CodeTemplate code{name, "function " + name.toUtf8() + "() {}\n", allCodeContexts(),
                                name};
        libraries.push_back({name + u" library"_s, name, {}, 1, name == u"used"_s, {}, {}, {code}});
    }
    return await(window.engine().configuration().saveCodeTemplateLibraries(libraries,
                                                                           Unconditional()))
        .ok();
}

bool typeCode(ExampleWindow &window, const QString &page, const QString &script)
{
    if (!window.open(page, {script, u"1"_s}))
        return false;
    QTest::keyClicks(QApplication::focusWidget(), u"var edited = 1; "_s);
    return window.page()->isModified() && window.open(u"channel"_s);
}

} // namespace

class tst_Deploying : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void offersToSaveUsedCode_data()
    {
        QTest::addColumn<QString>("page");
        QTest::addColumn<QString>("script");
        QTest::newRow("code template") << u"codeTemplates"_s << u"used"_s;
        QTest::newRow("global script") << u"globalScripts"_s << u"postprocessor"_s;
    }
    void offersToSaveUsedCode()
    {
        QFETCH(QString, page);
        QFETCH(QString, script);
        ExampleWindow window;
        QVERIFY(addLibraries(window) && typeCode(window, page, script));
        QVERIFY(window.click(window.find("saveAndDeploy")) && window.closeNotice());
        QCOMPARE(window.snapshot().state, ChannelState::Undeployed);

        QVERIFY(window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier)
                && window.clickLink(u"Deploy without saving"_s));
        QCOMPARE(window.snapshot().state, ChannelState::Started);
        QCOMPARE(window->pages()->modifiedPages().size(), 1);

        // Saving without deploying afterward would leave changed code.
        QVERIFY(window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier)
                && window.press(Qt::Key_Return));
        QVERIFY(window->pages()->modifiedPages().isEmpty());
        QCOMPARE(window.snapshot().changedCode, QStringList());
        QVERIFY(!window.find("question"));
    }

    void reprocessingNeitherSavesNorDeploysUsedCode()
    {
        ExampleWindow window;
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, window.id())).ok());
        RawMessage message;
        message.content = sampleMessages().front().content;
        QVERIFY(await(window.engine().messages().send(window.id(), message)).ok());
        QVERIFY(addLibraries(window) && typeCode(window, u"codeTemplates"_s, u"used"_s));
        QVERIFY(window.open(u"messages"_s, {u"message"_s, u"1"_s}));
        const Timestamp deployed = window.snapshot().deployedDate;
        QVERIFY(window.run(u"messages.reprocess"_s) && waitForIdle());
        window.find<QAbstractButton>("group-delivered")->click();
        QVERIFY(waitForIdle());
        QVERIFY(window.find<QLabel>("jobMeaning")
                    ->text()
                    .endsWith(u"without the unsaved edits in: Code templates."));
        QVERIFY(window.click(window.find("jobStart")) && waitForIdle());

        QCOMPARE(window->pages()->modifiedPages().size(), 1);
        QCOMPARE(window.snapshot().deployedDate, deployed);
        QCOMPARE(window.snapshot().statistics.lifetime.received, 2);
    }

    void ignoresUnusedCode()
    {
        ExampleWindow window;
        QVERIFY(addLibraries(window) && typeCode(window, u"codeTemplates"_s, u"unused"_s));
        QVERIFY(window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        QCOMPARE(window.snapshot().state, ChannelState::Started);
        QCOMPARE(window->pages()->modifiedPages().size(), 1);
    }

    void failedSaveOfCodePreventsDeploy()
    {
        ExampleWindow window;
        QVERIFY(addLibraries(window) && window.open(u"codeTemplates"_s, {u"used"_s}));
        auto *name = window.find<QLineEdit>("templateName");
        name->selectAll();
        QTest::keyClick(name, Qt::Key_Delete);
        QVERIFY(typeCode(window, u"codeTemplates"_s, u"used"_s));
        QVERIFY(window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier)
                && window.clickLink(u"Save and deploy"_s));
        QCOMPARE(window.snapshot().state, ChannelState::Undeployed);
        QVERIFY(window.clickLink(u"Show"_s));
        QCOMPARE(window.page()->location().page, PageId::CodeTemplates);

        // Correcting the error withdraws the deployment.
        QTest::keyClicks(name, u"again"_s);
        QVERIFY(window.click(window.find("pageSave")));
        QVERIFY(!window.page()->isModified() && !window.find("question"));
        QCOMPARE(window.snapshot().state, ChannelState::Undeployed);
    }

    void deploysAndRedeploysAll()
    {
        ExampleWindow window;
        const ChannelId other = window.import(
            fillTemplate(channelTemplates().back(), {u"B"_s, 0, {}}));
        QVERIFY(window.open(u"settings"_s)
                && window.press(Qt::Key_A, Qt::ControlModifier | Qt::AltModifier));
        QCOMPARE(window.snapshot().state, ChannelState::Undeployed);
        QVERIFY(window.clickLink(u"Deploy all"_s));
        QCOMPARE(window.snapshot().state, ChannelState::Started);
        QCOMPARE(window.snapshot(other).state, ChannelState::Started);

        QVERIFY(await(window.engine().channels().setChannelEnabled(other, false)).ok());
        QVERIFY(window.run(u"channel.redeployAll"_s) && window.clickLink(u"Redeploy all"_s));
        QCOMPARE(window.snapshot().state, ChannelState::Started);
        QCOMPARE(window.snapshot(other).state, ChannelState::Undeployed);
    }

    void deployNowSkipsDisabledChannels()
    {
        ExampleWindow window;
        QStringList files;
        for (const QString &name : {u"Current"_s, u"Retired"_s}) {
            const QByteArray xml = fillTemplate(channelTemplates().back(), {name, 0, {}});
            PropertyTree document = authoring::readChannelFile(xml)->document;
            document.set("exportData/metadata/enabled", name == u"Current" ? "true" : "false");
            files << window.workspace().file(name + u".xml"_s, writeProperties(document));
        }
        window->openFiles(files);
        QVERIFY(waitForIdle() && window.clickLink(u"Deploy now"_s));
        QWidget *review = QApplication::activeModalWidget();
        QVERIFY(review && window.click(review->findChild<QWidget *>(u"reviewDeploy"_s)));

        const auto stateOf = [&window](const QString &name) {
            return window.snapshot(window.engine().channels().channelIdByName(name)).state;
        };
        QCOMPARE(stateOf(u"Current"_s), ChannelState::Started);
        QCOMPARE(stateOf(u"Retired"_s), ChannelState::Undeployed);
        const auto *notice = window.find<MessageBar>("notice");
        QVERIFY(notice->isVisible());
        QCOMPARE(notice->kind(), MessageBar::Kind::Info);
        QVERIFY2(notice->text().contains(u"skipped: Retired"_s), qPrintable(notice->text()));
    }

    void importNamesUnsupportedConnectors()
    {
        ExampleWindow window;
        QByteArray xml = fillTemplate(channelTemplates()[1], {u"Orders"_s, freePort(), {}});
        xml.replace("TCP Listener", "Pigeon Listener");
        window->openFiles({window.workspace().file(u"orders.xml"_s, xml)});
        QVERIFY(waitForIdle());
        const auto *notice = window.find<MessageBar>("notice");
        QCOMPARE(notice->kind(), MessageBar::Kind::Warning);
        QVERIFY2(notice->text().contains(u"Problems lists 1 error"_s), qPrintable(notice->text()));
        const auto *problems = window.find<QAbstractItemView>("problemsTree");
        QVERIFY(problems->isVisible());
        const QAbstractItemModel *rows = problems->model();
        QVERIFY(rows->index(0, 0, rows->index(0, 0))
                    .data()
                    .toString()
                    .contains(u"no connector named \"Pigeon Listener\""_s));
        QVERIFY(!window.clickLink(u"Deploy now"_s));
    }

    void resultsMoveNothing()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const auto positions = [&window] {
            QList<QPoint> all{window.find("destinationTable")->mapTo(&*window, QPoint())};
            for (QAction *menu : window->menuBar()->actions())
                all << window->menuBar()->actionGeometry(menu).topLeft();
            return all;
        };
        const QList<QPoint> before = positions();
        const QSize size = window.page()->size();
        auto *commands = qobject_cast<ChannelCommands *>(
            window->registry()->find(u"channel.deploy"_s)->parent());
        QString status; // Read at once, because it expires.
        connect(commands, &ChannelCommands::deployed, commands,
                [&] { status = window.find<MessageBar>("statusSuccess")->text().trimmed(); });
        QVERIFY(window.click(window.find("saveAndDeploy")));
        QVERIFY2(status.endsWith(u"ADT example is deployed."_s), qPrintable(status));
        QCOMPARE(positions(), before);
        QCOMPARE(window.page()->size(), size);

        Q_EMIT commands->failed(u"Failed."_s, u"Why"_s);
        QVERIFY(waitForIdle() && window.find("notice"));
        QCOMPARE(positions(), before);

        QVERIFY(window.open(u"start"_s)); // This page has no commands.
        QCOMPARE(window->menuBar()->actionGeometry(window->menuBar()->actions().last()).topLeft(),
                 before.last());
    }

    void reportsAFailureOnce()
    {
        ExampleWindow window;
        const int port = window.snapshot().connectors.front().endpoint.section(u':', -1).toInt();
        const ChannelId first = window.import(
            fillTemplate(channelTemplates()[1], {u"B"_s, port, {}}));
        QVERIFY(await(window.engine().deployment().apply(ChannelAction::Deploy, first)).ok());
        QVERIFY(window.open(u"dashboard"_s, {window.id()})
                && window.press(Qt::Key_P, Qt::ControlModifier | Qt::AltModifier));
        const QString problem = window.snapshot().problem;
        QVERIFY(!problem.isEmpty());
        const auto reports = [&] {
            return std::ranges::count_if(window->findChildren<QLabel *>(),
                                         [&](const QLabel *label) {
                                             return label->isVisible()
                                                 && (label->text().contains(problem)
                                                     || label->accessibleName().contains(problem));
                                         });
        };
        QCOMPARE(reports(), 1);

        // The Dashboard still has it after the notice is gone.
        QVERIFY(window.find<MessageBar>("notice")->cancel());
        QVERIFY(window.open(u"dashboard"_s, {first}) && window.open(u"dashboard"_s, {window.id()}));
        const auto *attention = window.find<QTreeWidget>("dashboardAttention");
        QTRY_COMPARE(attention->findItems(problem, Qt::MatchContains, 1).size(), 1);
        QVERIFY(attention->isVisible());
        QCOMPARE(reports(), 0);
    }
};

MILLRACE_GUI_TEST(tst_Deploying)

} // namespace tst_deploying

#include "tst_deploying.moc"
