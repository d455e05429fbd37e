<?xml version="1.0" encoding="UTF-8"?>
<!-- The command line, and the built program in target/assay:
     lib/        the grader's own jars
     box/        the child JVM's jars
     junit/      the test libraries of JUnit labs
     run/        the further jars of `assay run`, except for the PostgreSQL driver in lib/
     labs/<id>/  lab.json, contract.jar, public.jar, hidden.jar, skeleton/, and in some labs run.jar
     built       carries the time at which the build began; the launcher compares sources with it
     built-*     the same for the parts of a partial build; the launcher writes these -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>0.13.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>assay-grader-cli</artifactId>
  <name>Assay command line</name>

  <properties>
    <assay.home>${project.build.directory}/assay</assay.home>
    <assay.root>${project.basedir}/../..</assay.root>
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ssX</maven.build.timestamp.format>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-questions</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-explore</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-grader-server</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- Only for the build order: the runner is copied to run/, and is on no class path of the grader. -->
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-runner</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- The test libraries of JUnit labs. They are copied to junit/, and are on no class path of the grader. -->
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-cases</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-efficiency</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <version>4.13.2</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.junit.vintage</groupId>
      <artifactId>junit-vintage-engine</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.hamcrest</groupId>
      <artifactId>hamcrest</artifactId>
      <version>3.0</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <version>1.18.18</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy-agent</artifactId>
      <version>1.18.18</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
      <version>${mockito.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-junit-jupiter</artifactId>
      <version>${mockito.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.objenesis</groupId>
      <artifactId>objenesis</artifactId>
      <version>3.7</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.truth</groupId>
      <artifactId>truth</artifactId>
      <version>1.4.5</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>33.8.0-android</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>failureaccess</artifactId>
      <version>1.0.3</version>
      <scope>provided</scope>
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
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>stage</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <property name="labs" location="${assay.root}/labs"/>
                <property name="next" location="${project.build.directory}/next"/>
                <taskdef file="${assay.root}/.mvn/mirror.xml"/>
                <delete dir="${next}"/>
                <copy todir="${next}/lib" flatten="true">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <name name="*.jar"/>
                  </restrict>
                  <path location="${project.build.directory}/${project.build.finalName}.jar"/>
                </copy>
                <!-- Lets the start-up cache hold picocli. If Maven runs on an older Java, the original jar is kept. -->
                <condition property="runs.assay">
                  <javaversion atleast="25"/>
                </condition>
                <java if:set="runs.assay" classname="dev.assay.grader.cli.startup.CacheableJar" failonerror="true">
                  <classpath>
                    <pathelement location="${project.build.outputDirectory}"/>
                    <pathelement location="${info.picocli:picocli:jar}"/>
                  </classpath>
                  <arg file="${info.picocli:picocli:jar}"/>
                  <arg file="${next}/lib/picocli-${picocli.version}.jar"/>
                </java>
                <!-- Poms name Assay's jars in box/, run/ and junit/ by their paths, which therefore have no version. -->
                <copy todir="${next}">
                  <fileset dir="${labs}/framework/exam/target" includes="box/*"/>
                  <fileset dir="${labs}/framework/runner/target" includes="run/*" excludes="run/postgresql-*"/>
                  <firstmatchmapper>
                    <regexpmapper from="^(.*assay-[a-z]+)-[0-9].*$$" to="\1.jar"/>
                    <identitymapper/>
                  </firstmatchmapper>
                </copy>
                <copy file="${dev.assay:assay-cases:jar}" tofile="${next}/junit/assay-cases.jar"/>
                <copy file="${dev.assay:assay-efficiency:jar}" tofile="${next}/junit/assay-efficiency.jar"/>
                <copy todir="${next}/junit" flatten="true">
                  <file file="${junit:junit:jar}"/>
                  <file file="${org.junit.vintage:junit-vintage-engine:jar}"/>
                  <file file="${org.hamcrest:hamcrest:jar}"/>
                  <file file="${org.assertj:assertj-core:jar}"/>
                  <file file="${net.bytebuddy:byte-buddy:jar}"/>
                  <file file="${net.bytebuddy:byte-buddy-agent:jar}"/>
                  <file file="${org.mockito:mockito-core:jar}"/>
                  <file file="${org.mockito:mockito-junit-jupiter:jar}"/>
                  <file file="${org.objenesis:objenesis:jar}"/>
                  <file file="${com.google.truth:truth:jar}"/>
                  <file file="${com.google.guava:guava:jar}"/>
                  <file file="${com.google.guava:failureaccess:jar}"/>
                </copy>
                <!-- Files in cache/ are found by digests, so they are never out of date. -->
                <mirror from="${next}" to="${assay.home}" excludes="cache/** labs/** built*"/>
                <sequential unless:set="assay.partial">
                  <copy todir="${next}/labs">
                    <fileset dir="${labs}" includes="*/target/pack/**"/>
                    <regexpmapper from="^([^/]+)/target/pack/(.+)$$" to="\1/\2" handledirsep="true"/>
                  </copy>
                  <mirror from="${next}/labs" to="${assay.home}/labs"/>
                  <touch file="${assay.home}/built" datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"/>
                </sequential>
                <delete dir="${next}"/>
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
    </plugins>
  </build>

  <profiles>
    <!-- With -Dassay.partial, the launcher builds the program with only some labs. -->
    <profile>
      <id>all-labs</id>
      <activation>
        <property>
          <name>!assay.partial</name>
        </property>
      </activation>
      <dependencies>
        <!-- Labs are taken along as files. This puts them, which solutions/pom.xml lists, before the command line in the
             build, and on no class path. -->
        <dependency>
          <groupId>dev.assay</groupId>
          <artifactId>assay-solutions</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
