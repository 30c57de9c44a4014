<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>paddock-test-cluster</artifactId>
  <packaging>pom</packaging>
  <name>Paddock test cluster</name>
  <description>Everything that runs real servers: the test kit, comparison with ZooKeeper, benchmark and system tests.</description>

  <modules>
    <module>queue</module>
    <module>kit</module>
    <!-- By far the longest. The other modules are built at the same time. -->
    <module>tests</module>
    <module>faults</module>
    <module>shell</module>
    <module>compare</module>
    <module>bench</module>
  </modules>

  <properties>
    <jmh.version>1.37</jmh.version>
    <!-- Tests with real servers are slow, so bin/check runs only those with this tag. -->
    <short.tests>short</short.tests>
    <!-- These modules run next to the system tests. More servers at once only slow each other down. -->
    <surefire.forks>1</surefire.forks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Needed by a real ZooKeeper server as a child process; its own pom omits them from the client. -->
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>4.2.40</version>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>1.1.10.13</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Servers start from archives of their classes. The first server that starts creates them here, for all modules. -->
            <cluster.archives>${project.basedir}/../target/archives</cluster.archives>
            <cluster.costs>${project.basedir}/../target/costs.tsv</cluster.costs>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The queue of bin/check decides how many of these JVMs work. -->
      <id>queue</id>
      <activation>
        <property>
          <name>tests.queue</name>
        </property>
      </activation>
      <properties>
        <surefire.forks>2</surefire.forks>
      </properties>
    </profile>
  </profiles>
</project>
