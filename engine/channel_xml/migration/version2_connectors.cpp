// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/migration/property_list.h"

#include <QLocale>
#include <QTime>

namespace millrace::migration {

namespace {

constexpr char responsePath[] = "sourceConnectorProperties/responseVariable";
constexpr char generatedResponse[] = "Auto-generate (After source transformer)";

void copyListener(PropertyList &old, PropertyTree &tree, const char *port)
{
    old.copy(ensureElement(tree, "listenerConnectorProperties"),
             {{"host", "0.0.0.0"}, {"port", port}});
}

void copyPolling(PropertyList &old, PropertyTree &tree)
{
    PropertyTree &poll = ensureElement(tree, "pollConnectorProperties");
    old.copy(poll, {{"pollingType", "interval"}, {"pollingFrequency", "5000"}});
    const QString written = QString::fromUtf8(old.value("pollingTime")).trimmed();
    QTime time = QLocale::c().toTime(written.toUpper(), u"h:mm AP"_s);
    if (!time.isValid())
        time = QTime::fromString(written, u"H:mm"_s);
    if (!time.isValid() && (written.isEmpty() || poll.value("pollingType") == "interval"))
        time = QTime(0, 0);
    poll.set("pollingHour", time.isValid() ? QByteArray::number(time.hour()) : written.toUtf8());
    poll.set("pollingMinute", QByteArray::number(time.isValid() ? time.minute() : 0));
}

void channelReader(PropertyList &old, PropertyTree &tree)
{
    tree.set(responsePath, old.value("responseValue", "None"));
}

void channelWriter(PropertyList &old, PropertyTree &tree)
{
    old.copy(
        tree,
        {{"channelId", "none", "host"}, {"channelTemplate", "${message.encodedData}", "template"}});
    if (tree.value("channelId") == "sink")
        tree.set("channelId", "none");
    tree.set("destinationConnectorProperties/queueEnabled", flagText(!old.flag("synchronised")));
}

void scriptWriter(PropertyList &old, PropertyTree &tree)
{
    tree.set("script", old.value("script"));
}

void scriptReader(PropertyList &old, PropertyTree &tree)
{
    copyPolling(old, tree);
    tree.set("script", old.value("script"));
}

void copyFileSystem(PropertyList &old, PropertyTree &tree)
{
    tree.set("scheme", old.value("scheme", "file").toUpper());
    old.copy(tree,
             {{"host"},
              {"anonymous", "true", "FTPAnonymous"},
              {"username", "anonymous"},
              {"password", "anonymous"},
              {"timeout", "10000"},
              {"secure", "true"},
              {"passive", "true"},
              {"validateConnection", "true", "validateConnections"},
              {"binary", "false"},
              {"charsetEncoding", "DEFAULT_ENCODING"}});
}

void fileReader(PropertyList &old, PropertyTree &tree)
{
    copyPolling(old, tree);
    copyFileSystem(old, tree);
    tree.set(responsePath, generatedResponse);
    old.copy(tree,
             {{"fileFilter", "*"},
              {"regex", "false"},
              {"directoryRecursion", "false"},
              {"ignoreDot", "false"},
              {"checkFileAge", "true"},
              {"fileAge", "1000"},
              {"fileSizeMinimum", "0"},
              {"fileSizeMaximum"},
              {"ignoreFileSizeMaximum", "true"},
              {"sortBy", "date", "sortAttribute"},
              {"processBatch", "false", "processBatchFiles"},
              {"moveToDirectory"},
              {"moveToFileName", "", "moveToPattern"},
              {"errorMoveToDirectory", "", "moveToErrorDirectory"},
              {"errorMoveToFileName"}});
    const bool keeps = tree.trimmed("moveToDirectory").isEmpty()
        && tree.trimmed("moveToFileName").isEmpty();
    tree.set("afterProcessingAction", old.flag("autoDelete") ? "DELETE" : keeps ? "NONE" : "MOVE");
    const bool movesErrors = !tree.trimmed("errorMoveToDirectory").isEmpty();
    tree.set("errorReadingAction", movesErrors ? "MOVE" : "NONE");
    tree.set("errorResponseAction", movesErrors ? "MOVE" : "AFTER_PROCESSING");
}

void fileWriter(PropertyList &old, PropertyTree &tree)
{
    copyFileSystem(old, tree);
    old.copy(tree,
             {{"outputPattern"},
              {"outputAppend", "true"},
              {"errorOnExists", "false"},
              {"temporary", "false"},
              {"template"}});
}

void documentWriter(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"host"},
              {"outputPattern"},
              {"documentType", "pdf"},
              {"encrypt", "false"},
              {"password"},
              {"template"}});
}

