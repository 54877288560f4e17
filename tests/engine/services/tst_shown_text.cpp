// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a search reads the part of Sent content that each connector type declares.
#include "engine/authoring/connector_types.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/store/search/shown_text.h"
#include "tests/support/test_main.h"

namespace tst_shown_text {

using namespace millrace;

class tst_ShownText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachDestinationGivesItsPayloadAndAddress()
    {
        int checked = 0;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.payloadKey.isEmpty())
                continue;
            // Each setting has its own name as its value. A file's method is not searched.
            QByteArray sent = '<' + type.propertiesClass + '>';
            for (const PropertySpec &spec : type.properties) {
                if (!spec.key.isEmpty() && !spec.key.contains('/') && spec.key != "scheme")
                    sent += '<' + spec.key + ">_" + spec.key + "_</" + spec.key + '>';
            }
            sent += "</" + type.propertiesClass + '>';

            QCOMPARE(shownMessage(ContentType::Sent, sent),
                     QByteArray('_' + type.payloadKey + '_'));
            const QString text = QString::fromUtf8(shownText(ContentType::Sent, sent, {}));
            QVERIFY(!text.contains(u"timeout", Qt::CaseInsensitive) && !text.contains(u"password"));
            const QString address = type.summary ? type.summary(*readSentContent(sent)) : QString();
            for (const auto &part :
                 QRegularExpression(QStringLiteral("_[a-z]\\w+_")).globalMatch(address))
                QVERIFY2(text.contains(part.captured()),
                         qPrintable(type.transportName + part.captured()));
            ++checked;
        }
        QVERIFY(checked >= 13);
    }
};

MILLRACE_TEST(tst_ShownText)

} // namespace tst_shown_text

#include "tst_shown_text.moc"
