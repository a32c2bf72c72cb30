<!-- The distribution to carry to other machines. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>barnabas-${project.version}</baseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>bench</outputDirectory>
      <scope>runtime</scope>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>io.barnabas:bench</include>
        <include>org.apache.kafka:kafka-streams</include>
        <include>org.hdrhistogram:HdrHistogram</include>
      </includes>
    </dependencySet>
    <dependencySet>
      <outputDirectory>tables</outputDirectory>
      <scope>runtime</scope>
      <useProjectArtifact>false</useProjectArtifact>
      <includes>
        <include>io.barnabas:net-tables</include>
        <include>org.apache.iceberg:*</include>
        <include>org.apache.parquet:*</include>
        <include>com.github.ben-manes.caffeine:*</include>
        <include>org.roaringbitmap:*</include>
        <include>org.locationtech.jts:*</include>
      </includes>
    </dependencySet>
  </dependencySets>
  <componentDescriptors>
    <componentDescriptor>../src/main/assembly/contents.xml</componentDescriptor>
  </componentDescriptors>
</assembly>
