<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests of the built program as a whole, the attack bank, and the architecture rules. It has no main code. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>0.13.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>assay-grader-system-tests</artifactId>
  <name>Assay system tests</name>

  <properties>
    <assay.root>${project.basedir}/../..</assay.root>
    <assay.home>${project.basedir}/../cli/target/assay</assay.home>
    <delegate-tests.phase>none</delegate-tests.phase>
    <!-- Each fork has its own temporary folder, because AttackBankIT looks for files that are left behind. -->
    <tests.tmp>${project.build.directory}/tmp/${surefire.forkNumber}</tests.tmp>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-cli</artifactId>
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
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>axe-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <version>${japicmp.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- Only for XML reports. Its manifest lists files that do not exist, and a forked javac warns about them. -->
        <exclusion>
          <groupId>org.glassfish.jaxb</groupId>
          <artifactId>jaxb-runtime</artifactId>
        </exclusion>
      </exclusions>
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
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
          <!-- No module needs a jar of these tests. -->
          <skip>true</skip>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-test-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- It is on the class path, and a forked javac warns if it is missing. -->
                <mkdir dir="${project.build.outputDirectory}"/>
                <!-- The class Program records here which commands have had their real launch. -->
                <delete dir="${project.build.directory}/launched"/>
                <!-- The class Published keeps its packages here, for the tests of one build. -->
                <delete dir="${project.build.directory}/published"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Walls around children are system calls. -->
          <argLine>${test.jvm} --enable-native-access=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <forkCount>${it.forks}</forkCount>
          <!-- The same on every machine. It ends with AttackBankIT, which keeps two processors busy from a single fork. -->
          <runOrder>reversealphabetical</runOrder>
          <!-- This also creates the folder. -->
          <workingDirectory>${tests.tmp}</workingDirectory>
          <argLine>${test.jvm} --enable-native-access=ALL-UNNAMED -Djava.io.tmpdir="${tests.tmp}"</argLine>
          <environmentVariables>
            <!-- What attacks may never get to see. -->
            <ASSAY_CANARY>the secret of the environment</ASSAY_CANARY>
            <!-- The builds that tests start are too short for the optimizing compiler to pay off. See also JvmStart.LATE_JIT. -->
            <MAVEN_OPTS>${test.jvm} -XX:CompileThresholdScaling=10 -XX:Tier3BackEdgeThreshold=6000</MAVEN_OPTS>
          </environmentVariables>
          <systemPropertyVariables>
            <assay.home>${assay.home}</assay.home>
            <assay.root>${assay.root}</assay.root>
          </systemPropertyVariables>
          <!-- The compiler's start-up cache depends on the paths of these two jars. With the program's own copies, a
               grader inside a test shares the program's caches. -->
          <classpathDependencyExcludes>
            <classpathDependencyExclude>dev.assay:assay-grader-bytecode</classpathDependencyExclude>
            <classpathDependencyExclude>dev.assay:assay-grader-input</classpathDependencyExclude>
          </classpathDependencyExcludes>
          <additionalClasspathElements>
            <additionalClasspathElement>${assay.home}/lib/assay-grader-bytecode-${project.version}.jar</additionalClasspathElement>
            <additionalClasspathElement>${assay.home}/lib/assay-grader-input-${project.version}.jar</additionalClasspathElement>
          </additionalClasspathElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
