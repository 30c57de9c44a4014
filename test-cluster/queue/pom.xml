<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock-test-cluster</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>paddock-test-queue</artifactId>
  <name>Paddock test queue</name>
  <description>Lets each test class wait for a free CPU. bin/check adds it to the class path of every module's tests.</description>

  <dependencies>
    <dependency>
      <!-- Surefire brings it. -->
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
