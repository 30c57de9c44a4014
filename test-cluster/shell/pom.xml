<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.paddock</groupId>
    <artifactId>paddock-test-cluster</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>paddock-shell-tests</artifactId>
  <name>Paddock shell tests</name>
  <description>Runs the shell's tests, which its own module runs against ZooKeeper, against Paddock.</description>

  <dependencies>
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
      <groupId>io.paddock</groupId>
      <artifactId>paddock-provision</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.paddock</groupId>
      <artifactId>paddock-shell</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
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
    <dependency>
      <!-- Needed by zkCli, whose output the tests compare with the shell's. -->
      <groupId>commons-cli</groupId>
      <artifactId>commons-cli</artifactId>
      <version>1.11.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Needed by the ZooKeeper that the tests embed as a second ensemble. -->
      <groupId>io.dropwizard.metrics</groupId>
      <artifactId>metrics-core</artifactId>
      <version>4.2.40</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Needed by the ZooKeeper that the tests embed as a second ensemble. -->
      <groupId>org.xerial.snappy</groupId>
      <artifactId>snappy-java</artifactId>
      <version>1.1.10.13</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- PaddockUnderTest starts the server. -->
          <dependenciesToScan>
            <dependency>io.paddock:paddock-shell:test-jar:tests</dependency>
          </dependenciesToScan>
          <includes>
            <include>io/paddock/shell/**</include>
          </includes>
          <excludes>
            <exclude>**/*$*</exclude>
            <!-- About the terminal, whatever the server. -->
            <exclude>io/paddock/shell/InteractiveTest*</exclude>
          </excludes>
          <groups>server &amp; (${selected.tests})</groups>
          <workingDirectory>${project.basedir}/../../shell</workingDirectory>
        </configuration>
        <executions>
          <execution>
            <!-- The jar with the tests exists only after the phase "package" of the shell. -->
            <id>default-test</id>
            <phase>integration-test</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
