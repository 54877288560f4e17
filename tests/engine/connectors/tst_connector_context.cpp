// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "tests/support/pigeon_sender.h"
#include "tests/support/pipeline_harness.h"
#include "tests/support/test_main.h"

namespace tst_connector_context {

using namespace millrace;
using namespace millrace::test;

class ConnectorContextTest : public QObject
{
    Q_OBJECT

    static void addPigeon(PipelineHarness &harness, const QByteArray &route,
                          const QByteArray &takeOff)
    {
        ConnectorConfig &config = harness.addDestination(u"Post"_s, {});
        config.transportName = u"Pigeon Sender"_s;
        config.properties.set("route", route);
        config.properties.set("takeOff", takeOff);
        config.properties.set("land", "return ' down ' + connectorMessage.getRawData();");
    }

private Q_SLOTS:
    void runsEachScriptByItsKey()
    {
        PipelineHarness harness({PigeonSender::descriptor()});
        addPigeon(harness, "takeOff land", "return 'up';");
        QVERIFY(harness.deploy().ok());
        const Message message = harness.process("coo");
        QCOMPARE(harness.connectorMessage(message, 1)->response.value().message,
                 QByteArray("up down coo"));
    }

    void reportsAnUnknownScriptKey()
    {
        PipelineHarness harness({PigeonSender::descriptor()});
        addPigeon(harness, "takeOff note", "");
        QVERIFY(harness.deploy().ok());
        const Message message = harness.process("coo");
        const ConnectorMessage *sent = harness.connectorMessage(message, 1);
        QVERIFY(sent->status == MessageStatus::Error);
        QVERIFY(sent->response.value().error.contains(u"no script property \"note\""_s));
    }

    void sourcesSeeTheCurrentConfigurationMap()
    {
        PipelineHarness harness;
        QVERIFY(harness.deploy().ok());
        harness.configurationMap().replace({{u"inbox"_s, u"/new"_s}});
        const ConnectorContext &source = *harness.channel().compiled().connectorContexts.front();
        QVERIFY(source.config().isSource());
        QCOMPARE(source.render(TemplateText("${inbox}"), TemplateTarget::Folder).value(),
                 QByteArray("/new"));
    }
};

MILLRACE_TEST(ConnectorContextTest)

} // namespace tst_connector_context

#include "tst_connector_context.moc"
