<?xml version="1.0" encoding="UTF-8"?>
<!--
  Logs go to stderr, because stdout is reserved for command output. ADN_LOG sets the log level (default: INFO).
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <!-- It escapes text from peers, limits repeats and never blocks. The setting adn.log.format chooses text or JSON. -->
  <appender name="stderr" class="org.alphadelta.core.log.LogAppender"/>

  <!-- Each code of docs/reference/log-codes.md has a logger below "adn". These are written whatever ADN_LOG is. -->
  <logger name="adn.node.listening" level="INFO"/>
  <logger name="adn.node.stopped" level="INFO"/>

  <logger name="akka" level="WARN"/>
  <!-- It logs thousands of lines a second when file descriptors run out. The node logs that once a minute instead. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <!-- Any HTTP client can make Jetty log a warning. The node logs the HTTP failures that matter. -->
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <logger name="com.tngtech.archunit" level="WARN"/>

  <root level="${ADN_LOG:-INFO}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
