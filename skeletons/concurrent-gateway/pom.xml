<?xml version="1.0" encoding="UTF-8"?>
<!-- Concurrent gateway. Your code is in src/main/java; `mvn test` and your IDE run the tests on it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>student</groupId>
  <artifactId>concurrent-gateway</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Keeps the message and stack trace of an exception that is thrown very often. -->
    <!-- Formats numbers and dates in the locale that grading uses. -->
    <argLine>-XX:-OmitStackTraceInFastThrow -Duser.language=en -Duser.country=US</argLine>
    <!-- Tells `assay check` which lab this is. -->
    <assay.lab>concurrent-gateway</assay.lab>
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
    <!-- Your own code may use only the JDK, and those libraries that the course allows. The others are for tests. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-kit</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${project.basedir}/../../grader/cli/target/assay/box/assay-kit.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-simulator</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${project.basedir}/../../grader/cli/target/assay/box/assay-simulator.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-exam</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${project.basedir}/../../grader/cli/target/assay/box/assay-exam.jar</systemPath>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../../labs/concurrent-gateway/src/test/java</testSourceDirectory>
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
          <includes>
            <include>**/*.java</include>
          </includes>
          <properties>
            <!-- Tests with @Disabled are graded too. -->
            <configurationParameters>
              junit.jupiter.conditions.deactivate = *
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
