// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/connectors/builtin_connectors.h"
#include "engine/model/settings/property_values.h"
#include "tests/engine/connectors/connector_fixture.h"
#include "tests/support/test_main.h"

#include <QSet>

namespace tst_registry {

using namespace millrace;
using namespace millrace::test;

namespace {

// A list of values is one setting.
bool isList(const PropertyTree &tree)
{
    return tree.children.size() > 1
        && std::all_of(tree.children.begin(), tree.children.end(),
                       [&](const PropertyTree &c) { return c.name == tree.children.front().name; });
}

// The paths of all elements without child elements, in the file's order; what is no setting of a
// form is left out.
void collectLeaves(const PropertyTree &tree, const QByteArray &path, QByteArrayList &leaves)
{
    for (const PropertyTree &child : tree.children) {
        if (child.name == "resourceIds" || child.name == "pluginProperties")
            continue;
        if (child.children.empty() || isList(child))
            leaves.append(path + child.name);
        else
            collectLeaves(child, path + child.name + '/', leaves);
    }
}

} // namespace

class tst_Registry : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void rows_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("mode");
        const ConnectorRegistry registry = builtinConnectors();
        for (const ConnectorType &type : registry.all())
            QTest::newRow(qPrintable(type.transportName)) << type.transportName << int(type.mode);
    }

    // Every setting of OIE's properties class must be present, with the same order and default.
    void rows()
    {
        QFETCH(const QString, name);
        QFETCH(const int, mode);
        const ConnectorRegistry registry = builtinConnectors();
        const ConnectorType *const type = registry.find(name, ConnectorMode(mode));
        QVERIFY(type);
        QCOMPARE(bool(type->createSource), type->mode == ConnectorMode::Source);
        QCOMPARE(bool(type->createDestination), type->mode == ConnectorMode::Destination);
        QVERIFY(!type->transportName.isEmpty());

        const PropertyTree defaults = defaultProperties(QString::fromLatin1(
            type->propertiesClass.mid(type->propertiesClass.lastIndexOf('.') + 1)));
        QCOMPARE(type->propertiesClass, defaults.name);
        QByteArrayList expected;
        collectLeaves(defaults, {}, expected);
        QByteArrayList keys;
        QByteArrayList requiredKeys;
        for (const PropertySpec &spec : type->properties) {
            keys.append(spec.key);
            if (!isOptionalSetting(*type, spec))
                requiredKeys.append(spec.key);
        }
        QCOMPARE(requiredKeys, expected);
        for (const OptionalElement &element : type->optionalElements)
            QVERIFY2(keys.contains(element.whenKey), element.path.constData());
        for (const ConnectorActionInfo &action : type->actions)
            QVERIFY2(keys.contains(action.afterKey), action.id.constData());
        QCOMPARE(keys.contains(type->payloadKey), type->mode == ConnectorMode::Destination);

        for (const PropertySpec &spec : type->properties) {
            if (requiredKeys.contains(spec.key))
                QCOMPARE(spec.defaultValue, defaults.value(spec.key));
            if (spec.kind == PropertyKind::Hidden)
                continue;
            QVERIFY2(!spec.label.isEmpty() && !spec.label.endsWith(QLatin1Char(':')),
                     spec.key.constData());
            QVERIFY2(spec.help.endsWith(QLatin1Char('.')), spec.key.constData());
            QVERIFY2(spec.shownWhenKey.isEmpty() || keys.contains(spec.shownWhenKey),
                     spec.key.constData());
            QCOMPARE(spec.shownWhenKey.isEmpty(), spec.shownWhenValues.empty());
            if (spec.validate && !spec.defaultValue.isEmpty())
                QVERIFY2(!spec.validate(spec.defaultValue), spec.key.constData());
            if (spec.kind == PropertyKind::Flag)
                QVERIFY2(spec.defaultValue == "true" || spec.defaultValue == "false",
                         spec.key.constData());
            if (spec.kind == PropertyKind::Choice)
                QVERIFY2(std::any_of(
                             spec.choices.begin(), spec.choices.end(),
                             [&](const PropertyChoice &c) { return c.value == spec.defaultValue; }),
                         spec.key.constData());
        }
    }

    void templates_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArrayList>("keys");
        QTest::newRow("File Writer") << u"File Writer"_s
                                     << QByteArrayList{"schemeProperties/keyFile",
                                                       "schemeProperties/passPhrase",
                                                       "schemeProperties/knownHostsFile",
                                                       "schemeProperties/region",
                                                       "schemeProperties/customHeaders",
                                                       "host",
                                                       "outputPattern",
                                                       "username",
                                                       "password",
                                                       "template"};
        QTest::newRow("Channel Writer")
            << u"Channel Writer"_s << QByteArrayList{"channelId", "channelTemplate"};
        QTest::newRow("TCP Sender") << u"TCP Sender"_s
                                    << QByteArrayList{"remoteAddress", "remotePort", "localAddress",
                                                      "localPort", "template"};
        QTest::newRow("HTTP Sender")
            << u"HTTP Sender"_s
            << QByteArrayList{"host",
                              "proxyAddress",
                              "proxyPort",
                              "headers",
                              "parameters",
                              "headersVariable",
                              "parametersVariable",
                              "responseBinaryMimeTypes",
                              "username",
                              "password",
                              "content",
                              "contentType",
                              "socketTimeout",
                              "pluginProperties/millrace.OAuth/clientId",
                              "pluginProperties/millrace.OAuth/clientSecret"};
        QTest::newRow("JavaScript Writer") << u"JavaScript Writer"_s << QByteArrayList{};
    }

    void templates()
    {
        QFETCH(const QString, name);
        QFETCH(const QByteArrayList, keys);
        const ConnectorRegistry registry = builtinConnectors();
        const ConnectorType *const type = registry.find(name, ConnectorMode::Destination);
        QVERIFY(type);
        QByteArrayList templates;
        for (const PropertySpec &spec : type->properties) {
            if (spec.use == PropertyUse::Template)
                templates.append(spec.key);
        }
        QCOMPARE(templates, keys);
    }

    void validatorsDescribeAllowedValues()
    {
        const ConnectorRegistry registry = builtinConnectors();
        const ConnectorType *const type = registry.find(u"TCP Listener"_s, ConnectorMode::Source);
        const auto port = std::find_if(
            type->properties.begin(), type->properties.end(),
            [](const PropertySpec &s) { return s.key == "listenerConnectorProperties/port"; });
        QVERIFY(!port->validate("6661"));
        for (const char *const wrong : {"", "0", "65536", "abc", "1.5"})
            QCOMPARE(port->validate(wrong), u"This must be a whole number from 1 to 65535."_s);
        const auto end = std::find_if(
            type->properties.begin(), type->properties.end(), [](const PropertySpec &s) {
                return s.key == "transmissionModeProperties/endOfMessageBytes";
            });
        for (const char *const right : {"", "1C0D", "1c0d", " 0A "})
            QVERIFY(!end->validate(right));
        for (const char *const wrong : {"1C0", "0x1C", "zz", "1C 0D"})
            QVERIFY(end->validate(wrong));
    }

    void unknownNamesAreNotFound()
    {
        const ConnectorRegistry registry = builtinConnectors();
        QVERIFY(!registry.find(u"Carrier Pigeon"_s, ConnectorMode::Source));
        QVERIFY(!registry.find(u"TCP Listener"_s, ConnectorMode::Destination));
    }
};

MILLRACE_TEST(tst_Registry)

} // namespace tst_registry

#include "tst_registry.moc"
