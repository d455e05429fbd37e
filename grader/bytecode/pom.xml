<?xml version="1.0" encoding="UTF-8"?>
<!-- Compiles, checks and rewrites untrusted code. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>0.13.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>assay-grader-bytecode</artifactId>
  <name>Assay grader bytecode</name>

  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-input</artifactId>
    </dependency>
    <!-- Tests run what they have rewritten. -->
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-simulator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-input</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>
            ${test.jvm}
            -Djqwik.database="${project.build.directory}/jqwik-database-${surefire.forkNumber}"
          </argLine>
          <!-- Two JVMs share the classes, for most tests wait for children of their own. The longest come first. -->
          <forkCount>2</forkCount>
          <runOrder>reversealphabetical</runOrder>
          <properties>
            <!-- Replaces the root's: two JVMs cannot share a database of failures, so its place stands above. -->
            <configurationParameters>
              jqwik.reporting.onlyfailures = true
              assay.test.limitSeconds = ${test.limit}
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
