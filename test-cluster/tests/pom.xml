<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock-test-cluster</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>paddock-system-tests</artifactId>
  <name>Paddock system tests</name>
  <description>Tests of real servers: clients, faults, membership, security, administration.</description>

  <properties>
    <!-- Servers and clients also work while they wait. With five ensembles on two cores, a test takes up to twice the CPU time. -->
    <surefire.forks>2</surefire.forks>
  </properties>

  <dependencies>
    <dependency>
      <!-- Only for the build order: ClientProgramsTest runs its jars in other processes. -->
      <groupId>io.paddock</groupId>
      <artifactId>paddock-examples</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-test-kit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-server</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-shell</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- The server's binding is there. -->
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-nop</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
    </dependency>
    <dependency>
      <!-- For the compiler alone: the annotations on ZooKeeper's classes, which its own pom leaves out. -->
      <groupId>com.github.spotbugs</groupId>
      <artifactId>spotbugs-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- What a real ZooKeeper server needs to run as a child process and its own pom leaves out of the client. -->
    <dependency>
      <groupId>io.dropwizard.metrics</groupId>
      <artifactId>metrics-core</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.xerial.snappy</groupId>
      <artifactId>snappy-java</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- And what its AdminServer needs, for the tests beside it. -->
    <dependency>
      <groupId>org.eclipse.jetty</groupId>
      <artifactId>jetty-servlet</artifactId>
      <version>9.4.58.v20250814</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- The tests read JSON. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-recipes</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-x-discovery</artifactId>
      <version>${curator.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Controls Chromium for the tests of the web console. -->
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <version>4.55.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- A server of Kerberos, for the clients that authenticate by it. -->
      <groupId>org.apache.kerby</groupId>
      <artifactId>kerb-simplekdc</artifactId>
      <version>2.1.2</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Enough for all places of the queue, while some JVMs wait with a timed class. -->
      <id>queue</id>
      <activation>
        <property>
          <name>tests.queue</name>
        </property>
      </activation>
      <properties>
        <surefire.forks>6</surefire.forks>
      </properties>
    </profile>
    <profile>
      <!-- A run that builds no packages does not wait for the tests of the modules in them. -->
      <id>packages</id>
      <activation>
        <property>
          <name>!packages.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <!-- Its archive is what RollingUpgradeTest and PackageTest install. -->
          <groupId>io.paddock</groupId>
          <artifactId>paddock-dist</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
