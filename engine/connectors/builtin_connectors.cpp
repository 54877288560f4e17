// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/builtin_connectors.h"

#include "engine/connectors/as4/as4_listener.h"
#include "engine/connectors/as4/as4_sender.h"
#include "engine/connectors/channel/channel_reader.h"
#include "engine/connectors/channel/channel_writer.h"
#include "engine/connectors/database/database_reader.h"
#include "engine/connectors/database/database_writer.h"
#include "engine/connectors/dicom/dicom_listener.h"
#include "engine/connectors/dicom/dicom_sender.h"
#include "engine/connectors/document/document_writer.h"
#include "engine/connectors/file/file_reader.h"
#include "engine/connectors/file/file_writer.h"
#include "engine/connectors/http/http_listener.h"
#include "engine/connectors/http/http_sender.h"
#include "engine/connectors/javascript/javascript_reader.h"
#include "engine/connectors/javascript/javascript_writer.h"
#include "engine/connectors/jms/jms_listener.h"
#include "engine/connectors/jms/jms_sender.h"
#include "engine/connectors/kafka/kafka_listener.h"
#include "engine/connectors/kafka/kafka_sender.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/setting_rules.h"
#include "engine/connectors/smtp/smtp_sender.h"
#include "engine/connectors/tcp/tcp_listener.h"
#include "engine/connectors/tcp/tcp_sender.h"
#include "engine/connectors/web_service/web_service_listener.h"
#include "engine/connectors/web_service/web_service_sender.h"

namespace millrace {

ConnectorRegistry builtinConnectors(const ConnectorLimits &limits,
                                    const amqp::ConnectLocally &connectLocally,
                                    const PublishDocument &publish, const As4Access &as4Access,
                                    const DocumentChecks &documentChecks)
{
    std::vector<ConnectorType> types = {
        TcpListener::descriptor(),
        As4Listener::descriptor(as4Access),
        ChannelReader::descriptor(),
        DatabaseReader::descriptor(),
        DicomListener::descriptor(),
        FileReader::descriptor(),
        HttpListener::descriptor(),
        JavaScriptReader::descriptor(),
        JmsListener::descriptor(connectLocally),
        kafkaListenerDescriptor(),
        WebServiceListener::descriptor(),
        ChannelWriter::descriptor(),
        As4Sender::descriptor(as4Access),
        DatabaseWriter::descriptor(),
        DicomSender::descriptor(),
        DocumentPublisher::descriptor(publish, documentChecks),
        DocumentWriter::descriptor(),
        FileWriter::descriptor(),
        HttpSender::descriptor(),
        JavaScriptWriter::descriptor(),
        JmsSender::descriptor(connectLocally),
        kafkaSenderDescriptor(),
        SmtpSender::descriptor(),
        TcpSender::descriptor(),
        WebServiceSender::descriptor(),
    };

    for (ConnectorType &type : types) {
        addSharedRules(type);
        if (type.mode == ConnectorMode::Destination)
            addLongestIntervalSetting(type);
    }
    return ConnectorRegistry(std::move(types), limits);
}

} // namespace millrace
