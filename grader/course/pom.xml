<?xml version="1.0" encoding="UTF-8"?>
<!-- A whole class: what everybody has handed in, the store that keeps the grades, and the gradebook that is made of them. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>0.13.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>assay-grader-course</artifactId>
  <name>Assay grader course</name>

  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-reports</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <!-- Tables in Excel workbooks. -->
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
    </dependency>
    <!-- The class report's templates. -->
    <dependency>
      <groupId>com.samskivert</groupId>
      <artifactId>jmustache</artifactId>
    </dependency>
    <!-- What Gradescope says about submissions. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <!-- Work for many machines, in the same store. -->
    <dependency>
      <groupId>com.github.kagkarlsson</groupId>
      <artifactId>db-scheduler</artifactId>
    </dependency>
    <!-- The store: a file without a server, or a server for many machines, and connections that are used again. -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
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
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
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
          <!-- SQLite is a library of the system's own kind. -->
          <argLine>
            ${test.jvm} ${mockito.agent} --enable-native-access=ALL-UNNAMED
            -Djqwik.database="${project.build.directory}/jqwik-database-${surefire.forkNumber}"
          </argLine>
          <!-- The slow tests take minutes, and the later modules wait for them. -->
          <forkCount>2</forkCount>
          <properties>
            <!-- Replaces the root's, because two JVMs cannot share jqwik's database. -->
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
