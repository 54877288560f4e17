// SPDX-License-Identifier: GPL-3.0-or-later
// Someone else saves what the user is editing. No editor may overwrite that without saying so.
#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/authoring/alerts.h"
#include "engine/authoring/documents.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/tests/recorded_calls_dialog.h"
#include "ui/shell/dialogs/tags_dialog.h"
#include "ui/workspace/endpoints/endpoint_dialogs.h"
#include "ui/workspace/endpoints/endpoint_labels.h"
#include "ui/workspace/servers/server_dialogs.h"
#include "ui/workspace/settings/resource_dialog.h"

#include <QJsonArray>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>

namespace tst_conflicting_saves {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

bool warns(const ExampleWindow &window)
{
    const auto hasWarning = [](const auto *widget) {
        return widget->isVisible() && widget->text().contains(u"changed elsewhere");
    };
    return waitForIdle()
        && (std::ranges::any_of(window->findChildren<MessageBar *>(), hasWarning)
            || std::ranges::any_of(window->findChildren<ErrorLine *>(), hasWarning));
}

// Edits the first item of a tab, in which `save` stores a number that `read` returns.
void checkDialog(ExampleWindow &window, const QString &command, const QString &tab,
                 const std::function<QFuture<Result<void>>(int)> &save,
                 const std::function<qint64()> &read)
{
    QVERIFY(await(save(11)));
    QVERIFY(window.open(command.section(u'.', 0, 0), {tab}));
    QVERIFY(window.run(command) && window.click(window.find("formSubmit")));
    QVERIFY2(!window.find("formSubmit"), "There is no conflict yet");

    QVERIFY(window.run(command));
    QVERIFY(await(save(22)));
    QVERIFY(window.click(window.find("formSubmit")) && warns(window));
    QCOMPARE(read(), 22);
    QVERIFY(window.click(window.find("formSubmit")));
    QCOMPARE(read(), 11);
}

// Likewise for a page of settings, in which the user types 33 into the field `label`.
void checkSettings(ExampleWindow &window, const QString &page, const QString &tab,
                   const QString &label, const std::function<QFuture<Result<void>>(int)> &save,
                   const std::function<qint64()> &read)
{
    QVERIFY(await(save(11)) && window.open(page, {tab}));
    const auto fields = window.page()->findChildren<QLineEdit *>();
    QLineEdit *field = *std::ranges::find(fields, label, &QWidget::accessibleName);
    QVERIFY(field->text().startsWith(u"11"_s));
    field->setText(u"33"_s);
    QVERIFY(await(save(22)));
    QVERIFY(window.click(window.find("formSubmit")) && warns(window));
    QCOMPARE(read(), 22);
    QVERIFY(window.click(window.find("formSubmit")));
    QCOMPARE(read(), 33);
}

class TestConflictingSaves : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void channelWhoseChangeIsNotYetAnnounced()
    {
        ExampleWindow window;
        ChannelService &service = window.engine().channels();
        QVERIFY(window.open(u"channel"_s));
        const auto document = window->documents().open(window.id());
        QVERIFY(document->edit({}, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
        PropertyTree theirs = document->tree();
        theirs.set("description", "Theirs");
        QVERIFY(service.saveChannel(*authoring::readChannel(theirs), Unconditional()).result());
        document->save();
        QVERIFY(warns(window));
        QCOMPARE(service.channelConfig(window.id())->description, u"Theirs"_s);
        QVERIFY(window.clickLink(u"Overwrite"_s) && !warns(window));
        QCOMPARE(service.channelConfig(window.id())->description, u"Mine"_s);
    }

    void changesJustAfterASave()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s));
        const auto document = window->documents().open(window.id());
        QVERIFY(document->edit({}, [](PropertyTree &tree) { tree.set("description", "Mine"); }));
        PropertyTree theirs = document->tree();
        theirs.set("description", "Theirs");
        document->save();
        QVERIFY(window.engine()
                    .channels()
                    .saveChannel(*authoring::readChannel(theirs), Unconditional())
                    .result());
        QVERIFY(waitForIdle());
        QCOMPARE(document->channel().description, u"Theirs"_s);

