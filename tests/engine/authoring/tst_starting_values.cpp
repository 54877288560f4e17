// SPDX-License-Identifier: GPL-3.0-or-later
// The examples are files, so nothing but this test keeps them in step with the starting values.
#include "engine/authoring/built_in_channels.h"
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/starting_values.h"
#include "engine/base/literals.h"
#include "engine/model/settings/property_values.h"
#include "tests/support/need.h"
#include "tests/support/test_main.h"

namespace tst_starting_values {

using namespace millrace;

// Returns the settings that have OIE's default although a new connector has another value.
QByteArrayList unsafeSettingsOf(const ConnectorConfig &connector)
{
    const ConnectorTypeInfo &type = *findConnectorType(authoring::connectorTypes(),
                                                       connector.transportName, connector.mode);
    const PropertyTree starting = authoring::startingProperties(type);
    QByteArrayList keys;
    for (const PropertySpec &spec : type.properties) {
        if (propertyValue(spec, starting) != spec.defaultValue
            && propertyValue(spec, connector.properties) == spec.defaultValue)
            keys << spec.key;
    }
    return keys;
}

class TestStartingValues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theExamplesHaveThem()
    {
        for (const QString &name : {u"adt_example"_s, u"hl7_to_database"_s, u"hl7_to_fhir"_s,
                                    u"publish_admissions"_s, u"receive_admissions"_s}) {
            const ChannelConfig channel = test::need(authoring::readChannelFile(
                authoring::builtInFile(u":/examples/%1.xml"_s.arg(name))));
            QVERIFY(channel.encryption.content && channel.encryption.attachments
                    && channel.encryption.customMetaData);
            QCOMPARE(unsafeSettingsOf(channel.source).join(), QByteArray());
            for (const ConnectorConfig &destination : channel.destinations)
                QCOMPARE(unsafeSettingsOf(destination), QByteArrayList());
        }
    }
};

MILLRACE_TEST(TestStartingValues)

} // namespace tst_starting_values

#include "tst_starting_values.moc"
