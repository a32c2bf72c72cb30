<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.barnabas</groupId>
    <artifactId>barnabas</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>net-features</artifactId>
  <name>Barnabas features</name>
  <description>The optional features of a node, such as links, queues, the schema registry and the console</description>

  <properties>
    <!-- As nodes are started: Kafka's library writes the numbers of a SCRAM login in the digits of the locale. -->
    <test.locale>-Duser.language=en</test.locale>
  </properties>

  <dependencies>
    <!-- Replaces some classes of Ratis, so it must come before Ratis. -->
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>metadata-quorum</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>net-broker</artifactId>
    </dependency>
    <!-- The manual, which each node serves. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>net-broker</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>net-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.barnabas</groupId>
      <artifactId>test-seeds</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>../../docs</directory>
        <includes>
          <include>**/*.md</include>
          <include>images/*</include>
        </includes>
        <excludes>
          <exclude>examples/**</exclude>
        </excludes>
        <targetPath>io/barnabas/net/feature/console/manual/docs</targetPath>
      </resource>
    </resources>
    <plugins>
    </plugins>
  </build>
</project>
