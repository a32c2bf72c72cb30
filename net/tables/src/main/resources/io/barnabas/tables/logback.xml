<!-- The node copies these lines into its own log. -->
<configuration>
  <appender name="node" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="node"/>
  </root>
</configuration>
