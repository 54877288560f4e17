<millrace.connectors.KafkaListenerProperties version="4.5.2">
  <servers></servers>
  <topics></topics>
  <groupId></groupId>
  <startAt>OLDEST</startAt>
  <waitForDelivery>true</waitForDelivery>
  <binary>false</binary>
  <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
  <sourceConnectorProperties version="4.5.2">
    <responseVariable>None</responseVariable>
    <respondAfterProcessing>true</respondAfterProcessing>
    <processBatch>false</processBatch>
    <firstResponse>false</firstResponse>
    <processingThreads>1</processingThreads>
    <resourceIds class="linked-hash-map">
      <entry>
        <string>Default Resource</string>
        <string>[Default Resource]</string>
      </entry>
    </resourceIds>
    <queueBufferSize>0</queueBufferSize>
  </sourceConnectorProperties>
  <saslMechanism>NONE</saslMechanism>
  <username></username>
  <password></password>
  <tuning class="linked-hash-map"/>
</millrace.connectors.KafkaListenerProperties>
