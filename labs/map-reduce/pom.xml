<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-map-reduce</artifactId>
  <name>Lab: MapReduce</name>

  <properties>
    <!-- Workers are graded with the reference's coordinator. -->
    <assay.reference.packed>true</assay.reference.packed>
  </properties>

  <profiles>
    <!-- mvn -q -Pcontracts -pl labs/map-reduce -am test: the simulated files and a real folder keep one contract. -->
    <profile>
      <id>contracts</id>
      <build>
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
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>false</skipTests>
              <argLine>--add-opens=java.base/java.lang=ALL-UNNAMED -Xmx512m</argLine>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
