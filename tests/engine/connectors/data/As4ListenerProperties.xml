<millrace.connectors.As4ListenerProperties version="4.5.2">
  <listenerConnectorProperties version="4.5.2">
    <host>0.0.0.0</host>
    <port>8440</port>
  </listenerConnectorProperties>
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
  <contextPath>/as4</contextPath>
  <timeout>300000</timeout>
  <alwaysAttach>false</alwaysAttach>
</millrace.connectors.As4ListenerProperties>
