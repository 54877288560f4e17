// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that every setting of a channel is honored, warned about or refused.
#include "engine/base/literals.h"
#include "engine/channel/validation/setting_check.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/connectors/builtin_connectors.h"
#include "engine/datatype/data_type.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QDirIterator>
#include <QtTest>

namespace tst_setting_check {

using namespace millrace;

namespace {

// Returns a file of the repository, or nothing if it does not exist.
QByteArray sourceFile(const QString &path)
{
    QFile file(QDir(test::sourcePath()).filePath(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QByteArray basicChannel()
{
    return sourceFile(u"tests/cases/adt_mllp_basic/channel.xml"_s);
}

// Returns a letter for each problem: E for an error and W for a warning.
QString severities(const ChannelConfig &channel)
{
    static const ConnectorRegistry connectors = builtinConnectors();
    static const DataTypeRegistry dataTypes;
    QString letters;
    for (const ChannelProblem &problem : checkChannelSettings(channel, connectors, dataTypes))
        letters += problem.isError() ? u"E"_s : u"W"_s;
    return letters;
}

void forEachElement(PropertyTree &tree, const std::function<void(PropertyTree &)> &action)
{
    action(tree);
    for (PropertyTree &child : tree.children)
        forEachElement(child, action);
}

// Returns the code that can read the settings of a type: the file that names its class and what
// that file includes, without the functions that declare settings.
QString readingCode(const QString &folder, const QByteArray &propertiesClass)
{
    static const QRegularExpression include(
        u"#include \"(engine/(?:connectors|datatype|channel/spi)/[\\w/]+)\\.h\""_s);
    static const QRegularExpression declaration(
        uR"((?ms)^(inline )?(std::vector<)?PropertySpec>? [^;]*?^\{.*?^\})"_s);
    QStringList stems{u"engine/model/config/channel_config"_s,
                      u"engine/model/config/retry_settings"_s};
    QDirIterator files(test::sourcePath() + u'/' + folder, {u"*.cpp"_s}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        if (sourceFile(files.next()).contains(propertiesClass))
            stems << files.filePath().chopped(4);
    }
    QString code;
    for (qsizetype i = 0; i < stems.size(); ++i) {
        QString text = QString::fromUtf8(sourceFile(stems[i] + u".h"_s))
            + QString::fromUtf8(sourceFile(stems[i] + u".cpp"_s));
        for (auto matches = include.globalMatch(text); matches.hasNext();)
            stems << matches.next().captured(1);
        stems.removeDuplicates();
        code += text.remove(declaration);
    }
    return code;
}

// Settings that depend on a choice that is not offered, such as FTP, cannot take effect.
bool canApply(const PropertySpec &spec, const std::vector<PropertySpec> &specs)
{
    const auto other = std::ranges::find(specs, spec.shownWhenKey, &PropertySpec::key);
    return other == specs.end() || other->kind != PropertyKind::Choice
        || std::ranges::any_of(other->choices, [&](const PropertyChoice &choice) {
               return std::ranges::count(spec.shownWhenValues, choice.value) > 0;
           });
}

// Such a setting need not be read, because the user learns that changing it does nothing.
bool isReportedAsIneffective(const ConnectorType &type, const PropertySpec &spec)
{
    if (!type.overriddenSettings)
        return false;
    PropertyTree changed;
    changed.set(spec.key, "12345");
    const std::vector<SettingProblem> problems = type.overriddenSettings(changed);
    return std::ranges::any_of(problems, [&spec](const SettingProblem &problem) {
        return problem.path == spec.key && problem.diagnostic.text().contains(u"has no effect"_s);
    });
}

} // namespace

class TestSettingCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void classifiesEdits_data();
    void classifiesEdits();
    void findsEveryMalformedFlag();
    void findsUnknownElementsAtEveryLevel();
    void everyDeclaredSettingIsRead();
    void malformedBackupSettingsAreNotImported();
};

void TestSettingCheck::classifiesEdits_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("inserted");
    QTest::addColumn<QString>("expected");
    const auto row = [](const QByteArray &before, const QByteArray &inserted,
                        const char *expected) {
        QTest::addRow("%s%s", inserted.constData(), before.constData())
            << before << inserted << QString::fromLatin1(expected);
    };
    const auto plugin = [&row](const QByteArray &name, const QByteArray &content,
                               const char *expected) {
        row("</pluginProperties>", '<' + name + '>' + content + "</" + name + '>', expected);
    };

    const std::pair<QByteArray, QByteArray> tlsPlugins[] = {
        {"com.mirth.connect.plugins.ssl.model.SSLConnectorPluginProperties", "enabled"},
        {"com.mirth.connect.plugins.ssl.SSLSettingsProperties", "sslEnabled"},
        {"org.openintegrationengine.tlsmanager.HttpConnectorProperties", "isTlsManagerEnabled"}};
    for (const auto &[name, key] : tlsPlugins) {
        const QByteArray rest = "</" + key + "><crlEnabled>true</crlEnabled>";
        plugin(name, '<' + key + ">true" + rest, "E");
        plugin(name, '<' + key + ">yes" + rest, "E");
        plugin(name, '<' + key + ">false" + rest, "");
        plugin(name, "", "E");
    }
    plugin("a.SslProperties", "<enabled>false</enabled><enabled>true</enabled>", "E");
    plugin("a.NoneHttpAuthProperties", "<authType>NONE</authType>", "");
    plugin("a.BasicHttpAuthProperties", "<authType>BASIC</authType>", "E");
    plugin("a.Tunnel", "<keyStore>a.jks</keyStore>", "E");
    plugin("a.accesslog.AccessLog", "<author>me</author>", "W");
    plugin("a.Cluster", "<enabled>false</enabled>", "");
    // Connectors read only the first list of plugins.
    row("<serverMode>", "<pluginProperties><a.Cluster/></pluginProperties>", "E");
    row("<queueEnabled>", "<pluginProperties/>", "");
    row("<queueEnabled>", "<pluginProperties><a.Tls/></pluginProperties>", "E");
    row("<serverMode>", "<useTls>true</useTls>", "E");
    row("<serverMode>", "<tls enabled='true'/>", "E");
    row("<serverMode>", "<useTls>false</useTls>", "W");

    row("<queueEnabled>", "<queueEnabled>true</queueEnabled>", "E");
    row("<queueEnabled>", "<queueEnabled>false</queueEnabled>", "");
    row("</retryCount>", "abc", "E");
    row("</retryCount>", "4294967296", "E");
    row("</retryCount>", " ", "");
    row("</messageStorageMode>", "X", "E");
    row("</initialState>", "X", "E");
    row("</respondOnNewConnection>", "7", "E");
    row("</originalMessageControlId>", "X", "E");
    row("</resourceIds>", "<entry><string>1</string><string>JARs</string></entry>", "");
    const QByteArray javaMode =
        "<entry><string>millrace.javaMode</string><string>%</string></entry>";
    const QByteArray endOfChannelList = "</resourceIds>\n  </properties>";
    row(endOfChannelList, QByteArray(javaMode).replace('%', "[Java: JVM]"), "");
    row(endOfChannelList, QByteArray(javaMode).replace('%', "jvm"), "E");
    row("</resourceIds>", QByteArray(javaMode).replace('%', "[Java: JVM]"), "E");
}

void TestSettingCheck::classifiesEdits()
{
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, inserted);
    QFETCH(QString, expected);
    QByteArray xml = basicChannel();
    QVERIFY(xml.contains(before));
    const auto file = readChannels(xml.insert(xml.indexOf(before), inserted));
    QVERIFY(file);
    QCOMPARE(severities(file->channels.front()), expected);
}

void TestSettingCheck::findsEveryMalformedFlag()
{
    PropertyTree document = readChannels(basicChannel())->channels.front().document;
    int count = 0;
    QByteArrayList missed;
    forEachElement(document, [&](PropertyTree &element) {
        if (element.text != "true" && element.text != "false")
            return;
        ++count;
        const QByteArray original = std::exchange(element.text, QByteArray("yes"));
        if (severities(readChannel(document)->channel) != u"E"_s)
            missed << element.name;
        element.text = original;
    });
    QVERIFY(count > 50);
    QVERIFY2(missed.isEmpty(), missed.join(' ').constData());
}

void TestSettingCheck::findsUnknownElementsAtEveryLevel()
{
    const QByteArrayList lists{"destinationConnectors", "elements", "entry", "metaDataColumns"};
    PropertyTree document = readChannels(basicChannel())->channels.front().document;
    int count = 0;
    QByteArrayList missed;
    forEachElement(document, [&](PropertyTree &element) {
        if (element.children.empty() || lists.contains(element.name))
            return;
        ++count;
        element.set("surprise", "1");
        if (severities(readChannel(document)->channel) != u"W"_s)
            missed << element.name;
        element.children.pop_back();
    });
    QVERIFY(count > 20);
    QVERIFY2(missed.isEmpty(), missed.join(' ').constData());
}

void TestSettingCheck::everyDeclaredSettingIsRead()
{
    QStringList unread;
    const auto collect = [&unread](const QString &folder, const auto &type) {
        const QString code = readingCode(folder, type.propertiesClass);
        for (const PropertySpec &spec : type.properties) {
            const QString key = QString::fromLatin1(spec.key);
            const QRegularExpression literal(u"[\"/]%1\""_s.arg(key.section(u'/', -1)));
            if (spec.kind != PropertyKind::Hidden && canApply(spec, type.properties)
                && !code.contains(literal))
                unread << key;
        }
    };
    const ConnectorRegistry connectors = builtinConnectors();
    for (ConnectorType type : connectors.all()) {
        std::erase_if(type.properties, [&type](const PropertySpec &each) {
            return isReportedAsIneffective(type, each);
        });
        collect(u"engine/connectors"_s, type);
    }
    const DataTypeRegistry dataTypes;
    for (const DataTypeInfo &type : dataTypes.all())
        collect(u"engine/datatype"_s, type);

    const QStringList expected{// The TCP Sender always checks.
                               u"checkRemoteHost"_s};
    QCOMPARE(unread.join(u' '), expected.join(u' '));
}

void TestSettingCheck::malformedBackupSettingsAreNotImported()
{
    PropertyTree plugins = writeMillraceSettings({});
    QStringList warnings;
    QVERIFY(readMillraceSettings(plugins, warnings));
    QVERIFY(warnings.isEmpty());
    plugins.find("entry/properties")->children.back().text = "a year";
    QVERIFY(!readMillraceSettings(plugins, warnings));
    QVERIFY(warnings.value(0).contains(u"pruner.eventDays"_s));
}

MILLRACE_TEST(TestSettingCheck)

} // namespace tst_setting_check

#include "tst_setting_check.moc"
