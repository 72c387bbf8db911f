<?xml version="1.0" encoding="UTF-8"?>
<!--
  Logs go to stderr: stdout belongs to data. ADN_LOG sets our own level; Akka speaks only when something is wrong.
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <!-- Message and exception, escaped: peers choose some of the texts. -->
  <conversionRule conversionWord="line" class="org.alphadelta.app.LogLine"/>

  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %line%n</pattern>
    </encoder>
  </appender>

  <logger name="akka" level="WARN"/>
  <!-- Without file descriptors it writes thousands of lines a second; the node says that itself, once a minute. -->
  <logger name="akka.io.TcpListener" level="OFF"/>
  <!-- The pool of a clustered validator's journal: what matters there ends the epoch, and the node says so. -->
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <!-- A line every few seconds for each machine that is away; 'adn cluster status' says which. -->
  <logger name="akka.management.cluster.bootstrap.internal.HttpContactPointBootstrap" level="OFF"/>
  <!-- 'adn cluster schema' says what came of it. -->
  <logger name="org.flywaydb" level="OFF"/>
  <!-- Any HTTP client can make Jetty log a warning. The node logs the HTTP failures that matter. -->
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <logger name="com.tngtech.archunit" level="WARN"/>

  <root level="${ADN_LOG:-INFO}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