void copyDatabase(PropertyList &old, PropertyTree &tree, const char *statement)
{
    old.copy(tree,
             {{"driver", "Please Select One"},
              {"url", "", "URL"},
              {"username"},
              {"password"},
              {"useScript", "false"}});
    old.copy(tree, {{statement, "", "query"}});
    if (const QByteArray script = old.value("script"); old.flag("useScript"))
        tree.set(statement, script);
}

void databaseReader(PropertyList &old, PropertyTree &tree)
{
    copyPolling(old, tree);
    copyDatabase(old, tree, "select");
    old.copy(tree,
             {{"update", "", "ack"},
              {"cacheResults", "true"},
              {"keepConnectionOpen", "true"},
              {"retryCount", "3"},
              {"retryInterval", "10000"},
              {"fetchSize", "1000"}});
    if (const QByteArray script = old.value("ackScript"); old.flag("useScript"))
        tree.set("update", script);
    tree.set("updateMode", old.flag("useAck") ? "3" : "1");
}

void databaseWriter(PropertyList &old, PropertyTree &tree)
{
    copyDatabase(old, tree, "query");
}

void copySocket(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"bufferSize", "65536"},
              {"keepConnectionOpen", "false", "keepSendSocketOpen"},
              {"dataTypeBinary", "false", "binary"},
              {"charsetEncoding", "DEFAULT_ENCODING"}});
    PropertyTree &mode = ensureElement(tree, "transmissionModeProperties");
    setAttribute(mode, "class",
                 "com.mirth.connect.model.transmission.framemode.FrameModeProperties");
    old.copy(mode, {{"pluginPointName", "Basic"}, {"startOfMessageBytes"}, {"endOfMessageBytes"}});
}

void copyFrame(PropertyList &old, PropertyTree &tree)
{
    const auto bytes = [&old](const char *name, const QByteArray &fallback) -> QByteArray {
        if (old.value("charEncoding", "hex") != "hex")
            return old.value(name, QByteArray::fromHex(fallback)).toHex();
        const QByteArray digits = old.value(name, fallback).trimmed().toUpper().replace("0X", "");
        return digits.size() % 2 == 0 ? digits : QByteArray('0' + digits);
    };
    const QByteArray separator = bytes("recordSeparator", "0D");
    PropertyTree &mode = ensureElement(tree, "transmissionModeProperties");
    mode.set("pluginPointName", "MLLP");
    mode.set("startOfMessageBytes", bytes("messageStart", "0B"));
    mode.set("endOfMessageBytes",
             bytes("messageEnd", "1C") + (separator == "00" ? QByteArray() : separator));
}

void tcpListener(PropertyList &old, PropertyTree &tree)
{
    copyListener(old, tree, "6661");
    copySocket(old, tree);
    tree.set(responsePath, old.value("responseValue", "None"));
    old.copy(tree,
             {{"serverMode", "true"},
              {"reconnectInterval", "5000"},
              {"receiveTimeout", "5000"},
              {"maxConnections", "10"},
              {"processBatch", "false", "processBatchFiles"},
              {"responseAddress", "", "ackIP"},
              {"responsePort", "", "ackPort"}});
    tree.set("respondOnNewConnection", old.flag("ackOnNewConnection") ? "1" : "0");
}

void llpListener(PropertyList &old, PropertyTree &tree)
{
    tcpListener(old, tree);
    copyFrame(old, tree);
    tree.set("receiveTimeout", old.value("receiveTimeout", "0"));
    tree.set("keepConnectionOpen", "true");
    if (old.flag("sendACK", "true"))
        tree.set(responsePath, generatedResponse);
}

