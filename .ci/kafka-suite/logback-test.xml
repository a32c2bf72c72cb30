<!-- A file, because the tests of tools compare what the process prints. -->
<configuration>
  <appender name="file" class="ch.qos.logback.core.FileAppender">
    <file>${suite.log}</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <root level="WARN">
    <appender-ref ref="file"/>
  </root>
</configuration>
