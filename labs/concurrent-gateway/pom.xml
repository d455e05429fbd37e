<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-concurrent-gateway</artifactId>
  <name>Lab: concurrent gateway</name>

  <!-- A JUnit lab has no contract. Its tests compile against the reference solution, and its jars include their sources. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/src/test/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../solutions/concurrent-gateway/reference/src/main/java</compileSourceRoot>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>pack</id>
            <configuration>
              <target combine.self="override">
                <property name="out" value="${project.build.directory}"/>
                <delete dir="${out}/pack"/>
                <copy file="${project.basedir}/lab.json" todir="${out}/pack"/>
                <zip destfile="${out}/pack/contract.jar" filesonly="true" modificationtime="${project.build.outputTimestamp}">
                  <zipfileset dir="${project.basedir}/src/main/resources" prefix="ASSAY-INF/resources"/>
                </zip>
                <zip destfile="${out}/pack/public.jar" filesonly="true" modificationtime="${project.build.outputTimestamp}">
                  <fileset dir="${out}/test-classes" includes="gateway/open/**,gateway/stress/**"/>
                  <zipfileset dir="${project.basedir}/src/test/java" prefix="ASSAY-INF/sources"/>
                </zip>
                <zip destfile="${out}/pack/hidden.jar" filesonly="true" modificationtime="${project.build.outputTimestamp}">
                  <fileset dir="${out}/hidden-classes" includes="gateway/hidden/**"/>
                  <zipfileset dir="${project.basedir}/src/hidden/java" prefix="ASSAY-INF/sources"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