void tcpSender(PropertyList &old, PropertyTree &tree)
{
    copySocket(old, tree);
    old.copy(tree,
             {{"destinationConnectorProperties/retryCount", "0", "maxRetryCount"},
              {"remoteAddress", "127.0.0.1", "host"},
              {"remotePort", "6660", "port"},
              {"overrideLocalBinding", "false"},
              {"localAddress", "0.0.0.0"},
              {"localPort", "0"},
              {"sendTimeout", "5000"},
              {"responseTimeout", "5000", "ackTimeout"},
              {"queueOnResponseTimeout", "true", "queueAckTimeout"},
              {"template", "${message.encodedData}"}});
    tree.set("ignoreResponse", flagText(tree.value("responseTimeout") == "0"));
}

void llpSender(PropertyList &old, PropertyTree &tree)
{
    tcpSender(old, tree);
    copyFrame(old, tree);
    old.copy(tree, {{"processHL7ACK", "true", "processHl7AckResponse"}});
}

void httpListener(PropertyList &old, PropertyTree &tree)
{
    copyListener(old, tree, "80");
    tree.set(responsePath, old.value("receiverResponse", "None"));
    old.copy(tree,
             {{"bodyOnly", "true", "receiverBodyOnly"},
              {"responseContentType", "text/plain", "receiverResponseContentType"},
              {"responseStatusCode", "", "receiverResponseStatusCode"},
              {"charset", "UTF-8", "receiverCharset"},
              {"contextPath", "", "receiverContextPath"},
              {"timeout", "0", "receiverTimeout"}});
    old.copyCollection(tree, "responseHeaders", "receiverResponseHeaders");
}

void copyHttpLogin(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"useAuthentication", "false", "dispatcherUseAuthentication"},
              {"username", "", "dispatcherUsername"},
              {"password", "", "dispatcherPassword"}});
}

void httpSender(PropertyList &old, PropertyTree &tree)
{
    copyHttpLogin(old, tree);
    old.copy(tree,
             {{"host"},
              {"method", "post", "dispatcherMethod"},
              {"includeHeadersInResponse", "false", "dispatcherIncludeHeadersInResponse"},
              {"multipart", "false", "dispatcherMultipart"},
              {"authenticationType", "Basic", "dispatcherAuthenticationType"},
              {"content", "", "dispatcherContent"},
              {"contentType", "text/plain", "dispatcherContentType"},
              {"charset", "UTF-8", "dispatcherCharset"},
              {"socketTimeout", "30000", "dispatcherSocketTimeout"}});
    old.copyCollection(tree, "headers", "dispatcherHeaders");
    old.copyCollection(tree, "parameters", "dispatcherParameters");
}

void webServiceListener(PropertyList &old, PropertyTree &tree)
{
    copyListener(old, tree, "8081");
    tree.set(responsePath, old.value("receiverResponseValue", "None"));
    old.copy(
        tree,
        {{"className", "com.mirth.connect.connectors.ws.DefaultAcceptMessage", "receiverClassName"},
         {"serviceName", "Mirth", "receiverServiceName"}});
    old.copyCollection(tree, "usernames", "receiverUsernames");
    old.copyCollection(tree, "passwords", "receiverPasswords");
}

void webServiceSender(PropertyList &old, PropertyTree &tree)
{
    copyHttpLogin(old, tree);
    old.copy(tree,
             {{"wsdlUrl", "", "dispatcherWsdlUrl"},
              {"service", "", "dispatcherService"},
              {"port", "", "dispatcherPort"},
              {"operation", "Press Get Operations", "dispatcherOperation"},
              {"envelope", "", "dispatcherEnvelope"},
              {"oneWay", "false", "dispatcherOneWay"},
              {"useMtom", "false", "dispatcherUseMtom"},
              {"soapAction", "", "dispatcherSoapAction"}});
    old.copyCollection(tree, "attachmentNames", "dispatcherAttachmentNames");
    old.copyCollection(tree, "attachmentContents", "dispatcherAttachmentContents");
    old.copyCollection(tree, "attachmentTypes", "dispatcherAttachmentTypes");
    old.ignore({"dispatcherWsdlCacheId", "dispatcherWsdlOperations"});
}

