// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/content/content_dictionary.h"

namespace millrace {

namespace {

// What occurs most often comes last, because a shorter distance takes fewer bits.
// clang-format off
constexpr char dictionaryVersion1[] = R"text(<com.mirth.connect.connectors.jdbc.DatabaseDispatcherProperties version="4.5.2">
  <driver></driver>
  <url></url>
  <username></username>
  <password></password>
  <query></query>
  <useScript>false</useScript>
</com.mirth.connect.connectors.jdbc.DatabaseDispatcherProperties>
<com.mirth.connect.connectors.js.JavaScriptDispatcherProperties version="4.5.2">
  <script></script>
</com.mirth.connect.connectors.js.JavaScriptDispatcherProperties>
<com.mirth.connect.connectors.file.FileDispatcherProperties version="4.5.2">
  <scheme>FILE</scheme>
  <host></host>
  <outputPattern></outputPattern>
  <anonymous>true</anonymous>
  <username>anonymous</username>
  <password>anonymous</password>
  <timeout>10000</timeout>
  <keepConnectionOpen>true</keepConnectionOpen>
  <maxIdleTime>0</maxIdleTime>
  <secure>true</secure>
  <passive>true</passive>
  <validateConnection>true</validateConnection>
  <outputAppend>true</outputAppend>
  <errorOnExists>false</errorOnExists>
  <temporary>false</temporary>
  <binary>false</binary>
  <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
  <template></template>
</com.mirth.connect.connectors.file.FileDispatcherProperties>
<com.mirth.connect.connectors.http.HttpDispatcherProperties version="4.5.2">
  <host></host>
  <useProxyServer>false</useProxyServer>
  <proxyAddress></proxyAddress>
  <proxyPort></proxyPort>
  <method>post</method>
  <headers class="linked-hash-map"></headers>
  <parameters class="linked-hash-map"></parameters>
  <useHeadersVariable>false</useHeadersVariable>
  <headersVariable></headersVariable>
  <useParametersVariable>false</useParametersVariable>
  <parametersVariable></parametersVariable>
  <responseXmlBody>false</responseXmlBody>
  <responseParseMultipart>true</responseParseMultipart>
  <responseIncludeMetadata>false</responseIncludeMetadata>
  <responseBinaryMimeTypes>application/.*(?&lt;!json|xml)$|image/.*|video/.*|audio/.*</responseBinaryMimeTypes>
  <responseBinaryMimeTypesRegex>true</responseBinaryMimeTypesRegex>
  <multipart>false</multipart>
  <useAuthentication>false</useAuthentication>
  <authenticationType>Basic</authenticationType>
  <usePreemptiveAuthentication>false</usePreemptiveAuthentication>
  <username></username>
  <password></password>
  <content></content>
  <contentType>text/plain</contentType>
  <dataTypeBinary>false</dataTypeBinary>
  <charset>UTF-8</charset>
  <socketTimeout>30000</socketTimeout>
</com.mirth.connect.connectors.http.HttpDispatcherProperties>
<com.mirth.connect.connectors.vm.VmDispatcherProperties version="4.5.2">
  <channelId>none</channelId>
  <channelTemplate></channelTemplate>
  <mapVariables></mapVariables>
</com.mirth.connect.connectors.vm.VmDispatcherProperties>
<com.mirth.connect.connectors.tcp.TcpDispatcherProperties version="4.5.2">
  <pluginProperties></pluginProperties>
  <destinationConnectorProperties version="4.5.2">
    <queueEnabled>false</queueEnabled>
    <sendFirst>false</sendFirst>
    <retryIntervalMillis>10000</retryIntervalMillis>
    <regenerateTemplate>false</regenerateTemplate>
    <retryCount>0</retryCount>
    <rotate>false</rotate>
    <includeFilterTransformer>false</includeFilterTransformer>
    <threadCount>1</threadCount>
    <threadAssignmentVariable></threadAssignmentVariable>
    <validateResponse>false</validateResponse>
    <resourceIds class="linked-hash-map">
      <entry>
        <string>Default Resource</string>
        <string>[Default Resource]</string>
      </entry>
    </resourceIds>
    <queueBufferSize>0</queueBufferSize>
    <reattachAttachments>true</reattachAttachments>
  </destinationConnectorProperties>
  <transmissionModeProperties class="com.mirth.connect.model.transmission.framemode.FrameModeProperties">
    <pluginPointName>MLLP</pluginPointName>
    <startOfMessageBytes>0B</startOfMessageBytes>
    <endOfMessageBytes>1C0D</endOfMessageBytes>
  </transmissionModeProperties>
  <serverMode>false</serverMode>
  <remoteAddress>127.0.0.1</remoteAddress>
  <remotePort>6660</remotePort>
  <overrideLocalBinding>false</overrideLocalBinding>
  <localAddress>0.0.0.0</localAddress>
  <localPort>0</localPort>
  <sendTimeout>5000</sendTimeout>
  <bufferSize>65536</bufferSize>
  <maxConnections>10</maxConnections>
  <keepConnectionOpen>false</keepConnectionOpen>
  <checkRemoteHost>false</checkRemoteHost>
  <responseTimeout>5000</responseTimeout>
  <ignoreResponse>false</ignoreResponse>
  <queueOnResponseTimeout>true</queueOnResponseTimeout>
  <dataTypeBinary>false</dataTypeBinary>
  <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
  <template></template>
</com.mirth.connect.connectors.tcp.TcpDispatcherProperties>
)text"
    "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"no\"?><HL7Message><MSH><MSH.1>|</MSH.1"
    "><MSH.2>^~\\&amp;</MSH.2><MSH.3><MSH.3.1>"
    "{\"resourceType\":\"Bundle\",\"type\":\"transaction\",\"entry\":[{\"fullUrl\":\"urn:uuid:\","
    "\"resource\":{\"resourceType\":\"Patient\",\"identifier\":[{\"system\":\"http://terminology."
    "hl7.org/CodeSystem/\",\"value\":\"\"}],\"name\":[{\"family\":\"\",\"given\":[\"\"]}],\"gende"
    "r\":\"female\",\"birthDate\":\"\"}},{\"resourceType\":\"Observation\",\"status\":\"final\","
    "\"code\":{\"coding\":[{\"system\":\"http://loinc.org\",\"code\":\"\",\"display\":\"\"}]},\"s"
    "ubject\":{\"reference\":\"Patient/\"},\"effectiveDateTime\":\"\",\"valueQuantity\":{\"value"
    "\":,\"unit\":\""
    "MSH|^~\\&|||||20||ADT^A08^ADT_A01|ORU^R01^ORU_R01||P|2.5.1\rEVN|A01|20\rPID|1||^^^MR||\rNK1|"
    "1|\rPV1|1|I||||||||||||||||\rORC|RE|\rOBR|1|\rOBX|1|NM|^LN||mg/dL|||N|||F|||20\rOBX|2|ST|\rN"
    "TE|1||\rAL1|1|\rDG1|1||\rGT1|1|\rIN1|1|"
    "{\"destinationSet\":{\"a\":[{\"i\":1}]},\"sourceChannelId\":\"\",\"sourceChannelIds\":{\"a\""
    ":[\"\"]},\"sourceMessageId\":{\"l\":\"\"},\"sourceMessageIds\":{\"a\":[{\"l\":\""
    "\"batchComplete\":false,\"batchId\":{\"l\":\"\"},\"batchSequenceId\":{\"i\":1},\"fileDirecto"
    "ry\":\"/\",\"fileLastModified\":{\"l\":\"\"},\"fileSize\":{\"l\":\"\"},\"originalFilename\":"
    "\"\",\"pollComplete\":true,\"pollId\":\"\",\"pollSequenceId\":{\"i\":"
    "\"contextPath\":\"/\",\"headers\":\"method\":\"POST\",\"parameters\":\"protocol\":\"HTTP/1.1"
    "\",\"query\":\"\",\"uri\":\"/\",\"url\":\"http://\",\"responseStatusCode\":\"responseStatusL"
    "ine\":\"HTTP/1.1 200 OK\",\"content-type\":\"content-length\":\"application/json"
    "{\"destinationSet\":{\"a\":[{\"i\":1},{\"i\":2},{\"i\":3}]},\"localAddress\":\"127.0.0.1\","
    "\"localPort\":{\"i\":6661},\"remoteAddress\":\"127.0.0.1\",\"remotePort\":{\"i\":"
    "{\"mirth_source\":\"\",\"mirth_type\":\"ADT-A08\",\"mirth_version\":\"2.5\"}"
    "\"status\":\"FILTERED\",\"status\":\"ERROR\",\"statusMessage\":\"File successfully written: "
    "Database write success"
    "{\"d2\":{\"r\":{\"message\":\"\",\"status\":\"SENT\",\"statusMessage\":\"Message routed succ"
    "essfully to channel id: "
    "{\"d1\":{\"r\":{\"error\":\"\",\"message\":\"\",\"status\":\"QUEUED\",\"statusMessage\":\"Me"
    "ssage queued successfully\"}}}"
    "{\"message\":\"MSH|^~\\\\&|||||20||ACK^A01^ACK|20|P|2.5\\rMSA|AA|\\r\",\"status\":\"TRANSFOR"
    "MED\",\"statusMessage\":\"HL7v2 ACK successfully generated.\"}"
    "{\"d1\":{\"r\":{\"message\":\"MSH|^~\\\\&|\\r\",\"status\":\"SENT\",\"statusMessage\":\"Mess"
    "age successfully sent.\"}}}";
// clang-format on

} // namespace

QByteArrayView contentDictionary()
{
    return dictionaryVersion1;
}

} // namespace millrace
