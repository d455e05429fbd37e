<?xml version="1.0" encoding="UTF-8"?>
<!-- What every lab inherits. A lab's own pom says its name and nothing else.
     src/main/java    the contract: published; becomes contract.jar
     src/test/java    the public tests: published; becomes public.jar
     src/hidden/java  the hidden tests: never published; becomes hidden.jar
     src/run/java     optional: how `assay run` hosts a solution; published compiled; becomes run.jar
     These, lab.json and the skeleton's sources make a lab pack in target/pack, from which the grader takes it.
     The reference solution is compiled
     against them, so that a change that breaks it is seen at once. Where tests ask for it (Submission.reference), a lab's
     pom sets assay.reference.packed to true, and it becomes reference.jar. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay</artifactId>
    <version>0.13.0</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>assay-lab</artifactId>
  <packaging>pom</packaging>
  <name>Assay lab</name>

  <properties>
    <!-- A build compiles the hidden tests, src/run and the reference solution separately. An IDE sees them as test sources. -->
    <hidden.apart>true</hidden.apart>
    <assay.reference.packed>false</assay.reference.packed>
    <delegate-tests.phase>none</delegate-tests.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.assay</groupId>
      <artifactId>assay-exam</artifactId>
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
            <!-- Folders and ids have no "assay-" before them. -->
            <id>lab-id</id>
            <goals>
              <goal>regex-property</goal>
            </goals>
            <configuration>
              <name>lab.id</name>
              <value>${project.artifactId}</value>
              <regex>^assay-</regex>
              <replacement/>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
          <execution>
            <id>hidden-in-ide</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <skipAddTestSource>${hidden.apart}</skipAddTestSource>
              <sources>
                <source>src/hidden/java</source>
                <source>src/run/java</source>
                <source>../../solutions/${lab.id}/reference/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A lab's tests are part of the program, so the profile no-unit-tests must not switch their steps off. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testResources</id>
            <phase>process-test-resources</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <phase>test-compile</phase>
          </execution>
          <execution>
            <id>hidden</id>
            <phase>test-compile</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/hidden/java</compileSourceRoot>
              </compileSourceRoots>
              <outputDirectory>${project.build.directory}/hidden-classes</outputDirectory>
              <generatedTestSourcesDirectory>${project.build.directory}/generated-hidden</generatedTestSourcesDirectory>
            </configuration>
          </execution>
          <execution>
            <id>reference</id>
            <phase>test-compile</phase>
            <goals>
              <goal>testCompile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/../../solutions/${lab.id}/reference/src/main/java</compileSourceRoot>
              </compileSourceRoots>
              <outputDirectory>${project.build.directory}/reference-classes</outputDirectory>
              <generatedTestSourcesDirectory>${project.build.directory}/generated-reference</generatedTestSourcesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- No solution is on a lab's class path. `assay verify` and the grader's integration tests prove it. -->
          <skipTests>true</skipTests>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>tests</id>
            <phase>package</phase>
          </execution>
          <execution>
            <id>hidden</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classifier>hidden</classifier>
              <classesDirectory>${project.build.directory}/hidden-classes</classesDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>pack</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <property name="jar" value="${project.build.directory}/${project.build.finalName}"/>
                <property name="pack" value="${project.build.directory}/pack"/>
                <copy file="${jar}.jar" tofile="${pack}/contract.jar"/>
                <copy file="${jar}-tests.jar" tofile="${pack}/public.jar"/>
                <copy file="${jar}-hidden.jar" tofile="${pack}/hidden.jar"/>
                <copy todir="${pack}">
                  <fileset dir="${project.basedir}" includes="lab.json"/>
                </copy>
                <zip if:true="${assay.reference.packed}" destfile="${pack}/reference.jar"
                     basedir="${project.build.directory}/reference-classes"
                     modificationtime="${project.build.outputTimestamp}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>pack-skeleton</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/pack/skeleton"/>
                <!-- A new lab is built before its skeleton is generated. -->
                <copy todir="${project.build.directory}/pack/skeleton">
                  <fileset dir="${project.basedir}/../../skeletons/${lab.id}/src/main/java" includes="**/*.java"
                           erroronmissingdir="false"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>run</id>
      <activation>
        <file>
          <exists>${basedir}/src/run/java</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.assay</groupId>
          <artifactId>assay-runner</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <phase>test-compile</phase>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <compileSourceRoots>
                    <compileSourceRoot>${project.basedir}/src/run/java</compileSourceRoot>
                  </compileSourceRoots>
                  <outputDirectory>${project.build.directory}/run-classes</outputDirectory>
                  <generatedTestSourcesDirectory>${project.build.directory}/generated-run</generatedTestSourcesDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>run</classifier>
                  <classesDirectory>${project.build.directory}/run-classes</classesDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>pack-run</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <copy file="${project.build.directory}/${project.build.finalName}-run.jar"
                          tofile="${project.build.directory}/pack/run.jar"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- In a partial build, the command line does not wait for the labs, so each lab adds itself to the program. -->
    <profile>
      <id>partial</id>
      <activation>
        <property>
          <name>assay.partial</name>
        </property>
      </activation>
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
                  <target>
                    <taskdef file="${project.basedir}/../../.mvn/mirror.xml"/>
                    <mirror from="${project.build.directory}/pack"
                            to="${project.basedir}/../../grader/cli/target/assay/labs/${lab.id}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- An IDE compiles all test sources into one folder. It gets its own, so that nothing hidden reaches public.jar. -->
    <profile>
      <id>in-intellij</id>
      <activation>
        <property>
          <name>idea.maven.embedder.version</name>
        </property>
      </activation>
      <properties>
        <hidden.apart>false</hidden.apart>
      </properties>
      <build>
        <directory>${project.basedir}/target/ide</directory>
      </build>
    </profile>
    <profile>
      <id>in-eclipse-or-vscode</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <properties>
        <hidden.apart>false</hidden.apart>
      </properties>
      <build>
        <directory>${project.basedir}/target/ide</directory>
      </build>
    </profile>
  </profiles>
</project>
