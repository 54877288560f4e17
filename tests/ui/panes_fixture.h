// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Sample messages and a fixture for the Message Browser's panes.

#include "engine/base/literals.h"
#include "tests/ui/screens.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/message_panes.h"
#include "ui/common/widgets/mask_switch.h"

#include <QAction>
#include <QApplication>
#include <QTest>
#include <QToolButton>

#include <memory>

namespace millrace::ui::test {

inline const QByteArray raw =
    "MSH|^~\\&|ADT|HOSP|MILLRACE|LAB|20260302101458||ADT^A01|MSG42|P|2.5\rPID|1||000123^^^HOSP^MR|"
    "|TESTFAMILY^GIVEN\r";
inline const QByteArray encoded = "MSH|^~\\&|ADT|HOSP|LABSYS|LAB|20260302101458||ADT^A01|MSG42|P|2."
                                  "5\rPID|1||000123^^^HOSP^MR||TESTFAMILY^Given\r";
inline const QByteArray transformed =
    "<HL7Message><MSH><MSH.3><MSH.3.1>ADT</MSH.3.1></MSH.3></MSH><PID><PID.3><PID.3.1>000123</"
    "PID.3.1></PID.3>"
    "<PID.5><PID.5.1>TESTFAMILY</PID.5.1><PID.5.2>Given</PID.5.2></PID.5></PID></HL7Message>";
inline const QByteArray ack =
    "MSH|^~\\&|LAB|LAB|ADT|HOSP|20260302101502||ACK^A01|1|P|2.5\rMSA|AE|MSG42|Unknown patient\r";

inline ChannelConfig channel()
{
    ChannelConfig config;
    config.id = u"c1"_s;
    for (const auto &[id, name] : {std::pair{1, "Archive"}, {2, "Lab"}}) {
        ConnectorConfig destination;
        destination.metaDataId = id;
        destination.name = QString::fromLatin1(name);
        config.destinations.push_back(destination);
    }
    return config;
}

inline QByteArray sentXml(const QByteArray &payload)
{
    return "<com.mirth.connect.connectors.tcp.TcpDispatcherProperties "
           "version=\"4.5.2\"><remoteAddress>lab.test</remoteAddress>"
           "<remotePort>7010</remotePort><template>"
        + escapePropertyText(payload)
        + "</template></com.mirth.connect.connectors.tcp.TcpDispatcherProperties>";
}

/// Returns a message that was sent by destination 1 and failed at destination 2.
inline Message message()
{
    Message message;
    message.messageId = 12040;
    message.processed = true;
    message.receivedDate = 1'700'000'000'000;
    ConnectorMessage source;
    source.connectorName = u"Source"_s;
    source.status = MessageStatus::Transformed;
    source.raw = Content{raw, u"HL7V2"_s};
    source.transformed = Content{transformed, u"XML"_s};
    source.encoded = Content{encoded, u"HL7V2"_s};
    source.channelMap.insert(u"mrn"_s, Value(u"000123"_s));
    source.sourceMap.insert(u"localPort"_s, Value(qint32(6661)));
    message.connectorMessages.push_back(source);
    for (const int id : {1, 2}) {
        ConnectorMessage destination;
        destination.metaDataId = id;
        destination.connectorName = id == 1 ? u"Archive"_s : u"Lab"_s;
        destination.status = id == 1 ? MessageStatus::Sent : MessageStatus::Error;
        destination.chainId = 1;
        destination.orderId = id;
        destination.raw = source.encoded;
        destination.encoded = source.encoded;
        destination.sent = Content{sentXml(encoded), {}};
        destination.response = id == 1
            ? Response{MessageStatus::Sent, {}, u"File written"_s, {}}
            : Response{MessageStatus::Error, ack, u"NACK"_s, u"Unknown patient 000123"_s};
        destination.responseDataType = u"HL7V2"_s;
        if (id == 2) {
            destination.processingError = u"MSA-1 AE, Unknown patient 000123\nat TcpSender"_s;
            destination.channelMap.insert(u"d2"_s, Value(true));
        }
        message.connectorMessages.push_back(destination);
    }
    return message;
}

inline QString shownText(const ContentPane *pane)
{
    return pane->text()->toPlainText();
}

inline Message withObservations(int count)
{
    Message large = message();
    for (int number = 1; number <= count; ++number)
        large.connectorMessages[0].raw->data += "OBX|" + QByteArray::number(number)
            + "|NM|3141-9^WEIGHT^LN||70.4\r";
    return large;
}

inline ContentSearch searchFor(const QString &text, std::vector<ContentType> types = {})
{
    return ContentSearch({{text, ContentCondition::Kind::Text, std::move(types)}}, {});
}

/// The base class of pane tests. Call begin() once and openPanes() before each test.
class PanesFixture : public QObject
{
protected:
    void begin(const QString &name)
    {
        QCoreApplication::setOrganizationName(u"millrace-test"_s);
        QCoreApplication::setApplicationName(name);
        useTheme();
    }
    void openPanes()
    {
        setMasking(Masking::Off);
        m_panes = std::make_unique<MessagePanes>();
        m_panes->resize(1400, 700);
        m_panes->setChannel(channel());
        m_panes->setDestination(2);
        m_panes->showStage({sourceMetaDataId, ContentType::Encoded}); // Tests vary the source's.
        m_panes->setMessage(message());
        m_panes->show();
        QApplication::setActiveWindow(m_panes.get());
        QVERIFY(QTest::qWaitForWindowActive(m_panes.get()));
    }
    static void toggleMask() { setMasking(isMaskOn() ? Masking::Off : Masking::On); }

    /// Returns the action with `text` in a menu of `parent` or of the panes, or null.
    QAction *action(const char *text, const QWidget *parent = nullptr) const
    {
        for (QAction *found : (parent ? parent : m_panes.get())->findChildren<QAction *>()) {
            if (found->text() == QLatin1String(text) && found->isVisible())
                return found;
        }
        return nullptr;
    }

    std::unique_ptr<MessagePanes> m_panes;
};

} // namespace millrace::ui::test
