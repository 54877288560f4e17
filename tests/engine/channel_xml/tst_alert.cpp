// SPDX-License-Identifier: GPL-3.0-or-later
// Tests reading alerts and matching errors against them.
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/channel_xml/xml_tree.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QtTest>

namespace tst_alert {

using namespace millrace;

namespace {

const QByteArray alertFile = R"(<alertModel version="4.5.2">
  <id>a-1</id>
  <name>Lab down</name>
  <enabled>true</enabled>
  <trigger class="defaultTrigger" version="4.5.2">
    <alertChannels version="4.5.2">
      <newChannelSource>false</newChannelSource>
      <newChannelDestination>true</newChannelDestination>
      <enabledChannels>
        <string>whole</string>
      </enabledChannels>
      <disabledChannels>
        <string>never</string>
      </disabledChannels>
      <partialChannels>
        <entry>
          <string>part</string>
          <alertConnectors>
            <enabledConnectors>
              <int>2</int>
            </enabledConnectors>
            <disabledConnectors>
              <int>0</int>
              <int>1</int>
              <null/>
            </disabledConnectors>
          </alertConnectors>
        </entry>
        <entry>
          <string>open</string>
          <alertConnectors>
            <enabledConnectors>
              <null/>
            </enabledConnectors>
            <disabledConnectors>
              <int>1</int>
            </disabledConnectors>
          </alertConnectors>
        </entry>
        <entry>
          <string>nothing</string>
          <alertConnectors>
            <enabledConnectors/>
            <disabledConnectors>
              <int>0</int>
            </disabledConnectors>
          </alertConnectors>
        </entry>
      </partialChannels>
    </alertChannels>
    <errorEventTypes>
      <errorEventType>DESTINATION_CONNECTOR</errorEventType>
      <errorEventType>FILTER</errorEventType>
    </errorEventTypes>
    <regex>refused|time.?out</regex>
  </trigger>
  <actionGroups>
    <alertActionGroup>
      <actions>
        <alertAction>
          <protocol>Channel</protocol>
          <recipient>Alarms</recipient>
        </alertAction>
        <alertAction>
          <protocol>Email</protocol>
          <recipient>a@b.test</recipient>
        </alertAction>
      </actions>
      <subject>${alertName}</subject>
      <template>${error}</template>
    </alertActionGroup>
  </actionGroups>
  <properties/>
</alertModel>
)";

Alert alertFrom(const QByteArray &xml)
{
    const auto alert = readStoredAlert(xml);
    if (!alert)
        qFatal("%s", qPrintable(alert.error().message));
    return *alert;
}

ErrorEvent errorOf(const ChannelId &channel, std::optional<MetaDataId> connector,
                   ErrorEventType type, const QString &text)
{
    ErrorEvent event;
    event.channelId = channel;
    event.metaDataId = connector;
    event.type = type;
    event.error = text;
    return event;
}

} // namespace

