<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example</groupId>
    <artifactId>applications</artifactId>
    <version>1</version>
  </parent>
  <artifactId>zookeeper-3.6</artifactId>

  <properties>
    <jupiter.version>5.14.4</jupiter.version>
    <tests>client-tests</tests>
    <kept>zookeeper-jute-3.6.4 slf4j-api-1.7.36</kept>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
      <version>3.6.4</version>
    </dependency>
  </dependencies>
</project>
