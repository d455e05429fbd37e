<?xml version="1.0" encoding="UTF-8"?>
<!-- Capacity planning. Your code is in src/main/java; `mvn test` and your IDE run the tests on it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>student</groupId>
  <artifactId>capacity-planning</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Keeps the message and stack trace of an exception that is thrown very often. -->
    <argLine>-XX:-OmitStackTraceInFastThrow</argLine>
    <!-- Tells `assay check` which lab this is. -->
    <assay.lab>capacity-planning</assay.lab>
    <!-- Assay's folder. You compile against the same jars that the grader uses. -->
    <assay.home>${project.basedir}/../../grader/cli/target/assay</assay.home>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>5.14.5</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Your code may use these: the kit and the lab's contract. -->
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-kit</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${assay.home}/box/assay-kit.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-capacity-planning</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${assay.home}/labs/capacity-planning/contract.jar</systemPath>
    </dependency>

    <!-- These are for tests only. The grader rejects them in src/main. -->
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-simulator</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${assay.home}/box/assay-simulator.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-exam</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${assay.home}/box/assay-exam.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-engine</artifactId>
      <version>1.9.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../../labs/capacity-planning/src/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <properties>
            <configurationParameters>
              jqwik.database = target/jqwik-database
              jqwik.reporting.onlyfailures = true
            </configurationParameters>
          </properties>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- If Maven runs on another Java version, it looks for a JDK 25 in the usual places. -->
    <profile>
      <id>find-jdk-25</id>
      <activation>
        <jdk>!25</jdk>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <?m2e ignore?>
                <!-- Maven prints this id when no JDK 25 is found. -->
                <id>This project needs a JDK 25: install one, or set JAVA_HOME to it</id>
                <goals>
                  <goal>select-jdk-toolchain</goal>
                </goals>
                <configuration>
                  <version>[25,26)</version>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