void smtpSender(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"smtpHost"},
              {"smtpPort", "25"},
              {"timeout", "5000"},
              {"encryption", "none"},
              {"authentication", "false"},
              {"username"},
              {"password"},
              {"to"},
              {"from"},
              {"cc"},
              {"bcc"},
              {"replyTo"},
              {"subject"},
              {"charsetEncoding", "DEFAULT_ENCODING"},
              {"html", "false"},
              {"body"}});
    old.copyCollection(tree, "headers", "headers");
    old.copyCollection(tree, "attachments", "attachments");
}

// The SMTP Sender of versions 2.0 and 2.1.
void emailSender(PropertyList &old, PropertyTree &tree)
{
    smtpSender(old, tree);
    old.copy(tree,
             {{"smtpHost", "", "hostname"},
              {"encryption", "none", "emailSecure"},
              {"authentication", "false", "useAuthentication"},
              {"to", "", "toAddresses"},
              {"from", "", "fromAddress"}});
    tree.set("html", flagText(old.value("contentType", "text/plain").toLower() != "text/plain"));

    // Each field of the attachments has its own list.
    PropertyTree columns;
    old.copyCollection(columns, "name", "attachmentNames");
    old.copyCollection(columns, "content", "attachmentContents");
    old.copyCollection(columns, "mimeType", "attachmentTypes");
    std::vector<PropertyTree> &rows = ensureElement(tree, "attachments").children;
    for (const PropertyTree &column : columns.children) {
        for (size_t i = 0; i < column.children.size(); ++i) {
            if (i == rows.size())
                rows.push_back(element("com.mirth.connect.connectors.smtp.Attachment"));
            rows[i].set(column.name, column.children[i].text);
        }
    }
}

void copyDicom(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"applicationEntity"},
              {"localHost"},
              {"localPort"},
              {"localApplicationEntity"},
              {"soCloseDelay", "50", "soclosedelay"},
              {"releaseTo", "5", "releaseto"},
              {"reaper", "10"},
              {"pdv1", "false"},
              {"sndpdulen", "16"},
              {"rcvpdulen", "16"},
              {"async", "0"},
              {"bufSize", "1", "bufsize"},
              {"sorcvbuf", "0"},
              {"sosndbuf", "0"},
              {"tcpDelay", "true", "tcpdelay"},
              {"keyPW", "", "keypw"},
              {"keyStore", "", "keystore"},
              {"keyStorePW", "", "keystorepw"},
              {"noClientAuth", "true", "noclientauth"},
              {"nossl2", "true"},
              {"tls", "notls"},
              {"trustStore", "", "truststore"},
              {"trustStorePW", "", "truststorepw"}});
}

void dicomListener(PropertyList &old, PropertyTree &tree)
{
    copyListener(old, tree, "104");
    copyDicom(old, tree);
    old.copy(tree,
             {{"requestTo", "5", "requestto"},
              {"idleTo", "60", "idleto"},
              {"rspDelay", "0", "rspdelay"},
              {"bigEndian", "false", "bigendian"},
              {"defts", "false"},
              {"dest"},
              {"nativeData", "false"}});
}

void dicomSender(PropertyList &old, PropertyTree &tree)
{
    copyDicom(old, tree);
    // Version 2 misspelled "accecptto".
    old.copy(tree,
             {{"host", "127.0.0.1"},
              {"port", "104"},
              {"template", "${DICOMMESSAGE}"},
              {"acceptTo", "5000", "accecptto"},
              {"connectTo", "0", "connectto"},
              {"priority", "med"},
              {"username"},
              {"passcode"},
              {"rspTo", "60", "rspto"},
              {"shutdownDelay", "1000", "shutdowndelay"},
              {"stgcmt", "false"},
              {"ts1", "false"},
              {"uidnegrsp", "false"}});
}

