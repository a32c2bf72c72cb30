<!-- Fetches Confluent's Parallel Consumer. Its version comes from the pom.xml of the checkout. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.barnabas.ci</groupId>
  <artifactId>ordered-queue</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>io.confluent.parallelconsumer</groupId>
      <artifactId>parallel-consumer-core</artifactId>
      <version>${parallel-consumer.version}</version>
    </dependency>
  </dependencies>
</project>