class tst_Alert : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void usesJavaRegexSyntax()
    {
        const Alert alert = alertFrom(
            QByteArray(alertFile).replace("refused|time.?out", "\\p{Digit}.x"));
        QVERIFY(alert.trigger.matches(errorOf(u"whole"_s, 1, ErrorEventType::Filter, u"1 x"_s)));
        QVERIFY(!alert.trigger.matches(errorOf(u"whole"_s, 1, ErrorEventType::Filter, u"1\rx"_s)));
    }

    void editsKeepUnknownElements()
    {
        const QByteArray xml =
            QByteArray(alertFile)
                .replace("<properties/>", "<properties><plugin a=\"1\">p</plugin></properties>")
                .replace("<errorEventType>FILTER",
                         "<errorEventType>NEW</errorEventType><errorEventType>FILTER")
                .replace("<protocol>Email", "<priority>2</priority><protocol>Email")
                .replace("<alertConnectors>", "<alertConnectors><note>n</note>");
        Alert alert = alertFrom(xml);
        updateDocument(alert);
        QVERIFY(alert.document == alertFrom(xml).document);

        alert.name = u"Renamed"_s;
        alert.enabled = false;
        alert.trigger.types = {ErrorEventType::Filter, ErrorEventType::DeployScript};
        alert.trigger.regex = u" a<b"_s;
        alert.trigger.channels.enabled = {u"never"_s};
        alert.trigger.channels.disabled.clear();
        alert.trigger.channels.partial[u"part"_s] = {{0}, {1, 2}, true};
        alert.trigger.channels.partial[u"whole"_s] = {{1}, {0}, false};
        alert.actionGroups[0].actions.push_back({u"Email"_s, u"c@d.test"_s});
        alert.actionGroups[0].bodyTemplate = u"two\nlines"_s;
        updateDocument(alert);
        removeAction(alert, 0, 0);

        const Alert read = alertFrom(writeAlert(alert));
        QCOMPARE(read.name, alert.name);
        QVERIFY(!read.enabled);
        QCOMPARE(read.trigger.types, alert.trigger.types);
        QCOMPARE(read.trigger.regex, alert.trigger.regex);
        QVERIFY(read.trigger.channels == alert.trigger.channels);
        QCOMPARE(read.actionGroups[0].bodyTemplate, u"two\nlines"_s);
        QCOMPARE(read.actionGroups[0].actions.size(), size_t(2));
        QCOMPARE(read.actionGroups[0].actions[1].recipient, u"c@d.test"_s);
        const PropertyTree *first = read.document.find(
            "actionGroups/alertActionGroup/actions/alertAction");
        QCOMPARE(first->value("recipient"), "a@b.test");
        QCOMPARE(first->value("priority"), "2");
        QCOMPARE(read.document.find("properties/plugin")->attribute("a"), "1");
        QCOMPARE(writeAlert(read).count(">NEW<"), 1);
        QCOMPARE(writeAlert(read).count("<note>n</note>"), 3);
    }

    void readsAlertFile()
    {
        const Alert alert = alertFrom(alertFile);
        QCOMPARE(alert.id, u"a-1"_s);
        QCOMPARE(alert.name, u"Lab down"_s);
        QVERIFY(alert.enabled);
        QCOMPARE(alert.trigger.types,
                 (std::set{ErrorEventType::DestinationConnector, ErrorEventType::Filter}));
        QCOMPARE(alert.actionGroups.size(), size_t(1));
        QCOMPARE(alert.actionGroups[0].subject, u"${alertName}"_s);
        QCOMPARE(alert.actionGroups[0].bodyTemplate, u"${error}"_s);
        QCOMPARE(alert.actionGroups[0].actions.size(), size_t(2));
        QCOMPARE(alert.actionGroups[0].actions[0].recipient, u"Alarms"_s);
    }

    void isKeptVerbatim()
    {
        Alert alert = alertFrom(alertFile);
        QCOMPARE(alertFrom(writeAlert(alert)).document, alert.document);
        QByteArray foreign = alertFile;
        foreign.replace(
            "<properties/>",
            "<properties><entry><string>ours</string><int>1</int></entry></properties>");
        setEnabled(alert = alertFrom(foreign), false);
        const Alert again = alertFrom(writeAlert(alert));
        QVERIFY(!again.enabled);
        QVERIFY(writeAlert(again).contains("<string>ours</string>"));
    }

    void triggers_data()
    {
        QTest::addColumn<QString>("channel");
        QTest::addColumn<int>("connector"); // -1: none
        QTest::addColumn<ErrorEventType>("type");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("fires");
        const auto row = [](const char *name, const char *channel, int connector, bool fires,
                            ErrorEventType type = ErrorEventType::Filter,
                            const char *text = "Filter error\nERROR MESSAGE:\tconnection refused") {
            QTest::newRow(name) << QString::fromLatin1(channel) << connector << type
                                << QString::fromLatin1(text) << fires;
        };
        row("whole channel, source", "whole", 0, true);
        row("whole channel, destination", "whole", 7, true);
        row("whole channel, its own script", "whole", -1, true);
        row("channel left out", "never", 1, false);
        row("channel left out, its own script", "never", -1, false);
        row("connector selected", "part", 2, true);
        row("connector not selected", "part", 1, false);
        row("source not selected", "part", 0, false);
        row("a destination made later is not selected", "part", 3, false);
        row("no connector, but some are selected", "part", -1, true);
        row("a destination made later is selected", "open", 3, true);
        row("but not the one left out", "open", 1, false);
        row("nor the source", "open", 0, false);
        row("no connector, later ones are selected", "open", -1, true);
        row("no connector, and none is selected", "nothing", -1, false);
        row("new channel, source", "new", 0, false);
        row("new channel, destination", "new", 1, true);
        row("new channel, its own script", "new", -1, true);
        row("a global script", "", -1, true);
        row("another type of the list", "whole", 1, true, ErrorEventType::DestinationConnector);
        row("a type not in the list", "whole", 1, false, ErrorEventType::Transformer);
        row("text found further down", "whole", 1, true, ErrorEventType::Filter,
            "a\nb\nERROR MESSAGE: TIMEOUT timeout");
        row("text in another case", "whole", 1, false, ErrorEventType::Filter,
            "Connection REFUSED");
        row("text not found", "whole", 1, false, ErrorEventType::Filter, "no route to host");
    }
    void triggers()
    {
        QFETCH(QString, channel);
        QFETCH(int, connector);
        QFETCH(ErrorEventType, type);
        QFETCH(QString, text);
        const ErrorEvent event = errorOf(
            channel, connector < 0 ? std::nullopt : std::optional(connector), type, text);
        QTEST(alertFrom(alertFile).trigger.matches(event), "fires");
    }

    void anyTypeAndAnyText()
    {
        QByteArray xml = alertFile;
        xml.replace("<errorEventType>FILTER<", "<errorEventType>ANY<")
            .replace("<regex>refused|time.?out</regex>", "<regex/>");
        const Alert alert = alertFrom(xml);
        for (int i = 1; i <= int(ErrorEventType::UndeployScript); ++i)
            QVERIFY(alert.trigger.matches(errorOf(u"whole"_s, 1, ErrorEventType(i), u"x"_s)));
        xml.replace("<errorEventType>ANY</errorEventType>", "")
            .replace("<errorEventType>DESTINATION_CONNECTOR</errorEventType>", "");
        QVERIFY(!alertFrom(xml).trigger.matches(errorOf(u"whole"_s, 1, ErrorEventType::Filter,
                                                        u"x"_s))); // none selected
    }

    void reportsUnsupportedAlerts()
    {
        QVERIFY(alertProblems(alertFrom(alertFile)).isEmpty());
        const QStringList user = alertProblems(
            alertFrom(QByteArray(alertFile).replace(">Email<", ">User<")));
        QCOMPARE(user.size(), 1);
        QVERIFY2(user[0].contains(u"User"_s) && user[0].contains(u"a@b.test"_s),
                 qPrintable(user[0]));

        QByteArray xml = alertFile;
        xml.replace("class=\"defaultTrigger\"", "class=\"com.example.Other\"");
        QVERIFY(alertProblems(alertFrom(xml)).first().contains(u"plugin"_s));
        QVERIFY(!alertFrom(xml).trigger.matches(
            errorOf(u"whole"_s, 1, ErrorEventType::Filter, u"refused"_s)));

        xml = alertFile;
        xml.replace("refused|time.?out", "(refused");
        QVERIFY(alertProblems(alertFrom(xml)).first().contains(u"regular expression"_s));
        QVERIFY(!alertFrom(xml).trigger.matches(
            errorOf(u"whole"_s, 1, ErrorEventType::Filter, u"(refused"_s)));
    }

    void filesThatBringAlertsAndScripts()
    {
        const auto one = readChannels(alertFile);
        QVERIFY(one);
        QCOMPARE(one->alerts.size(), size_t(1));
        QCOMPARE(one->warnings, QStringList());
        const auto list = readChannels("<list>" + alertFile
                                       + QByteArray(alertFile).replace("a-1", "a-2") + "</list>");
        QVERIFY(list);
        QCOMPARE(list->alerts.size(), size_t(2));
        const auto nameless = readChannels("<alertModel><id>x</id></alertModel>");
        QVERIFY(!nameless);
        QVERIFY2(nameless.error().message.contains(u"<name>"_s),
                 qPrintable(nameless.error().message));

        const QByteArray scripts =
            "<entry><string>Undeploy</string><string>u();</string></entry>"
            "<entry><string>Preprocessor</string><string>return message;</string></entry>"
            "<entry><string>Deploy</string><string> d();\n</string></entry>";
        const auto global = readChannels("<map>" + scripts + "</map>");
        QVERIFY(global);
        QVERIFY(global->globalScripts);
        QCOMPARE(global->globalScripts->deploy, u" d();\n"_s);
        QCOMPARE(global->globalScripts->undeploy, u"u();"_s);
        QVERIFY(global->globalScripts->postprocessing.isEmpty());
        QVERIFY(
            !readChannels("<map><entry><string>Other</string><string>x</string></entry></map>"));

        const auto backup = readChannels(
            "<serverConfiguration version=\"4.5.2\"><alerts>" + alertFile
            + "</alerts><globalScripts>" + scripts
            + "</globalScripts><serverSettings><clearGlobalMap>false</clearGlobalMap></"
              "serverSettings></serverConfiguration>");
        QVERIFY(backup);
        QCOMPARE(backup->alerts.size(), size_t(1));
        QVERIFY(backup->globalScripts);
        QCOMPARE(backup->clearGlobalMap, std::optional(false));
    }

    void appliesBackupDependenciesToChannels()
    {
        QFile file(test::sourcePath("tests/cases/raw_raw/channel.xml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto alone = readChannels(file.readAll());
        QVERIFY(alone);
        std::vector<ChannelConfig> channels = alone->channels;
        const QByteArray id = channels[0].id.toUtf8();
        const auto list = readXml(
            "<channelDependencies><channelDependency><dependentId>" + id
            + "</dependentId><dependencyId>below</dependencyId>"
              "</channelDependency><channelDependency><dependentId>elsewhere</"
              "dependentId><dependencyId>"
            + id + "</dependencyId></channelDependency></channelDependencies>");
        QVERIFY(list);
        readChannelDependencies(*list, channels);
        readChannelDependencies(*list, channels); // twice is once
        QCOMPARE(channels[0].dependencyIds, std::vector<ChannelId>{u"below"_s});
        const auto again = readChannel(channels[0].document);
        QVERIFY(again);
        QCOMPARE(again->channel.dependencyIds, channels[0].dependencyIds);
    }
};

MILLRACE_TEST(tst_Alert)

} // namespace tst_alert

#include "tst_alert.moc"