        ConfigurationService &service = window.engine().configuration();
        const Alert first = authoring::newAlert(u"A"_s);
        QVERIFY(await(service.saveAlert(first, Unconditional())) && window.open(u"alerts"_s));
        QTest::keyClicks(window.find<QLineEdit>("alertName"), u"1"_s);
        window.page()->save();
        QVERIFY(service.saveAlert(first, Unconditional()).result() && waitForIdle());
        QCOMPARE(window.find<QLineEdit>("alertName")->text(), u"A"_s);
    }

    void removalsImportsAndPasswords()
    {
        ExampleWindow window;
        const auto conflicts = [](const auto &future) {
            const auto result = await(future);
            return !result && result.error().code == ErrorCode::Conflict;
        };
        ConfigurationService &service = window.engine().configuration();
        const Alert first = authoring::newAlert(u"A"_s);
        QVERIFY(await(service.saveAlert(first, Unconditional())));
        const Alert seen = service.alerts().front();
        QVERIFY(await(service.setAlertEnabled(seen.id, !seen.enabled)));
        QVERIFY(conflicts(service.removeAlert(seen.id, seen)));
        QVERIFY(await(service.removeAlert(seen.id, service.alerts().front())));

        const auto file = authoring::prepareImport(u"map.properties"_s, "host=file");
        QVERIFY(file);
        QVERIFY(await(service.saveConfigurationMap({{u"host"_s, u"old"_s, {}}}, Unconditional())));
        ChannelService &channels = window.engine().channels();
        const auto review = await(channels.importUntrusted(file->xml, {}));
        QVERIFY(review);
        QVERIFY(
            await(service.saveConfigurationMap({{u"host"_s, u"theirs"_s, {}}}, Unconditional())));
        QVERIFY(conflicts(
            channels.importUntrusted(file->xml, {ImportPart::ConfigurationMap}, review->version)));
        QCOMPARE(service.configurationMap().at(0).value, u"theirs"_s);

        PublisherService &outbound = window.engine().services().publisher;
        publisher::Connection remote{u"remote"_s, u"amqp://127.0.0.1:1"_s, u"me"_s, u"old"_s};
        QVERIFY(await(outbound.saveConnection(remote, Unconditional())));
        const auto opened = findItemBy(*await(outbound.connections()), &publisher::Connection::name,
                                       remote.name);
        remote.password = u"theirs"_s;
        QVERIFY(await(outbound.saveConnection(remote, opened)));
        QVERIFY(conflicts(outbound.saveConnection(remote, opened)));
        QVERIFY(conflicts(outbound.removeConnection(remote.name, opened)));
    }

    void alert()
    {
        ExampleWindow window;
        ConfigurationService &service = window.engine().configuration();
        const Alert alert = authoring::newAlert(u"A"_s);
        QVERIFY(await(service.saveAlert(alert, Unconditional())) && window.open(u"alerts"_s));
        auto *name = window.find<QLineEdit>("alertName");
        QTest::keyClicks(name, u"1"_s);
        window.page()->save();
        QTest::keyClicks(name, u"2"_s);
        QVERIFY(waitForIdle()
                && await(service.saveAlert(authoring::newAlert(u"Another"_s), Unconditional())));
        QVERIFY(!warns(window));

        QVERIFY(await(service.saveAlert(alert, Unconditional())) && warns(window));
        QCOMPARE(name->text(), u"A12"_s);
        QVERIFY(window.clickLink(u"Reload"_s) && !window.page()->isModified());
        QCOMPARE(name->text(), u"A"_s);
    }

    void settings()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"settings"_s));
        auto *blockSize = window.find<QSpinBox>("prunerBlockSize");
        blockSize->setValue(100);
        window.page()->save();
        blockSize->setValue(200);
        QVERIFY(!warns(window));
        QVERIFY(await(window.engine().messages().setPrunerSettings({}, Unconditional()))
                && warns(window));
        QVERIFY(window.clickLink(u"Reload"_s) && !warns(window));
        QCOMPARE(blockSize->value(), PrunerSettings().blockSize);

        blockSize->setValue(300);
        WorkspaceSettings theirs = window.engine().configuration().workspaceSettings();
        theirs.environmentColor = u"#123456"_s;
        QVERIFY(
            await(window.engine().configuration().saveWorkspaceSettings(theirs, Unconditional()))
            && !warns(window));
        window.page()->save();
        QVERIFY(waitForIdle() && !window.page()->isModified());
        QVERIFY(window.engine().configuration().workspaceSettings() == theirs);
        QCOMPARE(await(window.engine().messages().prunerSettings())->blockSize, 300);
    }

    void configurationMap()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"configurationMap"_s));
        QJsonArray entries;
        entries.append(QJsonArray{u"host"_s, u"mine"_s});
        window.page()->recover({{u"entries"_s, entries}});
        QVERIFY(!warns(window));
        QVERIFY(await(window.engine().configuration().saveConfigurationMap(
            {{u"host"_s, u"theirs"_s, {}}}, Unconditional())));
        QVERIFY(warns(window));
    }

    void configurationMapWhoseChangeIsNotYetAnnounced()
    {
        ExampleWindow window;
        ConfigurationService &service = window.engine().configuration();
        QVERIFY(await(service.saveConfigurationMap({{u"host"_s, {}, {}}}, Unconditional())));
        QVERIFY(window.open(u"configurationMap"_s));
        const auto save = [&window](const QString &value) {
            QAbstractItemModel *model = window.find<QTableView>("configurationTable")->model();
            model->setData(model->index(0, 1), value);
            window.page()->save();
        };
        save(u"first"_s);
        save(u"second"_s);
        QVERIFY(!warns(window));
        QCOMPARE(service.configurationMap().at(0).value, u"second"_s);

        QVERIFY(
            service.saveConfigurationMap({{u"host"_s, u"theirs"_s, {}}}, Unconditional()).result());
        save(u"mine"_s);
        QVERIFY(warns(window));
        QCOMPARE(service.configurationMap().at(0).value, u"theirs"_s);
        QVERIFY(window.clickLink(u"Overwrite"_s) && !warns(window));
        QCOMPARE(service.configurationMap().at(0).value, u"mine"_s);
    }

    void resource()
    {
        ExampleWindow window;
        ConfigurationService &service = window.engine().configuration();
        const std::vector<LibraryResource> original = service.resources();
        auto *dialog = new ResourceDialog(service, original.front(), &*window);
        dialog->open();
        std::vector<LibraryResource> theirs = original;
        theirs.front().description = u"Theirs"_s;
        QVERIFY(await(service.saveResources(theirs, Unconditional())));
        dialog->accept();
        QVERIFY(warns(window) && service.resources() == theirs);
        dialog->accept();
        QVERIFY(waitForIdle() && service.resources() == original);
    }

    void tags()
    {
        ExampleWindow window;
        const ChannelTag stored{u"id"_s, u"Old"_s, {}, {}};
        auto *dialog = new TagsDialog({stored}, &*window);
        dialog->open();
        QTest::keyClicks(window.find<QLineEdit>("tagName"), u"er"_s);
        ChannelTag theirs = stored;
        theirs.color.red = 1;
        dialog->follow({theirs});
        QVERIFY(!warns(window));
        theirs.name = u"Theirs"_s;
        dialog->follow({theirs});
        QVERIFY(warns(window));
        QCOMPARE(window.find<QPushButton>("tagsSave")->text(), u"Overwrite"_s);
    }

    void recordedCalls()
    {
        ExampleWindow window;
        TestService &service = window.engine().services().tests;
        auto *dialog = new RecordedCallsDialog(service, window.id(), {}, PatientText::Shown,
                                               &*window);
        dialog->open();
        QVERIFY(waitForIdle() && await(service.saveRecordedCalls(window.id(), R"({"calls": []})")));
        const QByteArray theirs = *await(service.recordedCalls(window.id()));
        QVERIFY(window.click(window.find("recordedCallsSave")) && warns(window));
        QCOMPARE(*await(service.recordedCalls(window.id())), theirs);
        QVERIFY(window.click(window.find("recordedCallsSave")));
        QVERIFY(*await(service.recordedCalls(window.id())) != theirs);
    }

    void serverProfile()
    {
        ExampleWindow window;
        ServerService &service = window.engine().services().servers;
        ServerProfile profile;
        profile.name = u"OIE"_s;
        profile.url = u"https://oie.test:8443"_s;
        profile.user = u"old"_s;
        profile.password = u"secret"_s;
        QVERIFY(await(service.addServer(profile)));
        profile = await(service.servers())->front();
        openServerDialog(service, profile, &*window, [](const ServerProfile &) {});
        QTest::keyClicks(window.find<QLineEdit>("serverPassword"), u"secret"_s);
        profile.user = u"theirs"_s;
        profile.password = u"secret"_s;
        QVERIFY(await(service.changeServer(profile)));

        QVERIFY(window.click(window.find("formSubmit")) && warns(window));
        QCOMPARE(await(service.servers())->front().user, u"theirs"_s);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(await(service.servers())->front().user, u"old"_s);
    }

    void endpointTargetAndSampleReply()
    {
        ExampleWindow window({1440, 900}, u"en"_s, Isolation::Isolated);
        EndpointService &service = window.engine().services().endpoints;
        EndpointDialogs dialogs(service, window.engine().messages(), &*window, [] {});
        const auto listener = [&service] { return await(service.endpoints())->rows.at(0); };
        const QString target = u"127.0.0.1:%1"_s.arg(freePort());
        const EndpointRow row = listener();
        const EndpointList list = *await(service.endpoints());
        dialogs.editTarget(row, {row, list, window->pages()->context().channels});
        QVERIFY(await(service.saveRule({row.rule.endpoint, target}, WaitingMessages::Send)));
        QVERIFY(window.click(window.find("formSubmit")) && warns(window));
        QCOMPARE(listener().rule.target, target);
        QVERIFY(window.click(window.find("formSubmit")));
        QCOMPARE(listener().rule.target, row.rule.target);

        dialogs.editReply({window.id(), 2}, u"Lab"_s);
        QVERIFY(await(service.saveSampleReply({window.id(), 2, "theirs"})));
        QVERIFY(window.click(window.find("formSubmit")) && warns(window));
        QCOMPARE(await(service.endpoints())->replies.size(), 1U);
    }

    void brokerSettings()
    {
        ExampleWindow window;
        BrokerService &service = window.engine().services().broker;
        checkSettings(
            window, u"broker"_s, u"settings"_s, u"Maximum messages"_s,
            [&](int number) {
                return service.setSettings({.limits = {.maxMessages = number}}, Unconditional());
            },
            [&] { return await(service.settings())->limits.maxMessages; });
    }

    void brokerDestination()
    {
        ExampleWindow window;
        BrokerService &service = window.engine().services().broker;
        const broker::DestinationName name{broker::DestinationKind::Queue, u"orders"_s};
        checkDialog(
            window, u"broker.editDestination"_s, u"destinations"_s,
            [&](int number) {
                return service.saveDestination(name, {.maxNumMsgs = number}, Unconditional());
            },
            [&] {
                return findNamed(await(service.status())->destinations, name)->settings.maxNumMsgs;
            });
    }

    void documentType()
    {
        ExampleWindow window;
        PublisherService &service = window.engine().services().publisher;
        checkDialog(
            window, u"broker.editType"_s, u"types"_s,
            [&](int number) {
                return service.saveDocumentType({.name = u"Order"_s, .timeToLive = number},
                                                Unconditional());
            },
            [&] { return await(service.documentTypes())->front().timeToLive; });
    }

    void publisherConnection()
    {
        ExampleWindow window;
        PublisherService &service = window.engine().services().publisher;
        checkDialog(
            window, u"broker.editConnection"_s, u"outbound"_s,
            [&](int number) {
                return service.saveConnection(
                    {.name = publisher::localConnection, .batchSize = number}, Unconditional());
            },
            [&] { return await(service.connections())->front().batchSize; });
    }

    void as4Settings()
    {
        ExampleWindow window;
        As4Service &service = window.engine().services().as4;
        checkSettings(
            window, u"as4"_s, u"as4Settings"_s, u"Keep transfers and receipts for"_s,
            [&](int number) {
                return service.saveSettings({.retentionDays = number}, Unconditional());
            },
            [&] { return await(service.configuration())->settings.retentionDays; });
    }

    void as4Policy()
    {
        ExampleWindow window;
        As4Service &service = window.engine().services().as4;
        checkDialog(
            window, u"as4.editPolicy"_s, u"policies"_s,
            [&](int number) {
                return service.save({{.name = u"P"_s, .retry = {.count = number}}}, {},
                                    Unconditional());
            },
            [&] { return await(service.configuration())->policies.front().retry.count; });
    }
};

MILLRACE_GUI_TEST(TestConflictingSaves)

} // namespace tst_conflicting_saves

#include "tst_conflicting_saves.moc"
