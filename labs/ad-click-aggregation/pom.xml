<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.assay</groupId>
    <artifactId>assay-lab</artifactId>
    <version>0.13.0</version>
  </parent>

  <artifactId>assay-ad-click-aggregation</artifactId>
  <name>Lab: ad click aggregation</name>

  <properties>
    <!-- Later parts are graded on the reference's earlier ones. -->
    <assay.reference.packed>true</assay.reference.packed>
  </properties>
</project>
