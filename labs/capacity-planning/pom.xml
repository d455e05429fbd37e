<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-capacity-planning</artifactId>
  <name>Lab: capacity planning</name>

  <profiles>
    <!-- Compares the model with simulations, and the prices with the reference solution. See solutions/capacity-planning/README.md. -->
    <profile>
      <id>contracts</id>
      <build>
        <!-- These tests have the reference solution beside them, which must never reach public.jar. -->
        <directory>${project.basedir}/target/contracts</directory>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>contracts</id>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/contracts/java</source>
                    <source>../../solutions/capacity-planning/reference/src/main/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>false</skipTests>
              <includes>
                <include>capacity/*Test.java</include>
              </includes>
              <argLine>-XX:+UseSerialGC</argLine>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