void copyJms(PropertyList &old, PropertyTree &tree)
{
    old.copy(tree,
             {{"useJndi", "false"},
              {"jndiProviderUrl"},
              {"jndiInitialContextFactory", "", "jndiInitialFactory"},
              {"jndiConnectionFactoryName", "", "connectionFactoryJndiName"},
              {"connectionFactoryClass"},
              {"username"},
              {"password"},
              {"clientId"},
              {"destinationName", "", "host"},
              {"topic", "false", "durable"}});
    old.copyCollection(tree, "connectionProperties", "connectionFactoryProperties");
    const QByteArray name = tree.value("destinationName");
    for (const QByteArray &prefix :
         QByteArrayList{"topic://", "//topic:", "queue://", "//queue:"}) {
        if (name.startsWith(prefix)) {
            tree.set("destinationName", name.mid(prefix.size()));
            tree.set("topic", flagText(prefix.contains("topic")));
        }
    }
}

void jmsListener(PropertyList &old, PropertyTree &tree)
{
    copyJms(old, tree);
    old.copy(tree, {{"selector"}, {"reconnectIntervalMillis", "10000"}});
    tree.set("durableTopic", flagText(old.flag("durable") && tree.flag("topic", false)));
}

void jmsSender(PropertyList &old, PropertyTree &tree)
{
    copyJms(old, tree);
    old.copy(tree, {{"template", "${message.encodedData}"}});
}

struct OldConnector
{
    const char *name;
    const char *classStem;
    void (*convert)(PropertyList &old, PropertyTree &tree);
    const char *newName = nullptr;
};

constexpr OldConnector oldConnectors[] = {
    {"Channel Reader", "vm.VmReceiver", channelReader},
    {"Channel Writer", "vm.VmDispatcher", channelWriter},
    {"JavaScript Reader", "js.JavaScriptReceiver", scriptReader},
    {"JavaScript Writer", "js.JavaScriptDispatcher", scriptWriter},
    {"File Reader", "file.FileReceiver", fileReader},
    {"File Writer", "file.FileDispatcher", fileWriter},
    {"Document Writer", "doc.DocumentDispatcher", documentWriter},
    {"Database Reader", "jdbc.DatabaseReceiver", databaseReader},
    {"Database Writer", "jdbc.DatabaseDispatcher", databaseWriter},
    {"TCP Listener", "tcp.TcpReceiver", tcpListener},
    {"TCP Sender", "tcp.TcpDispatcher", tcpSender},
    {"LLP Listener", "tcp.TcpReceiver", llpListener, "TCP Listener"},
    {"LLP Sender", "tcp.TcpDispatcher", llpSender, "TCP Sender"},
    {"HTTP Listener", "http.HttpReceiver", httpListener},
    {"HTTP Sender", "http.HttpDispatcher", httpSender},
    {"Web Service Listener", "ws.WebServiceReceiver", webServiceListener},
    {"Web Service Sender", "ws.WebServiceDispatcher", webServiceSender},
    {"SMTP Sender", "smtp.SmtpDispatcher", smtpSender},
    {"Email Sender", "smtp.SmtpDispatcher", emailSender, "SMTP Sender"},
    {"DICOM Listener", "dimse.DICOMReceiver", dicomListener},
    {"DICOM Sender", "dimse.DICOMDispatcher", dicomSender},
    {"JMS Reader", "jms.JmsReceiver", jmsListener, "JMS Listener"},
    {"JMS Writer", "jms.JmsDispatcher", jmsSender, "JMS Sender"},
};

} // namespace

QByteArray convertConnectorProperties(const QByteArray &type, PropertyList &old,
                                      PropertyTree &target)
{
    for (const OldConnector &connector : oldConnectors) {
        if (type != connector.name)
            continue;
        const QByteArray stem = connector.classStem;
        setAttribute(target, "class", "com.mirth.connect.connectors." + stem + "Properties");
        if (stem.endsWith("Receiver")) {
            target.set(responsePath, "None");
            target.set("sourceConnectorProperties/respondAfterProcessing", "true");
        } else {
            PropertyTree &queue = ensureElement(target, "destinationConnectorProperties");
            old.copy(queue,
                     {{"queueEnabled", "false", "usePersistentQueues"},
                      {"rotate", "false", "rotateQueue"},
                      {"retryIntervalMillis", "10000", "reconnectMillisecs"},
                      {"threadCount", "1"}});
        }
        connector.convert(old, target);
        old.ignore({"DataType", "host"}); // Connectors without an address have a dummy host.
        return connector.newName ? connector.newName : connector.name;
    }
    return {};
}

} // namespace millrace::migration
