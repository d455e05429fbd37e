<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-music-streaming</artifactId>
  <name>Lab: music streaming</name>

  <properties>
    <!-- Later parts are graded on the reference's earlier ones. -->
    <assay.reference.packed>true</assay.reference.packed>
  </properties>

  <profiles>
    <!-- mvn -q -Pcontracts -pl labs/music-streaming -am test: playlists as a library reads them, and what thresholds stand on. -->
    <profile>
      <id>contracts</id>
      <dependencies>
        <dependency>
          <groupId>io.lindstrom</groupId>
          <artifactId>m3u8-parser</artifactId>
          <version>0.27</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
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
                    <source>src/hidden/java</source>
                    <source>../../solutions/music-streaming/reference/src/main/java</source>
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
