<!-- Logging of all commands except "node start": off by default. The verbose option shows the Kafka client log. -->
<configuration>
  <import class="ch.qos.logback.core.ConsoleAppender"/>
  <import class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"/>

  <appender name="STDERR" class="ConsoleAppender">
    <target>System.err</target>
    <encoder class="PatternLayoutEncoder">
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>

  <root level="${barnabas.log.level:-OFF}">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
