<?xml version="1.0" encoding="UTF-8"?>
<!-- This lab runs on the reference solution of raft-log, whose source lives there and is never published. The build compiles
     it into this lab's contract.jar, which every student's project has, together with the contract of raft-log. It moves into
     the testbed's package and is not public there, so tests can start it and submissions cannot. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-raft-key-value</artifactId>
  <name>Lab: Key/value service on Raft</name>

  <properties>
    <assay.reference.packed>true</assay.reference.packed>
    <given.sources>${project.build.directory}/generated-sources/raft</given.sources>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>given-raft</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${given.sources}"/>
                <copy todir="${given.sources}" preservelastmodified="true">
                  <fileset dir="${project.basedir}/../raft-log/src/main/java"/>
                </copy>
                <copy todir="${given.sources}/dev/assay/labs/raftkv/testbed" preservelastmodified="true" encoding="UTF-8">
                  <fileset dir="${project.basedir}/../../solutions/raft-log/reference/src/main/java/raftlog"
                           excludes="Solution.java"/>
                  <filterchain>
                    <tokenfilter>
                      <replaceregex pattern="^package raftlog;" replace="package dev.assay.labs.raftkv.testbed;"/>
                      <replaceregex pattern="^public " replace=""/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>given-raft</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${given.sources}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
