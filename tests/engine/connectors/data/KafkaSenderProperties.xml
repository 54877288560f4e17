<millrace.connectors.KafkaSenderProperties version="4.5.2">
  <servers></servers>
  <topic></topic>
  <recordKey></recordKey>
  <headers class="linked-hash-map"/>
  <sendTimeout>30000</sendTimeout>
  <binary>false</binary>
  <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
  <template>${message.encodedData}</template>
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
  <saslMechanism>NONE</saslMechanism>
  <username></username>
  <password></password>
  <tuning class="linked-hash-map"/>
</millrace.connectors.KafkaSenderProperties>
